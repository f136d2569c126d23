#include "api/kinds/pod_resize.h"
#include "api/kinds/workloads/apps.h"
#include "api/names.h"
#include "api/selectors/node_place.h"
#include "cluster/world.h"
#include "expectations/objects.h"
#include "whatif/findings.h"
#include "whatif/fitting.h"
#include "whatif/words.h"

#include <algorithm>

namespace maqueta::whatif {
namespace {

NodeLoad* loadNamed(std::vector<NodeLoad>& nodes, std::string_view name) {
    const auto it = std::ranges::lower_bound(nodes, name, {}, &NodeLoad::name);
    return it != nodes.end() && it->name == name ? &*it : nullptr;
}

void sumRequests(const api::ClusterView& view, std::vector<NodeLoad>& nodes, Load NodeLoad::*when) {
    for (const api::Pod* pod : view.all<api::Pod>()) {
        NodeLoad* node = pod->finished() ? nullptr : loadNamed(nodes, pod->nodeName);
        if (!node || (when == &NodeLoad::after && node->state == NodeLoad::State::Lost)) continue;
        // No sum of absurd requests may overflow.
        constexpr std::int64_t most = INT64_MAX / 2;
        const Load asked = loadOf(api::podRequests(*pod));
        Load& sum = node->*when;
        sum.cpuMilli = std::min(most, sum.cpuMilli + std::min(most, asked.cpuMilli));
        sum.memoryBytes = std::min(most, sum.memoryBytes + std::min(most, asked.memoryBytes));
        ++sum.pods;
    }
}

NodeLoad::State loadStateOf(const Aftermath& run, const api::ClusterView& before,
                            const std::string& node) {
    using enum NodeLoad::State;
    if (run.plan.lost.contains(node)) return Lost;
    if (!before.node(node)) return Added;
    if (!expectations::isOn(run.before, node)) return WasDown;
    return run.plan.drained.contains(node) ? Drained : Stays;
}

std::vector<NodeLoad> nodeLoads(const Aftermath& run) {
    const api::ClusterView before = run.before.storeRoot();
    std::vector<NodeLoad> nodes;
    for (const api::Node* node : run.tracker.view().all<api::Node>()) {
        const std::string name = node->meta.name.str();
        nodes.push_back({name, zoneOf(*node), api::poolNameOf(*node),
                         loadStateOf(run, before, name), loadOf(node->allocatable)});
    }
    sumRequests(before, nodes, &NodeLoad::before);
    sumRequests(run.tracker.view(), nodes, &NodeLoad::after);
    return nodes;
}

// Finds how many nodes of which pool would hold the pods that are left over. All workloads
// share the added nodes, as they would in the cluster.
class Grower {
public:
    Grower(const Aftermath& run, Placer placer)
        : view_(run.before.storeRoot()), placer_(std::move(placer)) {
        std::map<std::string, std::vector<const api::Node*>> pools;
        for (const api::Node* node : view_.all<api::Node>())
            pools[api::poolNameOf(*node)].push_back(node);
        for (const auto& [name, nodes] : pools) {
            pools_[name].models = modelsAmong(run.before, run.plan.zonesLeft, nodes);
            if (pools_[name].models.empty()) lostPools_[name] = nodes.front();
        }
    }

    // Returns a pool that lay only in lost zones, and whose node would take the pod in another.
    std::string poolToMove(const api::Pod& pod) const {
        for (const auto& [name, node] : lostPools_) {
            const base::Ref<api::Node> moved = api::mutableCopy(*node);
            moved->meta.labels.set(api::names::labelZone, "another zone");

            Placer placer = placer_;
            placer.addCopyOf(*moved, view_);
            if (placer.place(pod)) return name;
        }
        return {};
    }

    // Returns the pool that has to grow for them. It is empty when none can hold them all.
    std::string hold(const std::vector<const api::Pod*>& pods, const std::string& likeliest) {
        if (pools_.contains(likeliest) && grow(likeliest, pods)) return likeliest;
        for (const auto& [name, pool] : pools_)
            if (name != likeliest && grow(name, pods)) return name;
        return {};
    }
    std::int32_t addedTo(const std::string& pool) const {
        return static_cast<std::int32_t>(pools_.at(pool).added);
    }

private:
    struct Pool {
        std::vector<const api::Node*> models = {};
        std::size_t added = 0;
    };

