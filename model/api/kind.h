// The kinds of objects that the API knows: one line each in one table (kind.cpp). All that
// Kubernetes keeps in etcd by default are there.
//
// A kind that the table lacks (a custom resource) is Kind::Other, with its group, version and kind
// in the object itself.
#pragma once

#include "api/version.h"
#include "base/text.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::api {

enum class Kind : std::uint16_t {
    Other,
    Namespace,
    Node,
    Pod,
    ReplicaSet,
    Deployment,
    Lease,
    Event,
    Service,
    EndpointSlice,
    Endpoints,
    ConfigMap,
    Secret,
    ServiceAccount,
    PersistentVolume,
    PersistentVolumeClaim,
    StorageClass,
    StatefulSet,
    DaemonSet,
    ReplicationController,
    ControllerRevision,
    Job,
    CronJob,
    HorizontalPodAutoscaler,
    PodDisruptionBudget,
    PriorityClass,
    ResourceQuota,
    LimitRange,
    NetworkPolicy,
    Ingress,
    IngressClass,
    Role,
    RoleBinding,
    ClusterRole,
    ClusterRoleBinding,
    CustomResourceDefinition,
    ValidatingWebhookConfiguration,
    MutatingWebhookConfiguration,
    APIService,
    RuntimeClass,
    CSIDriver,
    CSINode,
    PodTemplate,
    // Snapshot files hold these numbers: new kinds come last.
    CSIStorageCapacity,
    VolumeAttachment,
    CertificateSigningRequest,
    FlowSchema,
    PriorityLevelConfiguration,
    ValidatingAdmissionPolicy,
    ValidatingAdmissionPolicyBinding,
    ServiceCIDR,
    IPAddress,
    VolumeAttributesClass,
    DeviceClass,
    ResourceClaim,
    ResourceClaimTemplate,
    ResourceSlice,
    MutatingAdmissionPolicy,
    MutatingAdmissionPolicyBinding,
    Count
};

// The kinds that have a struct of their own (kinds/all.h). Objects of the others are api::Kept.
#define MAQUETA_TYPED_KINDS(X)                                                                     \
    X(Namespace)                                                                                   \
    X(Node)                                                                                        \
    X(Pod)                                                                                         \
    X(ReplicaSet)                                                                                  \
    X(Deployment)                                                                                  \
    X(Lease)                                                                                       \
    X(Event)                                                                                       \
    X(PodDisruptionBudget)

constexpr bool hasStruct(Kind kind) {
    switch (kind) {
#define MAQUETA_CASE(name) case Kind::name:
        MAQUETA_TYPED_KINDS(MAQUETA_CASE)
#undef MAQUETA_CASE
        return true;
    default: return false;
    }
}
// Whether snapshot files and fingerprints have objects of the kind as JSON. The first seven structs
// stand there field by field. A kind that gets its struct later stays JSON there, so that old files
// can be read and old runs keep their fingerprints.
constexpr bool storedAsJson(Kind kind) {
    return !hasStruct(kind) || kind == Kind::PodDisruptionBudget;
}

// What the registry and the controllers do with a kind's objects (pkg/registry/*/strategy.go).
enum class Trait : std::uint8_t {
    None = 0,
    Status = 1,      // writes of the object leave its status alone, writes of the status the rest
    Generations = 2, // metadata.generation counts the changes of the spec
    Versioned = 4,   // an update must say the resourceVersion that it builds on
    Uncollected = 8, // the garbage collector does not watch them: nothing of the model owns any
};
constexpr Trait operator|(Trait a, Trait b) {
    return static_cast<Trait>(static_cast<std::uint8_t>(a) | static_cast<std::uint8_t>(b));
}

// How a workload keeps its pods.
enum class Pods : std::uint8_t {
    None,     // The kind is no workload.
    Replicas, // A number of pods, any of which replaces any other.
    Ordinals, // A number of pods, each of which keeps its name and its claims.
    OnePerNode,
    ToCompletion,
};

