#include "controllers/workload/replica_set.h"

#include "api/kinds/workloads/apps.h"
#include "controllers/loop/requests.h"
#include "controllers/loop/step.h"
#include "controllers/workload/claim.h"
#include "controllers/workload/pod_changes.h"
#include "controllers/workload/pod_control.h"
#include "controllers/workload/pods.h"

#include <algorithm>
#include <map>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Pod;
using api::ReplicaSet;
using api::Versioned;
using SetStatus = ReplicaSet::Status;

constexpr int burstReplicas = 500;

// A ReplicaSet or a ReplicationController: Kubernetes, too, has one controller for both.
struct Replicated {
    Versioned object;
    std::int32_t replicas = 1;
    std::int32_t minReadySeconds = 0;
    api::LabelSelector selector;
    sim::Cow<api::PodTemplate> podTemplate;
    SetStatus status;
};

Replicated readReplicated(const Versioned& object) {
    if (const auto* rs = api::objectCast<ReplicaSet>(object.object))
        return {object,       rs->replicas,    rs->minReadySeconds,
                rs->selector, rs->podTemplate, rs->status};
    const auto [spec, status] = api::readReplicationController(*object.object);
    return {
        object, spec.replicas, spec.minReadySeconds, {spec.selector, {}}, spec.podTemplate.parse(),
        status};
}

constexpr PodOwners replicaSets{Kind::ReplicaSet, Loop::ReplicaSet};
constexpr PodOwners replicationControllers{Kind::ReplicationController,
                                           Loop::ReplicationController};

// What was done about the number of pods, and of which sort it was.
struct Managed {
    PodWork work;
    bool creating = false;
};

// Pods of the ReplicaSets that have the same controller, counted per node.
std::map<Text, int> podsPerNode(const Seen& seen, const api::Object& owner) {
    std::map<Text, int> count;
    const api::OwnerReference* controller = owner.meta.controller();
    if (!controller) return count;
    const Text& ns = owner.meta.ns;
    seen.forEachControlledBy(controller->uid, Kind::ReplicaSet, ns, [&](const Owned& set) {
        seen.forEachControlledBy(set.object->meta.uid, Kind::Pod, ns, [&](const Owned& pod) {
            if (pod.claimable) ++count[pod.object.as<Pod>().nodeName];
        });
    });
    return count;
}

std::vector<const Pod*> podsToDelete(const Sync& sync, const api::Object& owner,
                                     const std::vector<const Owned*>& pods, int count) {
    std::vector<RankedPod> ranked;
    for (const Owned* pod : pods) ranked.push_back({&pod->object.as<Pod>(), 0});
    if (static_cast<std::size_t>(count) < pods.size()) {
        const std::map<Text, int> perNode = podsPerNode(sync.seen(), owner);
        for (RankedPod& r : ranked)
            if (const auto it = perNode.find(r.pod->nodeName); it != perNode.end())
                r.rank = it->second;
        std::stable_sort(ranked.begin(), ranked.end(), [&](const auto& a, const auto& b) {
            return goesBefore(a, b, sync.now());
        });
    }
    std::vector<const Pod*> chosen;
    for (int i = 0; i < count; ++i) chosen.push_back(ranked[static_cast<std::size_t>(i)].pod);
    return chosen;
}

// `pods` is read only when there are too many.
Managed manageReplicas(Sync& sync, const Replicated& set, int active,
                       const std::vector<const Owned*>& pods) {
    const api::Object& owner = *set.object.object;
    const int diff = active - set.replicas;
    const Key awaited = awaitedKey(owner.kind, sync.key());
    if (diff < 0) {
        const int count = std::min(-diff, burstReplicas);
        expectPods(sync, awaited, count, {});
        // Copies of one pod share its texts and lists.
        const base::Ref<Pod> pod = podFromTemplate(*set.podTemplate, owner);
        return {createPods(sync, owner, count, [&](int) { return api::mutableCopy(*pod); }), true};
    }
    if (diff == 0) return {};
    const std::vector<const Pod*> chosen =
        podsToDelete(sync, owner, pods, std::min(diff, burstReplicas));
    expectPods(sync, awaited, 0, chosen);
    return {deletePods(sync, owner, chosen, "scale down of " + owner.meta.name), false};
}

