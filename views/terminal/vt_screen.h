// What a program on a terminal has drawn: rows of cells, and those that have scrolled out above.
// libvterm understands the program's bytes, and makes bytes of keys. Lines are not rewrapped: those
// on the screen are cut when it narrows, and stay cut.
#pragma once

#include <QByteArray>
#include <QColor>
#include <QKeyEvent>
#include <QPoint>
#include <QString>

#include <array>
#include <deque>
#include <functional>
#include <vector>

#include <vterm.h>

namespace maqueta::views {

struct VtCell {
    QString text; // empty = blank
    int width = 1;
    QColor ink, ground; // invalid = as the terminal's own
    bool bold = false;
    bool italic = false;
    bool underlined = false;
    bool struck = false;
    bool reversed = false;
};

class VtScreen {
public:
    // `answer`: bytes for the program, such as keys and where the cursor is.
    explicit VtScreen(std::function<void(const QByteArray&)> answer);
    ~VtScreen();
    VtScreen(const VtScreen&) = delete;
    VtScreen& operator=(const VtScreen&) = delete;

    void take(const QByteArray& bytes);
    void clear(); // The rows that have scrolled out go, too.
    void resize(int rows, int columns);
    // False when the terminal has no use for the key.
    bool press(const QKeyEvent& event);
    void type(const QString& text); // as keys would, and not as a paste
    void paste(const QString& text);
    // The sixteen colours that programs name are chosen so that they can be read on it.
    void setGround(const QColor& ground) { ground_ = ground; }

    int rows() const { return rows_; }
    int columns() const { return columns_; }
    int above() const { return static_cast<int>(above_.size()); } // rows that have scrolled out
    int dropped() const { return dropped_; }                      // rows that are no longer kept
    // Counted from the oldest that is kept.
    std::vector<VtCell> row(int number) const;
    QString textOf(int row, int from, int to) const;
    QPoint cursor() const; // x = column, y = row on the screen
    bool showsCursor() const { return showsCursor_; }
    bool isWholeScreen() const { return wholeScreen_; } // an editor or pager has taken it

private:
    struct Calls;
    using Row = std::vector<VTermScreenCell>;
    VtCell cellOf(VTermScreenCell cell) const;

    std::function<void(const QByteArray&)> answer_;
    int rows_ = 24;
    int columns_ = 80;
    VTerm* term_; // of that size at first
    VTermScreen* screen_;
    std::deque<Row> above_;
    // How many rows return when the screen grows: those that left since it was last cleared.
    std::size_t mayReturn_ = 0;
    int dropped_ = 0;
    bool taking_ = false;
    bool showsCursor_ = true;
    bool wholeScreen_ = false;
    QColor ground_ = Qt::white;
};

} // namespace maqueta::views
