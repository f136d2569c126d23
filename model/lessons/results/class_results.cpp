#include "lessons/results/class_results.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <tuple>

namespace maqueta::lessons {
namespace {

using TroubleKey = std::tuple<Trouble::Kind, std::size_t, std::string>;

TroubleKey troubleKey(const Trouble& trouble) {
    return {trouble.kind, trouble.index, trouble.act.text()};
}

// Each one has an `alike` of 1 when it has a detail that others may share.
std::vector<Trouble> troublesOfOne(const Grade& grade) {
    std::vector<Trouble> out;
    if (grade.error) return out;
    if (!grade.breaches.empty()) {
        const Breach& first = grade.breaches.front();
        const Grade::Command* step = stepOf(grade, first.act);
        out.push_back({Trouble::Kind::Error, first.rule, step ? step->alike : base::Sentence{}});
    }
    for (std::size_t i = 0; i < grade.goals.size(); ++i) {
        const Grade::Goal& goal = grade.goals[i];
        if (goal.met || !goal.wasAsked) continue;
        out.push_back({.index = i, .alike = goal.now.empty() ? 0U : 1U, .now = goal.now});
        break;
    }
    for (std::size_t i = 0; i < grade.answers.size(); ++i)
        if (const Grade::Answer& answer = grade.answers[i]; !answer.right)
            out.push_back({.kind = Trouble::Kind::Question,
                           .index = i,
                           .alike = answer.given ? 1U : 0U,
                           .answer = answer.given.value_or(0)});
    return out;
}

// No platform says reliably which attempt is the last, so the best counts. The rest only breaks
// ties.
bool supersedes(const Grade& one, const Grade& other) {
    const auto rank = [](const Grade& grade) {
        return std::tuple(!grade.isOther, !grade.error, grade.percent, grade.solved,
                          grade.student.isConfirmedBy(grade.nameWords), grade.student.upload,
                          grade.file);
    };
    return rank(one) >= rank(other) || one.file == other.file;
}

// A teacher's own names, such as lab_1_2026_ana or Version 2/, can look like those of Canvas or
// Teams. Joining two rows hides a grade, so there the typed names must support it.
bool areOfOneStudent(const Grade& one, const Grade& other) {
    if (!one.student.is(other.student)) return false;
    if (one.student.platform == Student::Platform::Moodle || one.error || other.error) return true;
    return one.name == other.name || one.student.isConfirmedBy(one.nameWords) ||
           one.student.isConfirmedBy(other.nameWords);
}

// Groups the indices of the grades by the times of their steps.
std::map<std::vector<sim::Time>, std::vector<std::size_t>>
gradesByMoments(const std::vector<Grade>& grades) {
    std::map<std::vector<sim::Time>, std::vector<std::size_t>> byMoments;
    for (std::size_t i = 0; i < grades.size(); ++i) {
        std::vector<sim::Time> moments;
        for (const Grade::Command& step : grades[i].steps) moments.push_back(step.at);
        // Equal times prove nothing if all steps were made while paused at the exercise's start.
        if (!moments.empty() && moments.back() > grades[i].turn) byMoments[moments].push_back(i);
    }
    return byMoments;
}

bool haveCopiedSteps(const Grade& grade, const Grade& twin) {
    const auto same = [](const Grade::Command& one, const Grade::Command& other) {
        return one.what.text() == other.what.text();
    };
    return (grade.student || grade.name != twin.name) &&
           std::ranges::equal(grade.steps, twin.steps, same);
}

} // namespace

std::size_t rowOf(const std::vector<Grade>& rows, const Grade& grade) {
    const auto isIts = [&](const Grade& row) {
        return row.file == grade.file || areOfOneStudent(row, grade);
    };
    return std::size_t(std::ranges::find_if(rows, isIts) - rows.begin());
}

void joinRow(Grade& row, Grade grade) {
    std::vector<std::string> others = std::move(row.superseded);
    base::Sentence why = std::move(row.whyOneIsUngraded);
    if (supersedes(grade, row)) std::swap(row, grade);

    // Teams has all of a student's work in one tree, so what was not checked is no attempt there.
    const bool isAttempt =
        !grade.isOther && !(grade.error && grade.student.platform == Student::Platform::Teams);
    if (isAttempt && std::ranges::count(others, grade.file) == 0) others.push_back(grade.file);
    if (isAttempt && grade.error && grade.file != row.file) why = base::sentenceOf(*grade.error);

    row.whyOneIsUngraded = std::move(why);
    std::erase(others, row.file);
    row.superseded = std::move(others);
}

const std::string& nameOf(const Grade& grade) {
    return grade.student ? grade.student.name : grade.name;
}

std::size_t attemptsOf(const Grade& row) {
    return row.superseded.size() + (row.isOther ? 0 : 1);
}

bool isUncertain(const Grade& row) {
    return !row.error && !row.student.id.empty() && !row.student.isConfirmedBy(row.nameWords);
}

bool mayBeTooLow(const Grade& row) {
    return !row.error && !row.whyOneIsUngraded.empty() && row.percent < 100;
}

double pointsOf(const Grade& grade, double maximum) {
    return std::round(grade.percent * maximum) / 100;
}

std::vector<base::Sentence> remarksOn(const Grade& grade, const std::string& typed,
                                      const Grade* twin, const std::string& twinName) {
    std::vector<base::Sentence> out;
    if (!grade.superseded.empty())
        out.push_back({MAQUETA_TEXT("Findings", "the best of {count} attempts"),
                       {{"count", std::to_string(attemptsOf(grade))}}});
    if (!grade.whyOneIsUngraded.empty())
        out.push_back({MAQUETA_TEXT("Findings", "an attempt could not be graded: {why}"),
                       {},
                       {{"why", grade.whyOneIsUngraded}}});
    if (twin)
        out.push_back({twin->content == grade.content
                           ? MAQUETA_TEXT("Findings", "same file as {name}")
                           : MAQUETA_TEXT("Findings", "same actions at the same moments as {name}"),
                       {{"name", twinName}}});
    if (isUncertain(grade) || (grade.student && !grade.student.answersTo(grade.nameWords)))
        out.push_back({MAQUETA_TEXT("Findings", "typed the name {name}"), {{"name", typed}}});
    if (grade.isOfEarlierVersion)
        out.push_back({MAQUETA_TEXT("Findings", "graded by the goals of an earlier version")});
    return out;
}

std::vector<const Question*> questionsOf(const Lesson& lesson) {
    std::vector<const Question*> out;
    for (const ScriptBeat& beat : lesson.beats)
        if (beat.question) out.push_back(&*beat.question);
    return out;
}

std::size_t goalsMet(const Grade& grade) {
    return std::size_t(std::ranges::count(grade.goals, true, &Grade::Goal::met));
}

std::size_t rightAnswers(const Grade& grade) {
    return std::size_t(std::ranges::count(grade.answers, true, &Grade::Answer::right));
}

bool brokeRule(const Grade& grade, std::size_t rule) {
    return std::ranges::find(grade.breaches, rule, &Breach::rule) != grade.breaches.end();
}

const Grade::Command* stepOf(const Grade& grade, std::uint64_t act) {
    const Grade::Command* found = nullptr;
    for (const Grade::Command& step : grade.steps)
        if (act > 0 && step.number <= act && (!found || step.number > found->number)) found = &step;
    return found;
}

std::vector<std::optional<std::size_t>> twinsOf(const std::vector<Grade>& grades) {
    std::vector<std::optional<std::size_t>> twins(grades.size());
    std::map<std::uint64_t, std::size_t> byContent;
    for (std::size_t i = 0; i < grades.size(); ++i) {
        if (grades[i].error || grades[i].content == 0) continue;
        const auto [first, isNew] = byContent.try_emplace(grades[i].content, i);
        if (isNew) continue;
        twins[i] = first->second;
        if (!twins[first->second]) twins[first->second] = i;
    }

    for (const auto& [moments, group] : gradesByMoments(grades))
        for (const std::size_t one : group)
            for (const std::size_t other : group)
                if (!twins[one] && one != other && haveCopiedSteps(grades[one], grades[other]))
                    twins[one] = other;
    return twins;
}

int placeForHelp(const Grade& grade) {
    constexpr std::size_t perGoal = mostRules + 1, unjudged = (mostGoals + 1) * perGoal;
    if (grade.isOther) return int(unjudged + 2);
    if (grade.error) return int(unjudged);
    if (grade.solved) return int(unjudged + 1);
    return int(goalsMet(grade) * perGoal + mostRules - std::min(grade.brokenRules, mostRules));
}

bool Trouble::sameAs(const Trouble& other) const {
    return troubleKey(*this) == troubleKey(other);
}

bool Trouble::concerns(const Grade& grade) const {
    return std::ranges::any_of(troublesOfOne(grade),
                               [this](const Trouble& one) { return sameAs(one); });
}

std::vector<Trouble> commonTroubles(const std::vector<Grade>& grades) {
    std::map<TroubleKey, std::vector<Trouble>> groups;
    for (const Grade& grade : grades)
        for (Trouble& one : troublesOfOne(grade)) groups[troubleKey(one)].push_back(std::move(one));
    std::vector<Trouble> all;
    for (const auto& [key, group] : groups) {
        std::map<std::pair<std::string, std::size_t>, Trouble> details;
        for (const Trouble& one : group)
            if (const auto [at, first] = details.try_emplace({one.now.text(), one.answer}, one);
                !first)
                at->second.alike += one.alike;
        const auto alike = [](const auto& detail) { return detail.second.alike; };
        all.push_back(std::ranges::max_element(details, {}, alike)->second);
        all.back().count = group.size();
    }
    std::stable_sort(all.begin(), all.end(),
                     [](const Trouble& a, const Trouble& b) { return a.count > b.count; });
    std::vector<Trouble> cards;
    std::optional<Trouble> question;
    for (Trouble& one : all) {
        if (cards.size() + (question ? 1 : 0) == mostTroubles) break;
        if (one.kind != Trouble::Kind::Question)
            cards.push_back(std::move(one));
        else if (!question)
            question = std::move(one);
    }
    if (question) cards.push_back(*std::move(question));
    return cards;
}

} // namespace maqueta::lessons
