// What the grades of a class have in common, and who needs help.
#pragma once

#include "lessons/exercise/grade.h"

namespace maqueta::lessons {

inline constexpr std::size_t mostTroubles = 3;
// The grade of a perfect submission, unless the teacher gives another, up to the largest.
inline constexpr double usualMaximum = 100;
inline constexpr double largestMaximum = 9999;

// In the order of a grade's answers.
std::vector<const Question*> questionsOf(const Lesson& lesson);
std::size_t goalsMet(const Grade& grade);
std::size_t rightAnswers(const Grade& grade);
bool brokeRule(const Grade& grade, std::size_t rule);
// Returns the step that has the act with this number, or null.
const Grade::Command* stepOf(const Grade& grade, std::uint64_t act);

// A class has one row for each student whom a platform names, and else one for each file. Returns
// the row of a grade, which is `rows.size()` if it needs a new one.
std::size_t rowOf(const std::vector<Grade>& rows, const Grade& grade);
// The row keeps the best attempt that could be checked.
void joinRow(Grade& row, Grade grade);
std::size_t attemptsOf(const Grade& row);
// Whether only the path says whose the row is. It may be another person's, or a group's.
bool isUncertain(const Grade& row);
// Whether an attempt that could not be graded may have been better.
bool mayBeTooLow(const Grade& row);
// The grade out of the teacher's maximum, to two decimals.
double pointsOf(const Grade& grade, double maximum);
// Returns the platform's name of the student, or else the one that was typed.
const std::string& nameOf(const Grade& grade);

// Returns for each grade one of somebody else with the same file, or with the same actions at the
// same moments.
std::vector<std::optional<std::size_t>> twinsOf(const std::vector<Grade>& grades);
// What a teacher should know beside the verdict. `typed` and `twinName` stand for the two names.
std::vector<base::Sentence> remarksOn(const Grade& grade, const std::string& typed,
                                      const Grade* twin, const std::string& twinName);

// Sort key, lowest first: fewer goals, then more broken rules, then files that could not be graded,
// those who solved the exercise, and last the files that are no submissions.
int placeForHelp(const Grade& grade);

// A problem that several submissions share.
struct Trouble {
    enum class Kind : std::uint8_t {
        Error,   // The first error broke the rule `index`, and came after `act`.
        Goal,    // The goal `index` is the first one that is open.
        Question // The question `index` has no right answer.
    } kind = Kind::Goal;
    std::size_t index = 0;
    base::Sentence act = {}; // Empty if no action came before the error.
    std::size_t count = 0;
    // How many of them ended with `now` below their goal, or gave `answer`.
    std::size_t alike = 0;
    base::Sentence now = {};
    std::size_t answer = 0;

    bool sameAs(const Trouble& other) const;
    bool concerns(const Grade& grade) const;
};

// Returns the most frequent ones first. At most one is a question, and it stands last, because the
// work matters more. Their order does not depend on that of the grades.
std::vector<Trouble> commonTroubles(const std::vector<Grade>& grades);

} // namespace maqueta::lessons
