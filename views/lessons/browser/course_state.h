// The browser shows a course from this plain data, which is in the person's language.
#pragma once

#include <QStringList>
#include <QVector>

namespace maqueta::views {

struct CourseRow {
    QString name; // The browser's signals tell it.
    QString title;
    QString subtitle;
    QString about; // It is a lesson's first sentence, or an exercise's task.
    QString fault; // It says why the file does not open.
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
    QStringList courses; // These are the titles of all that one can choose.
    int shown = 0;
    QString folder; // It is empty for the built-in course.
    bool reading = false;
    QString fault; // It says why the folder gives no course.
    QVector<CourseChapter> chapters;
};

} // namespace maqueta::views
