#include "controllers/policy/disruption.h"

#include "api/import_marks.h"
#include "api/kinds/pod_disruption_budget.h"
#include "api/kinds/workloads/apps.h"
#include "base/hash.h"
#include "controllers/autoscaling/scale_client.h"
#include "controllers/loop/step.h"

#include <algorithm>
#include <map>
#include <set>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Pod;
using api::Versioned;
using Budget = api::PodDisruptionBudget;

// How long a pod that was let go counts as gone although it is still there.
constexpr sim::Duration deletionTimeout = sim::minutes(2);
constexpr sim::Duration stalePodDisruptionTimeout = sim::minutes(2);

const std::vector<BudgetRow>& podsOf(Sync& sync, const Budget& budget) {
    State& state = sync.step().state();
    return state.budgetPods.follow(
        sync, state.pods, budget.selector ? budget.selector->matchLabels : api::StringMap(),
        base::hashBytes(goTextOf(budget.selector)),
        [&](const Pod& pod) -> std::optional<BudgetRow> {
            if (!budget.covers(pod.meta.labels)) return std::nullopt;
            const api::OwnerReference* owner = pod.meta.controller();
            return BudgetRow{PodRef(&pod),
                             owner ? std::optional(base::hashBytes(owner->uid)) : std::nullopt,
                             pod.ready() && !pod.meta.terminating()};
        });
}

// The informers know the usual owners. The pods of a Deployment count for the Deployment.
std::optional<Scale> seenScaleOf(const Seen& seen, const api::OwnerReference& owner,
                                 const Text& ns) {
    const Kind kind = api::findKind(owner.apiVersion, owner.kind);
    if (const api::WorkloadInfo& row = api::info(kind).workload;
        !row.scales() || row.makes != Kind::Pod)
        return std::nullopt;
    const Versioned found = seen.find(kind, ns, owner.name);
    if (!found || found->meta.uid != owner.uid) return std::nullopt;
    const api::OwnerReference* above = found->meta.controller();
    if (kind == Kind::ReplicaSet && above)
        if (const auto* deployment = seen.get<api::Deployment>(ns, above->name);
            deployment && deployment->meta.uid == above->uid)
            return Scale{above->uid, deployment->replicas, {}};
    return Scale{owner.uid, api::readWorkload(*found.object).replicas, {}};
}

struct Wanted {
    std::int64_t expected = 0; // This many pods should be there.
    std::int64_t healthy = 0;  // At least this many of them should be ready.
    std::string failure = {};  // It says why that cannot be told.
    bool unmanaged = false;    // Some pod has no owner, and so counts for nothing.
};

// Adds up what the owners of the pods want. It returns nothing while an answer is missing.
std::optional<Wanted> expectedScale(Sync& sync, const Budget& budget,
                                    const std::vector<BudgetRow>& pods) {
    Wanted wanted;
    std::map<Text, std::int64_t> scales;
    std::set<std::uint64_t> owners;
    std::optional<std::uint64_t> last;
    for (const BudgetRow& row : pods) {
        wanted.unmanaged = wanted.unmanaged || !row.controller;
        if (std::exchange(last, row.controller) == row.controller) continue;
        if (!row.controller || !owners.insert(*row.controller).second) continue;
        const PodRef& pod = row.pod;
        const api::OwnerReference* owner = pod->meta.controller();
        // An owner outside the model cannot be asked, so the count of the real cluster holds.
        if (api::isOutside(pod->meta, *owner) && budget.status && budget.status->expectedPods > 0)
            return Wanted{.expected = budget.status->expectedPods};
        std::optional<Scale> scale = seenScaleOf(sync.seen(), *owner, pod->meta.ns);
        if (!scale) {
            const auto [group, version] = groupAndVersion(owner->apiVersion);
            const auto kind = findScaleKind(sync.seen(), group, version, owner->kind);
            if (!kind)
                return Wanted{.failure = "no matches for kind \"" + owner->kind +
                                         "\" in version \"" + owner->apiVersion + "\""};
            if (!kind->hasScale)
                return Wanted{.failure =
                                  kind->resource + " does not implement the scale subresource"};
            const Answer* answer =
                sync.ask([&] { return getScaleRequest(*kind, pod->meta.ns, owner->name); });
            if (!answer) return std::nullopt;
            if (!answer->ok() && !answer->notFound())
                return Wanted{.failure = answer->failure.message.str()};
            if (answer->notFound() || answer->object->meta.uid != owner->uid)
                return Wanted{.failure = "found no controllers for pod \"" + pod->meta.name + "\""};
            scale = scaleIn(*kind, *answer);
        }
        scales[scale->uid] = scale->replicas;
    }
    for (const auto& [uid, replicas] : scales) wanted.expected += replicas;
    return wanted;
}

