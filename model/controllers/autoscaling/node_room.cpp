#include "controllers/autoscaling/node_room.h"

#include "api/kinds/volumes.h"
#include "api/selectors/matching.h"

#include <algorithm>

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Pod;

// Required anti-affinity by host: the one does not go where the other is. Other terms over pods are
// left to the scheduler: a new node is empty.
bool repels(const Pod& one, const Pod& other) {
    if (one.meta.ns != other.meta.ns) return false;
    const auto& terms = api::readRest(*one.spec).podAntiAffinity.required;
    return std::any_of(terms.begin(), terms.end(), [&](const api::PodAffinityTerm& term) {
        return term.topologyKey == api::names::labelHostname && term.labelSelector &&
               term.labelSelector->matches(other.meta.labels);
    });
}

bool reachesVolumes(const Seen& seen, const Pod& pod, const api::Node& node) {
    const std::vector<Text> claims = api::claimsOf(pod);
    return std::all_of(claims.begin(), claims.end(), [&](const Text& name) {
        const auto claim = seen.find(Kind::PersistentVolumeClaim, pod.meta.ns, name);
        if (!claim) return true;
        const auto volume =
            seen.find(Kind::PersistentVolume, {}, api::readClaim(*claim.object).volumeName);
        return !volume || api::readVolume(*volume.object).reachableFrom(node);
    });
}

} // namespace

bool belongsToNode(const Pod& pod) {
    const api::OwnerReference* owner = pod.meta.controller();
    return owner && (owner->kind == "DaemonSet" || owner->kind == "Node");
}

NodeRoom::NodeRoom(const api::Node& node) : node_(node), free_(node.allocatable) {
    // These taints describe a passing state; the node will be ready when pods arrive.
    std::erase_if(node_.taints.write(), [](const api::Taint& taint) {
        return taint.key.view().starts_with("node.kubernetes.io/");
    });
    node_.unschedulable = false;
}

NodeRoom::NodeRoom(const Seen& seen, const api::Node& node) : NodeRoom(node) {
    seen.forEachPodOn(node.meta.name, [&](const api::Versioned& each) {
        if (const Pod& pod = each.as<Pod>(); !pod.finished()) take(pod);
    });
}

NodeRoom NodeRoom::like(const Seen& seen, const api::Node& node, const Text& name) {
    NodeRoom room(node);
    room.node_.meta.name = name;
    // Copy only the labels that a kubelet sets, not those that a user added to the existing node.
    api::StringMap labels;
    for (const auto& [key, value] : node.meta.labels)
        if (key.view().find("kubernetes.io/") != std::string_view::npos)
            labels.set(key, key == api::names::labelHostname ? name : value);
    room.node_.meta.labels = labels;
    room.node_.taints = {};
    seen.forEachPodOn(node.meta.name, [&](const api::Versioned& each) {
        if (const Pod& pod = each.as<Pod>(); belongsToNode(pod)) room.take(pod);
    });
    return room;
}

std::string NodeRoom::whyNot(const Seen& seen, const Pod& pod) const {
    if (!api::matchesRequiredNodeAffinity(*pod.spec, node_))
        return "node(s) didn't match Pod's node affinity/selector";
    if (const api::Taint* taint = api::untoleratedTaint(node_, *pod.spec))
        return "node(s) had untolerated taint {" + taint->key + ": " + taint->value + "}";
    for (const auto& [name, amount] : api::podRequests(*pod.spec)) {
        const base::Quantity* free = free_.find(name);
        if (amount.sign() > 0 && (!free || amount > *free)) return "Insufficient " + name;
    }
    if (const base::Quantity* places = free_.find(api::names::pods); places && places->sign() <= 0)
        return "Too many pods";
    if (!reachesVolumes(seen, pod, node_)) return "node(s) had volume node affinity conflict";
    if (std::any_of(pods_.begin(), pods_.end(),
                    [&](const Pod* other) { return repels(pod, *other) || repels(*other, pod); }))
        return "node(s) didn't match pod anti-affinity rules";
    return {};
}

void NodeRoom::take(const Pod& pod) {
    const auto less = [&](const Text& name, const base::Quantity& amount) {
        if (const base::Quantity* free = free_.find(name)) free_.set(name, *free - amount);
    };
    for (const auto& [name, amount] : api::podRequests(*pod.spec)) less(name, amount);
    less(api::names::pods, base::Quantity::fromMilli(1000));
    pods_.push_back(&pod);
}

} // namespace maqueta::controllers
