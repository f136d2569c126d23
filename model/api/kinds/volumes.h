// These structs hold the fields of PersistentVolumeClaims, PersistentVolumes and StorageClasses
// that something acts on (staging/src/k8s.io/api/{core,storage}/v1/types.go). The objects are
// stored as JSON. The scheduler and the volume controller both decide here how a claim and a volume
// fit (staging/src/k8s.io/component-helpers/storage/volume/pv_helpers.go).
#pragma once

#include "api/codec/field_list.h"
#include "api/kinds/node.h"
#include "api/kinds/pod_rest.h"
#include "base/quantity.h"

#include <optional>
#include <span>
#include <string_view>
#include <vector>

namespace maqueta::api {

// Annotations of the binding's steps.
namespace names {
inline constexpr std::string_view bindCompleted = "pv.kubernetes.io/bind-completed";
inline constexpr std::string_view boundByController = "pv.kubernetes.io/bound-by-controller";
inline constexpr std::string_view provisionedBy = "pv.kubernetes.io/provisioned-by";
inline constexpr std::string_view storageProvisioner = "volume.kubernetes.io/storage-provisioner";
inline constexpr std::string_view selectedNode = "volume.kubernetes.io/selected-node";
inline constexpr std::string_view noProvisioner = "kubernetes.io/no-provisioner";
// Of the default StorageClass.
inline constexpr std::string_view localProvisioner = "rancher.io/local-path";
// Finalizers that admission gives every claim and volume.
inline constexpr std::string_view claimProtection = "kubernetes.io/pvc-protection";
inline constexpr std::string_view volumeProtection = "kubernetes.io/pv-protection";
} // namespace names

struct PersistentVolumeClaim {
    std::optional<Text> storageClassName;
    Text volumeName;
    std::vector<Text> accessModes;
    base::Quantity request;
    Text volumeMode = "Filesystem";
    std::optional<LabelSelector> selector;
    Text phase;
    base::Quantity capacity;  // A pod finds this much room.
    base::Quantity allocated; // A resizer has asked the storage for this much.
    // The reader takes the following from the metadata.
    Text ns, name, uid;
    Text className;        // An old annotation goes before `storageClassName`.
    bool hasClass = false; // It names a class, be it the empty one, and so gets no other.
    Text selectedNode;     // The scheduler wants the volume there.
    bool bindCompleted = false;
    bool terminating = false;

    bool fullyBound() const { return !volumeName.empty() && bindCompleted; }
    bool hasMode(std::string_view mode) const;
};
MAQUETA_FIELDS(PersistentVolumeClaim, ("spec.storageClassName", storageClassName),
               ("spec.volumeName", volumeName), ("spec.accessModes", accessModes),
               ("spec.resources.requests.storage", request), ("spec.volumeMode", volumeMode),
               ("spec.selector", selector), ("status.phase", phase),
               ("status.capacity.storage", capacity),
               ("status.allocatedResources.storage", allocated))
PersistentVolumeClaim readClaim(const Object& claim);
// The claims that a pod mounts, of generic ephemeral volumes too.
std::vector<Text> claimsOf(const Pod& pod);
bool mountsClaim(const Pod& pod, std::string_view claim);

struct ClaimReference {
    Text ns, name, uid;
};
MAQUETA_FIELDS(ClaimReference, ("namespace", ns), name, uid)

// The `claimRef` that binds a volume to this claim.
base::Json claimRefTo(const Versioned& claim);

struct CsiVolumeSource {
    Text driver, volumeHandle;
};
MAQUETA_FIELDS(CsiVolumeSource, driver, volumeHandle)

struct PersistentVolumeSpec {
    Text storageClassName;
    std::vector<Text> accessModes;
    base::Quantity capacity;
    Text volumeMode = "Filesystem";
    Text persistentVolumeReclaimPolicy;
    std::optional<ClaimReference> claimRef; // The volume is bound to this claim, or kept for it.
    std::optional<std::vector<NodeSelectorTerm>> nodeAffinity;
    std::optional<CsiVolumeSource> csi;
    DiskSource disk;
    HostPath hostPath; // A local volume has its path here, too.
};
template <class A>
void fields(A& a, PersistentVolumeSpec& s) {
    a("storageClassName", s.storageClassName);
    a("accessModes", s.accessModes);
    a("capacity.storage", s.capacity);
    a("volumeMode", s.volumeMode);
    a("persistentVolumeReclaimPolicy", s.persistentVolumeReclaimPolicy);
    a("claimRef", s.claimRef);
    a("nodeAffinity.required.nodeSelectorTerms", s.nodeAffinity);
    a("csi", s.csi);
    a("hostPath", s.hostPath);
    a("local.path", s.hostPath.path);
    fields(a, s.disk);
}

struct PersistentVolume : PersistentVolumeSpec {
    Text phase;
    // The reader takes the following from the metadata.
    Text name;
    Text className; // An old annotation goes before `storageClassName`.
    StringMap labels;
    bool terminating = false;

    // Whether it is bound to this claim already, by a person or by the controller.
    bool belongsTo(const PersistentVolumeClaim& claim) const;
    bool reachableFrom(const Node& node) const;
    bool hasModesOf(const PersistentVolumeClaim& claim) const;
};
template <class A>
void fields(A& a, PersistentVolume& v) {
    a("spec", static_cast<PersistentVolumeSpec&>(v));
    a("status.phase", v.phase);
}
PersistentVolume readVolume(const Object& volume);
// This is `claimRef` without a copy of the rest, for those who look at every volume.
const std::optional<ClaimReference>& claimOfVolume(const Object& volume);

struct TopologySelectorLabelRequirement {
    Text key;
    std::vector<Text> values;
};
MAQUETA_FIELDS(TopologySelectorLabelRequirement, key, values)

struct TopologySelectorTerm {
    std::vector<TopologySelectorLabelRequirement> matchLabelExpressions;
};
MAQUETA_FIELDS(TopologySelectorTerm, matchLabelExpressions)

struct StorageClass {
    Text provisioner;
    Text volumeBindingMode;
    Text reclaimPolicy;
    std::vector<TopologySelectorTerm> allowedTopologies;
    std::vector<Text> mountOptions;
    bool allowVolumeExpansion = false;

    bool waitsForConsumer() const { return volumeBindingMode == "WaitForFirstConsumer"; }
    bool provisions() const { return !provisioner.empty() && provisioner != names::noProvisioner; }
    bool allows(const Node& node) const;
};
MAQUETA_FIELDS(StorageClass, provisioner, volumeBindingMode, reclaimPolicy, allowedTopologies,
               mountOptions, allowVolumeExpansion)
const StorageClass& readStorageClass(const Object& storageClass);
// The class that claims get which name none: of those that are marked as default the newest, of
// equally old ones the first by name (pkg/volume/util/storageclass.go). The better one of `best`,
// which may be nullptr, and the candidate.
const Object* betterDefault(const Object* best, const Object& candidate);

// FindMatchingVolume: the volume that is bound to the claim, or the smallest that would do; its
// index in `volumes`. `node`: the scheduler's path, where the volume must be reachable from it.
// Without one, a claim that waits for its first consumer takes only what is bound to it.
std::optional<std::size_t> findMatchingVolume(const PersistentVolumeClaim& claim,
                                              std::span<const PersistentVolume> volumes,
                                              const Node* node, std::span<const Text> taken,
                                              bool delayed);
} // namespace maqueta::api
