// An assumption becomes a doubt only where the question touches it.
#include "api/admission/webhooks.h"
#include "api/codec/parts.h"
#include "api/import_marks.h"
#include "api/kinds/volumes.h"
#include "api/view/not_modelled.h"
#include "cluster/world.h"
#include "expectations/objects.h"
#include "whatif/findings.h"

namespace maqueta::whatif {
namespace {

bool isAssumed(const api::Object* object) {
    return object && object->meta.annotations.contains(api::assumedMark);
}

class DoubtFinder {
public:
    DoubtFinder(const Aftermath& run, Doubts& doubts)
        : run_(run), view_(run.before.storeRoot()), doubts_(doubts) {}

    void ofChanges(const Answer& answer) {
        ofEtcd(answer);
        if (answer.controlPlaneStops) return;
        std::set<Workload> disturbed(run_.plan.edited.begin(), run_.plan.edited.end());
        for (const auto& [workload, track] : run_.tracker.tracks()) {
            if (track.slots.empty()) continue;
            const Tracker::ReplicaSlot& slot = run_.tracker.slots()[track.slots.front()];
            const api::Pod& pod = slot.first ? *slot.first : *slot.pod;
            const auto runs = [&](std::size_t i) { return !run_.tracker.slots()[i].open(); };
            ofPlacing(workload, pod, std::ranges::any_of(track.slots, runs));
            disturbed.insert(workload);
            if (!slot.first || !run_.drains.contains(pod.nodeName.str())) continue;
            ofAbsent(api::Kind::PodDisruptionBudget, workload.ns);
            for (const auto& hook :
                 api::admission::webhooksFor(view_, {pod, "CREATE", api::Subresource::Eviction}))
                add(MAQUETA_TEXT("WhatIf", "{names} may refuse evictions."), hook.name);
        }
        for (const Workload& one : run_.plan.edited) ofAbsent(api::Kind::ResourceQuota, one.ns);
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

    void ofPlacing(const Workload& workload, const api::Pod& pod, bool getsNode) {
        if (const api::Text* scheduler = pod.meta.annotations.find(api::schedulerMark))
            add(MAQUETA_TEXT("WhatIf", "The default scheduler stands in for {names}."), *scheduler);
        if (!api::codec::at(api::codec::valueOf(pod.spec->rest), "resourceClaims").empty())
            add(MAQUETA_TEXT("WhatIf", "Devices of {names} are not modelled."), workload.name);
        for (const api::Text& name : api::claimsOf(pod)) {
            const auto* claim = view_.get(api::Kind::PersistentVolumeClaim, pod.meta.ns, name);
            if (!claim) continue;
            const auto* volume =
                view_.get(api::Kind::PersistentVolume, {}, api::readClaim(*claim).volumeName);
            if (isAssumed(volume))
                add(MAQUETA_TEXT("WhatIf", "The dump lacks the volumes of {names}."),
                    workload.name);
            // A node that mounts a CSI volume has a CSINode.
            else if (getsNode && volume && api::readVolume(*volume).csi &&
                     view_.node(pod.nodeName) && !view_.get(api::Kind::CSINode, {}, pod.nodeName))
                add(MAQUETA_TEXT("WhatIf", "The dump lacks the CSINodes with the attach limits."));
        }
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
