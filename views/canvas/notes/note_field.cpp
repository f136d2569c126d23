#include "views/canvas/notes/note_field.h"

#include "views/canvas/notes/note_item.h"
#include "views/style/system_keys.h"

#include <QMimeData>

#include <algorithm>

namespace maqueta::views {

NoteField::NoteField(const QString& text, QWidget* viewport) : QPlainTextEdit(text, viewport) {
    setObjectName("noteField");
    setAccessibleName(tr("Text of the note"));
    setAccessibleDescription(hint());
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    document()->setDocumentMargin(0);
    moveCursor(QTextCursor::End);
    connect(this, &QPlainTextEdit::textChanged, this, &NoteField::keepToLimit);
}

void NoteField::cover(QRect sheet, const Look& look) {
    const QString style =
        QStringLiteral("QPlainTextEdit { background: %1; color: %2; font-size: %3px; border: 0; "
                       "padding: %4px %5px 0 %5px; selection-background-color: %2; "
                       "selection-color: %1; }")
            .arg(sheetColour(look.theme).name(), look(Tone::Ink).name())
            .arg(int(look.px(diagram::noteWords) * look.scale))
            .arg(int(diagram::notePadding / 2 * look.scale) + 1)
            .arg(int(diagram::notePadding * look.scale));
    if (style != styleSheet()) setStyleSheet(style);
    const QRect room = parentWidget()->rect();
    sheet.setSize(sheet.size().boundedTo(room.size()));
    sheet.moveTo(std::clamp(sheet.x(), 0, room.width() - sheet.width()),
                 std::clamp(sheet.y(), 0, room.height() - sheet.height()));
    setGeometry(sheet);
}

int NoteField::charactersLeft() const {
    return int(diagram::longestNote) - (document()->characterCount() - 1);
}

QString NoteField::hint() const {
    constexpr int few = 200;
    if (charactersLeft() > few) return tr("Ctrl+Enter ends");
    return tr("%1 of %2 characters")
        .arg(document()->characterCount() - 1)
        .arg(diagram::longestNote);
}

// What was typed last gives way, so that nothing is lost that stood there before.
void NoteField::keepToLimit() {
    if (charactersLeft() >= 0) return;
    QTextCursor caret = textCursor();
    caret.joinPreviousEditBlock();
    caret.setPosition(std::max(0, caret.position() + charactersLeft()), QTextCursor::KeepAnchor);
    if (document()->characterAt(caret.position()).isLowSurrogate())
        caret.setPosition(caret.position() - 1, QTextCursor::KeepAnchor);
    caret.removeSelectedText();
    caret.endEditBlock();
}

void NoteField::insertFromMimeData(const QMimeData* source) {
    insertPlainText(source->text().left(diagram::longestNote).replace('\t', ' '));
}

// No key that is typed here is a shortcut of the window.
bool NoteField::event(QEvent* event) {
    if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyRelease)
        return QPlainTextEdit::event(event);
    event->accept();
    return true;
}

void NoteField::keyPressEvent(QKeyEvent* event) {
    const int code = event->key();
    const bool enter = isEnterKey(code);
    if (code == Qt::Key_Escape || code == Qt::Key_Tab || code == Qt::Key_Backtab ||
        (enter && event->modifiers() & Qt::ControlModifier))
        Q_EMIT finished();
    else
        QPlainTextEdit::keyPressEvent(event);
    event->accept();
}

void NoteField::focusOutEvent(QFocusEvent* event) {
    QPlainTextEdit::focusOutEvent(event);
    if (!focusComesBack(event->reason())) Q_EMIT finished();
}

} // namespace maqueta::views
