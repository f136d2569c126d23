// A text of a lesson is typed over where it stands. The field is as high as its lines, shows one
// language and keeps the other, and takes nothing but plain text.
//
// A sentence has a bold half. It reaches to the first stop or comma, until Ctrl+B ends it at the
// cursor. Enter and Escape end the typing, and Ctrl+Z is the window's.
#pragma once

#include "lessons/lesson.h"

#include <QTextEdit>

class QSyntaxHighlighter;

namespace maqueta::views {

class WordsEdit final : public QTextEdit {
    Q_OBJECT

public:
    // `name` is the object name for the style sheet.
    WordsEdit(const char* name, QWidget* parent);

    void setWords(const lessons::Words& words, lessons::Language language);
    void setSentence(const lessons::Words& bold, const lessons::Words& rest,
                     lessons::Language language);
    // The placeholder, unless the other language has a text to translate.
    void setInvitation(const QString& text);
    // For a sentence, the part after the bold half.
    const lessons::Words& words() const { return words_; }
    const lessons::Words& bold() const { return bold_; }
    void typeOver(); // Takes the focus and selects all.

    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;
    QSize sizeHint() const override { return {60, heightForWidth(width())}; }
    QSize minimumSizeHint() const override { return {30, heightForWidth(QWIDGETSIZE_MAX)}; }

Q_SIGNALS:
    void typed();
    void entered(); // The field got the focus.
    void finished(bool accepted);

protected:
    bool event(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    void insertFromMimeData(const QMimeData* source) override;

private:
    void showWords();
    void showInvitation();
    void followText();
    void endBoldAtCursor();
    void takeText();

    lessons::Words bold_, words_;
    lessons::Language language_ = lessons::Language::English;
    QString invitation_;
    QString text_; // The text after the last change.
    bool sentence_ = false;
    bool boldChosen_ = false;
    qsizetype boldEnd_ = 0;
    QSyntaxHighlighter* boldHalf_;
};

} // namespace maqueta::views