std::optional<Wanted> wantedOf(Sync& sync, const Budget& budget,
                               const std::vector<BudgetRow>& pods) {
    // A limit that is neither a number nor a percentage is set all the same.
    const auto isSet = [&](const std::optional<api::IntOrPercent>& limit, const char* name) {
        return limit || (budget.specRest && budget.specRest->value.contains(name));
    };
    const bool most = isSet(budget.maxUnavailable, "maxUnavailable");
    if (!most && budget.minAvailable && !budget.minAvailable->percent)
        return Wanted{static_cast<std::int64_t>(pods.size()), budget.minAvailable->number};
    if (!most && !isSet(budget.minAvailable, "minAvailable")) return Wanted{};
    std::optional<Wanted> wanted = expectedScale(sync, budget, pods);
    if (!wanted || !wanted->failure.empty()) return wanted;
    const auto& limit = most ? budget.maxUnavailable : budget.minAvailable;
    if (!limit) return Wanted{.failure = "invalid value for IntOrString"};
    const std::int64_t bound = limit->scaled(static_cast<std::int32_t>(wanted->expected), true);
    wanted->healthy = most ? std::max<std::int64_t>(0, wanted->expected - bound) : bound;
    return wanted;
}

// Pods that an eviction was granted for and that are still there, with when.
std::map<Text, sim::Time> disrupted(Sync& sync, const Budget& budget,
                                    const std::vector<BudgetRow>& pods) {
    std::map<Text, sim::Time> still;
    if (!budget.status || budget.status->disruptedPods.empty()) return still;
    for (const BudgetRow& row : pods) {
        const PodRef& pod = row.pod;
        const auto since = budget.status->disruptedPods.find(pod->meta.name);
        if (since == budget.status->disruptedPods.end() || pod->meta.terminating()) continue;
        if (since->second + deletionTimeout > sync.now())
            still[pod->meta.name] = since->second;
        else // Kubernetes names the namespace twice here.
            sync.event(*pod, "Warning", "NotDeleted",
                       "Pod was expected by PDB " + budget.meta.ns + "/" + budget.meta.ns +
                           " to be deleted but it wasn't");
    }
    return still;
}

Outcome writeStatus(Sync& sync, const Versioned& versioned, Budget::Status status) {
    const auto& budget = versioned.as<Budget>();
    if (budget.status == status) return Outcome::Done;
    const Answer* answer = sync.ask([&] {
        const base::Ref<Budget> copy = api::mutableCopy(budget);
        copy->status = std::move(status);
        return updateRequest(copy, versioned.resourceVersion, api::Subresource::Status);
    });
    return doneIfOk(answer);
}

// Allows nothing. The generation stays unobserved, and only the next change brings another try.
Outcome failSync(Sync& sync, const Versioned& versioned, const std::string& why) {
    const auto& budget = versioned.as<Budget>();
    Budget::Status status = budget.status.value_or(Budget::Status());
    status.disruptionsAllowed = 0;
    status.setDisruptionAllowed(false, "SyncFailed", why, sync.now());
    return writeStatus(sync, versioned, std::move(status));
}

// Returns when the pod's condition DisruptionTarget is stale. A kubelet may take as long as it
// needs.
sim::Time staleAt(const Pod& pod) {
    const api::Condition* target = api::findCondition(pod.status.conditions, "DisruptionTarget");
    if (!target || target->status != api::ConditionStatus::True ||
        target->reason == "TerminationByKubelet" || pod.meta.terminating() || pod.finished())
        return sim::Time::never();
    return target->lastTransitionTime.value_or(sim::Time()) + stalePodDisruptionTimeout;
}

} // namespace

std::uint64_t selectorBitsOfBudget(const api::Object& budget) {
    const auto& selector = api::objectAs<Budget>(budget).selector;
    return selector ? api::labelBits(selector->matchLabels) : 0;
}

