// The text field for YAML, with line numbers, colours, line marks, indentation and completion. It
// knows nothing of objects or the API.
//
// Tab indents. It moves the focus instead after Escape, and when Tab itself brought the focus here.
//
// QScintilla would save about 200 lines, but add a library to every package, and its GPL-3.0-only
// licence would cost the built program its "or later".
#pragma once

#include "views/editor/yaml/yaml_draft.h"
#include "views/editor/yaml/yaml_highlighter.h"

#include <QPlainTextEdit>
#include <QTextBlock>

namespace maqueta::views {

class YamlCompleter;

class YamlTextEdit : public QPlainTextEdit {
    Q_OBJECT

public:
    explicit YamlTextEdit(QWidget* parent = nullptr);

    // Unlike toPlainText(), it keeps a no-break space, of which the parser has to warn.
    QString text() const;
    // Replaces what differs, and keeps the caret and the scroll. It does not count as typing, and
    // only an `undoable` one leaves anything to undo.
    void replaceText(const QString& text, bool undoable = false);

    // Lines count from 0. A remark stays with its line while the text changes.
    void markAdded(const QVector<int>& lines);
    void markRemarks(const QVector<YamlRemark>& remarks);
    const QVector<int>& added() const { return added_; }
    QVector<YamlRemark> remarks() const;
    // Scrolls until these lines are in sight, or the first of them.
    void reveal(int first, int last);
    bool isCompleting() const;

Q_SIGNALS:
    void typed();
    void applyWanted();

protected:
    bool event(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void keyReleaseEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void insertFromMimeData(const QMimeData* source) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Line {
        QTextBlock block;
        QRectF box; // As wide as the viewport.
        const YamlRemark* remark;
        bool added;
    };

    bool claims(const QKeyEvent& key) const;
    bool indentKey(const QKeyEvent& key);
    void shiftLines(bool right);
    QVector<Line> linesInSight() const;
    QColor groundOf(const Line& line) const;
    void paintGutter();
    void placeGutter();

    QWidget* gutter_;
    YamlHighlighter* highlighter_;
    YamlCompleter* completer_;
    YamlColours colours_{Theme::Light};
    QVector<int> added_;
    QVector<std::pair<QTextCursor, YamlRemark>> remarks_;
    bool replacing_ = false;
};

} // namespace maqueta::views
