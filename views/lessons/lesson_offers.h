// What a lesson offers beside the caption: the way back from an experiment, and at its end a note
// or the other ways that it could have gone. It lies over its parent, the strip of captions.
#pragma once

#include "views/lessons/lesson_state.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QToolButton>
#include <QWidget>

namespace maqueta::views {

class LessonOffers final : public QWidget {
    Q_OBJECT

public:
    explicit LessonOffers(QWidget* parent);
    // Hides itself when there is nothing to offer.
    void setState(const LessonState& state);

Q_SIGNALS:
    void backWanted();
    void lessonWanted(const QString& id);
    void roomTaken(int width); // At the strip's right end.

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void settle();
    QToolButton* button(const QString& text);
    void fill();

    LessonState state_;
    QHBoxLayout* row_;
    QLabel* text_;
    QVector<QWidget*> buttons_;
    int taken_ = 0;
};

} // namespace maqueta::views
