#include "lessons/exercise/student_run.h"

#include "expectations/trial.h"
#include "lessons/act_words.h"
#include "lessons/exercise/start.h"

#include <algorithm>

namespace maqueta::lessons {
namespace {

constexpr sim::Duration betweenStops = sim::seconds(1);

// Puts "web-…" in the place of each generated pod of web.
base::Sentence withWorkloads(base::Sentence sentence, const PodReferences& pods) {
    for (auto& [field, value] : sentence.fields)
        for (const auto& [pod, reference] : pods.known())
            if (const std::size_t at = value.find(pod); at != std::string::npos) {
                const std::size_t from = reference.find('/') + 1;
                value.replace(at, pod.size(),
                              reference.substr(from, reference.find_first_of("@#") - from) + "-…");
            }
    return sentence;
}

} // namespace

StudentRun::StudentRun(const Lesson& lesson, const Exercise& exercise, const Start& start,
                       Stop stop)
    : exercise_(exercise)
    , stop_(stop)
    , turn_(start.performance.turn)
    , referee_(exercise, start.world)
    , values_(start.values)
    , document_(documentOf(lesson, start.performance)) {}

document::Document StudentRun::document() const {
    document::Document out = document_;
    out.cursor = referee_.world().now();
    return out;
}

base::Status StudentRun::runTo(sim::Duration afterTurn) {
    if (afterTurn > longestLesson)
        return base::refusal({MAQUETA_TEXT(
            "Refusals", "the work goes on for more than 6 hours of the cluster's time")});
    while (length() < afterTurn) {
        if (stop_ && *stop_) return cancelled();
        if (referee_.world().events() > mostEvents)
            return base::refusal(
                {MAQUETA_TEXT("Refusals", "the run has more than 100 million events")});
        referee_.runTo(turn_ + std::min(afterTurn, length() + betweenStops), stop_);
    }
    return stop_ && *stop_ ? cancelled() : base::Status();
}

base::Status StudentRun::act(cluster::Intervention what) {
    const std::uint64_t number = document_.journal.nextNumber();
    const sim::Time now = referee_.world().now();
    // The timeline of the replay would say "apply 1 objects".
    if (auto* apply = std::get_if<cluster::ApplyObjects>(&what); apply && apply->title.empty())
        apply->title = namesOfObjects(apply->objects);
    const base::Sentence says = wordsOfAct(what);
    if (const base::Status status = referee_.act(what, number); !status)
        return base::refusal({MAQUETA_TEXT("Refusals", "{where}: {what}"),
                              {},
                              {{"where", says}, {"what", sentenceOf(status.error())}}});
    const std::string session = cluster::sessionOf(what);
    if (!cluster::continuesSession(what) && (session.empty() || sessions_.insert(session).second))
        steps_.push_back({now, number, says, withWorkloads(says, referee_.pods())});
    // The second request of a command may tell what the first was for.
    if (const auto first = std::exchange(firstOfStep_, std::nullopt);
        first && !session.empty() && cluster::sessionOf(*first) == session) {
        steps_.back().what = wordsOfAct(*first, &what);
        steps_.back().alike = withWorkloads(steps_.back().what, referee_.pods());
    }
    if (!steps_.empty() && steps_.back().number == number) firstOfStep_ = what;
    document_.journal.add(now, std::move(what));
    return {};
}

base::Status StudentRun::play(const std::vector<ScriptAct>& acts,
                              std::vector<base::Error>& refusals) {
    for (const ScriptAct& script : acts) {
        if (base::Status status = runTo(script.at.after); !status) return status;
        auto what = values_.fill(script.what, referee_.world());
        if (const base::Status done = what ? act(*std::move(what)) : what.error(); !done)
            refusals.push_back(done.error());
    }
    return {};
}

bool StudentRun::maySolve() const {
    const Standings now = referee_.standings();
    return now.breaches.empty() &&
           std::all_of(now.goals.begin(), now.goals.end(), [](const Standing& goal) {
               return goal.state == Standing::State::Met || goal.state == Standing::State::Trial;
           });
}

Grade::Goal StudentRun::tried(const expectations::Expectation& expected) const {
    expectations::Trial trial(expected, referee_.world());
    while (!trial.work(betweenStops))
        if (stop_ && *stop_) return {};
    if (const auto& failure = trial.failure()) return {.now = failure->says};
    return {.met = true, .since = referee_.world().now()};
}

Grade StudentRun::verdict() const {
    Standings standings = referee_.standings();
    Grade out;
    for (std::size_t i = 0; i < exercise_.goals.size(); ++i) {
        const Standing& standing = standings.goals[i];
        const expectations::Expectation& expected = exercise_.goals[i].expectation;
        if (standing.state == Standing::State::Trial)
            out.goals.push_back(tried(expected));
        else if (standing.state == Standing::State::Waiting)
            out.goals.push_back(
                {.now = {MAQUETA_TEXT("Findings", "it counts once goal {number} is met"),
                         {{"number", std::to_string(exercise_.goals[i].needs)}}}});
        else
            out.goals.push_back({standing.state == Standing::State::Met, standing.since,
                                 expected.what->read(referee_.observation()).now});
    }
    for (std::size_t i = 0; i < exercise_.rules.size(); ++i)
        out.brokenRules += standings.firstBreachOf(i) ? 1U : 0U;
    out.breaches = std::move(standings.breaches);
    out.solved = out.brokenRules == 0 && std::all_of(out.goals.begin(), out.goals.end(),
                                                     [](const Grade::Goal& g) { return g.met; });
    out.percent =
        int((out.brokenRules > 0 ? 50 : 100) *
            std::ranges::count(out.goals, true, &Grade::Goal::met) / std::ssize(out.goals));
    out.steps = steps_;
    out.turn = turn_;
    out.end = referee_.world().now();
    out.replay = std::make_shared<const document::Document>(document());
    return out;
}

} // namespace maqueta::lessons