// All that pictures, what-ifs, imports, expectations and the editor know of a workload kind.
struct WorkloadInfo {
    Pods pods = Pods::None;
    Kind makes = Kind::Pod; // What it controls directly.
    bool rollsOut = false;  // A new template replaces the running pods.
    // Paths of fields.
    std::string_view podTemplate = "spec.template";
    std::string_view wanted = "spec.replicas";
    std::string_view current = "status.replicas";
    std::string_view ready = "status.readyReplicas";
    std::string_view available = "status.availableReplicas";
    std::string_view updated = "status.updatedReplicas";

    explicit operator bool() const { return pods != Pods::None; }
    bool scales() const { return pods == Pods::Replicas || pods == Pods::Ordinals; }
};

struct KindInfo {
    Kind kind = Kind::Other;
    std::string_view group;     // "" for core
    std::string_view version;   // "v1"
    std::string_view name;      // "Deployment"
    std::string_view plural;    // "deployments"
    std::string_view shortName; // "deploy", may be empty
    bool namespaced = true;
    Trait traits = Trait::None;
    WorkloadInfo workload = {.podTemplate = ""};
    std::optional<Feature> gate = {};

    bool isServedBy(Version cluster) const { return !gate || cluster.has(*gate); }
    bool hasPods() const { return workload || kind == Kind::Pod; }
    // The path of a field of its pods: "spec.template.spec.volumes" for "spec.volumes".
    std::string podPath(std::string_view field) const;
    // The JSON pointer to the pod template; empty for a Pod.
    std::string templatePointer() const;

    bool has(Trait trait) const {
        return (static_cast<std::uint8_t>(traits) & static_cast<std::uint8_t>(trait)) != 0;
    }

    // "apps/v1", "v1"
    std::string apiVersion() const;
    // "Deployment.apps", "Pod": as messages name a kind
    std::string qualifiedName() const;
    // "deployments.apps", "pods": as messages name a resource
    std::string qualifiedPlural() const;
};

const KindInfo& info(Kind kind);
// By the name in a manifest; the row of Kind::Other for any other name.
const KindInfo& info(std::string_view name);
std::span<const KindInfo> allKinds();
std::span<const KindInfo> kindsServedBy(Version version);
std::vector<Kind> workloadKinds();
// Kind::Other when the table has none. Any version of a known group is taken for the one of the
// table; whether the API serves it is servedKind()'s business (discovery.h).
Kind findKind(std::string_view apiVersion, std::string_view kind);
// By plural, singular or short name, as kubectl takes them ("deploy", "pods", "Deployment",
// "deployments.apps").
Kind findKindByWord(std::string_view word);

// The keys of all objects begin so.
inline constexpr std::string_view registryPrefix = "/registry/";
// "/registry/pods/default/web-1", as Kubernetes names keys in etcd
// (apiserver/pkg/registry/generic/registry/store.go).
base::Text keyOf(Kind kind, std::string_view ns, std::string_view name);
// Of a custom resource: "/registry/<group>/<plural>/...". An empty plural is guessed.
base::Text keyOfOther(std::string_view apiVersion, std::string_view kind, std::string_view plural,
                      std::string_view ns, std::string_view name);
// "gateways" of "Gateway", "policies" of "Policy": the plural that a kind has unless its definition
// says otherwise (apimachinery/pkg/api/meta/restmapper.go, UnsafeGuessKindToResource).
std::string guessPlural(std::string_view kind);
// "/registry/pods/" or, with a namespace, "/registry/pods/default/": what all keys of a list start
// with.
base::Text prefixOf(Kind kind, std::string_view ns = {});
// The kind that the keys under this prefix belong to: Pod of "/registry/pods/default/web-1",
// Kind::Other of what no built-in kind has.
Kind kindOfKey(std::string_view key);
// The first key behind every key that starts with the prefix (etcd's clientv3.GetPrefixRangeEnd).
base::Text prefixEnd(std::string_view prefix);

} // namespace maqueta::api
