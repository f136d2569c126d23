#include "controllers/autoscaling/cluster_autoscaler.h"

#include "api/codec/codec.h"
#include "api/import_marks.h"
#include "api/names.h"
#include "api/view/workloads.h"
#include "controllers/loop/requests.h"
#include "controllers/loop/step.h"
#include "controllers/node/taints.h"
#include "controllers/workload/daemon_nodes.h"
#include "scheduler/framework/decide.h"

#include <algorithm>
#include <map>
#include <set>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Node;
using api::Pod;
using api::Versioned;

// cluster-autoscaler/utils/taints
constexpr std::string_view toBeDeleted = "ToBeDeletedByClusterAutoscaler";
// Clouds take about a minute from the order to a machine that boots.
constexpr sim::Duration deliveryTime = sim::seconds(60);
// The scheduler needs this long to find a new node: until then its pods are on their way.
constexpr sim::Duration settlingTime = sim::seconds(30);

std::optional<ScalingFlags> flagsNow(const Seen& seen, const ClusterAutoscaler& own) {
    const auto* deployment = seen.get<api::Deployment>(api::names::systemNamespace, own.deployment);
    if (!deployment || deployment->status.availableReplicas == 0) return std::nullopt;
    return scalingFlagsOf(*deployment);
}

bool isEmpty(const Seen& seen, const Text& node) {
    bool empty = true;
    seen.forEachPodOn(node, [&](const Versioned& each) {
        const Pod& pod = each.as<Pod>();
        empty = empty && (pod.finished() || api::belongsToItsNode(pod));
    });
    return empty;
}

bool isWorker(const Node& node) {
    return !node.meta.labels.contains(api::names::labelControlPlane) && !node.meta.terminating();
}

// The node that an order will bring. The cloud copies only the size and the zone, so the pattern's
// other labels, its taints and its devices must not count.
base::Ref<Node> nodeLike(const Node& like, const Text& name) {
    namespace names = api::names;
    const auto node = base::makeRef<Node>();
    node->meta.name = name;
    node->meta.labels = {{names::labelHostname, name},
                         {names::labelOs, "linux"},
                         {names::labelArch, "amd64"},
                         {"beta.kubernetes.io/os", "linux"},
                         {"beta.kubernetes.io/arch", "amd64"}};
    if (const Text* zone = like.meta.labels.find(names::labelZone))
        node->meta.labels.set(names::labelZone, *zone);
    for (const auto resource : {names::cpu, names::memory, names::ephemeralStorage, names::pods})
        if (const base::Quantity* amount = like.allocatable.find(resource))
            node->allocatable.set(resource, *amount);
    return node;
}

// One look at the cluster.
class ClusterLook {
public:
    ClusterLook(Step& step, const ScalingFlags& flags)
        : step_(step), own_(step.state().clusterAutoscaler), flags_(flags) {
        seen().forEach(Kind::Node, {}, [&](const Versioned& each) {
            const Node& node = each.as<Node>();
            if (isWorker(node)) workers_.push_back(&node);
        });
    }

    // Every pod that fits nowhere gets a place in the snapshot, if need be on one more node.
    void grow() {
        std::vector<const Pod*> waiting;
        seen().forEach(Kind::Pod, {}, [&](const Versioned& each) {
            const Pod& pod = each.as<Pod>();
            if (!pod.nodeName.empty() || pod.meta.terminating() || !targetNode(pod).empty()) return;
            const api::Condition* placed =
                api::findCondition(pod.status.conditions, "PodScheduled");
            if (placed && placed->reason == "Unschedulable") waiting.push_back(&pod);
        });
        if (waiting.empty()) return;
        takeSnapshot();
        for (const Pod* pod : waiting)
            if (!findsRoom(*pod)) order(*pod);
    }

