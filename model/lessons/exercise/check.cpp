#include "lessons/exercise/check.h"

#include "lessons/exercise/start.h"
#include "lessons/exercise/student_run.h"

#include <algorithm>

namespace maqueta::lessons {
namespace {

using base::Sentence;
using Level = Finding::Level;

// Another run may be slower than the teacher's, and a student would wait.
constexpr sim::Duration patience = sim::minutes(5);
constexpr sim::Duration idleFor = sim::minutes(10);
constexpr sim::Duration betweenTrials = sim::minutes(1);

// Returns the verdict at the first second from now on at which the run is solved, or at the end.
base::Result<Grade> bestVerdict(StudentRun& run, sim::Duration until) {
    for (sim::Duration notBefore; run.length() < until;) {
        if (run.length() >= notBefore && run.maySolve()) {
            if (Grade grade = run.verdict(); grade.solved) return grade;
            notBefore = run.length() + betweenTrials;
        }
        if (const base::Status status = run.runTo(std::min(until, run.length() + sim::seconds(1)));
            !status)
            return status.error();
    }
    return run.verdict();
}

Sentence whyNotSolved(const Grade& grade) {
    if (!grade.breaches.empty()) {
        const Breach& first = grade.breaches.front();
        return {MAQUETA_TEXT("Findings", "rule {number} is broken {seconds} s into the exercise"),
                {{"number", std::to_string(first.rule + 1)},
                 {"seconds", std::to_string((first.from - grade.turn).wholeSeconds())}}};
    }
    const auto open = std::find_if(grade.goals.begin(), grade.goals.end(),
                                   [](const Grade::Goal& goal) { return !goal.met; });
    return {open->now.empty() ? MAQUETA_TEXT("Findings", "goal {number} is not met")
                              : MAQUETA_TEXT("Findings", "goal {number} is not met ({now})"),
            {{"number", std::to_string(open - grade.goals.begin() + 1)}},
            {{"now", open->now}}};
}

std::vector<const Words*> textsOf(const Lesson& lesson) {
    std::vector<const Words*> all{&lesson.title,     &lesson.subtitle, &lesson.introBold,
                                  &lesson.introRest, &lesson.note,     &lesson.nowYou};
    for (const ScriptBeat& beat : lesson.beats) {
        all.push_back(beat.bold.empty() ? &beat.rest : &beat.bold);
        if (!beat.question) continue;
        all.insert(all.end(), {&beat.question->text, &beat.question->why});
        for (const Question::Answer& answer : beat.question->answers) all.push_back(&answer.text);
    }
    if (const auto& exercise = lesson.exercise) {
        all.push_back(&exercise->task);
        for (const auto* list : {&exercise->goals, &exercise->rules})
            for (const Goal& goal : *list) all.push_back(&goal.text);
        for (const Hint& hint : exercise->hints) all.push_back(&hint.text);
    }
    return all;
}

class Checker {
public:
    Checker(const Lesson& lesson, const Checking& how) : lesson_(lesson), how_(how) {}

    std::vector<Finding> run() {
        const auto start = startOf(lesson_, how_.stop);
        if (!start)
            say(Level::Failed, MAQUETA_TEXT("Findings", "The lesson does not play: {why}."),
                sentenceOf(start.error()));
        else if (!lesson_.beats.empty())
            say(Level::Passed, MAQUETA_TEXT("Findings", "The moment of every sentence comes."));
        if (start && lesson_.exercise) checkExercise(*lesson_.exercise, *start);
        for (Finding& finding : checkWords(lesson_)) tell(std::move(finding));
        if (stopped()) findings_.push_back({Level::Failed, sentenceOf(cancelled())});
        return std::move(findings_);
    }

private:
    bool stopped() const { return how_.stop && *how_.stop; }

    void tell(Finding finding) {
        if (stopped()) return;
        if (how_.found) how_.found(finding);
        findings_.push_back(std::move(finding));
    }

    void say(Level level, const char* pattern, Sentence why = {}, std::size_t number = 0) {
        tell({level, {pattern, {{"number", std::to_string(number)}}, {{"why", std::move(why)}}}});
    }

    // Plays the author's actions and grades the run. Fails if the cluster refuses any of them.
    base::Result<Grade> play(const Exercise& exercise, const Start& start, const Solution& acts,
                             sim::Duration from, sim::Duration until) const {
        StudentRun run(lesson_, exercise, start, how_.stop);
        std::vector<base::Error> refusals;
        base::Status status = run.play(acts.acts, refusals);
        if (status && !refusals.empty()) status = refusals.front();
        if (status) status = run.runTo(from);
        if (!status) return status.error();
        return bestVerdict(run, std::min(until, longestLesson));
    }

    std::optional<Sentence> failureOf(const Exercise& exercise, const Start& start,
                                      const Solution& solution) const {
        const auto grade =
            play(exercise, start, solution, solution.length, solution.length + patience);
        if (!grade) return sentenceOf(grade.error());
        return grade->solved ? std::nullopt : std::optional(whyNotSolved(*grade));
    }

