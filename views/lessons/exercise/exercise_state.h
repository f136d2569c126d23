// What the window shows of a student's work. Plain data, already translated.
#pragma once

#include "lessons/lesson.h"
#include "views/lessons/goal_marks.h"

#include <algorithm>

namespace maqueta::views {

struct ExerciseState {
    struct Goal {
        QString text = {};
        QString now = {}; // What is true at the cursor.
        GoalSign sign = {};
        Part part = {};
        std::optional<sim::Time> metAt = {};
        bool hasFailedCopy = false;
        friend bool operator==(const Goal&, const Goal&) = default;
    };
    struct Rule {
        QString text = {};
        QString now = {};
        Part part = {};
        bool aboutVisitors = false;
        std::optional<sim::Time> brokenAt = {};
        friend bool operator==(const Rule&, const Rule&) = default;
    };
    struct Hint {
        QString text = {};
        int goal = 0; // Counts from 1. 0 means none.
        friend bool operator==(const Hint&, const Hint&) = default;
    };

    QString id = {};
    QString title = {};
    QString task = {};
    QString student = {}; // The work was last handed in under this name.
    int minutes = 0;
    cluster::Subject subject = {};
    lessons::Tools tools = {};
    QVector<Goal> goals = {};
    QVector<Rule> rules = {};
    QVector<Hint> hints = {}; // The hints that were opened.
    int allHints = 0;
    bool trying = false;    // A trial is under way, so a tick may still come or go.
    bool actsAhead = false; // The branch has acts after the cursor, which do not count.
    bool tooLong = false;   // A run of this length cannot be checked.

    int met() const {
        return int(std::ranges::count_if(goals, [](const Goal& g) { return g.metAt.has_value(); }));
    }
    int broken() const {
        return int(
            std::ranges::count_if(rules, [](const Rule& r) { return r.brokenAt.has_value(); }));
    }
    bool solved() const { return met() == goals.size() && broken() == 0; }
    friend bool operator==(const ExerciseState&, const ExerciseState&) = default;
};

} // namespace maqueta::views
