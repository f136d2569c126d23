#include "expectations/trial.h"

#include "expectations/conditions.h"
#include "expectations/objects.h"
#include "sim/duration_text.h"

#include <map>

namespace maqueta::expectations {
namespace {

constexpr std::size_t mostLosses = 100;
constexpr sim::Duration betweenLooks = sim::milliseconds(250);
// Once a Node is not Ready, its pods, their workloads and the Services follow within this time.
constexpr sim::Duration newsSpreads = sim::seconds(5);
// A new leader may have to wait for a dead connection before it even begins to miss the node.
constexpr sim::Duration leadersChange = sim::seconds(60);
// An outage is over when no visitor has failed for so long, which is more than their patience.
constexpr sim::Duration calmVisitors = sim::seconds(10);
constexpr sim::Duration longestOutage = sim::minutes(10);

struct Survives final : Condition {
    Expectation trial;

    explicit Survives(Expectation tried) : trial(std::move(tried)) {}

    Trial runOn(const cluster::World& world) const {
        Trial run(trial, world);
        while (!run.work(sim::minutes(1))) {
        }
        return run;
    }
    bool holds(const cluster::Observation& seen) const override {
        return seen.world && !runOn(*seen.world).failure();
    }
    Sentence sentence() const override {
        Sentence then = sentenceOf(*trial.then);
        if (trial.then->within.ns > 0)
            then = {MAQUETA_TEXT("Expectations", "{what} within {length}"),
                    {{"length", sim::durationText(trial.then->within)}},
                    {{"what", then}}};
        return {
            trial.lose == Loss::None
                ? MAQUETA_TEXT("Expectations", "after a change on a copy of the cluster, {then}")
            : trial.lose == Loss::AnyWorker
                ? MAQUETA_TEXT("Expectations", "after the loss of any one worker, {then}")
            : trial.lose == Loss::AnyZone
                ? MAQUETA_TEXT("Expectations", "after the loss of any one zone, {then}")
                : MAQUETA_TEXT("Expectations", "after the loss of any one control plane, {then}"),
            {},
            {{"then", then}}};
    }
    Reading read(const cluster::Observation& seen) const override {
        const Trial run = runOn(*seen.world);
        if (const auto& failure = run.failure())
            return {failure->says, share(std::int64_t(run.survived()), std::int64_t(run.losses()))};
        return {{trial.lose == Loss::None
                     ? MAQUETA_TEXT("Expectations", "that is so")
                     : MAQUETA_TEXT("Expectations", "every loss was survived")},
                1};
    }
    Mismatch explain(const cluster::Observation& seen) const override {
        const std::optional<Trial::Failure> failure = runOn(*seen.world).failure();
        return failure ? Mismatch{failure->says, failure->why} : Mismatch();
    }
};

} // namespace

std::shared_ptr<const Condition> survival(Expectation trial) {
    return std::make_shared<const Survives>(std::move(trial));
}

Trial::Trial(const Expectation& expectation, cluster::World world)
    : then_(*expectation.then)
    , acts_(expectation.acts)
    , wait_(expectation.wait)
    , world_(std::move(world)) {
    const Loss lose = expectation.lose.value_or(Loss::AnyWorker);
    listLosses(lose);
    if (!losses_.empty() && losses_.size() <= mostLosses) return;
    failure_ = {
        {},
        world_.now(),
        {!losses_.empty() ? MAQUETA_TEXT("Expectations", "a trial tries at most {most} losses")
         : lose == Loss::AnyWorker ? MAQUETA_TEXT("Expectations", "there is no worker to lose")
         : lose == Loss::AnyZone
             ? MAQUETA_TEXT("Expectations", "there is no zone to lose")
             : MAQUETA_TEXT("Expectations", "there is no control plane to lose"),
         {{"most", std::to_string(mostLosses)}}}};
}

void Trial::listLosses(Loss lose) {
    using cluster::Role;
    if (lose == Loss::None) return void(losses_.emplace_back());
    std::map<std::string, std::vector<std::string>> zones;
    for (std::uint32_t i = 0; i < world_.machineCount(); ++i) {
        const cluster::World::Machine& m = world_.machine({i});
        if (!m.exists || !m.on || m.spec.role == Role::Client) continue;
        if (lose == Loss::AnyZone) {
            if (!m.spec.zone.empty()) zones[m.spec.zone].push_back(m.spec.name);
        } else if (m.spec.role == (lose == Loss::AnyWorker ? Role::Worker : Role::ControlPlane)) {
            losses_.push_back({base::verbatim(m.spec.name), {m.spec.name}});
        }
    }
    for (const auto& [zone, machines] : zones)
        losses_.push_back(
            {{MAQUETA_TEXT("Expectations", "zone {name}"), {{"name", zone}}}, machines});
}

// An action that the copy refuses changes nothing, and `then` judges the result.
void Trial::act(Copy& copy) const {
    cluster::BlindObserver nobody;
    const sim::Duration after = copy.world.now() - world_.now();
    while (copy.done.size() < acts_.size() && acts_[copy.done.size()].after <= after) {
        cluster::Intervention what = acts_[copy.done.size()].what;
        // Nobody can know the name of a student's pod, so its workload may stand for it.
        if (auto* exec = std::get_if<cluster::ExecInContainer>(&what)) {
            const api::ClusterView view = copy.world.storeRoot();
            for (const api::Pod* pod : view.podsOf({"", exec->ns, exec->pod}))
                if (pod->ready()) exec->pod = pod->meta.name.str();
        }
        (void)copy.world.apply(what, 0, nobody);
        copy.done.push_back({after, std::move(what)});
    }
}

Trial::Copy Trial::begin() const {
    const cluster::Timeouts patience = world_.timeouts();
    Copy copy{.world = world_,
              .noticed = world_.now() + patience.nodeGrace + patience.controllerManagerLease +
                         leadersChange};
    if (!acts_.empty()) {
        copy.noticed = world_.now() + acts_.back().after + wait_;
        return copy;
    }
    cluster::BlindObserver nobody;
    // A machine that is on can always be switched off.
    for (const std::string& machine : losses_[survived_].machines)
        (void)copy.world.apply(
            copy.done.emplace_back(TimedAct{{}, cluster::PowerOff{machine}}).what, 0, nobody);
    // What must last is watched from the loss on, so that the outage counts.
    if (then_.lasting.ns > 0) copy.watch.emplace(then_, world_.now());
    return copy;
}

// A Node that was not Ready before tells nothing, and so does a machine that has none.
bool Trial::knowsOfLoss(const cluster::World& world) const {
    const api::ClusterView before = world_.storeRoot(), now = world.storeRoot();
    bool any = false;
    for (const std::string& machine : losses_[survived_].machines) {
        const api::Node *was = before.node(machine), *is = now.node(machine);
        if (is && is->ready()) return false;
        any = any || (was && was->ready());
    }
    return any;
}

bool Trial::work(sim::Duration most) {
    cluster::BlindObserver nobody;
    while (!failure_ && survived_ < losses_.size()) {
        if (most.ns <= 0) return false;
        if (!copy_) copy_ = begin();
        act(*copy_);
        // The steps do not depend on `most`, so neither does the verdict.
        copy_->world.runUntil(copy_->world.now() + betweenLooks, nobody);
        most = most - betweenLooks;
        look(*copy_);
    }
    return true;
}

void Trial::look(Copy& copy) {
    const sim::Time now = copy.world.now();
    const cluster::Observation seen{.world = &copy.world, .start = &world_};
    const Condition& what = *then_.what;
    if (now + newsSpreads < copy.noticed && knowsOfLoss(copy.world))
        copy.noticed = now + newsSpreads;
    if (!copy.watch && (now >= copy.noticed || what.lostForGood(seen)))
        copy.watch.emplace(then_, acts_.empty() ? world_.now() : now);
    if (const auto failures = what.failures(seen); failures && *failures != copy.failures) {
        copy.failures = *failures;
        copy.lastFailure = now;
    }
    const Watch::State state = copy.watch ? copy.watch->look(seen) : Watch::State::Waiting;
    const bool calm = now >= copy.lastFailure + calmVisitors || now >= copy.noticed + longestOutage;
    if (state == Watch::State::Failed) {
        failure_ = {copy.done,
                    now,
                    {acts_.empty() ? MAQUETA_TEXT("Expectations", "without {lost}, {now}")
                                   : MAQUETA_TEXT("Expectations", "on a copy, {now}"),
                     {},
                     {{"lost", losses_[survived_].name}, {"now", what.read(seen).now}}},
                    what.explain(seen).why};
        copy_.reset();
    } else if (state == Watch::State::Met && now >= copy.noticed && calm) {
        ++survived_;
        copy_.reset();
    }
}

} // namespace maqueta::expectations
