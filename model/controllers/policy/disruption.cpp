#include "controllers/policy/disruption.h"

#include "api/kinds/pod_disruption_budget.h"
#include "api/kinds/workloads/apps.h"
#include "controllers/loop/requests.h"
#include "controllers/loop/step.h"
#include "controllers/workload/claim.h"

#include <algorithm>
#include <map>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Pod;
using api::Versioned;
using Budget = api::PodDisruptionBudget;

// How long a pod that was let go counts as gone although it is still there.
constexpr sim::Duration deletionTimeout = sim::minutes(2);

std::vector<Versioned> podsOf(const Seen& seen, const Budget& budget) {
    std::vector<Versioned> pods;
    OncePerMap covered([&](const api::StringMap& labels) { return budget.covers(labels); });
    seen.forEach(Kind::Pod, budget.meta.ns, [&](const Versioned& pod) {
        if (covered(pod->meta.labels)) pods.push_back(pod);
    });
    return pods;
}

// How many pods the owner of this one wants; absent when nobody knows such an owner.
struct Scale {
    Text uid;
    std::int64_t replicas = 0;
};
std::optional<Scale> scaleOf(const Seen& seen, const api::OwnerReference& owner, const Text& ns) {
    const Kind kind = api::findKind(owner.apiVersion, owner.kind);
    if (kind == Kind::ReplicaSet) {
        const auto* set = seen.get<api::ReplicaSet>(ns, owner.name);
        if (!set || set->meta.uid != owner.uid) return std::nullopt;
        const api::OwnerReference* above = set->meta.controller();
        const auto* deployment = above ? seen.get<api::Deployment>(ns, above->name) : nullptr;
        if (deployment && deployment->meta.uid == above->uid)
            return Scale{deployment->meta.uid, deployment->replicas};
        return Scale{set->meta.uid, set->replicas};
    }
    if (kind != Kind::StatefulSet && kind != Kind::ReplicationController) return std::nullopt;
    const Versioned found = seen.find(kind, ns, owner.name);
    if (!found || found->meta.uid != owner.uid) return std::nullopt;
    return Scale{owner.uid, api::readWorkload(*found.object).replicas};
}

struct Wanted {
    std::int64_t expected = 0; // pods that should be there
    std::int64_t healthy = 0;  // of those, at least
    std::string failure;       // why it cannot be told; empty = it can
};

// What the owners of the pods want together.
Wanted expectedScale(const Seen& seen, const std::vector<Versioned>& pods) {
    std::map<Text, std::int64_t> scales;
    const api::OwnerReference* last = nullptr;
    for (const Versioned& pod : pods) {
        const api::OwnerReference* owner = pod->meta.controller();
        if (!owner) continue; // it belongs to nobody, and counts for nothing
        if (last && *last == *owner) continue;
        last = owner;
        const auto scale = scaleOf(seen, *owner, pod->meta.ns);
        if (!scale) return {0, 0, "found no controllers for pod \"" + pod->meta.name + "\""};
        scales[scale->uid] = scale->replicas;
    }
    Wanted wanted;
    for (const auto& [uid, replicas] : scales) wanted.expected += replicas;
    return wanted;
}

Wanted wantedOf(const Seen& seen, const Budget& budget, const std::vector<Versioned>& pods) {
    // A limit that is neither a number nor a percentage is set all the same.
    const auto isSet = [&](const std::optional<api::IntOrPercent>& limit, const char* name) {
        return limit || (budget.specRest && budget.specRest->value.contains(name));
    };
    const bool most = isSet(budget.maxUnavailable, "maxUnavailable");
    if (!most && budget.minAvailable && !budget.minAvailable->percent)
        return {static_cast<std::int64_t>(pods.size()), budget.minAvailable->number, {}};
    if (!most && !isSet(budget.minAvailable, "minAvailable")) return {};
    Wanted wanted = expectedScale(seen, pods);
    if (!wanted.failure.empty()) return wanted;
    const auto& limit = most ? budget.maxUnavailable : budget.minAvailable;
    if (!limit) return {0, 0, "invalid value for IntOrString"};
    const std::int64_t bound = limit->scaled(static_cast<std::int32_t>(wanted.expected), true);
    wanted.healthy = most ? std::max<std::int64_t>(0, wanted.expected - bound) : bound;
    return wanted;
}

// Pods that an eviction was granted for and that are still there, with when.
std::map<Text, sim::Time> disrupted(Sync& sync, const Budget& budget,
                                    const std::vector<Versioned>& pods) {
    std::map<Text, sim::Time> still;
    if (!budget.status || budget.status->disruptedPods.empty()) return still;
    for (const Versioned& pod : pods) {
        const auto since = budget.status->disruptedPods.find(pod->meta.name);
        if (since == budget.status->disruptedPods.end() || pod->meta.terminating()) continue;
        if (since->second + deletionTimeout > sync.now())
            still[pod->meta.name] = since->second;
        else
            sync.event(*pod.object, "Warning", "NotDeleted",
                       "Pod was expected by PDB " + budget.meta.ns + "/" + budget.meta.name +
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
    if (!answer) return Outcome::Waiting;
    return answer->ok() ? Outcome::Done : Outcome::Failed;
}

Outcome failSync(Sync& sync, const Versioned& versioned, const std::string& why) {
    const auto& budget = versioned.as<Budget>();
    Budget::Status status = budget.status.value_or(Budget::Status());
    status.disruptionsAllowed = 0;
    status.observedGeneration = budget.meta.generation;
    status.setDisruptionAllowed(false, "SyncFailed", why, sync.now());
    const Outcome outcome = writeStatus(sync, versioned, std::move(status));
    return outcome == Outcome::Done ? Outcome::Failed : outcome;
}

} // namespace

void onChangeForDisruption(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    if (kind == Kind::PodDisruptionBudget && now)
        return step.add(Loop::Disruption, {now->meta.ns, now->meta.name});
    if (kind != Kind::Pod) return;
    const api::Object& pod = now ? *now.object : *before.object;
    step.seen().forEach(Kind::PodDisruptionBudget, pod.meta.ns, [&](const Versioned& versioned) {
        const auto& budget = versioned.as<Budget>();
        const bool was = before && budget.covers(before->meta.labels);
        if (was || (now && budget.covers(now->meta.labels)))
            step.add(Loop::Disruption, {budget.meta.ns, budget.meta.name});
    });
}

Outcome reconcileDisruption(Sync& sync) {
    const Versioned found =
        sync.seen().find(Kind::PodDisruptionBudget, sync.key().ns, sync.key().name);
    if (!found) return Outcome::Done;
    const auto& budget = found.as<Budget>();
    const std::vector<Versioned> pods = podsOf(sync.seen(), budget);
    if (pods.empty()) sync.event(budget, "Normal", "NoPods", "No matching pods found");
    const Wanted wanted = wantedOf(sync.seen(), budget, pods);
    if (!wanted.failure.empty()) {
        sync.event(budget, "Warning", "CalculateExpectedPodCountFailed",
                   "Failed to calculate the number of expected pods: " + wanted.failure);
        return failSync(sync, found, wanted.failure);
    }
    Budget::Status status;
    status.disruptedPods = disrupted(sync, budget, pods);
    for (const Versioned& pod : pods)
        if (!pod->meta.terminating() && !status.disruptedPods.contains(pod->meta.name) &&
            pod.as<Pod>().ready())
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
    if (outcome == Outcome::Done && next != sim::Time::never() && sync.live())
        sync.step().addAfter(Loop::Disruption, sync.key(), next - sync.now());
    return outcome;
}

} // namespace maqueta::controllers
