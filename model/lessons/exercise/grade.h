// Grading runs a hand-in's acts again from the exercise's own start. Nothing else in the file
// decides a goal or a rule.
#pragma once

#include "lessons/exercise/hand_in.h"
#include "lessons/exercise/standings.h"

namespace maqueta::lessons {

struct Start;

// It is plain data, and may cross threads. All its moments are those of `replay`.
struct Grade {
    struct Goal {
        bool met = false;
        sim::Time since = {};    // A met goal has been so since then.
        base::Sentence now = {}; // It says what was so at the end, or how a trial failed.
    };
    // The acts of one command or one shell are one step.
    struct Step {
        sim::Time at;
        std::uint64_t number = 0; // Its first act has this number.
        base::Sentence what;
        // It is the same with workloads in the place of generated pods, so it groups a class.
        base::Sentence alike;
    };
    struct Answer {
        sim::Time at;
        std::optional<std::size_t> given;
        bool right = false;
    };

    std::string file;
    std::string name;
    // A file that could not be judged has only this, and as many open goals as the exercise.
    std::optional<base::Error> error;
    bool solved = false; // Every goal is met and no rule is broken.
    std::vector<Goal> goals;
    std::vector<Breach> breaches;
    std::size_t brokenRules = 0;
    std::vector<Answer> answers; // The lesson has one question for each.
    std::vector<sim::Time> hints;
    std::vector<Step> steps;
    sim::Time turn;
    sim::Time end;
    std::shared_ptr<const document::Document> replay; // It is the run that was judged.
};

// `start` must be the lesson's start.
Grade grade(const Lesson& lesson, const Start& start, const document::Document& document,
            Stop stop = nullptr);
base::Error noExercise(const Lesson& lesson);
Grade ungraded(const Lesson& lesson, base::Error why);

// An attempt plays a student without a window. Acts that are refused are passed over.
struct Attempt {
    document::Document handIn;
    std::vector<base::Error> refusals;
};
base::Result<Attempt> attempt(const Lesson& lesson, const Start& start, const Solution& acts,
                              std::string name);

} // namespace maqueta::lessons