    // A node that was empty for long is marked first, and goes at the next look if it is still so.
    void shrink() {
        for (const Node* node : workers_) {
            const Text& name = node->meta.name;
            const NodeGroup* group = flags_.groupOf(name);
            if (!group) continue;
            const bool marked = hasTaint(*node, toBeDeleted, noSchedule);
            const bool empty = isEmpty(seen(), name);
            if (!empty) own_.emptySince.erase(name);
            if (empty && !own_.emptySince.contains(name)) own_.emptySince.set(name, step_.now());
            const bool spare = empty && !needed_.contains(name) &&
                               size(*group) - leaving(*group) > group->least &&
                               step_.now() - *own_.emptySince.find(name) >= flags_.unneededTime &&
                               step_.now() - own_.lastOrder >= flags_.delayAfterAdd;
            if (spare) leaving_.push_back(name);
            if (spare || (marked && !empty)) step_.add(Loop::SpareNodes, {{}, name});
        }
    }

private:
    const Seen& seen() { return step_.seen(); }

    // The cluster as the scheduler will see it once the new nodes are ready.
    void takeSnapshot() {
        for (const Kind kind : scheduler::Listers::kinds) listers_.set(kind, seen().tableOf(kind));
        seen().forEach(Kind::Node, {}, [&](const Versioned& each) {
            const base::Ref<Node> node = api::mutableCopy(each.as<Node>());
            if (flags_.groupOf(node->meta.name) &&
                step_.now() - node->meta.creationTime < settlingTime)
                std::erase_if(node->taints.write(), [](const api::Taint& taint) {
                    return taint.key == api::names::taintNotReady;
                });
            snapshot_.setNode(node);
        });
        seen().forEach(Kind::Pod, {}, [&](const Versioned& each) {
            const base::Ref<const Pod> pod(&each.as<Pod>());
            if (!pod->nodeName.empty() && !pod->finished()) snapshot_.addPod(pod);
        });
        for (const ClusterAutoscaler::Order& order : *own_.orders)
            if (const Node* like = seen().get<Node>({}, order.like))
                addNodeLike(*like, order.request.machine);
    }

    void addNodeLike(const Node& like, const Text& name) {
        snapshot_.setNode(nodeLike(like, name));
        if (const api::Object* drivers = listers_.get(Kind::CSINode, {}, like.meta.name)) {
            store::Table table = listers_.table(Kind::CSINode);
            const api::ObjectRef copy = csiNodeLike(*drivers, name);
            table.set(copy->key(), {.value = copy});
            listers_.set(Kind::CSINode, std::move(table));
        }
        seen().forEachPodOn(like.meta.name, [&](const Versioned& each) {
            if (const Pod& pod = each.as<Pod>(); api::belongsToItsNode(pod) && !pod.finished())
                assume(pod, name);
        });
    }

    void assume(const Pod& pod, const Text& node) {
        const base::Ref<Pod> placed = api::mutableCopy(pod);
        placed->nodeName = node;
        snapshot_.addPod(placed);
        needed_.insert(node);
    }

    bool findsRoom(const Pod& pod) {
        const scheduler::PodFactsRef facts = snapshot_.facts(pod);
        scheduler::track(snapshot_, listers_, pod, *facts);
        scheduler::Framework framework({snapshot_, listers_, pod, *facts});
        const scheduler::Search found =
            scheduler::search(framework, {.wanted = 1, .nominated = {}});
        if (!found.feasible.empty()) assume(pod, found.feasible.front()->name());
        return !found.feasible.empty();
    }

    // The new node stays in the snapshot only if it takes the pod.
    scheduler::Status tryNewNode(const Pod& pod, const Node& like, const Text& name) {
        const scheduler::Cache before = snapshot_;
        addNodeLike(like, name);
        const scheduler::PodFactsRef facts = snapshot_.facts(pod);
        scheduler::Framework framework({snapshot_, listers_, pod, *facts});
        scheduler::Status status = framework.preFilter();
        if (status.ok()) status = framework.filter(*snapshot_.find(name));
        if (status.ok())
            assume(pod, name);
        else
            snapshot_ = before;
        return status;
    }

