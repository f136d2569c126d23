#include "views/terminal/terminal_page.h"

#include "views/chrome/chrome.h"
#include "views/style/system_keys.h"

#include <QEvent>
#include <QKeyEvent>
#include <QMimeData>
#include <QScrollBar>
#include <QTextBlock>

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr int mostLines = 2000;
constexpr qsizetype mostListed = 100;

} // namespace

TerminalPage::TerminalPage(QWidget* parent, bool withoutShell)
    : QPlainTextEdit(parent), withoutShell_(withoutShell) {
    setObjectName("terminal");
    setFrameShape(QFrame::NoFrame);
    setMaximumBlockCount(mostLines);
    setLineWrapMode(QPlainTextEdit::NoWrap);
    setUndoRedoEnabled(false);
    setTabChangesFocus(true);
    setCursorWidth(2);
    retranslate();
    append(greeting_.join(QLatin1Char('\n')) + QLatin1Char('\n'));
    prompt();
    onLanguageChange(this, [this] { retranslate(); });
}

void TerminalPage::retranslate() {
    setAccessibleName(tr("Terminal"));
    const QStringList before = std::exchange(
        greeting_,
        {tr("This prompt stands in for kubectl. \"help\" lists its commands; Tab completes.")});
    if (withoutShell_)
        greeting_
            << tr("It is built in, because this build of Maqueta runs no shell.")
            << tr("For your own kubectl, choose \"Connect kubectl…\" under Cluster › Connect.");
    for (int line = 0; line < before.size(); ++line) {
        const QTextBlock block = document()->findBlockByNumber(line);
        if (block.text() != before[line]) return;
        QTextCursor words(block);
        words.movePosition(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor);
        words.insertText(greeting_[line]);
    }
}

bool TerminalPage::event(QEvent* event) {
    // A text edit claims Ctrl+Z for its own text. Here it has to take back the last command.
    if (event->type() == QEvent::ShortcutOverride) {
        const auto* key = static_cast<QKeyEvent*>(event);
        if (isUndoOrRedo(*key)) return false;
        if (commandSign_ && key->modifiers() == controlKey && key->key() == Qt::Key_D) {
            event->accept();
            return true;
        }
    }
    return QPlainTextEdit::event(event);
}

void TerminalPage::showEvent(QShowEvent* event) {
    QPlainTextEdit::showEvent(event);
    setFocus();
}

// Whoever was at the prompt stays there, however low the page becomes.
void TerminalPage::resizeEvent(QResizeEvent* event) {
    QScrollBar* bar = verticalScrollBar();
    const bool atEnd = bar->value() == bar->maximum();
    QPlainTextEdit::resizeEvent(event);
    if (atEnd) bar->setValue(bar->maximum());
}

void TerminalPage::append(const QString& text) {
    QTextCursor end(document());
    end.movePosition(QTextCursor::End);
    end.insertText(text);
    verticalScrollBar()->setValue(verticalScrollBar()->maximum());
}

void TerminalPage::prompt() {
    append(sign());
    setTextCursor(typedAt());
    horizontalScrollBar()->setValue(0);
}

// The prompt and what is typed are the last line.
QTextCursor TerminalPage::typedAt() const {
    QTextCursor begin(document());
    begin.setPosition(document()->lastBlock().position() + int(sign().size()));
    return begin;
}

QString TerminalPage::typed() const {
    return waiting_ ? QString() : document()->lastBlock().text().mid(sign().size());
}

QString TerminalPage::output() const {
    const QString all = toPlainText();
    return waiting_ ? all : all.left(all.lastIndexOf(QLatin1Char('\n')) + 1);
}

void TerminalPage::setTyped(const QString& line) {
    QTextCursor all = typedAt();
    all.movePosition(QTextCursor::End, QTextCursor::KeepAnchor);
    all.insertText(line);
    setTextCursor(all);
}

// Above the prompt, also when nobody waits for it.
void TerminalPage::print(const QString& text) {
    if (waiting_) return append(text + QLatin1Char('\n'));
    const QString line = typed();
    QTextCursor last = typedAt();
    last.movePosition(QTextCursor::StartOfBlock);
    last.movePosition(QTextCursor::End, QTextCursor::KeepAnchor);
    last.removeSelectedText();
    append(text + QLatin1Char('\n'));
    prompt();
    setTyped(line);
}

void TerminalPage::endCommand() {
    if (waiting_ || commandSign_) promptWith(std::nullopt);
}

void TerminalPage::askLine(const QString& sign) {
    promptWith(sign);
}

void TerminalPage::promptWith(std::optional<QString> commandSign) {
    if (!std::exchange(waiting_, false)) append(QStringLiteral("\n"));
    commandSign_ = std::move(commandSign);
    prompt();
    type(std::exchange(ahead_, {}));
}

void TerminalPage::type(const QString& text) {
    for (qsizetype from = 0; from < text.size();) {
        if (waiting_) {
            ahead_ += text.mid(from);
            return;
        }
        qsizetype end = text.indexOf(QLatin1Char('\n'), from);
        if (end < 0) end = text.size();
        textCursor().insertText(text.mid(from, end - from));
        from = end + 1;
        if (end < text.size()) enter();
    }
}

