// The API server's notes become beats: what a write changed, when a person would name it.
#include "api/authentication/namespace_objects.h"
#include "api/view/cluster_view.h"
#include "machines/parts.h"

#include "api/kinds/deployment.h"
#include "api/kinds/lease.h"
#include "api/kinds/node.h"
#include "api/kinds/pod.h"
#include "api/kinds/replica_set.h"
#include "api/kinds/volumes.h"
#include "api/kinds/workloads/apps.h"
#include "api/kinds/workloads/batch.h"
#include "api/names.h"
#include "api/system_objects.h"
#include "api/view/workloads.h"
#include "base/strings.h"
#include "controllers/workload/rollout.h"
#include "machines/reporter/scaling_fields.h"

#include <algorithm>
#include <array>

namespace maqueta::cluster {
namespace {

void addWorkload(Fields& fields, const api::ObjectId& workload) {
    fields.emplace_back(field::workload, workload.name);
    fields.emplace_back(field::workloadKind, workload.kind);
}

std::string firstImage(const api::PodSpec& spec) {
    return spec.containers.empty() ? "" : spec.containers.front().image.str();
}

struct Change {
    BeatKind kind = BeatKind::ObjectChanged;
    std::string text;
    Fields fields;
    bool worthABeat = false;
};

std::string taintText(const api::Taint& t) {
    return t.key.str() + ":" + t.effect.str();
}

// Taints of one list that the other lacks.
Names taintsBeyond(const std::vector<api::Taint>& these, const std::vector<api::Taint>& those) {
    Names found;
    for (const api::Taint& t : these)
        if (std::none_of(those.begin(), those.end(), [&](const api::Taint& other) {
                return other.key == t.key && other.effect == t.effect;
            }))
            found.push_back(taintText(t));
    return found;
}

Change taintChange(const api::Node& before, const api::Node& now) {
    Names all;
    for (const api::Taint& t : *now.taints) all.push_back(taintText(t));
    const std::string taints = listText(all);
    return {BeatKind::NodeTainted,
            taints.empty() ? "has no taints any more" : "has the taints " + taints,
            {{field::taints, all},
             {field::added, taintsBeyond(*now.taints, *before.taints)},
             {field::removed, taintsBeyond(*before.taints, *now.taints)}},
            true};
}

Change nodeChange(const api::Node* before, const api::Node& now) {
    if (!before) return {};
    if (before->ready() != now.ready()) {
        const auto* ready = api::findCondition(now.conditions, "Ready");
        return {now.ready() ? BeatKind::NodeReady : BeatKind::NodeNotReady,
                now.ready() ? "is Ready" : "is NotReady: " + (ready ? ready->message.str() : ""),
                {{field::reason, ready ? ready->reason.str() : ""},
                 {field::message, ready ? ready->message.str() : ""}},
                true};
    }
    if (before->unschedulable != now.unschedulable)
        return {BeatKind::NodeChanged,
                now.unschedulable ? "is cordoned" : "is uncordoned",
                {{field::cordoned, now.unschedulable}},
                true};
    if (!(*before->taints == *now.taints)) return taintChange(*before, now);
    return {};
}

// What a ReplicaSet counted when it made this pod. Counting for each pod of a large one is slow.
Fields countsBeside(const api::ClusterView& view, const api::Pod& pod) {
    constexpr std::int32_t mostCounted = 100;
    const auto* set = api::objectCast<api::ReplicaSet>(view.controllerOf(pod));
    if (!set || set->replicas > mostCounted) return {};
    const auto others = std::ranges::count_if(
        view.all<api::Pod>(pod.meta.ns, pod.meta.generateName), [&](const api::Pod* other) {
            const api::OwnerReference* owner = other->meta.controller();
            return owner && owner->uid == set->meta.uid && other->meta.uid != pod.meta.uid &&
                   !other->meta.terminating() && !other->finished();
        });
    return {{field::count, others}, {field::replicas, set->replicas}};
}

// The user's pods on that node that a ReplicaSet would replace.
std::int64_t replicasOn(const api::ClusterView& view, std::string_view node) {
    return std::ranges::count_if(view.all<api::Pod>(), [&](const api::Pod* pod) {
        return pod->nodeName == node && !pod->meta.terminating() && !api::isSystemObject(*pod) &&
               api::objectCast<api::ReplicaSet>(view.controllerOf(*pod));
    });
}

// Its first claim, and whether that has a volume already.
void addClaim(Fields& fields, const api::ClusterView& view, const api::Pod& pod) {
    const std::vector<api::Text> claims = api::claimsOf(pod);
    if (claims.empty()) return;

    const api::Object* claim =
        view.get(api::Kind::PersistentVolumeClaim, pod.meta.ns, claims.front());
    fields.emplace_back(field::claim, claims.front().view());
    fields.emplace_back(field::bound, claim && api::readClaim(*claim).fullyBound());
}

Change podChange(const Machines& world, const api::Pod* before, const api::Pod& now) {
    Change c;
    if (!before) {
        c = {BeatKind::PodCreated, "is created", countsBeside(world.storeRoot(), now), true};
        addClaim(c.fields, world.storeRoot(), now);
        if (api::isMirror(now)) c.fields.emplace_back(field::how, "static");
    } else if (!before->meta.terminating() && now.meta.terminating()) {
        const std::int64_t grace = now.meta.deletionGraceSeconds.value_or(0);
        c = {BeatKind::PodDeleted, "is to be deleted", {{field::grace, grace}}, true};
    } else if (before->nodeName.empty() && !now.nodeName.empty()) {
        c = {BeatKind::PodScheduled, "is bound to " + now.nodeName.str(), {}, true};
    } else if (!before->ready() && now.ready()) {
        c = {BeatKind::PodReady, "is Ready", {{field::ip, now.status.podIp.str()}}, true};
    } else if (before->ready() && !now.ready() && !now.meta.terminating() &&
               now.status.phase != api::PodPhase::Succeeded) {
        c = {BeatKind::PodNotReady, "is not Ready any more", {}, true};
    } else {
        return c;
    }
    if (c.kind != BeatKind::PodReady && c.kind != BeatKind::PodNotReady)
        addWorkload(c.fields, api::ClusterView(world.storeRoot()).workloadOf(now));
    c.fields.emplace_back(field::node, now.nodeName.str());
    c.fields.emplace_back(field::image, firstImage(*now.spec));
    return c;
}

// What a change means for the rollout. The request itself does not say: each is only a patch.
const char* rolloutChange(const api::ClusterView& view, const api::Deployment& before,
                          const api::Deployment& now) {
    if (before.paused != now.paused) return now.paused ? "pause" : "resume";
    if (controllers::sameTemplate(*before.podTemplate, *now.podTemplate)) return "";
    for (const auto* set : view.all<api::ReplicaSet>(now.meta.ns, now.meta.name))
        if (const api::OwnerReference* owner = set->meta.controller();
            owner && owner->uid == now.meta.uid &&
            controllers::sameTemplate(*set->podTemplate, *now.podTemplate))
            return "undo";
    constexpr std::string_view mark = "kubectl.kubernetes.io/restartedAt";
    const base::Text* earlier = before.podTemplate->annotations.find(mark);
    const base::Text* later = now.podTemplate->annotations.find(mark);
    return later && (!earlier || *earlier != *later) ? "restart" : "template";
}

Change deploymentWritten(const api::Deployment* before, const api::Deployment& now) {
    if (!before) return {BeatKind::ObjectCreated, "is created", {}, true};
    if (before->replicas != now.replicas)
        return {BeatKind::ReplicasChanged,
                "wants " + std::to_string(now.replicas) + " pods instead of " +
                    std::to_string(before->replicas),
                {{field::from, before->replicas}, {field::to, now.replicas}},
                true};
    if (before->meta.generation != now.meta.generation) {
        const std::string image = firstImage(*now.podTemplate->spec);
        const std::string old = firstImage(*before->podTemplate->spec);
        return {BeatKind::ObjectChanged,
                image == old ? "has a new specification"
                             : "is to have the image " + image + " instead of " + old,
                {{field::before, old},
                 {field::changed, image == old ? "" : "image"},
                 {field::generation, now.meta.generation}},
                true};
    }
    if (before->status.availableReplicas == now.status.availableReplicas) return {};
    const api::Deployment::Status& s = now.status;
    return {BeatKind::RolloutProgress,
            std::to_string(s.availableReplicas) + " of " + std::to_string(now.replicas) +
                " pods are available",
            {{field::available, s.availableReplicas},
             {field::from, before->status.availableReplicas},
             {field::updated, s.updatedReplicas},
             {field::old, std::max(s.replicas - s.updatedReplicas, 0)}},
            true};
}

Change deploymentChange(const Machines& world, const api::Deployment* before,
                        const api::Deployment& now) {
    Change c = deploymentWritten(before, now);
    if (!c.worthABeat) return c;
    c.fields.emplace_back(field::image, firstImage(*now.podTemplate->spec));
    addLimits(c.fields, now);
    if (c.kind == BeatKind::ObjectChanged || c.kind == BeatKind::ReplicasChanged)
        c.fields.emplace_back(field::how, rolloutChange(world.storeRoot(), *before, now));
    return c;
}

// What controllers write down for themselves and for each other: people do not follow it.
bool isQuiet(const api::Object& object) {
    constexpr std::array quiet{api::Kind::Event, api::Kind::Lease, api::Kind::Endpoints,
                               api::Kind::EndpointSlice, api::Kind::ControllerRevision};
    return base::isAmong(object.kind, quiet) || api::authentication::isUntouched(object);
}

Change jobChange(const api::Object& before, const api::Object& now) {
    const api::JobStatus status = api::readJob(now).status;
    const api::JobCondition* end = status.finished();
    if (!end || api::readJob(before).status.finished()) return {};
    const bool ok = end->type == "Complete";
    const std::string message = end->message.str();
    return {BeatKind::JobEnded,
            ok ? "is complete" : "has failed: " + message,
            {{field::ok, ok}, {field::reason, end->reason.str()}, {field::message, message}},
            true};
}

Change replicasChange(const api::Object& before, const api::Object& now) {
    const std::int64_t from = api::readWorkload(before).replicas,
                       to = api::readWorkload(now).replicas;
    if (from == to) return {};
    return {BeatKind::ReplicasChanged,
            "wants " + std::to_string(to) + " pods instead of " + std::to_string(from),
            {{field::from, from}, {field::to, to}},
            true};
}

Change deletion(const Machines& world, const api::Object& object) {
    Change c{BeatKind::ObjectDeleted, "is gone", {}, !isQuiet(object)};
    if (const auto* pod = api::objectCast<api::Pod>(&object)) {
        const api::ClusterView view(world.storeRoot());
        c.kind = BeatKind::PodEnded;
        c.fields.emplace_back(field::node, pod->nodeName.str());
        addWorkload(c.fields, view.workloadOf(*pod));
        c.fields.emplace_back(field::existed, view.node(pod->nodeName) != nullptr);
    }
    return c;
}

void addReasonOfAutoscaler(Beat& beat, const Machines& world, const api::ObjectWritten& written) {
    if (beat.part != "horizontal-pod-autoscaler" || !written.client.valid()) return;
    const auto& writer = world.process(written.client);
    if (writer.kind == ProcessKind::ControllerManager && writer.running)
        addScaleSum(beat.fields, world.controllerManagerOf(writer).state().scales,
                    *written.now.object);
}

Change changeOf(const Machines& world, const api::ObjectWritten& written) {
    const api::Object& now = *written.now.object;
    if (written.deleted) return deletion(world, now);
    if (const auto* node = api::objectCast<api::Node>(&now))
        return nodeChange(api::objectCast<api::Node>(written.before.object), *node);
    if (const auto* pod = api::objectCast<api::Pod>(&now))
        return podChange(world, api::objectCast<api::Pod>(written.before.object), *pod);
    if (const auto* deployment = api::objectCast<api::Deployment>(&now))
        return deploymentChange(world, api::objectCast<api::Deployment>(written.before.object),
                                *deployment);
    if (written.before && now.kind == api::Kind::Job) return jobChange(*written.before.object, now);
    if (written.before && api::info(now.kind).workload.scales() && !api::hasStruct(now.kind))
        return replicasChange(*written.before.object, now);
    if (!written.before && !isQuiet(now)) return {BeatKind::ObjectCreated, "is created", {}, true};
    return {};
}

} // namespace

// How long ago a node's kubelet last renewed its Lease, as the store has it.
std::optional<sim::Duration> Reporter::sinceRenewal(std::string_view node) const {
    const api::ClusterView view = w_.storeRoot();
    const auto* lease = view.get<api::Lease>(api::names::nodeLeaseNamespace, node);
    if (!lease || !lease->renewTime) return std::nullopt;
    return now() - *lease->renewTime;
}

void Reporter::note(network::ProcessId self, const api::Note& note) {
    if (const auto* written = std::get_if<api::ObjectWritten>(&note)) {
        const api::Object& now = *written->now.object;
        step_.fingerprint().add(now.digest());
        Change c = changeOf(w_, *written);
        const std::int64_t act =
            written->client.valid() ? w_.actUnderWay(w_.process(written->client)) : 0;
        if (act != 0) own_.writing.insert(act);
        if (!c.worthABeat && act != 0) {
            step_.because().changedBy(act, objectText(now));
            // Its owner may replace a pod with other labels, or set a ReplicaSet back.
            if (const api::OwnerReference* owner = now.meta.controller())
                step_.because().changedBy(act, objectText(owner->kind, now.meta.ns, owner->name));
        }
        if (const auto* pod = api::objectCast<api::Pod>(&now);
            pod && !c.worthABeat && written->userAgent == "pod-garbage-collector")
            if (const api::OwnerReference* owner = now.meta.controller())
                step_.because().lostWith(pod->nodeName,
                                         objectText(owner->kind, now.meta.ns, owner->name));
        if (!c.worthABeat || (written->userAgent != "kubectl" && api::isSystemObject(now))) return;
        Beat b = partBeat(self, c.kind, written->userAgent.str(), objectText(now),
                          std::move(c.text), std::move(c.fields));
        b.fields.emplace_back(field::name, now.meta.name.str());
        b.fields.emplace_back(field::revision, written->now.resourceVersion);
        if (written->client.valid()) // where the part is that asked for it
            b.fields.emplace_back(field::writer,
                                  w_.machine(w_.process(written->client).machine).spec.name);
        if (act != 0) b.fields.emplace_back(field::act, act);
        addWay(b, self);
        addReasonOfAutoscaler(b, w_, *written);
        if (const network::MachineId machine =
                now.kind == api::Kind::Node ? w_.findMachine(now.meta.name) : network::MachineId{};
            machine.valid())
            b.fields.emplace_back(field::role, text(w_.machine(machine).spec.role));
        if (c.kind == BeatKind::NodeNotReady) {
            if (const auto silence = sinceRenewal(now.meta.name))
                b.fields.emplace_back(field::silence, silence->wholeSeconds());
            b.fields.emplace_back(field::patience, w_.timeouts().nodeGrace.wholeSeconds());
            constexpr std::uint32_t mostCounted = 100; // Counting reads every pod.
            if (w_.machineCount() <= mostCounted)
                b.fields.emplace_back(field::replicas, replicasOn(w_.storeRoot(), now.meta.name));
        }
        if (const api::OwnerReference* owner = now.meta.controller())
            b.fields.emplace_back(field::owner, objectText(owner->kind, now.meta.ns, owner->name));
        beat(std::move(b));
    } else if (const auto* ready = std::get_if<api::ServerReady>(&note)) {
        beat(partBeat(self, ready->ready ? BeatKind::ServerReady : BeatKind::ServerNotReady,
                      "kube-apiserver", {},
                      ready->ready ? "is ready" : "is not ready: " + ready->reason.str(),
                      {{field::reason, ready->reason.str()}}));
    } else if (const auto* taken = std::get_if<api::LeaseTaken>(&note)) {
        leaseBeat(self, *taken);
    } else if (const auto* lost = std::get_if<api::LeaseLost>(&note)) {
        leaseBeat(self, *lost);
    }
}

// Nodes that the API still calls Ready although their kubelets miss a renewal.
Names Reporter::silentNodes() const {
    constexpr std::int64_t longestPause = 10'400; // ms between two renewals
    Names out;
    for (std::uint32_t i = 0; i < w_.machineCount(); ++i) {
        const network::MachineId id{i};
        if (w_.machine({i}).exists && saidReady(id) &&
            sinceRenewalOn(id).value_or(0) > longestPause)
            out.push_back(w_.machine({i}).spec.name);
    }
    return out;
}

// A client waits before it asks again: because the server told it to, or because its connection was
// reset. Of the cluster's own parts, which ask all the time, the first time is told.
void Reporter::repeatBeat(network::ProcessId self, const api::Repeat& repeat) {
    if (w_.process(self).kind != ProcessKind::Client && repeat.number > 1) return;
    const bool reset = repeat.why.code == 0;
    std::string request = std::string(repeat.verb) + " " + api::info(repeat.kind).qualifiedPlural();
    if (!repeat.name.empty())
        request += " " + (repeat.ns.empty() ? "" : repeat.ns.str() + "/") + repeat.name.str();
    const std::string seconds = std::to_string(repeat.wait.wholeSeconds());
    const std::string number = std::to_string(repeat.number);
    const std::string most = std::to_string(api::Repeat::most);
    beat(partBeat(self, BeatKind::RequestRepeated, std::string(text(w_.process(self).kind)), {},
                  "waits " + seconds + " s and asks again, " + number + " of " + most + " (" +
                      request +
                      "): " + (reset ? "the connection was reset" : repeat.why.message.str()),
                  {{field::request, request},
                   {field::seconds, repeat.wait.wholeSeconds()},
                   {field::number, repeat.number},
                   {field::most, api::Repeat::most},
                   {field::why, reset ? "reset" : std::to_string(repeat.why.code)},
                   {field::message, repeat.why.message.str()}}));
}

void Reporter::leaseBeat(network::ProcessId self, const api::LeaseTaken& taken) {
    const std::string before = step_.because().holder(taken.lease).str();
    Beat b = partBeat(self, BeatKind::LeaseTaken, taken.lease.str(), {}, "takes the Lease",
                      {{field::lease, taken.lease.str()}, {field::before, before}});
    if (taken.lease.view() == "kube-controller-manager") {
        b.fields.emplace_back(field::silent, silentNodes());
        b.fields.emplace_back(field::patience, w_.timeouts().nodeGrace.wholeSeconds());
    }
    addWay(b, self);
    beat(std::move(b));
}

void Reporter::leaseBeat(network::ProcessId self, const api::LeaseLost& lost) {
    beat(partBeat(self, BeatKind::LeaseLost, lost.lease.str(), {},
                  "leads no longer: " + lost.reason.str(),
                  {{field::lease, lost.lease.str()}, {field::reason, lost.reason.str()}}));
}

} // namespace maqueta::cluster