    void order(const Pod& pod) {
        std::map<std::string, int> reasons;
        const api::ObjectReference about = referenceTo(pod);
        for (const NodeGroup& group : flags_.groups) {
            const int before = size(group);
            if (before >= group.most) {
                ++reasons["max node group size reached"];
                continue;
            }
            auto why = scheduler::Status::unschedulable("no node to make another one like");
            for (const Node* like : patterns()) {
                const Text name = freeName(group);
                why = tryNewNode(pod, *like, name);
                if (!why.ok()) continue;
                place(name, *like);
                return step_.event(Component::ClusterAutoscaler, about, "Normal",
                                   "TriggeredScaleUp",
                                   "pod triggered scale-up: [{" + group.name + " " +
                                       std::to_string(before) + "->" + std::to_string(before + 1) +
                                       " (max: " + std::to_string(group.most) + ")}]");
            }
            for (const std::string& reason : *why.reasons) ++reasons[reason];
        }
        std::string said = "pod didn't trigger scale-up:";
        for (const auto& [why, groups] : reasons)
            said += (said.ends_with(':') ? " " : ", ") + std::to_string(groups) + " " + why;
        step_.event(Component::ClusterAutoscaler, about, "Normal", "NotTriggerScaleUp", said);
    }

    void place(const Text& name, const Node& like) {
        own_.orders.write().push_back(
            {.request = {.machine = name,
                         .zone = like.meta.labels.value(api::names::labelZone),
                         .cpuMilli = like.capacity.milliCpu(),
                         .memoryBytes = like.capacity.value(api::names::memory)},
             .like = like.meta.name,
             .arrives = step_.now() + deliveryTime});
        own_.lastOrder = step_.now();
    }

    // The first worker of each zone, that of the zone with the fewest first
    // (--balance-similar-node-groups).
    std::vector<const Node*> patterns() {
        std::map<Text, std::pair<int, const Node*>> zones;
        for (const Node* node : workers_) {
            auto& [count, first] = zones[node->meta.labels.value(api::names::labelZone)];
            ++count;
            if (!first) first = node;
        }
        for (const ClusterAutoscaler::Order& order : *own_.orders)
            ++zones[order.request.zone].first;
        std::vector<std::pair<int, const Node*>> sorted;
        for (const auto& [zone, each] : zones)
            if (each.second) sorted.push_back(each);
        std::stable_sort(sorted.begin(), sorted.end(),
                         [](const auto& a, const auto& b) { return a.first < b.first; });
        std::vector<const Node*> out;
        for (const auto& [count, node] : sorted) out.push_back(node);
        return out;
    }

    bool isOrdered(std::string_view name) const {
        return std::any_of(own_.orders->begin(), own_.orders->end(),
                           [&](const auto& order) { return order.request.machine == name; });
    }
    int size(const NodeGroup& group) {
        const auto members = std::count_if(workers_.begin(), workers_.end(), [&](const Node* node) {
            return group.has(node->meta.name);
        });
        const auto ordered =
            std::count_if(own_.orders->begin(), own_.orders->end(),
                          [&](const auto& order) { return group.has(order.request.machine); });
        return static_cast<int>(members + ordered);
    }
    int leaving(const NodeGroup& group) const {
        return static_cast<int>(std::count_if(leaving_.begin(), leaving_.end(),
                                              [&](const Text& name) { return group.has(name); }));
    }
    Text freeName(const NodeGroup& group) {
        for (int number = 1;; ++number)
            if (const Text name = group.member(number);
                !isOrdered(name) && !seen().get<Node>({}, name))
                return name;
    }

    Step& step_;
    ClusterAutoscaler& own_;
    const ScalingFlags& flags_;
    std::vector<const Node*> workers_;
    scheduler::Cache snapshot_;
    scheduler::Listers listers_;
    std::set<Text> needed_; // Nodes on which the snapshot has placed a waiting pod.
    std::vector<Text> leaving_;
};