void onChangeForDisruption(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    if (kind == Kind::PodDisruptionBudget && now) return step.add(Loop::Disruption, keyFor(now));
    if (kind == Kind::PodDisruptionBudget) return step.state().budgetPods.forget(keyFor(before));
    if (kind != Kind::Pod) return;
    const api::Object& pod = now ? *now.object : *before.object;
    // As in Kubernetes, the budget that a pod has left by a change of labels is not looked at.
    std::vector<Text> budgets;
    const store::Table& table = step.seen().tableOf(Kind::PodDisruptionBudget);
    if (const auto& all = step.state().budgets.in(table, pod.meta.ns); !all.empty()) {
        const std::uint64_t bits = api::labelBits(pod.meta.labels);
        for (const auto& [budget, mark] : all)
            if (api::mayMatch(mark, bits) && api::objectAs<Budget>(*budget).covers(pod.meta.labels))
                budgets.push_back(budget->meta.name);
    }
    for (const Text& name : budgets) step.add(Loop::Disruption, {pod.meta.ns, name});
    if (budgets.size() > 1)
        step.event(Component::Disruption, referenceTo(pod), "Warning",
                   "MultiplePodDisruptionBudgets",
                   "Pod \"" + pod.meta.ns + "\"/\"" + pod.meta.name +
                       "\" matches multiple PodDisruptionBudgets.  Chose \"" + budgets.front() +
                       "\" arbitrarily.");
    if (now && staleAt(now.as<Pod>()) != sim::Time::never())
        step.add(Loop::StaleDisruption, keyFor(pod));
}

Outcome reconcileStaleDisruption(Sync& sync) {
    const Versioned found = sync.find(Kind::Pod);
    const sim::Time stale = found ? staleAt(found.as<Pod>()) : sim::Time::never();
    if (stale > sync.now()) {
        if (stale != sim::Time::never())
            sync.step().addAfter(Loop::StaleDisruption, sync.key(), stale - sync.now());
        return Outcome::Done;
    }
    const Answer* answer = sync.ask([&] {
        const base::Ref<Pod> copy = api::mutableCopy(found.as<Pod>());
        api::setPodCondition(*copy,
                             {"DisruptionTarget", api::ConditionStatus::False, {}, {}, sync.now()},
                             sync.step().state().options.version);
        return updateRequest(copy, found.resourceVersion, api::Subresource::Status);
    });
    return doneIfOk(answer);
}

Outcome reconcileDisruption(Sync& sync) {
    const Versioned found = sync.find(Kind::PodDisruptionBudget);
    if (!found) return Outcome::Done;
    const auto& budget = found.as<Budget>();
    const std::vector<BudgetRow>& pods = podsOf(sync, budget);
    if (pods.empty()) sync.event(budget, "Normal", "NoPods", "No matching pods found");
    const std::optional<Wanted> known = wantedOf(sync, budget, pods);
    if (!known) return Outcome::Waiting;
    const Wanted& wanted = *known;
    if (!wanted.failure.empty()) {
        sync.event(budget, "Warning", "CalculateExpectedPodCountFailed",
                   "Failed to calculate the number of expected pods: " + wanted.failure);
        return failSync(sync, found, wanted.failure);
    }
    if (wanted.unmanaged)
        sync.event(
            budget, "Warning", "UnmanagedPods",
            "Pods selected by this PodDisruptionBudget (selector: " + goTextOf(budget.selector) +
                ") were found to be unmanaged. As a result, the status of the PDB cannot be "
                "calculated correctly, which may result in undefined behavior. To account "
                "for these pods please set \".spec.minAvailable\" field of the PDB to an "
                "integer value.");
    Budget::Status status;
    status.disruptedPods = disrupted(sync, budget, pods);
    for (const BudgetRow& row : pods)
        if (row.healthy && !status.disruptedPods.contains(row.pod->meta.name))
            ++status.currentHealthy;
    const std::int64_t spare = std::max<std::int64_t>(0, status.currentHealthy - wanted.healthy);
    status.observedGeneration = budget.meta.generation;
    status.desiredHealthy = static_cast<std::int32_t>(wanted.healthy);
    status.expectedPods = static_cast<std::int32_t>(wanted.expected);
    status.disruptionsAllowed = wanted.expected <= 0 ? 0 : static_cast<std::int32_t>(spare);
    const bool allowed = status.disruptionsAllowed > 0;
    if (budget.status) status.rest = budget.status->rest;
    status.setDisruptionAllowed(allowed, allowed ? "SufficientPods" : "InsufficientPods", "",
                                sync.now());
    sim::Time next = sim::Time::never();
    for (const auto& [name, since] : status.disruptedPods)
        next = std::min(next, since + deletionTimeout);
    const Outcome outcome = writeStatus(sync, found, std::move(status));
    if (outcome == Outcome::Done && next != sim::Time::never())
        sync.requeueAfter(next - sync.now());
    return outcome;
}

} // namespace maqueta::controllers
