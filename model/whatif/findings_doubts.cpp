// An assumption becomes a doubt only where the question touches it.
#include "api/admission/webhooks.h"
#include "api/codec/parts.h"
#include "api/import_marks.h"
#include "api/kinds/lease.h"
#include "api/kinds/network/service.h"
#include "api/kinds/volumes.h"
#include "api/names.h"
#include "api/view/not_modelled.h"
#include "cluster/world.h"
#include "expectations/objects.h"
#include "scheduler/framework/registry.h"
#include "whatif/findings.h"
#include "whatif/placer.h"

namespace maqueta::whatif {
namespace {

bool isAssumed(const api::Object* object) {
    return object && object->meta.annotations.contains(api::assumedMark);
}

// The workload of each pod that finds no room. A refused pod is tried again, because its affinity
// may have waited for a later one.
std::multiset<Workload> leftOver(Placer placer, std::vector<const Tracker::ReplicaSlot*> order) {
    std::ranges::stable_sort(order, std::greater(), [](const Tracker::ReplicaSlot* slot) {
        return slot->pod->spec->priority.value_or(0);
    });
    const auto place = [&](const Tracker::ReplicaSlot* slot) {
        const base::Ref<api::Pod> pod = api::mutableCopy(*slot->pod);
        pod->nodeName = {};
        return placer.place(*pod);
    };
    for (std::size_t before = 0; std::exchange(before, order.size()) != order.size();)
        std::erase_if(order, place);
    std::multiset<Workload> left;
    for (const Tracker::ReplicaSlot* slot : order) left.insert(slot->workload());
    return left;
}

// Not a pod that waits for a gate, another scheduler or its binding.
bool competes(const api::Pod& pod) {
    const api::Condition* tried = api::findCondition(pod.status.conditions, "PodScheduled");
    return scheduler::profileOf(pod) &&
           (!pod.nodeName.empty() || (tried && tried->reason == "Unschedulable"));
}

// Real pods reach the scheduler in no fixed order. This tries others, first with the losers ahead.
bool dependsOnOrder(const Aftermath& run) {
    constexpr std::size_t mostOrders = 32, mostPlacements = 600;
    std::vector<const Tracker::ReplicaSlot*> order;
    std::multiset<Workload> losers;
    std::set<Workload> rivals;
    for (const Tracker::ReplicaSlot& slot : run.tracker.slots()) {
        using enum Tracker::ReplicaSlot::State;
        if ((slot.state != Settled && slot.state != Filling) || belongsToItsNode(*slot.pod) ||
            !competes(*slot.pod) || (slot.first && slot.first->meta.uid == slot.pod->meta.uid))
            continue;
        rivals.insert(slot.workload());
        if (slot.pod->nodeName.empty()) losers.insert(slot.workload());
        order.insert(slot.pod->nodeName.empty() ? order.begin() : order.end(), &slot);
    }
    if (rivals.size() < 2) return false;
    const std::size_t orders =
        std::clamp<std::size_t>(mostPlacements / order.size(), losers.empty() ? 0 : 1, mostOrders);
    Placer placer(run.after);
    for (const Tracker::ReplicaSlot* slot : order)
        if (!slot->pod->nodeName.empty()) placer.remove(*slot->pod);
    sim::Rng rng(run.after.seed());
    for (std::size_t tried = 0; tried < orders; ++tried) {
        if (leftOver(placer, order) != losers) return true;
        for (std::size_t i = order.size(); i > 1; --i) std::swap(order[i - 1], order[rng.below(i)]);
    }
    return false;
}

class DoubtFinder {
public:
    DoubtFinder(const Aftermath& run, Doubts& doubts)
        : run_(run), view_(run.before.storeRoot()), doubts_(doubts) {}

