#include "whatif/placer.h"

#include "api/codec/codec.h"
#include "api/names.h"
#include "api/registry/registry.h"
#include "api/selectors/matching.h"
#include "api/selectors/node_place.h"
#include "base/strings.h"
#include "cluster/world.h"
#include "expectations/objects.h"
#include "scheduler/framework/pod_volumes.h"
#include "scheduler/framework/registry.h"

#include <algorithm>
#include <functional>

namespace maqueta::whatif {
namespace {

std::string limitOf(std::string_view plugin, std::string_view reason) {
    constexpr std::string_view lacks = "Insufficient ";
    if (plugin == "NodeResourcesFit")
        return std::string(reason.starts_with(lacks) ? reason.substr(lacks.size()) : "pods");
    if (plugin == "NodeUnschedulable") return "unschedulable";
    if (plugin == "TaintToleration") return "taint";
    if (plugin == "NodePorts") return "ports";
    if (plugin == "PodTopologySpread") return "spread";
    if (plugin == "InterPodAffinity")
        return !base::contains(reason, "anti-affinity") ? "pod-affinity" : "anti-affinity";
    return !base::contains(plugin, "Volume") ? "node-affinity" : "volume";
}

// A node that the pod could never use says little about what has run out.
int weightOf(const std::string& limit, const scheduler::Status& status) {
    if (limit == "unschedulable") return 0;
    if (limit == "taint") return 1;
    if (limit == "node-affinity") return 2;
    const bool never = status.code == scheduler::Code::UnschedulableAndUnresolvable;
    return never && status.plugin != "NodeResourcesFit" ? 3 : 4;
}

// Whether the pod could run on the node, if that were healthy and had only its own pods.
bool suitsWhenEmpty(const scheduler::NodeInfo& node, const api::Pod& pod,
                    const scheduler::Amounts& wanted) {
    const auto repels = [&](const api::Taint& taint) {
        return taint.effect != "PreferNoSchedule" &&
               !taint.key.view().starts_with("node.kubernetes.io/") &&
               !api::tolerates(pod.spec->tolerations, taint);
    };
    if (std::ranges::any_of(*node.node->taints, repels) ||
        !api::matchesRequiredNodeAffinity(*pod.spec, *node.node))
        return false;
    scheduler::NodeInfo empty;
    for (const scheduler::PodInfo& each : *node.pods)
        if (belongsToItsNode(*each.pod)) empty.add(each);
    const auto holds = [&](auto amountIn) {
        const std::int64_t has = std::invoke(amountIn, node.allocatable);
        const std::int64_t asked = std::invoke(amountIn, wanted);
        return asked <= 0 ||
               (asked <= has && std::invoke(amountIn, empty.requested) <= has - asked);
    };
    using scheduler::Amounts;
    return holds(&Amounts::milliCpu) && holds(&Amounts::memory) &&
           holds(&Amounts::ephemeralStorage) &&
           std::ranges::all_of(*wanted.scalars, [&](const auto& scalar) {
               return holds([&](const Amounts& amounts) { return amounts.scalar(scalar.first); });
           });
}

std::string commonestPool(const std::vector<const api::Node*>& nodes) {
    std::map<std::string, std::size_t> pools;
    for (const api::Node* node : nodes) ++pools[api::poolNameOf(*node)];
    const auto most =
        std::ranges::max_element(pools, {}, [](const auto& entry) { return entry.second; });
    return most == pools.end() ? std::string() : most->first;
}

} // namespace

Placer::Placer(const cluster::World& world)
    : scoring_(static_cast<scheduler::Scoring>(world.configuration().scheduler.scoring)) {
    const api::ClusterView view = world.storeRoot();
    listers_.version = world.configuration().version();
    for (const api::Kind kind : scheduler::Listers::kinds) listers_.set(kind, view.table());
    for (const api::Node* node : view.all<api::Node>()) {
        base::Ref<const api::Node> kept(node);
        // No pod fits on a dead machine, whatever the API says and the pod tolerates.
        if (!expectations::isOn(world, node->meta.name)) {
            const base::Ref<api::Node> dead = api::mutableCopy(*node);
            dead->allocatable.erase(api::names::pods);
            kept = dead;
        }
        cache_.setNode(kept);
    }
    for (const api::Pod* stored : view.all<api::Pod>()) {
        const base::Ref<const api::Pod> pod(stored);
        if (pod->finished()) continue;
        if (!pod->nodeName.empty())
            cache_.addPod(pod);
        else if (!pod->status.nominatedNodeName.empty())
            nominated_.push_back({{pod, cache_.facts(*pod)}, pod->status.nominatedNodeName});
    }
}

bool Placer::place(const api::Pod& pod) {
    const scheduler::PodFactsRef facts = cache_.facts(pod);
    scheduler::track(cache_, listers_, pod, *facts);
    scheduler::Framework framework({cache_, listers_, pod, *facts, scoring_}, nominated_);
    const scheduler::Choice choice = scheduler::choose(framework, turn_, {}, rng_);
    if (!choice.node) return false;
    const base::Ref<const api::Node> node = choice.node->node;
    if (scheduler::PodVolumes volumes; volumes.read({cache_, listers_, pod, *facts}).ok()) {
        // A volume that was free is taken, and the claim needs no other.
        const scheduler::VolumeChoice chosen = volumes.on(*node);
        for (const scheduler::VolumeChoice::Binding& binding : chosen.bindings) {
            base::Json volume =
                api::encode(*listers_.get(api::Kind::PersistentVolume, {}, binding.volume), 0);
            volume["spec"]["claimRef"] = {{"namespace", pod.meta.ns.view()},
                                          {"name", binding.claim.view()}};
            if (const auto taken = api::readKept(volume)) keep(*taken);
        }
    }
    const base::Ref<api::Pod> placed = api::mutableCopy(pod);
    placed->nodeName = node->meta.name;
    cache_.addPod(placed);
    return true;
}

bool Placer::preemptFor(const api::Pod& pod) {
    const scheduler::PodFactsRef facts = cache_.facts(pod);
    scheduler::Framework framework({cache_, listers_, pod, *facts}, nominated_);
    const scheduler::Search found = scheduler::search(framework);
    const scheduler::Preemption preemption =
        scheduler::postFilter(framework, found, sim::Time::never());
    for (const scheduler::PreemptionCandidate& candidate : preemption.candidates)
        for (const scheduler::PodInfo& victim : candidate.victims) cache_.removePod(*victim.pod);
    return !preemption.candidates.empty();
}

Placer::Refusal Placer::whyNot(const api::Pod& pod) const {
    const scheduler::PodFactsRef facts = scheduler::readPodFacts(pod);
    scheduler::Framework framework({cache_, listers_, pod, *facts}, nominated_);
    const scheduler::Search found = scheduler::search(framework);
    Refusal refusal{found.message(), "unschedulable"};
    if (!found.absent.ok()) refusal.limit = limitOf(found.absent.plugin, found.absent.message());

    std::vector<bool> suits(cache_.slots());
    std::vector<const api::Node*> suiting;
    for (const std::uint32_t slot : cache_.order()) {
        suits[slot] = suitsWhenEmpty(cache_.node(slot), pod, facts->requests);
        if (suits[slot]) suiting.push_back(cache_.node(slot).node.get());
    }

    struct Tally {
        int weight = 0;
        std::size_t nodes = 0;
        std::vector<const api::Node*> suiting; // Nodes that suit the pod and accept pods.
        bool resource = false;
    };
    std::map<std::string, Tally> tallies;
    for (const auto& [node, status] : found.rejected) {
        if (node->allowedPods == 0) continue;
        const bool resource = status.plugin == "NodeResourcesFit";
        if (resource && suits[node->slot]) refusal.full.emplace_back(node->name());
        for (const std::string& reason : *status.reasons) {
            const std::string limit = limitOf(status.plugin, reason);
            Tally& tally = tallies[limit];
            tally.weight = std::max(tally.weight, weightOf(limit, status));
            ++tally.nodes;
            if (suits[node->slot] && limit != "unschedulable" && limit != "taint")
                tally.suiting.push_back(node->node.get());
            tally.resource = resource;
        }
    }
    const auto most = std::ranges::max_element(tallies, {}, [](const auto& entry) {
        const Tally& tally = entry.second;
        return std::tuple(!tally.suiting.empty(), tally.weight, tally.suiting.size(), tally.nodes,
                          tally.resource);
    });
    if (most == tallies.end()) return refusal;
    refusal.limit = most->first;
    refusal.resource = most->second.resource;
    refusal.pool = commonestPool(most->second.suiting.empty() ? suiting : most->second.suiting);
    return refusal;
}

void Placer::addCopyOf(const api::Node& model, const api::ClusterView& view) {
    const std::string name = "copy " + std::to_string(++copies_);
    cache_.setNode(copyOf(model, name));
    if (const api::ObjectRef csiNode = csiNodeOfCopy(view, model, name)) keep(csiNode);
    for (const api::Pod* pod : view.all<api::Pod>()) {
        if (pod->nodeName != model.meta.name || pod->finished() || !belongsToItsNode(*pod))
            continue;
        const base::Ref<api::Pod> copy = api::mutableCopy(*pod);
        copy->meta.name = pod->meta.name.str() + name;
        copy->nodeName = name;
        cache_.addPod(copy);
    }
}

void Placer::keep(const api::ObjectRef& object) {
    store::Table table = listers_.table(object->kind);
    table.set(object->key(), {.value = object});
    listers_.set(object->kind, std::move(table));
}

void Placer::addClaim(const api::ObjectRef& claim) {
    keep(claim);
    const api::Object* stored =
        listers_.get(api::Kind::StorageClass, {}, api::readClaim(*claim).className);
    if (!stored || api::readStorageClass(*stored).waitsForConsumer()) return;
    base::Json storageClass = api::encode(*stored, 0);
    storageClass["volumeBindingMode"] = "WaitForFirstConsumer";
    if (const auto waiting = api::readKept(storageClass)) keep(*waiting);
}

bool Placer::hasClaim(std::string_view ns, std::string_view name) const {
    return listers_.get(api::Kind::PersistentVolumeClaim, ns, name) != nullptr;
}

} // namespace maqueta::whatif
