// What the window shows of a lesson: plain data, in the person's language.
#pragma once

#include "picture/subject.h"
#include "views/canvas/part.h"

#include <QString>
#include <QVector>

#include <optional>

namespace maqueta::views {

struct LessonAnswer {
    QString text;
    Part part; // can be clicked on the canvas instead
    friend bool operator==(const LessonAnswer&, const LessonAnswer&) = default;
};

// Another lesson that this one offers at its end.
struct LessonVariant {
    QString id;
    QString text;
    friend bool operator==(const LessonVariant&, const LessonVariant&) = default;
};

struct LessonState {
    QString id; // empty = no lesson runs
    QString title;
    QString note;                  // what is said beside the film
    QVector<LessonAnswer> answers; // to the question that the caption asks
    bool isLeft = false;   // It waits while the person tries something. The rest is empty then.
    bool finished = false; // its last beat is told
    QVector<LessonVariant> variants;
    QString nowYou; // It says what to try, once the lesson is finished.
    // Its film ends at the student's turn. From then on this state is empty, and the moment has the
    // state of the exercise.
    bool isExercise = false;
    // The last told beat that has a subject gives it, or else the lesson.
    std::optional<cluster::Subject> subject;
    friend bool operator==(const LessonState&, const LessonState&) = default;
};

} // namespace maqueta::views
