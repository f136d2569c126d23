// Grades a submission by replaying its actions from the start of the teacher's exercise. Nothing
// else in the file affects a goal or a rule.
//
// An action that the exercise forbids makes the grade an error. One that the current model refuses
// makes it "not checked". In a submission from another model, pods are replaced by pods of the same
// workloads, and writes lose their resourceVersion.
#pragma once

#include "lessons/exercise/hand_in.h"
#include "lessons/exercise/standings.h"
#include "lessons/results/student.h"

namespace maqueta::lessons {

struct Start;

// Plain data that may cross threads. All times refer to `replay`.
struct Grade {
    struct Goal {
        bool met = false;
        sim::Time since = {};    // When the goal became met.
        base::Sentence now = {}; // The final state, or how a trial failed.
        bool wasAsked = true;    // The submission's version of the exercise had this goal.
    };
    // All actions of one command, or of one shell.
    struct Command {
        sim::Time at;
        std::uint64_t number = 0; // Number of its first action.
        base::Sentence what;
        // `what` with workloads in place of generated pods, to group a class's submissions.
        base::Sentence alike;
    };
    struct Answer {
        sim::Time at;
        std::optional<std::size_t> given;
        bool right = false;
    };

    std::string file;
    std::string name; // As it was typed.
    PlainWords nameWords;
    Student student;
    std::uint64_t content = 0;           // A hash of the file; 0 if it was not read.
    std::vector<std::string> superseded; // The student's other submissions.
    base::Sentence whyOneIsUngraded;     // Empty if all of those could be graded.
    // Set if the file could not be graded. All the exercise's goals are then listed as open.
    std::optional<base::Error> error;
    bool isOther = false;            // The file is no submission, and counts in no total.
    bool solved = false;             // Every goal is met and no rule is broken.
    int percent = 0;                 // Each goal that is met counts alike. A broken rule halves it.
    bool isOfEarlierVersion = false; // Its goals and rules were those of that version.
    std::vector<Goal> goals;
    std::vector<Breach> breaches;
    std::size_t brokenRules = 0;
    std::vector<Answer> answers; // One for each question of the lesson.
    std::vector<sim::Time> hints;
    std::vector<Command> steps;
    sim::Time turn;
    sim::Time end;
    std::shared_ptr<const document::Document> replay; // The run that was graded.
};

// `start` must be the lesson's start.
Grade grade(const Lesson& lesson, const Start& start, const document::Document& document,
            Stop stop = nullptr);
// Returns the lesson with the goals and rules of the copy that a submission has, if it had those.
std::optional<Lesson> earlierVersionFor(const Lesson& lesson, const Lesson& copy);
base::Error noExercise(const Lesson& lesson);
Grade ungraded(const Lesson& lesson, base::Error why);

// Simulates a student without a window. Refused actions are skipped.
struct Attempt {
    document::Document handIn;
    std::vector<base::Error> refusals;
};
base::Result<Attempt> attempt(const Lesson& lesson, const Start& start, const Solution& acts,
                              std::string name, base::Translate spanish);

} // namespace maqueta::lessons