    void ofChanges(const Answer& answer) {
        ofEtcd(answer);
        if (answer.controlPlaneStops) return;
        ofLeaseWebhooks();
        std::set<Workload> disturbed(run_.plan.edited.begin(), run_.plan.edited.end());
        for (const auto& [workload, track] : run_.tracker.tracks()) {
            if (track.slots.empty()) continue;
            const Tracker::ReplicaSlot& slot = run_.tracker.slots()[track.slots.front()];
            const api::Pod& pod = slot.first ? *slot.first : *slot.pod;
            const auto runs = [&](std::size_t i) { return !run_.tracker.slots()[i].open(); };
            ofPlacing(workload, pod, std::ranges::any_of(track.slots, runs));
            disturbed.insert(workload);
            if (api::info(workload.kind).workload.pods == api::Pods::ToCompletion)
                ofRebuilt(view_.get(workload));
            if (!slot.first || !run_.drains.contains(pod.nodeName.str())) continue;
            ofAbsent(api::Kind::PodDisruptionBudget, workload.ns);
            for (const auto& hook : api::admission::webhooksFor(view_, {pod, "CREATE", "eviction"}))
                add(MAQUETA_TEXT("WhatIf", "{names} may refuse evictions."), hook.name);
        }
        for (const Workload& one : run_.plan.edited) ofAbsent(api::Kind::ResourceQuota, one.ns);
        if (!run_.plan.added.empty())
            for (const api::Object* set : view_.all(api::Kind::DaemonSet)) ofRebuilt(set);
        if (run_.plan.upgraded.empty() && dependsOnOrder(run_))
            add(MAQUETA_TEXT("WhatIf",
                             "Workloads compete for the last room, so other pods may find none."));
        for (const Outage& outage : answer.down)
            if (outage.length) ofOwnWebhook(outage.workload);
        // A pod on a dead node counts for the spread until it is evicted.
        for (const Shortage& one : answer.shortages)
            if (!run_.plan.lost.empty() && one.limit == "spread" &&
                run_.tracker.tracks().at(one.workload).slots.size() > 1)
                add(MAQUETA_TEXT("WhatIf",
                                 "The spread of {names} depends on the order of evictions."),
                    one.workload.name);
        const auto needsNodes = [](const Shortage& one) { return one.remedy.has_value(); };
        if (!disturbed.empty())
            ofNewPods(disturbed, nullptr, std::ranges::any_of(answer.shortages, needsNodes));
    }

    void ofFit(const Fit& fit) {
        std::set<api::ObjectId> unread;
        const api::ClusterView source =
            fit.isNew ? api::ClusterView(run_.plan.question.fitManifests, unread) : view_;
        const auto pods = source.podsOf(fit.workload);
        const PodRef pod =
            pods.empty() ? PodRef(nextPodOf(source, fit.workload)) : PodRef(pods.front());
        if (!pod) return;
        ofPlacing(fit.workload, *pod, true);
        ofAbsent(api::Kind::ResourceQuota, fit.workload.ns);
        const Room room = fit.afterwards.value_or(fit.today);
        if (const PodRef next = nextPodOf(source, fit.workload); next && room.fits > 0)
            ofSharedDisks(*next, fit.workload);
        if (room.fits > 0 && !fit.afterwards) ofWaitingPods();
        if (!scheduler::profileOf(*pod))
            add(MAQUETA_TEXT("WhatIf", "The default scheduler stands in for {names}."),
                pod->spec->schedulerName);
        if (fit.isNew && !pod->nodeName.empty())
            add(MAQUETA_TEXT("WhatIf", "All nodes count, although the file names {names}."),
                pod->nodeName);
        ofNewPods({fit.workload}, fit.isNew ? pod.get() : nullptr,
                  room.fits == 0 && !base::isListed(room.limit, "quota admission"));
        if (fit.isNew && !source.all(api::Kind::ResourceQuota).empty())
            add(MAQUETA_TEXT("WhatIf", "Only the cluster's quotas count, and not the file's."));
    }

private:
    void add(const char* pattern, std::string_view name = {}) {
        doubts_.names[pattern].emplace(name);
    }

