#include "views/lessons/recording/words_edit.h"

#include "views/style/system_keys.h"
#include "views/style/texts.h"

#include <QKeyEvent>
#include <QMimeData>
#include <QSyntaxHighlighter>
#include <QTextCursor>

#include <cmath>

namespace maqueta::views {
namespace {

using lessons::Language;

constexpr qsizetype longestPaste = 2000;

class BoldHalf final : public QSyntaxHighlighter {
public:
    BoldHalf(QTextDocument* text, const qsizetype& end) : QSyntaxHighlighter(text), end_(end) {}

protected:
    void highlightBlock(const QString&) override {
        QTextCharFormat bold;
        bold.setFontWeight(QFont::DemiBold);
        setFormat(0, int(end_), bold);
    }

private:
    const qsizetype& end_;
};

template <class Words>
auto& wordsOf(Words& words, Language language) {
    return language == Language::Spanish ? words.es : words.en;
}

qsizetype endOfFirstClause(const QString& text) {
    for (qsizetype i = 1; i < text.size(); ++i)
        if (text[i] == ' ' && QStringView(u".,:;?!").contains(text[i - 1])) return i;
    return text.size();
}

qsizetype endOfWordAt(const QString& text, qsizetype at) {
    at = std::min(at, text.size());
    if (at > 0 && text[at - 1] == ' ') return at - 1;
    const qsizetype space = text.indexOf(' ', at);
    return space < 0 ? text.size() : space;
}

} // namespace

WordsEdit::WordsEdit(const char* name, QWidget* parent)
    : QTextEdit(parent), boldHalf_(new BoldHalf(document(), boldEnd_)) {
    setObjectName(name);
    setAcceptRichText(false);
    setUndoRedoEnabled(false);
    setTabChangesFocus(true);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    document()->setDocumentMargin(1);
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    connect(this, &QTextEdit::textChanged, this, &WordsEdit::followText);
}

void WordsEdit::setWords(const lessons::Words& words, Language language) {
    if (words == words_ && language == language_) return;
    const bool stays =
        language == language_ && wordsOf(words_, language) == wordsOf(words, language);
    words_ = words;
    language_ = language;
    stays ? showInvitation() : showWords(); // The cursor stays when only the other language goes.
}

void WordsEdit::setSentence(const lessons::Words& bold, const lessons::Words& rest,
                            Language language) {
    sentence_ = true;
    if (bold == bold_ && rest == words_ && language == language_) return;
    const bool stays = language == language_ &&
                       wordsOf(bold_, language) == wordsOf(bold, language) &&
                       wordsOf(words_, language) == wordsOf(rest, language);
    bold_ = bold;
    words_ = rest;
    language_ = language;
    stays ? showInvitation() : showWords();
}

void WordsEdit::showWords() {
    const QString bold = toQString(wordsOf(bold_, language_));
    text_ = (bold + ' ' + toQString(wordsOf(words_, language_))).simplified();
    boldEnd_ = bold.size();
    boldChosen_ = boldEnd_ != endOfFirstClause(text_);
    setPlainText(text_);
    if (hasFocus()) moveCursor(QTextCursor::End);
    showInvitation();
}

void WordsEdit::setInvitation(const QString& text) {
    if (std::exchange(invitation_, text) == text) return;
    setAccessibleName(text);
    showInvitation();
}

void WordsEdit::showInvitation() {
    const Language other = language_ == Language::Spanish ? Language::English : Language::Spanish;
    const QString source =
        toQString(wordsOf(bold_, other) + ' ' + wordsOf(words_, other)).trimmed();
    setPlaceholderText(source.isEmpty() ? invitation_ : source);
    updateGeometry();
}

void WordsEdit::typeOver() {
    setFocus();
    selectAll();
}

int WordsEdit::heightForWidth(int width) const {
    ensurePolished();
    QTextDocument lines;
    lines.setDocumentMargin(document()->documentMargin());
    lines.setDefaultFont(font());
    lines.setDefaultTextOption(document()->defaultTextOption());
    QTextCharFormat bold;
    bold.setFontWeight(QFont::DemiBold);
    QTextCursor cursor(&lines);
    cursor.insertText(text_.left(boldEnd_), bold);
    cursor.insertText(text_.isEmpty() ? placeholderText() : text_.mid(boldEnd_), {});
    const QMargins frame = contentsMargins();
    lines.setTextWidth(width - frame.left() - frame.right());
    return int(std::ceil(lines.size().height())) + frame.top() + frame.bottom();
}

// A bold half that a person has chosen keeps its last word while they type around it.
void WordsEdit::followText() {
    const QString text = toPlainText();
    if (text == text_) return;
    const qsizetype same =
        std::mismatch(text.begin(), text.end(), text_.begin(), text_.end()).first - text.begin();
    if (text.size() <= 1) boldChosen_ = false;
    if (same <= boldEnd_) boldEnd_ = std::max(same, boldEnd_ + text.size() - text_.size());
    text_ = text;
    if (!boldChosen_) boldEnd_ = endOfFirstClause(text_);
    takeText();
}

void WordsEdit::endBoldAtCursor() {
    boldEnd_ = std::max(1, textCursor().selectionEnd());
    boldChosen_ = true;
    takeText();
}

void WordsEdit::takeText() {
    boldEnd_ = sentence_ ? endOfWordAt(text_, boldEnd_) : 0;
    wordsOf(bold_, language_) = text_.left(boldEnd_).simplified().toStdString();
    wordsOf(words_, language_) = text_.mid(boldEnd_).simplified().toStdString();
    if (sentence_ && wordsOf(bold_, language_).empty())
        std::swap(wordsOf(bold_, language_), wordsOf(words_, language_));
    // Qt is still telling of the change, and takes no formats meanwhile.
    QMetaObject::invokeMethod(boldHalf_, &QSyntaxHighlighter::rehighlight, Qt::QueuedConnection);
    updateGeometry();
    Q_EMIT typed();
}

bool WordsEdit::event(QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride) {
        const auto* key = static_cast<QKeyEvent*>(event);
        if (isUndoOrRedo(*key)) return false;
        if (key->matches(QKeySequence::Bold) || key->key() == Qt::Key_Escape) event->accept();
    }
    return QTextEdit::event(event);
}

void WordsEdit::keyPressEvent(QKeyEvent* event) {
    const bool enter = isEnterKey(event->key());
    if (enter || event->key() == Qt::Key_Escape) return Q_EMIT finished(enter);
    if (sentence_ && event->matches(QKeySequence::Bold)) return endBoldAtCursor();
    QTextEdit::keyPressEvent(event);
    event->accept(); // A Delete that found nothing here must not remove the card.
}

void WordsEdit::focusInEvent(QFocusEvent* event) {
    QTextEdit::focusInEvent(event);
    if (event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason)
        selectAll();
    if (event->reason() != Qt::ActiveWindowFocusReason) Q_EMIT entered();
}

void WordsEdit::focusOutEvent(QFocusEvent* event) {
    if (!focusComesBack(event->reason())) moveCursor(QTextCursor::Start);
    QTextEdit::focusOutEvent(event);
}

void WordsEdit::insertFromMimeData(const QMimeData* source) {
    insertPlainText(source->text().left(longestPaste).replace('\n', ' ').remove('\r'));
}

} // namespace maqueta::views
