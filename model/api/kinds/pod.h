// Pod: what runs on a node (staging/src/k8s.io/api/core/v1/types.go). The spec's shared part stands
// apart from nodeName, so that all pods of one template share it.
#pragma once

#include "api/condition.h"
#include "api/object.h"
#include "api/selectors/selector.h"

#include <optional>
#include <vector>

namespace maqueta::api {

struct ContainerPort {
    std::int32_t containerPort = 0;
    std::int32_t hostPort = 0;
    Text protocol; // "TCP" after defaulting
    Text hostIp;
    Text name;
    friend bool operator==(const ContainerPort&, const ContainerPort&) = default;
};

struct Container {
    Text name;
    Text image;
    Text imagePullPolicy;
    Text restartPolicy; // "Always" of an init container makes it a sidecar
    ResourceList requests;
    ResourceList limits;
    std::vector<ContainerPort> ports;
    // Probes are stored as JSON; pod_rest.h reads them, and `rest`.
    base::JsonRef livenessProbe, readinessProbe, startupProbe;
    base::JsonRef rest;
};

// An init container that keeps running beside the others.
inline bool isSidecar(const Container& container) {
    return container.restartPolicy == "Always";
}

struct Toleration {
    Text key;
    Text op; // "Exists" or "Equal"; empty = Equal
    Text value;
    Text effect; // empty = every effect
    std::optional<std::int64_t> tolerationSeconds;
    friend bool operator==(const Toleration&, const Toleration&) = default;
};

struct NodeSelectorTerm {
    std::vector<Requirement> matchExpressions;
    std::vector<Requirement> matchFields;
    friend bool operator==(const NodeSelectorTerm&, const NodeSelectorTerm&) = default;
};
struct PreferredNodeTerm {
    std::int32_t weight = 1;
    NodeSelectorTerm term;
    friend bool operator==(const PreferredNodeTerm&, const PreferredNodeTerm&) = default;
};
// The part of spec.affinity that chooses nodes; the terms over other pods stay in `rest` of the
// spec under "affinity" (pod_rest.h).
struct NodeAffinity {
    std::optional<std::vector<NodeSelectorTerm>> required;
    std::vector<PreferredNodeTerm> preferred;
};

struct PodSpec {
    PodSpec();
    // Defined in one file: who holds a copy need not compile the copying of all that is in it.
    PodSpec(const PodSpec&);
    PodSpec(PodSpec&&) noexcept;
    PodSpec& operator=(const PodSpec&);
    PodSpec& operator=(PodSpec&&) noexcept;
    ~PodSpec();

    std::vector<Container> initContainers;
    std::vector<Container> containers;
    StringMap nodeSelector;
    sim::Cow<NodeAffinity> nodeAffinity;
    std::vector<Toleration> tolerations;
    Text restartPolicy; // Always, OnFailure, Never
    Text schedulerName;
    Text priorityClassName;
    std::optional<std::int32_t> priority;
    std::optional<std::int64_t> terminationGracePeriodSeconds;
    std::optional<std::int64_t> activeDeadlineSeconds;
    ResourceList overhead;
    bool hostNetwork = false;
    std::vector<Text> schedulingGates;
    base::JsonRef rest;
};

bool isSidecar(const PodSpec& spec, std::string_view initContainer);

// What a pod asks of a node: the larger of (sum of containers) and (any init container), plus
// overhead (component-helpers/resource/helpers.go, PodRequests; sidecars count with the
// containers). A container that does not name a resource counts with `leastOfContainer`.
ResourceList podRequests(const PodSpec& spec, const ResourceList& leastOfContainer = {});
// spec.resources, which prevails over the containers' amounts.
struct PodResources {
    ResourceList requests, limits;
    bool empty() const { return requests.empty() && limits.empty(); }
};
const PodResources& podLevelResources(const PodSpec& spec);
// What a pod with limits at its own level asks for there: its containers' sum, or else the limit.
ResourceList defaultPodLevelRequests(PodSpec spec);
// A container without a limit has that of its pod.
ResourceList limitsOf(const PodSpec& spec, const Container& container);

enum class PodPhase : std::uint8_t { Pending, Running, Succeeded, Failed, Unknown };
std::string_view text(PodPhase phase);

struct ContainerState {
    enum class Type : std::uint8_t { None, Waiting, Running, Terminated } type = Type::None;
    Text reason;
    Text message;
    std::int32_t exitCode = 0;
    sim::MaybeTime startedAt;
    sim::MaybeTime finishedAt;
    base::JsonRef rest = {};
    friend bool operator==(const ContainerState&, const ContainerState&) = default;
};

struct ContainerStatus {
    Text name;
    Text image;
    Text containerId;
    bool ready = false;
    bool started = false;
    std::int32_t restartCount = 0;
    ContainerState state;
    ContainerState lastState;
    base::JsonRef rest = {};
    friend bool operator==(const ContainerStatus&, const ContainerStatus&) = default;
};

struct PodStatus {
    PodPhase phase = PodPhase::Pending;
    Text reason;
    Text message;
    Text podIp;
    Text hostIp;
    Text nominatedNodeName;
    Text qosClass;
    sim::MaybeTime startTime;
    Conditions conditions;
    sim::Cow<std::vector<ContainerStatus>> containerStatuses;
    sim::Cow<std::vector<ContainerStatus>> initContainerStatuses;
    base::JsonRef rest;
};

struct Pod final : ObjectOf<Pod, Kind::Pod> {
    sim::Cow<PodSpec> spec;
    Text nodeName; // spec.nodeName; empty = not scheduled
    // "kube-api-access-x7k2p": name of the volume with the service account's token that admission
    // gave the pod, mounted in all its containers. Apart from the spec, so that pods of one
    // template share theirs; the codec spells volume and mounts out. Empty = none, or spelled out
    // in the spec.
    Text tokenVolume;
    PodStatus status;

    bool finished() const {
        return status.phase == PodPhase::Succeeded || status.phase == PodPhase::Failed;
    }
    bool ready() const { return isTrue(status.conditions, "Ready"); }
};

// Like setCondition(). In later versions, the condition says which generation of the pod it is
// about.
bool setPodCondition(Pod& pod, Condition condition, Version version);

// The workload's name as far as the pod alone tells it, for a kubelet, which sees no owners.
// Everybody else asks ClusterView::workloadOf().
Text workloadName(const Pod& pod);

// spec.template of a workload: what its pods are made of.
struct PodTemplate {
    StringMap labels;
    StringMap annotations;
    sim::Cow<PodSpec> spec;
    Text nodeName;
    base::JsonRef rest; // of the template: its metadata's other fields under "metadata"
};

} // namespace maqueta::api