bool hasLabelsOf(const api::PodTemplate& podTemplate, const api::StringMap& labels) {
    return api::LabelSelector{podTemplate.labels, {}}.matches(labels);
}

// Gives nothing when the pods must be looked at one by one: when some may have to be adopted,
// released or deleted, or when it matters for how long they have been ready.
std::optional<SetStatus> countsFromTally(const Seen& seen, const Replicated& set) {
    const api::ObjectMeta& meta = set.object->meta;
    const PodTally* tally = seen.tallyOf(meta.uid, meta.ns);
    if (!tally || tally->labeledOtherwise > 0 || tally->active > set.replicas ||
        set.minReadySeconds != 0 || !set.selector.matches(tally->labels))
        return std::nullopt;
    bool adopts = false;
    seen.forEachControlledBy({}, Kind::Pod, meta.ns, [&](const Owned& orphan) {
        adopts = adopts || (orphan.claimable && set.selector.matches(orphan.labels));
    });
    if (adopts) return std::nullopt;
    SetStatus status = set.status;
    status.replicas = tally->active;
    status.fullyLabeledReplicas = hasLabelsOf(*set.podTemplate, tally->labels) ? tally->active : 0;
    status.readyReplicas = status.availableReplicas = tally->ready;
    return status;
}

SetStatus countsOf(const Sync& sync, const Replicated& set, const std::vector<const Owned*>& pods) {
    SetStatus status = set.status;
    status.replicas = static_cast<std::int32_t>(pods.size());
    status.fullyLabeledReplicas = status.readyReplicas = status.availableReplicas = 0;
    OncePerMap labeled(
        [&](const api::StringMap& labels) { return hasLabelsOf(*set.podTemplate, labels); });
    const auto available = [&](const Owned& pod) {
        if (set.minReadySeconds == 0) return true;
        return isAvailable(pod.object.as<Pod>(), set.minReadySeconds, sync.now());
    };
    for (const Owned* pod : pods) {
        status.fullyLabeledReplicas += labeled(pod->labels);
        status.readyReplicas += pod->ready;
        status.availableReplicas += pod->ready && available(*pod);
    }
    return status;
}

void noteFailure(const Sync& sync, const Managed& managed, SetStatus& status) {
    const bool failed = managed.work.failed;
    const bool hadFailure = api::findCondition(status.conditions, "ReplicaFailure");
    if (failed && !hadFailure)
        status.conditions.write().push_back({"ReplicaFailure", api::ConditionStatus::True,
                                             managed.creating ? "FailedCreate" : "FailedDelete",
                                             managed.work.error, sync.now()});
    else if (!failed && hadFailure)
        api::removeCondition(status.conditions, "ReplicaFailure");
}

bool sameStatus(const SetStatus& a, const SetStatus& b) {
    return a.replicas == b.replicas && a.fullyLabeledReplicas == b.fullyLabeledReplicas &&
           a.readyReplicas == b.readyReplicas && a.availableReplicas == b.availableReplicas &&
           *a.conditions == *b.conditions;
}

base::Ref<api::Object> withStatus(const api::Object& object, const SetStatus& status) {
    base::Ref<api::Object> next = object.copy();
    if (object.kind == Kind::ReplicaSet) {
        static_cast<ReplicaSet&>(*next).status = status;
        return next;
    }
    base::Json content = object.rest ? object.rest->value : base::Json::object();
    content["status"] = api::codec::structToJson(status);
    content["status"]["replicas"] = status.replicas; // Go prints it also when it is 0.
    next->rest = base::shareJson(std::move(content));
    return next;
}