// The cloud delivers on its own; an order is forgotten when its node is there, or does not come.
void deliver(Step& step) {
    ClusterAutoscaler& own = step.state().clusterAutoscaler;
    if (own.orders->empty()) return;
    auto& orders = own.orders.write();
    for (ClusterAutoscaler::Order& order : orders) {
        if (order.delivered || order.arrives > step.now()) continue;
        own.requests.write().push_back(order.request);
        order.delivered = true;
        if (step.seen().find(Kind::CSINode, {}, order.like))
            step.add(Loop::SpareNodes, {order.like, order.request.machine});
    }
    std::erase_if(orders, [&](const ClusterAutoscaler::Order& order) {
        return order.delivered && (step.seen().get<Node>({}, order.request.machine) ||
                                   step.now() - order.arrives > settlingTime);
    });
}

} // namespace

void onChangeForClusterAutoscaler(Step& step, Kind kind, const Versioned& before,
                                  const Versioned& now) {
    if (kind != Kind::Deployment) return;
    const api::Object& changed = now ? *now.object : *before.object;
    if (changed.meta.ns != api::names::systemNamespace) return;
    ClusterAutoscaler& own = step.state().clusterAutoscaler;
    const bool runs = now && !now->meta.annotations.contains(api::heldMark) &&
                      scalingFlagsOf(now.as<api::Deployment>());
    if (runs && own.deployment.empty()) {
        own.deployment = changed.meta.name;
        own.next = step.now();
    } else if (!runs && own.deployment == changed.meta.name) {
        own.deployment = {};
    }
}

sim::Time nextClusterAutoscalerTick(const State& state) {
    return state.clusterAutoscaler.next;
}

void tickClusterAutoscaler(Step& step) {
    ClusterAutoscaler& own = step.state().clusterAutoscaler;
    deliver(step);
    const std::optional<ScalingFlags> flags = flagsNow(step.seen(), own);
    if (flags) {
        ClusterLook look(step, *flags);
        look.grow();
        look.shrink();
    } else {
        own.emptySince.clear();
    }
    const bool idle = own.deployment.empty() && own.orders->empty();
    own.next = idle ? sim::Time::never()
                    : step.now() + (flags ? flags->scanInterval : ScalingFlags().scanInterval);
}

Outcome reconcileSpareNode(Sync& sync) {
    const Text& name = sync.key().name;
    // The key of a node that has just been delivered also names the node that it copies.
    if (const Text& like = sync.key().ns; !like.empty()) {
        const Versioned drivers = sync.seen().find(Kind::CSINode, {}, like);
        if (!drivers || sync.seen().find(Kind::CSINode, {}, name)) return Outcome::Done;
        return doneIfOkOrGone(sync.ask([&] {
            return createRequest(Kind::CSINode, {},
                                 api::encode(*csiNodeLike(*drivers.object, name), 0));
        }));
    }
    const Versioned found = sync.seen().find(Kind::Node, {}, name);
    if (!found) return Outcome::Done;
    const Node& node = found.as<Node>();
    const bool marked = hasTaint(node, toBeDeleted, noSchedule);
    if (!isEmpty(sync.seen(), name)) // a pod has come meanwhile
        return marked ? writeTaints(sync, found, {.add = {}, .remove = {toBeDeleted}}, noSchedule)
                      : Outcome::Done;
    if (!marked) return writeTaints(sync, found, {.add = {toBeDeleted}, .remove = {}}, noSchedule);
    if (sync.live())
        sync.step().state().clusterAutoscaler.requests.write().push_back(
            {.machine = name, .takesBack = true});
    sync.event(node, "Normal", "ScaleDown", "node removed by cluster autoscaler");
    return doneIfOkOrGone(sync.remove(Kind::Node, {}, name));
}

} // namespace maqueta::controllers
