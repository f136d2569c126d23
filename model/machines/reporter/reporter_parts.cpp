// Notes of the scheduler, the controllers and the kubelets become beats.
#include "machines/parts.h"

#include "api/kinds/deployment.h"
#include "api/kinds/pod.h"
#include "api/kinds/replica_set.h"
#include "api/kinds/workloads/pod_annotations.h"
#include "api/view/cluster_view.h"
#include "base/overloaded.h"
#include "base/strings.h"
#include "machines/reporter/scaling_fields.h"
#include "node/static_pods.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

using base::Overloaded;

std::string oneDecimal(sim::Duration d) {
    const std::int64_t tenths = (d.ns + 50'000'000) / 100'000'000;
    return std::to_string(tenths / 10) + '.' + std::to_string(tenths % 10);
}

std::string megabytes(std::int64_t bytes) {
    return std::to_string((bytes + 500'000) / 1'000'000) + " MB";
}

Names namesOf(std::vector<scheduler::Text> nodes, std::size_t count) {
    std::sort(nodes.begin(), nodes.end());
    Names out;
    for (const scheduler::Text& name : nodes) out.push_back(name.str());
    if (count > nodes.size())
        out.push_back("and " + std::to_string(count - nodes.size()) + " more");
    return out;
}

// The points of all but the best: "624, 611".
std::string otherPoints(const scheduler::Decision& decision) {
    std::string out;
    for (std::size_t i = 1; i < decision.scored.size(); ++i)
        out += (out.empty() ? "" : ", ") + std::to_string(decision.scored[i].total);
    return out;
}

std::vector<NodePoints> scoresOf(const scheduler::Decision& decision) {
    std::vector<NodePoints> out;
    for (const auto& s : decision.scored) out.push_back({s.node.view(), s.total});
    return out;
}

bool hasRecord(const Machines& w, const node::PodName& name) {
    const api::ClusterView view = w.storeRoot();
    const auto* pod = view.get<api::Pod>(name.ns, name.name);
    return pod &&
           (pod->meta.uid == name.uid || pod->meta.annotations.contains(api::mirrorAnnotation));
}

} // namespace

// The image of a ReplicaSet, as the store has it.
std::string Reporter::imageOf(const base::Text& ns, const base::Text& replicaSet) const {
    const api::ClusterView view = w_.storeRoot();
    const auto* set = view.get<api::ReplicaSet>(ns, replicaSet);
    if (!set) return {};
    const auto& containers = set->podTemplate->spec->containers;
    return containers.empty() ? std::string() : containers.front().image.str();
}

// A Deployment's progress deadline in seconds.
std::optional<std::int64_t> Reporter::deadlineOf(const base::Text& ns,
                                                 const base::Text& deployment) const {
    const api::ClusterView view = w_.storeRoot();
    const auto* found = view.get<api::Deployment>(ns, deployment);
    return found ? found->progressDeadlineSeconds : std::nullopt;
}

// The same of the Deployment that a pod belongs to, if it belongs to one.
std::optional<std::int64_t> Reporter::deadlineOf(const node::PodName& name) const {
    const api::ClusterView view = w_.storeRoot();
    const auto* pod = view.get<api::Pod>(name.ns, name.name);
    return pod ? deadlineOf(name.ns, view.workloadOf(*pod).name) : std::nullopt;
}

void Reporter::note(network::ProcessId self, const scheduler::Note& note) {
    const auto say = [&](BeatKind kind, const scheduler::PodRef& pod, std::string what,
                         Fields fields) {
        beat(partBeat(self, kind, "scheduler", objectText("Pod", pod.ns, pod.name), std::move(what),
                      std::move(fields)));
    };
    std::visit(
        Overloaded{
            [&](const scheduler::PodQueued&) {}, // routine of the queue; shown by its own panel
            [&](const scheduler::Decided& d) { decided(self, d); },
            [&](const scheduler::Unschedulable& u) {
                say(BeatKind::PodUnschedulable, u.pod, "fits nowhere: " + u.message.str(),
                    {{field::message, u.message.str()}, {field::nominated, u.nominatedNode.str()}});
            },
            [&](const scheduler::PodPreempted& p) {
                say(BeatKind::PodPreempted, p.victim,
                    "makes room on " + p.node.str() + " for " + p.preemptor.name.str(),
                    {{field::node, p.node.str()},
                     {field::preemptor, p.preemptor.name.str()},
                     {field::preemptorNamespace, p.preemptor.ns.str()}});
            },
            [&](const scheduler::BindFailed& f) {
                say(BeatKind::PodUnschedulable, f.pod, "was not bound: " + f.message.str(),
                    {{field::message, f.message.str()}, {field::bound, false}});
            },
            [&](const api::LeaseTaken& l) { leaseBeat(self, l); },
            [&](const api::LeaseLost& l) { leaseBeat(self, l); }},
        note);
}

// Filter, Score and the decision: three beats of one moment, so that a person can follow. On a
// cluster too large to name its nodes only the last.
void Reporter::decided(network::ProcessId self, const scheduler::Decided& d) {
    const scheduler::Decision& decision = *d.decision;
    const auto say = [&](BeatKind kind, std::string what, Fields fields) {
        beat(partBeat(self, kind, "scheduler", objectText("Pod", d.pod.ns, d.pod.name),
                      std::move(what), std::move(fields)));
    };
    std::optional<std::int64_t> points; // the best
    if (!decision.scored.empty()) points = decision.scored.front().total;
    if (static_cast<std::size_t>(decision.nodes) <= scheduler::Decision::most) {
        for (const scheduler::Decision::Rejected& r : decision.rejected) {
            const auto count = static_cast<std::size_t>(r.count);
            const Names nodes = namesOf(r.nodes, count);
            say(BeatKind::NodesFiltered, "cannot go to " + listText(nodes) + ": " + r.reason.str(),
                {{field::ruledOut, nodes},
                 {field::count, count},
                 {field::reason, r.reason.str()},
                 {field::plugin, std::string(r.plugin)}});
        }
        const BeatField scores(field::scores, scoresOf(decision));
        if (decision.scored.size() > 1)
            say(BeatKind::NodesScored, "gets points: " + scores.text,
                {scores,
                 {field::node, d.node.str()},
                 {field::points, points},
                 {field::others, otherPoints(decision)},
                 {field::feasible, decision.feasible}});
    }
    say(BeatKind::PodDecided,
        "goes to " + d.node.str() +
            (points ? ": " + std::to_string(*points) + " points of " +
                          std::to_string(decision.feasible) + " nodes"
                    : ""),
        {{field::node, d.node.str()},
         {field::feasible, decision.feasible},
         {field::nodes, decision.nodes},
         {field::points, points}});
}

void Reporter::scaled(network::ProcessId self, const controllers::ReplicaSetScaled& s) {
    const std::string size = std::to_string(s.to) + " pods";
    Beat b = partBeat(self, BeatKind::ReplicasChanged, "deployment-controller",
                      objectText("ReplicaSet", s.ns, s.replicaSet),
                      s.created ? "is created for " + size
                                : "goes from " + std::to_string(s.from) + " to " + size,
                      {{field::owner, objectText("Deployment", s.ns, s.deployment)},
                       {field::from, s.from},
                       {field::to, s.to},
                       {field::created, s.created},
                       {field::image, imageOf(s.ns, s.replicaSet)}});

    addRollout(b.fields, w_.storeRoot(), s.ns, s.replicaSet);
    addWay(b, self);
    beat(std::move(b));
}

void Reporter::note(network::ProcessId self, const controllers::Note& note) {
    const auto say = [&](BeatKind kind, std::string_view part, std::string object, std::string what,
                         Fields fields) {
        beat(partBeat(self, kind, std::string(part), std::move(object), std::move(what),
                      std::move(fields)));
    };
    // Creations, deletions and conditions are beats of the write itself; here only what no write
    // tells.
    std::visit(
        Overloaded{[&](const controllers::ReplicaSetScaled& s) { scaled(self, s); },
                   [&](const controllers::LoadMeasured& m) {
                       say(BeatKind::LoadMeasured, "horizontal-pod-autoscaler",
                           objectText("HorizontalPodAutoscaler", m.ns, m.autoscaler),
                           "measures again, and keeps the number of pods",
                           {{field::replicas, m.replicas}, {field::why, m.why}});
                   },
                   [&](const controllers::PodEvicted& e) {
                       say(BeatKind::PodEvicted, "taint-eviction-controller",
                           objectText("Pod", e.ns, e.pod), "is evicted from " + e.node.str(),
                           {{field::node, e.node.str()}});
                   },
                   [&](const controllers::PodEvictionPlanned& e) {
                       const std::int64_t seconds = (e.at - now()).wholeSeconds();
                       say(BeatKind::EvictionPlanned, "taint-eviction-controller",
                           objectText("Pod", e.ns, e.pod),
                           e.cancelled ? "may stay on " + e.node.str() + " after all"
                                       : "may stay on " + e.node.str() + " for " +
                                             std::to_string(seconds) + " s more",
                           {{field::node, e.node.str()},
                            {field::seconds, e.cancelled ? std::optional<std::int64_t>() : seconds},
                            {field::cancelled, e.cancelled}});
                   },
                   [&](const controllers::RolloutComplete& r) {
                       say(BeatKind::RolloutComplete, "deployment-controller",
                           objectText("Deployment", r.ns, r.deployment), "is rolled out",
                           {{field::replicaSet, r.replicaSet.str()},
                            {field::image, imageOf(r.ns, r.replicaSet)}});
                   },
                   [&](const controllers::RolloutDeadlineExceeded& r) {
                       say(BeatKind::RolloutFailed, "deployment-controller",
                           objectText("Deployment", r.ns, r.deployment),
                           "made no progress within its deadline",
                           {{field::replicaSet, r.replicaSet.str()},
                            {field::image, imageOf(r.ns, r.replicaSet)},
                            {field::reason, "ProgressDeadlineExceeded"},
                            {field::seconds, deadlineOf(r.ns, r.deployment)}});
                   },
                   [&](const api::LeaseTaken& l) { leaseBeat(self, l); },
                   [&](const api::LeaseLost& l) { leaseBeat(self, l); }, [](const auto&) {}},
        note);
}

void Reporter::note(network::ProcessId self, const node::Note& note) {
    const std::string here = w_.hostOf(self).spec.name;
    const auto say = [&](BeatKind kind, const node::PodName& pod, std::string what, Fields fields) {
        Beat b =
            partBeat(self, kind, "kubelet", objectText("Pod", pod.ns, pod.name), std::move(what));
        b.fields.emplace_back(field::node, here);
        b.fields.insert(b.fields.end(), fields.begin(), fields.end());
        using enum BeatKind;
        if (base::isAmong(kind, std::array{ContainerStarted, ContainerEnded, ProbeFailed,
                                           PodResized, PodStopping, OrphanEnded, PodEvicted})) {
            std::string_view workload = pod.name;
            for (const auto& record : w_.runtime(b.machine).pods())
                if (record->name == pod.name && record->ns == pod.ns) workload = record->workload;
            if (node::isHashOfFile(pod.uid)) b.fields.emplace_back(field::how, "static");
            b.fields.emplace_back(field::workload, workload);
            addWay(b, self);
        }
        beat(std::move(b));
    };
    std::visit(
        Overloaded{
            [&](const node::NodeRegistered& n) {
                beat(partBeat(self, BeatKind::NodeRegistered, "kubelet",
                              objectText("Node", {}, n.node),
                              n.existed ? "is known to the API server again" : "is registered",
                              {{field::existed, n.existed}}));
            },
            [&](const node::PodSeen& p) {
                say(BeatKind::PodHeard, p.pod, "is heard of by its kubelet", {});
            },
            [&](const node::PodRejected& p) {
                say(BeatKind::PodRejected, p.pod, p.reason.str() + ": " + p.message.str(),
                    {{field::reason, p.reason.str()}, {field::message, p.message.str()}});
            },
            [&](const node::PodResized& p) {
                say(BeatKind::PodResized, p.pod,
                    p.message.empty() ? "has its new size" : p.message.str(),
                    {{field::reason, p.reason.str()}, {field::message, p.message.str()}});
            },
            [&](const node::SandboxStarted& p) {
                say(BeatKind::SandboxStarted, p.pod, "has the address " + p.ip.text(),
                    {{field::ip, p.ip.text()}});
            },
            [&](const node::ImagePulling& p) {
                say(BeatKind::ImagePulling, p.pod,
                    "pulls " + p.image.str() + ", " + megabytes(p.bytes),
                    {{field::image, p.image.str()}, {field::size, megabytes(p.bytes)}});
            },
            [&](const node::ImagePulled& p) {
                say(BeatKind::ImagePulled, p.pod,
                    "has pulled " + p.image.str() + " in " + oneDecimal(p.took) + " s",
                    {{field::image, p.image.str()}, {field::took, oneDecimal(p.took)}});
            },
            [&](const node::ImagePullFailed& p) {
                say(BeatKind::ImagePullFailed, p.pod, p.message.str(),
                    {{field::image, p.image.str()},
                     {field::reason, p.reason.str()},
                     {field::message, p.message.str()},
                     {field::deadline, deadlineOf(p.pod)}});
            },
            [&](const node::ContainerStarted& p) {
                say(BeatKind::ContainerStarted, p.pod,
                    "starts its container " + p.container.str() +
                        (p.restartCount > 0 ? ", restart " + std::to_string(p.restartCount) : ""),
                    {{field::container, p.container.str()}, {field::restarts, p.restartCount}});
            },
            [&](const node::ContainerEnded& p) {
                say(BeatKind::ContainerEnded, p.pod,
                    std::string("has its ") + (p.init ? "init container " : "container ") +
                        p.container.str() + " end with code " + std::to_string(p.exitCode) +
                        (p.assumed ? ", as the model assumes" : "") +
                        (p.assumed && !p.unknown.empty() ? ": it does not know " + p.unknown.str()
                                                         : ""),
                    {{field::container, p.container.str()},
                     {field::code, p.exitCode},
                     {field::reason, p.reason.str()},
                     {field::init, p.init},
                     {field::how,
                      std::string(p.init ? "init" : "") + (p.assumed ? " assumed" : "")},
                     {field::assumed, p.assumed}});
            },
            [&](const node::BackOffStarted& p) {
                say(BeatKind::BackOff, p.pod,
                    p.reason.str() + " until " + sim::clockText(p.until, 1),
                    {{field::container, p.container.str()},
                     {field::image, p.image.str()},
                     {field::reason, p.reason.str()},
                     {field::until, sim::clockText(p.until, 1)},
                     {field::seconds, p.length.wholeSeconds()}});
            },
            [&](const node::ProbeFailed& p) {
                say(BeatKind::ProbeFailed, p.pod, "does not answer",
                    {{field::container, p.container.str()}, {field::probe, p.probe.str()}});
            },
            [&](const node::PodStopping& p) {
                say(BeatKind::PodStopping, p.pod, "gets SIGTERM",
                    {{field::seconds, (p.killAt - now()).wholeSeconds()},
                     {field::existed, hasRecord(w_, p.pod)}});
            },
            [&](const node::OrphanEnded& p) {
                say(BeatKind::OrphanEnded, p.pod, "is ended: the API has no such pod", {});
            },
            [&](const node::PodEvicted& p) {
                say(BeatKind::PodEvicted, p.pod, p.message.str(),
                    {{field::message, p.message.str()}});
            },
            [](const auto&) {}},
        note);
}

} // namespace maqueta::cluster