// Writes the status if it changed; tried once more on the newest version.
Outcome updateStatus(Sync& sync, const Replicated& set, SetStatus status) {
    const api::Object& now = *set.object.object;
    if (sameStatus(set.status, status) && set.status.observedGeneration == now.meta.generation)
        return Outcome::Done;
    status.observedGeneration = now.meta.generation;
    const auto write = [&](const Versioned& base) {
        return sync.ask([&] {
            return updateRequest(withStatus(*base.object, status), base.resourceVersion,
                                 api::Subresource::Status);
        });
    };
    const Answer* answer = write(set.object);
    if (!answer) return Outcome::Waiting;
    if (answer->ok()) return Outcome::Done;
    const Answer* live = sync.get(now.kind, now.meta.ns, now.meta.name);
    if (!live || !live->ok()) return doneIfOkOrGone(live);
    return doneIfOk(write(live->object));
}

// Nothing is heard when a pod has been Ready for long enough. Before 1.34 the controller looks
// again only if all pods are Ready, so one that never is keeps the others from counting.
void planAvailabilityCheck(Sync& sync, const Replicated& set, const SetStatus& status,
                           const std::vector<const Owned*>& pods) {
    if (set.minReadySeconds == 0 || status.availableReplicas == status.readyReplicas) return;

    const sim::Duration minReady = sim::seconds(set.minReadySeconds);
    if (!sync.step().state().options.version.has(api::Feature::ReplicaSetAvailabilityCheck)) {
        if (status.readyReplicas == set.replicas) sync.requeueAfter(minReady);
        return;
    }

    sim::Duration wait = minReady;
    for (const Owned* pod : pods)
        if (const auto after = availableAfter(pod->object.as<Pod>(), set.minReadySeconds);
            after && *after >= sync.now())
            wait = std::min(wait, *after - sync.now() + sim::milliseconds(1));
    sync.requeueAfter(wait);
}

Outcome reconcile(Sync& sync, const PodOwners& kind) {
    const Versioned found = sync.find(kind.kind);
    const Key awaited = awaitedKey(kind.kind, sync.key());
    if (!found) {
        if (sync.live()) sync.step().expectations().forget(awaited);
        return Outcome::Done;
    }
    const Replicated set = readReplicated(found);
    const bool mayManage = sync.seen().expectations().satisfied(awaited, sync.now());

    Claimed claimed;
    std::optional<SetStatus> counts = countsFromTally(sync.seen(), set);
    if (!counts) {
        if (const Outcome o = claim(sync, *found.object, set.selector, Kind::Pod, claimed);
            o != Outcome::Done)
            return o;
        counts = countsOf(sync, set, claimed.all());
    }
    SetStatus& status = *counts;
    Managed managed;
    if (mayManage && !found->meta.terminating())
        managed = manageReplicas(sync, set, status.replicas, claimed.all());
    if (managed.work.waiting) return Outcome::Waiting;

    noteFailure(sync, managed, status);
    const Outcome updated = updateStatus(sync, set, status);
    if (updated != Outcome::Done) return updated;
    if (!managed.work.failed) planAvailabilityCheck(sync, set, status, claimed.all());
    return managed.work.failed ? Outcome::Failed : Outcome::Done;
}

} // namespace

void onChangeForReplicaSets(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    onChangeForOwners(replicaSets, step, kind, before, now);
}

void onChangeForReplicationControllers(Step& step, Kind kind, const Versioned& before,
                                       const Versioned& now) {
    onChangeForOwners(replicationControllers, step, kind, before, now);
}

Outcome reconcileReplicaSet(Sync& sync) {
    return reconcile(sync, replicaSets);
}

Outcome reconcileReplicationController(Sync& sync) {
    return reconcile(sync, replicationControllers);
}

} // namespace maqueta::controllers