    void checkExercise(const Exercise& exercise, const Start& start) {
        std::optional<Sentence> failure;
        if (!exercise.solution)
            say(Level::Note,
                MAQUETA_TEXT("Findings", "This file has no solution, so none was tried."));
        else if (failure = failureOf(exercise, start, *exercise.solution); failure)
            say(Level::Failed, MAQUETA_TEXT("Findings", "Your solution fails: {why}."), *failure);
        else
            say(Level::Passed, MAQUETA_TEXT("Findings", "Your solution meets every goal."));
        checkDoingNothing(exercise, start);
        for (std::size_t i = 0; i < exercise.mistakes.size(); ++i) checkMistake(exercise, start, i);
        if (exercise.solution && !failure) checkSeeds(exercise, start, *exercise.solution);
    }

    void checkDoingNothing(const Exercise& exercise, const Start& start) {
        const sim::Duration length =
            exercise.solution ? std::max(idleFor, exercise.solution->length) : idleFor;
        const auto grade = play(exercise, start, {}, {}, length);
        if (!grade)
            return say(Level::Failed, MAQUETA_TEXT("Findings", "The lesson does not play: {why}."),
                       sentenceOf(grade.error()));
        const auto met = std::count_if(grade->goals.begin(), grade->goals.end(),
                                       [](const Grade::Goal& goal) { return goal.met; });
        if (grade->solved)
            say(Level::Failed,
                MAQUETA_TEXT(
                    "Findings",
                    "Doing nothing solves it. Add a goal that your solution has made true."));
        else if (met == 0)
            say(Level::Passed, MAQUETA_TEXT("Findings", "Doing nothing meets none."));
        else
            say(Level::Passed,
                MAQUETA_TEXT(
                    "Findings",
                    "Doing nothing does not solve it, but meets {number} {number|goal|goals}."),
                {}, static_cast<std::size_t>(met));
    }

    void checkMistake(const Exercise& exercise, const Start& start, std::size_t index) {
        const Solution& mistake = exercise.mistakes[index];
        const auto grade = play(exercise, start, mistake, {}, mistake.length);
        if (how_.badMistake) {
            if (!stopped() && (!grade || grade->solved)) how_.badMistake(index);
            return;
        }
        if (!grade)
            say(Level::Failed, MAQUETA_TEXT("Findings", "Mistake {number} cannot be made: {why}."),
                sentenceOf(grade.error()), index + 1);
        else if (grade->solved)
            say(Level::Failed, MAQUETA_TEXT("Findings", "Mistake {number} solves the exercise."),
                {}, index + 1);
        else
            say(Level::Passed, MAQUETA_TEXT("Findings", "Mistake {number} fails: {why}."),
                whyNotSolved(*grade), index + 1);
    }

    // Another seed from power-on puts pods elsewhere, as a later model may. But all students of
    // today share one start, so it is enough that the solution works when chance differs from
    // there.
    void checkSeeds(const Exercise& exercise, const Start& start, const Solution& solution) {
        Lesson other = lesson_;
        other.stage.expected.clear();
        std::optional<Sentence> elsewhere;
        for (int i = 0; i < how_.otherSeeds && !stopped(); ++i) {
            if (how_.progress) how_.progress(i, how_.otherSeeds);
            const std::uint64_t seed = ++other.stage.cluster.seed;
            const auto withSeed = [&](Sentence why) -> Sentence {
                return {MAQUETA_TEXT("Findings", "with seed {seed}, {why}"),
                        {{"seed", std::to_string(seed)}},
                        {{"why", std::move(why)}}};
            };
            if (!elsewhere) {
                const auto anew = startOf(other, how_.stop);
                const auto failure =
                    anew ? failureOf(exercise, *anew, solution) : sentenceOf(anew.error());
                if (!failure) continue;
                elsewhere = withSeed(*failure);
            }
            Start same = start;
            same.world.reseed(seed);
            if (const auto failure = failureOf(exercise, same, solution))
                return say(Level::Failed,
                           MAQUETA_TEXT("Findings", "Your solution needs luck: {why}."),
                           withSeed(*failure));
        }
        say(Level::Passed,
            MAQUETA_TEXT("Findings", "The solution works with {number} other seeds, too."), {},
            std::size_t(how_.otherSeeds));
        if (elsewhere)
            say(Level::Note,
                MAQUETA_TEXT("Findings", "It depends on how the start happens to look, which a "
                                         "later version may change: {why}."),
                *elsewhere);
    }

    const Lesson& lesson_;
    const Checking& how_;
    std::vector<Finding> findings_;
};

} // namespace

std::vector<Finding> check(const Lesson& lesson, const Checking& how) {
    return Checker(lesson, how).run();
}

std::vector<Finding> checkWords(const Lesson& lesson) {
    const std::vector<const Words*> texts = textsOf(lesson);
    std::vector<Finding> notes;
    const auto note = [&](std::string Words::*language, const char* pattern) {
        const auto missing = std::count_if(texts.begin(), texts.end(), [&](const Words* words) {
            return !words->empty() && (words->*language).empty();
        });
        if (missing > 0)
            notes.push_back({Level::Note, {pattern, {{"number", std::to_string(missing)}}}});
    };
    note(&Words::es,
         MAQUETA_TEXT("Findings", "{number} {number|text has|texts have} no Spanish yet."));
    note(&Words::en,
         MAQUETA_TEXT("Findings", "{number} {number|text has|texts have} no English yet."));
    return notes;
}

bool passed(const std::vector<Finding>& findings) {
    return std::none_of(findings.begin(), findings.end(),
                        [](const Finding& finding) { return finding.level == Level::Failed; });
}

} // namespace maqueta::lessons
