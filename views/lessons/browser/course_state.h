// The browser shows a course from this plain data, which is in the person's language.
#pragma once

#include <QStringList>
#include <QVector>

namespace maqueta::views {

struct CourseRow {
    QString name; // Passed in the browser's signals.
    QString title;
    QString subtitle;
    QString about; // A lesson's first sentence, or an exercise's task.
    QString fault; // Why the file does not open.
    bool exercise = false;
    bool finished = false;
    bool next = false;
    int number = 0; // Lessons and exercises are counted apart.
    int of = 0;
    int minutes = 0;
    int questions = 0;
    int goals = 0;
    int hints = 0;
};

struct CourseChapter {
    QString title;
    QVector<CourseRow> rows;
};

struct CourseState {
    QStringList courses; // The titles of all available courses.
    int shown = 0;
    QString folder; // Empty for the built-in course.
    bool reading = false;
    QString fault; // Why the folder gives no course.
    QVector<CourseChapter> chapters;
};

} // namespace maqueta::views