    bool grow(const std::string& name, const std::vector<const api::Pod*>& pods) {
        Pool& pool = pools_.at(name);
        Placer placer = placer_;
        std::size_t added = pool.added;
        for (const api::Pod* pod : pods)
            // A pod that fits on a fresh node in no zone will never fit.
            for (std::size_t tries = 0; !placer.place(*pod); ++tries) {
                if (tries == pool.models.size()) return false;
                placer.addCopyOf(*pool.models[added++ % pool.models.size()], view_);
            }
        if (added == 0) return false;
        placer_ = std::move(placer);
        pool.added = added;
        return true;
    }

    const api::ClusterView view_;
    Placer placer_;
    std::map<std::string, Pool> pools_;
    std::map<std::string, const api::Node*> lostPools_; // With one node of each.
};

Shortage shortageOf(const Workload& workload, std::size_t pods) {
    return {workload,
            pods,
            {MAQUETA_TEXT("WhatIf", "{n} {n|pod|pods} of {name} {n|finds|find} no room."),
             {{"n", std::to_string(pods)}, {"name", workload.name}}}};
}

void describe(Shortage& shortage, const api::Pod& pod, const Placer::Refusal& refusal,
              bool namesPool) {
    const api::ResourceList requests = api::podRequests(*pod.spec);
    const base::Quantity* asked = refusal.resource ? requests.find(refusal.limit) : nullptr;
    shortage.pool = refusal.pool;
    shortage.limit = refusal.limit;
    shortage.rest = limitSentence(refusal.limit, namesPool ? refusal.pool : std::string());
    if (refusal.resource && !asked)
        shortage.poolSays = {MAQUETA_TEXT("WhatIf", "No node takes another pod.")};
    if (!asked) return;
    const base::SentenceFields fields{{"amount", amountText(refusal.limit, *asked)},
                                      {"pool", refusal.pool},
                                      {"n", std::to_string(shortage.pods)}};
    shortage.poolSays = {MAQUETA_TEXT("WhatIf", "No node has {amount} left."), fields};
    shortage.rest = {
        namesPool ? MAQUETA_TEXT("WhatIf", "{n|It|Each} asks for {amount} in the pool “{pool}”.")
                  : MAQUETA_TEXT("WhatIf", "{n|It|Each} asks for {amount}."),
        fields};
}

// The unplaced pods of each workload, except those that are tied to a node by their disk.
std::map<Workload, std::vector<const api::Pod*>> podsWithoutRoom(const api::ClusterView& view,
                                                                 const Answer& answer) {
    std::map<Workload, std::vector<const api::Pod*>> waiting;
    for (const Unplaced& unplaced : answer.unplaced)
        if (!unplaced.tiedByDisk)
            waiting[unplaced.workload].push_back(view.get<api::Pod>(
                unplaced.workload.ns,
                std::string_view(unplaced.pod).substr(unplaced.workload.ns.size() + 1)));
    return waiting;
}

base::Sentence moreNodesSentence(const Shortage& shortage, bool namesPool) {
    if (!shortage.poolToMove.empty())
        return {MAQUETA_TEXT("WhatIf", "The pool “{pool}” needs nodes in another zone."),
                {{"pool", shortage.poolToMove}}};
    if (!shortage.remedy) return {MAQUETA_TEXT("WhatIf", "More nodes would not help.")};

    const std::string& pool = shortage.remedy->like.value;
    return {pool == shortage.pool || !namesPool
                ? MAQUETA_TEXT("WhatIf", "{more} more {more|node|nodes} would hold {n|it|them}.")
                : MAQUETA_TEXT("WhatIf", "{more} more {more|node|nodes} of the pool "
                                         "“{pool}” would hold {n|it|them}."),
            {{"more", std::to_string(shortage.remedy->count)},
             {"pool", pool},
             {"n", std::to_string(shortage.pods)}}};
}

void findUnscheduled(const Aftermath& run, Answer& answer) {
    const api::ClusterView& view = run.tracker.view();
    const auto waiting = podsWithoutRoom(view, answer);
    if (waiting.empty()) return;

    const Placer placer(run.after);
    const bool namesPool = hasSeveralPools(view);
    Grower grower(run, placer);
    for (const auto& [workload, pods] : waiting) {
        const api::Pod& pod = *pods.front();
        const Placer::Refusal refusal = placer.whyNot(pod);
        Shortage shortage = shortageOf(workload, pods.size());
        shortage.message = api::findCondition(pod.status.conditions, "PodScheduled")->message.str();
        shortage.why = {"Pod " + nameOf(pod), answer.ended};
        describe(shortage, pod, refusal, namesPool && !refusal.pool.empty());

        if (base::contains(shortage.message, "max volume count") && refusal.limit == "volume")
            shortage.rest = {MAQUETA_TEXT("WhatIf", "The nodes can attach no more disks.")};
        if (base::contains(shortage.message, "failed calling webhook")) {
            shortage.rest = refusalSentence(shortage.message);
            answer.shortages.push_back(std::move(shortage));
            continue;
        }

        for (const std::string& name : refusal.full)
            if (NodeLoad* node = loadNamed(answer.nodes, name)) node->full = true;
        if (const std::string pool = grower.hold(pods, refusal.pool); !pool.empty())
            shortage.remedy = AddNodes{{"pool", pool}};
        else
            shortage.poolToMove = grower.poolToMove(pod);
        answer.shortages.push_back(std::move(shortage));
    }

    // The workloads share the added nodes, so their number is known only now.
    for (Shortage& shortage : answer.shortages) {
        if (shortage.remedy) shortage.remedy->count = grower.addedTo(shortage.remedy->like.value);
        shortage.rest = inARow({shortage.rest, moreNodesSentence(shortage, namesPool)});
    }
}

std::int64_t replicasOf(const api::ClusterView& view, const Workload& workload) {
    const api::Object* object = objectOf(view, workload);
    return object ? api::readWorkload(*object).replicas : 0;
}

std::int64_t unmadePods(const api::ClusterView& view, const Workload& workload) {
    const api::Object* object = objectOf(view, workload);
    if (!object || !api::info(workload.kind).workload.scales()) return 0;
    std::int64_t missing = api::readWorkload(*object).replicas;
    const bool numbered = api::info(object->kind).workload.pods == api::Pods::Ordinals;
    for (const api::Pod* pod : view.podsOf(workload))
        if (numbered || !(pod->finished() || pod->meta.terminating())) --missing;
    return std::max<std::int64_t>(0, missing);
}

// The scheduler never hears of a pod that a quota refuses, or that waits for its StatefulSet.
void findUnmade(const Aftermath& run, Answer& answer) {
    const api::ClusterView before = run.before.storeRoot();
    for (const auto& [workload, track] : run.tracker.tracks()) {
        if (!track.edited &&
            (track.vacant.empty() || api::info(workload.kind).workload.pods == api::Pods::Ordinals))
            continue;
        // What was missing before is not the question's fault, unless it asks for another number.
        const bool scaled =
            replicasOf(before, workload) != replicasOf(run.tracker.view(), workload);
        const std::int64_t missing = unmadePods(run.tracker.view(), workload) -
                                     (scaled && track.edited ? 0 : unmadePods(before, workload));
        if (missing <= 0) continue;
        Fitting fitting(run.after, workload);
        if (fitting.placeOne()) continue;
        // findOutcomes() has listed these, and more room would not help them.
        if (!track.edited && fitting.room().limit == "admission") continue;
        Shortage shortage = shortageOf(workload, static_cast<std::size_t>(missing));
        shortage.message = fitting.room().message;
        shortage.rest = fitting.room().says;
        shortage.why = {workload.kind + " " + workload.ns + "/" + workload.name, answer.ended};
        answer.unplaced.push_back(
            {workload.ns + "/" + workload.name + "-*", shortage.message, workload});
        answer.shortages.push_back(std::move(shortage));
    }
}

} // namespace

void findShortages(const Aftermath& run, Answer& answer) {
    answer.nodes = nodeLoads(run);
    findUnscheduled(run, answer);
    findUnmade(run, answer);
    std::ranges::stable_sort(answer.shortages, std::greater(), &Shortage::pods);
}

} // namespace maqueta::whatif