    void ofEtcd(const Answer& answer) {
        bool serverLeft = false, external = false;
        std::vector<std::string> guessed;
        for (const cluster::MachineSpec& spec : run_.before.topology().machines) {
            serverLeft = serverLeft || (spec.role == cluster::Role::ControlPlane &&
                                        expectations::isOn(run_.after, spec.name));
            external = external ||
                       (spec.role == cluster::Role::Etcd && !spec.isNode() && spec.zone.empty());
            if (!run_.plan.lost.contains(spec.name)) continue;
            const api::Node* node = view_.node(spec.name);
            if (node && node->meta.annotations.contains(api::assumedEtcdMark))
                guessed.push_back(spec.name);
        }
        if (serverLeft && (answer.controlPlaneStops || external))
            for (const std::string& name : guessed)
                add(MAQUETA_TEXT("WhatIf", "It is unknown whether etcd runs on {names}."), name);
        const bool zoneLost = !run_.plan.zonesLeft.empty() && !run_.plan.lost.empty();
        if (external && zoneLost && !answer.controlPlaneStops)
            add(MAQUETA_TEXT("WhatIf", "The dump lacks the zones of the external etcd."));
    }

    // The model's calls go to a pod that answers. A real API server may keep calling a lost one.
    void ofLeaseWebhooks() {
        api::Lease lease;
        lease.meta.ns = api::names::systemNamespace;
        lease.meta.name = api::names::controllerManagerLease;
        for (const auto& hook : api::admission::webhooksFor(view_, {lease, "UPDATE", {}, &lease}))
            for (const api::Text& node : hook.nodes)
                if (run_.plan.lost.contains(node.str()))
                    add(MAQUETA_TEXT("WhatIf", "Calls of the webhook {names} may time out, and "
                                               "cost the control plane its Leases."),
                        hook.name);
    }

    void ofPlacing(const Workload& workload, const api::Pod& pod, bool getsNode) {
        // A new pod has no mark, but its workload or its siblings may.
        std::vector<const api::Object*> related{&pod, view_.get(workload)};
        for (const api::Pod* sibling : view_.podsOf(workload)) related.push_back(sibling);
        for (const api::Object* one : related)
            if (const api::Text* name =
                    one ? one->meta.annotations.find(api::schedulerMark) : nullptr)
                add(MAQUETA_TEXT("WhatIf", "The default scheduler stands in for {names}."), *name);
        if (!api::codec::at(api::codec::valueOf(pod.spec->rest), "resourceClaims").empty())
            add(MAQUETA_TEXT("WhatIf", "Devices of {names} are not modelled."), workload.name);
        for (const api::Text& name : api::claimsOf(pod)) {
            if (isAssumed(volumeOf(pod, name)))
                add(MAQUETA_TEXT("WhatIf", "The dump lacks the volumes of {names}."),
                    workload.name);
        }
        if (getsNode && !api::claimsOf(pod).empty() && !std::exchange(checkedLimits_, true))
            ofAttachLimits();
    }

    // A node that mounts a CSI volume has a CSINode.
    void ofAttachLimits() {
        for (const api::Pod* pod : view_.all<api::Pod>())
            for (const api::Text& name : api::claimsOf(*pod))
                if (const api::Object* volume = volumeOf(*pod, name);
                    volume && !isAssumed(volume) && api::readVolume(*volume).csi &&
                    view_.node(pod->nodeName) && !view_.get(api::Kind::CSINode, {}, pod->nodeName))
                    return add(MAQUETA_TEXT("WhatIf",
                                            "The dump lacks the CSINodes with the attach limits."));
    }

    const api::Object* volumeOf(const api::Pod& pod, const api::Text& name) const {
        const auto* claim = view_.get(api::Kind::PersistentVolumeClaim, pod.meta.ns, name);
        return claim ? view_.get(api::Kind::PersistentVolume, {}, api::readClaim(*claim).volumeName)
                     : nullptr;
    }