void TerminalPage::enter() {
    const QString line = commandSign_ ? typed() : typed().trimmed();
    if (!line.isEmpty() && (entered_.isEmpty() || entered_.constLast() != line))
        entered_.append(line);
    at_ = entered_.size();
    if (line == "clear") {
        clear();
        return prompt();
    }
    submit(line);
}

void TerminalPage::submit(const QString& line) {
    append(QStringLiteral("\n"));
    if (line.isEmpty() && !commandSign_) return prompt();
    waiting_ = true;
    Q_EMIT entered(line);
}

// Extends the last word as far as its completions agree, or lists them. Returns false when it has
// none.
bool TerminalPage::complete() {
    const QString line = typed();
    const QStringList fitting =
        line.isEmpty() || !completer_ || commandSign_ ? QStringList() : completer_(line);
    if (fitting.isEmpty()) return false;
    const QString begun = line.section(QLatin1Char(' '), -1);
    QString common = fitting.first() + QLatin1Char(' ');
    for (const QString& word : fitting)
        while (!QString(word + QLatin1Char(' ')).startsWith(common)) common.chop(1);
    if (common == begun) list(fitting);
    setTyped(line + common.mid(begun.size()));
    return true;
}

// The words stand in as many columns as the page has room for.
void TerminalPage::list(const QStringList& words) {
    qsizetype column = 0;
    for (const QString& word : words) column = std::max(column, word.size() + 2);
    const int letters = viewport()->width() / fontMetrics().horizontalAdvance(QLatin1Char('M'));
    const qsizetype columns = std::max<qsizetype>(1, letters / column);
    QStringList rows;
    for (qsizetype i = 0; i < std::min(words.size(), mostListed); ++i) {
        if (i % columns == 0) rows.append(QString());
        rows.last() += words[i].leftJustified(column);
    }
    if (words.size() > mostListed) rows.append(QStringLiteral("…"));
    print(rows.join(QLatin1Char('\n')));
}

// Tab moves the focus on whenever there is nothing to complete.
bool TerminalPage::focusNextPrevChild(bool next) {
    return (next && complete()) || QPlainTextEdit::focusNextPrevChild(next);
}

void TerminalPage::recall(int step) {
    at_ = std::clamp<qsizetype>(at_ + step, 0, entered_.size());
    setTyped(at_ < entered_.size() ? entered_[at_] : QString());
}

// False for a key that would alter what stands there already.
bool TerminalPage::staysBehindPrompt(const QKeyEvent& event) {
    const QTextCursor cursor = textCursor();
    const int begin = typedAt().position();
    if (cursor.selectionStart() < begin) {
        QTextCursor end(document());
        end.movePosition(QTextCursor::End);
        setTextCursor(end); // typing goes on at the prompt, wherever somebody clicked
        return event.key() != Qt::Key_Backspace && event.key() != Qt::Key_Delete;
    }
    const bool back = event.key() == Qt::Key_Backspace || event.key() == Qt::Key_Left;
    return !back || cursor.hasSelection() || cursor.position() > begin;
}

void TerminalPage::keyPressEvent(QKeyEvent* event) {
    const bool control = event->modifiers() == controlKey;
    if (waiting_ && control && event->key() == Qt::Key_C && !textCursor().hasSelection()) {
        ahead_.clear();
        return Q_EMIT interrupted();
    }
    if (commandSign_ && !waiting_ && control) {
        if (event->key() == Qt::Key_C && !textCursor().hasSelection())
            return submit(QStringLiteral("\x03"));
        if (event->key() == Qt::Key_D && typed().isEmpty()) return submit(QStringLiteral("\x04"));
    }
    const bool copies =
        event->matches(QKeySequence::Copy) || event->matches(QKeySequence::SelectAll);
    const bool held =
        event->modifiers() & (Qt::ControlModifier | (onMac ? controlKey : Qt::AltModifier));
    const bool scrolls = event->key() == Qt::Key_PageUp || event->key() == Qt::Key_PageDown;
    if (copies || scrolls) return QPlainTextEdit::keyPressEvent(event);
    const bool line = isEnterKey(event->key());
    if (waiting_) {
        if (line)
            ahead_ += QLatin1Char('\n');
        else if (!held && !event->text().isEmpty() && event->text().front().isPrint())
            ahead_ += event->text();
        return event->accept();
    }
    if (line) return enter();
    if (event->key() == Qt::Key_Up) return recall(-1);
    if (event->key() == Qt::Key_Down) return recall(1);
    if (event->key() == Qt::Key_Home) return setTextCursor(typedAt());
    if (event->text().isEmpty() && event->key() != Qt::Key_Left)
        return QPlainTextEdit::keyPressEvent(event); // it writes nothing
    if (staysBehindPrompt(*event)) QPlainTextEdit::keyPressEvent(event);
}

// Composed letters go where typed ones go.
void TerminalPage::inputMethodEvent(QInputMethodEvent* event) {
    if (waiting_) return type(event->commitString());
    if (textCursor().selectionStart() < typedAt().position()) moveCursor(QTextCursor::End);
    QPlainTextEdit::inputMethodEvent(event);
}

void TerminalPage::insertFromMimeData(const QMimeData* source) {
    if (textCursor().selectionStart() < typedAt().position()) moveCursor(QTextCursor::End);
    type(source->text());
}

} // namespace maqueta::views
