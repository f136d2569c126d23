#include "api/kinds/volumes.h"

#include "api/codec/typed.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::api {
namespace {

constexpr std::string_view classAnnotation = "volume.beta.kubernetes.io/storage-class";

// A volume's node affinity is judged by the node's labels alone.
bool matches(const NodeSelectorTerm& term, const StringMap& labels) {
    static const StringMap noFields{{"metadata.name", {}}};
    if (term.matchExpressions.empty() && term.matchFields.empty()) return false;
    const auto all = [](const std::vector<Requirement>& requirements, const StringMap& map) {
        return std::all_of(requirements.begin(), requirements.end(),
                           [&map](const Requirement& r) { return r.matches(map); });
    };
    return all(term.matchExpressions, labels) && all(term.matchFields, noFields);
}

// The volume is bound to nobody.
bool suits(const PersistentVolume& volume, const PersistentVolumeClaim& claim, const Node* node) {
    if (volume.phase != "Available") return false;
    if (claim.selector && !claim.selector->matches(volume.labels)) return false;
    if (volume.className != claim.className) return false;
    return !node || volume.hasModesOf(claim);
}

} // namespace

bool PersistentVolumeClaim::hasMode(std::string_view mode) const {
    return base::isAmong(mode, accessModes);
}

// A selector with an operator that does not exist matches nothing.
void readMore(const base::Json& tree, PersistentVolumeClaim& claim) {
    if (!codec::hasKnownOperators(codec::follow(tree, "spec.selector.matchExpressions")))
        claim.selector->matchExpressions = {Requirement()};
}

PersistentVolumeClaim readClaim(const Object& object) {
    PersistentVolumeClaim claim = codec::readCached<PersistentVolumeClaim>(object.rest);
    claim.ns = object.meta.ns;
    claim.name = object.meta.name;
    claim.uid = object.meta.uid;
    const Text* annotated = object.meta.annotations.find(classAnnotation);
    claim.className = annotated ? *annotated : claim.storageClassName.value_or(Text());
    claim.hasClass = annotated || claim.storageClassName;
    if (const Text* node = object.meta.annotations.find(names::selectedNode))
        claim.selectedNode = *node;
    claim.bindCompleted = object.meta.annotations.contains(names::bindCompleted);
    claim.terminating = object.meta.terminating();
    return claim;
}

std::vector<Text> claimsOf(const Pod& pod) {
    std::vector<Text> claims;
    for (const Volume& volume : readRest(*pod.spec).volumes)
        if (std::optional<Text> claim = volume.claimIn(pod)) claims.push_back(std::move(*claim));
    return claims;
}

bool mountsClaim(const Pod& pod, std::string_view claim) {
    const std::vector<Text> claims = claimsOf(pod);
    return base::isAmong(claim, claims);
}

base::Json claimRefTo(const Versioned& claim) {
    return {{"kind", "PersistentVolumeClaim"},
            {"apiVersion", "v1"},
            {"namespace", claim->meta.ns.view()},
            {"name", claim->meta.name.view()},
            {"uid", claim->meta.uid.view()},
            {"resourceVersion", std::to_string(claim.resourceVersion)}};
}

bool PersistentVolume::belongsTo(const PersistentVolumeClaim& wanted) const {
    if (!claimRef || claimRef->name != wanted.name || claimRef->ns != wanted.ns) return false;
    return claimRef->uid.empty() || claimRef->uid == wanted.uid;
}

bool PersistentVolume::reachableFrom(const Node& node) const {
    return !nodeAffinity ||
           std::any_of(nodeAffinity->begin(), nodeAffinity->end(),
                       [&node](const auto& term) { return matches(term, node.meta.labels); });
}

bool PersistentVolume::hasModesOf(const PersistentVolumeClaim& claim) const {
    return std::all_of(claim.accessModes.begin(), claim.accessModes.end(),
                       [&](const Text& mode) { return base::isAmong(mode, accessModes); });
}

// A node selector without terms matches no node, nor does a term whose operator does not exist.
void readMore(const base::Json& tree, PersistentVolumeSpec& spec) {
    const base::Json& required = codec::follow(tree, "nodeAffinity.required");
    if (!required.is_null() && !spec.nodeAffinity) spec.nodeAffinity.emplace();
    for (std::size_t i = 0; spec.nodeAffinity && i < spec.nodeAffinity->size(); ++i)
        for (const char* list : {"matchExpressions", "matchFields"})
            if (!codec::hasKnownOperators(codec::at(required["nodeSelectorTerms"][i], list)))
                (*spec.nodeAffinity)[i] = {};
}

const std::optional<ClaimReference>& claimOfVolume(const Object& volume) {
    return codec::readCached<PersistentVolume>(volume.rest).claimRef;
}

PersistentVolume readVolume(const Object& object) {
    PersistentVolume volume = codec::readCached<PersistentVolume>(object.rest);
    volume.name = object.meta.name;
    const Text* annotated = object.meta.annotations.find(classAnnotation);
    volume.className = annotated ? *annotated : volume.storageClassName;
    volume.labels = object.meta.labels;
    volume.terminating = object.meta.terminating();
    return volume;
}

bool StorageClass::allows(const Node& node) const {
    const auto holds = [&](const TopologySelectorLabelRequirement& wanted) {
        const Text* value = node.meta.labels.find(wanted.key);
        return value && base::isAmong(*value, wanted.values);
    };
    return allowedTopologies.empty() ||
           std::any_of(allowedTopologies.begin(), allowedTopologies.end(), [&](const auto& term) {
               const auto& all = term.matchLabelExpressions;
               return !all.empty() && std::all_of(all.begin(), all.end(), holds);
           });
}

const StorageClass& readStorageClass(const Object& object) {
    return codec::readCached<StorageClass>(object.rest);
}

std::optional<std::size_t> findMatchingVolume(const PersistentVolumeClaim& claim,
                                              std::span<const PersistentVolume> volumes,
                                              const Node* node, std::span<const Text> taken,
                                              bool delayed) {
    std::optional<std::size_t> best;
    for (std::size_t i = 0; i < volumes.size(); ++i) {
        const PersistentVolume& volume = volumes[i];
        if (base::isAmong(volume.name, taken)) continue;
        const bool own = volume.belongsTo(claim);
        if (volume.claimRef && !own) continue;
        if (volume.capacity < claim.request || volume.volumeMode != claim.volumeMode ||
            volume.terminating)
            continue;
        const bool reachable = !node || volume.reachableFrom(*node);
        if (own) return reachable ? std::optional(i) : std::nullopt;
        if (!node && delayed) continue; // the scheduler will choose
        if (!reachable || !suits(volume, claim, node)) continue;
        if (!best || volume.capacity < volumes[*best].capacity) best = i;
    }
    return best;
}

const Object* betterDefault(const Object* best, const Object& candidate) {
    const auto says = [&candidate](std::string_view annotation) {
        return candidate.meta.annotations.value(annotation) == "true";
    };
    if (!says("storageclass.kubernetes.io/is-default-class") &&
        !says("storageclass.beta.kubernetes.io/is-default-class"))
        return best;
    if (!best || candidate.meta.creationTime > best->meta.creationTime) return &candidate;
    const bool same = candidate.meta.creationTime == best->meta.creationTime;
    return same && candidate.meta.name < best->meta.name ? &candidate : best;
}

} // namespace maqueta::api
