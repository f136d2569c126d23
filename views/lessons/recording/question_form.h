// The form on a question's card. Enter goes from one field to the next.
#pragma once

#include "views/lessons/recording/words_edit.h"

#include <QLabel>
#include <QToolButton>

#include <array>

namespace maqueta::views {

class QuestionForm final : public QWidget {
    Q_OBJECT

public:
    explicit QuestionForm(QWidget* parent);

    // An open form also has what follows the answer, and the buttons that add and remove one.
    void setQuestion(const lessons::Question& question, lessons::Language language, bool open);
    const lessons::Question& question() const { return question_; }
    WordsEdit* sentence() const { return sentence_; } // The caption for when the cluster answers.
    void typeOver() { text_->typeOver(); }

Q_SIGNALS:
    void edited(const QString& field);
    void finished();

private:
    struct Row {
        QWidget* all;
        QToolButton* right;
        WordsEdit* text;
        QToolButton* remove;
    };
    Row makeRow(std::size_t index);
    void goOnFrom(const WordsEdit* field);

    lessons::Question question_;
    WordsEdit *text_, *why_, *sentence_;
    std::array<Row, lessons::mostAnswers> rows_{};
    QToolButton* add_;
    QWidget* after_;
    QLabel* then_;
};

} // namespace maqueta::views
