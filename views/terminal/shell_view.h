// Draws a terminal's screen and takes keys for it. It knows nothing of the program behind: bytes
// come in by take(), and go out by answered().
#pragma once

#include "views/terminal/pager.h"
#include "views/terminal/vt_screen.h"

#include <QAbstractScrollArea>

#include <optional>

namespace maqueta::views {

class ShellView : public QAbstractScrollArea {
    Q_OBJECT

public:
    explicit ShellView(QWidget* parent = nullptr);

    void take(const QByteArray& bytes);
    void clear();
    QSize cells() const;  // columns and rows that have room
    QString text() const; // all that is kept, for tests and for copying
    QString selectedText() const;
    void copy() const;
    void paste();
    QVariant inputMethodQuery(Qt::InputMethodQuery query) const override;

Q_SIGNALS:
    void answered(const QByteArray& bytes);
    void resized(int columns, int rows);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void inputMethodEvent(QInputMethodEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    bool event(QEvent* event) override;
    bool focusNextPrevChild(bool next) override;

private:
    friend class ShellAccess;

    // Between two letters: x = column, y = row, counted as VtScreen::row().
    struct Selection {
        QPoint from, to;
        std::pair<QPoint, QPoint> ordered() const;
    };
    void applyStyle();
    void fit();
    void follow(bool toEnd);
    QPoint placeAt(QPointF position) const;
    void drawRow(QPainter& painter, int row, double y) const;
    QRectF cellBox(QPoint cell) const; // in the viewport
    QRectF cursorBox() const;
    void drawCursor(QPainter& painter) const;
    bool isPaging() const { return pager_ && pager_->isNeeded(); }
    void turnPage(const QKeyEvent& key);
    void drawFooter(QPainter& painter) const;

    VtScreen screen_;
    std::optional<Pager> pager_;
    QFont letters_;
    QSizeF cell_;
    double ascent_ = 0;
    std::optional<Selection> selection_;
    QString preedit_; // what an input method is still composing; the program has not got it
};

} // namespace maqueta::views