    // A pod that would fit may be in the scheduler's back-off, so it comes before or after new
    // ones.
    void ofWaitingPods() {
        std::map<Workload, const api::Pod*> waiting;
        for (const api::Pod* pod : view_.all<api::Pod>())
            if (pod->nodeName.empty() && !pod->finished() && !pod->meta.terminating() &&
                pod->spec->schedulingGates.empty())
                waiting.emplace(view_.workloadOf(*pod), pod);
        if (waiting.empty()) return;
        Placer placer(run_.before);
        for (const auto& [workload, pod] : waiting)
            if (placer.place(*pod))
                add(MAQUETA_TEXT("WhatIf", "Waiting pods of {names} may take room first."),
                    workload.name);
    }

    // The scheduler spreads pods that share a disk, although it attaches to only one node.
    void ofSharedDisks(const api::Pod& next, const Workload& workload) {
        for (const api::Text& name : api::claimsOf(next))
            if (const auto* claim = view_.get(api::Kind::PersistentVolumeClaim, workload.ns, name);
                claim &&
                api::readClaim(*claim).accessModes == std::vector<api::Text>{"ReadWriteOnce"})
                add(MAQUETA_TEXT("WhatIf", "Only the pods of one node can use the claim {names}."),
                    name);
    }

    // The workload came back only because its new pod was quicker than the loss of its endpoint, or
    // because the model cannot read a condition.
    void ofOwnWebhook(const Workload& workload) {
        for (const api::Pod* pod : view_.podsOf(workload))
            for (const auto& hook : api::admission::webhooksFor(view_, {*pod}))
                if (const api::Object* service =
                        hook.service.ns == workload.ns ? view_.get(hook.service) : nullptr;
                    hook.failsClosed && service &&
                    api::readService(*service).selects(pod->meta.labels))
                    add(MAQUETA_TEXT(
                            "WhatIf",
                            "The webhook {names} may refuse its own new pod, and stay down."),
                        hook.name);
    }

    // Pods show neither how often a Job tries again, nor all nodes that a DaemonSet would take.
    void ofRebuilt(const api::Object* workload) {
        if (isAssumed(workload))
            add(MAQUETA_TEXT("WhatIf", "The dump has only the pods of {names}."),
                workload->meta.name);
    }

    // A dump without Namespaces holds only chosen kinds, so an absent one proves nothing.
    void ofAbsent(api::Kind kind, const std::string& ns) {
        if (isAssumed(view_.get(api::Kind::Namespace, {}, ns)) && view_.all(kind).empty())
            add(MAQUETA_TEXT("WhatIf", "The dump may have left out {names}."),
                api::info(kind).plural);
    }

    void ofNewPods(const std::set<Workload>& workloads, const api::Pod* newPod, bool lackRoom) {
        using enum api::NotModelled::Kind;
        for (const auto& [kind, says] : notModelledFor(run_.tracker.view(), workloads, newPod))
            if ((kind != NodeAutoscaler || lackRoom) &&
                (kind != PodAutoscaler || !run_.plan.edited.empty()))
                add(says.pattern, says.fields.front().second);
        // A provider's autoscaler runs outside the cluster, and shows only by what it writes.
        if (lackRoom && view_.get(api::Kind::ConfigMap, "kube-system", "cluster-autoscaler-status"))
            add(MAQUETA_TEXT("WhatIf", "The real cluster may add nodes."));
        for (const api::Node* node : view_.all<api::Node>())
            if (node->meta.annotations.contains(api::assumedSizeMark))
                add(MAQUETA_TEXT("WhatIf", "The dump lacks the size of {names}."), node->meta.name);
    }

    const Aftermath& run_;
    const api::ClusterView view_;
    Doubts& doubts_;
    bool checkedLimits_ = false;
};

} // namespace

void findDoubts(const Aftermath& run, Answer& answer) {
    if (!run.before.kubeletOptions().imported) return;
    DoubtFinder finder(run, answer.doubts);
    if (answer.fit) {
        finder.ofFit(*answer.fit);
        answer.fit->doubts = answer.doubts;
    }
    finder.ofChanges(answer);
}

} // namespace maqueta::whatif
