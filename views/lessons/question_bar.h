// The answers to the question that a lesson's caption asks, each with its letter. They lie over
// their parent, the timeline, so that the picture does not move when they come and go.
#pragma once

#include "views/lessons/lesson_state.h"

#include <QHBoxLayout>
#include <QToolButton>
#include <QWidget>

namespace maqueta::views {

class QuestionBar final : public QWidget {
    Q_OBJECT

public:
    explicit QuestionBar(QWidget* parent);
    // Hides itself when there is none.
    void setAnswers(const QVector<LessonAnswer>& answers);
    // The answer that stands for that part of the canvas; -1 when none does.
    int answerAt(const Part& part) const;

Q_SIGNALS:
    void answered(int number);
    void skipped();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void settle();

    QVector<LessonAnswer> answers_;
    QHBoxLayout* row_;
    QToolButton* skip_;
    QVector<QToolButton*> buttons_;
};

} // namespace maqueta::views
