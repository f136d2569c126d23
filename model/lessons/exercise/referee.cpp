#include "lessons/exercise/referee.h"

#include "api/walk.h"
#include "lessons/exercise/tools.h"
#include "picture/picture.h"
#include "store/difference.h"

#include <algorithm>

namespace maqueta::lessons {
namespace {

constexpr sim::Duration lookEvery = sim::milliseconds(100);
// A goal that only has to hold at the end is asked seldom in a quiet cluster.
constexpr sim::Duration quietAfter = sim::seconds(1);
constexpr std::int64_t quietLooks = 50;
// There, one that must last is asked once a second.
constexpr std::int64_t silentLooks = 10;
// Failures that lie no further apart are one breach.
constexpr sim::Duration breachGap = sim::seconds(3);

class LastBeat final : public cluster::Observer {
public:
    explicit LastBeat(sim::Time& at) : at_(at) {}
    void onBeat(const cluster::Beat& beat) override { at_ = beat.at; }

private:
    sim::Time& at_;
};

// Leases are renewed all the time. A condition on one is asked with Due::all.
bool differBesidesLeases(const store::Table& before, const store::Table& now) {
    bool differ = false;
    const auto note = [&](const store::Value*, const store::Value*) { differ = true; };
    const api::Text leases = api::prefixOf(api::Kind::Lease);
    store::forEachDifference(before, now, api::registryPrefix, leases, note);
    store::forEachDifference(before, now, api::prefixEnd(leases),
                             api::prefixEnd(api::registryPrefix), note);
    return differ;
}

} // namespace

const Breach* Standings::firstBreachOf(std::size_t rule) const {
    const auto first = std::find_if(breaches.begin(), breaches.end(),
                                    [&](const Breach& breach) { return breach.rule == rule; });
    return first == breaches.end() ? nullptr : &*first;
}

Referee::Referee(const Exercise& exercise, cluster::World atTurn)
    : exercise_(&exercise)
    , start_(std::make_shared<const cluster::World>(atTurn))
    , world_(std::move(atTurn))
    , stirred_(world_.now()) {
    track_.standings.goals.resize(exercise.goals.size(), {.since = world_.now()});
    track_.truths.resize(exercise.goals.size());
    for (const Goal& rule : exercise.rules)
        track_.rules.push_back({rule.expectation.what->failures(observation()).value_or(0)});
    look(track_, {});
}

void Referee::runTo(sim::Time to, const std::atomic<bool>* stop) {
    LastBeat beats(stirred_);
    const auto reach = [&](sim::Time time) {
        while (stop && world_.step(time, beats))
            if (*stop) return false;
        world_.runUntil(time, beats);
        return true;
    };
    const auto nextLook = [&] { return start_->now() + lookEvery * (looks_ + 1); };
    while (nextLook() <= to) {
        if (!reach(nextLook())) return;
        ++looks_;
        const store::Table before = std::exchange(table_, world_.storeRoot().table);
        const sim::Duration calm = world_.now() - stirred_;
        look(track_,
             {.changed = calm <= lookEvery || differBesidesLeases(before, table_),
              .all = calm <= lookEvery || (calm >= quietAfter && calm < quietAfter + lookEvery) ||
                     looks_ % quietLooks == 0,
              .silent = calm < quietAfter || looks_ % silentLooks == 0});
    }
    if (to > world_.now()) reach(to);
}

base::Status Referee::act(const cluster::Intervention& what, std::uint64_t number) {
    if (base::Status status = allowed(what, exercise_->tools); !status) return status;
    LastBeat beats(stirred_);
    if (base::Status status = world_.apply(what, number, beats); !status) return status;
    stirred_ = world_.now();
    if (toolsFor(what) != Tools{.workloads = false, .terminal = false}) lastAct_ = number;
    if (!std::holds_alternative<cluster::LoadSnapshot>(what))
        pods_.portable(base::jsonText(document::toJson(what)),
                       cluster::pictureOf(world_, {.system = true}));
    return {};
}

Standings Referee::standings() const {
    Track now = track_;
    look(now, {});
    return std::move(now.standings);
}

void Referee::look(Track& track, Due due) const {
    for (std::size_t i = 0; i < exercise_->goals.size(); ++i) lookAtGoal(track, i, due);
    for (std::size_t i = 0; i < exercise_->rules.size(); ++i) lookAtRule(track, i, due);
}

void Referee::lookAtGoal(Track& track, std::size_t index, Due due) const {
    using enum Standing::State;
    const std::vector<Goal>& goals = exercise_->goals;
    const expectations::Expectation& expected = goals[index].expectation;
    Standing& standing = track.standings.goals[index];
    const auto become = [&](Standing::State state) {
        if (standing.state != state) standing = {state, world_.now()};
    };
    const std::size_t needs = goals[index].needs;
    if (needs > 0 && track.standings.goals[needs - 1].state != Met) return become(Waiting);
    if (expected.lose) return become(Trial);

    const bool pastCounts =
        expected.lasting.ns > 0 || std::any_of(goals.begin(), goals.end(), [&](const Goal& other) {
            return other.needs == index + 1;
        });
    if (due.all || standing.state == Waiting ||
        (pastCounts && (due.changed || (due.silent && expected.what->changesSilently()))))
        track.truths[index] = expected.what->holds(observation());
    if (!track.truths[index]) return become(Open);
    if (standing.state != Met) become(Counting);
    if (world_.now() - standing.since >= expected.lasting) become(Met);
}

void Referee::lookAtRule(Track& track, std::size_t index, Due due) const {
    const expectations::Condition& rule = *exercise_->rules[index].expectation.what;
    RuleTrack& seen = track.rules[index];
    const RuleTrack before = seen;
    std::optional<std::int64_t> failures;
    if (due.changed || due.all || rule.changesSilently()) {
        failures = rule.failures(observation());
        seen = {failures.value_or(before.failures), !rule.holds(observation())};
    }
    const std::int64_t more = std::max<std::int64_t>(seen.failures - before.failures, 0);
    if (!seen.broken || (failures && before.broken && more == 0)) return;
    std::vector<Breach>& breaches = track.standings.breaches;
    const auto last = std::find_if(breaches.rbegin(), breaches.rend(),
                                   [&](const Breach& breach) { return breach.rule == index; });
    if (last == breaches.rend() || world_.now() - last->to > breachGap) {
        breaches.push_back({index, world_.now(), world_.now(), more, lastAct_});
        return;
    }
    last->to = world_.now();
    last->failures += more;
}

} // namespace maqueta::lessons
