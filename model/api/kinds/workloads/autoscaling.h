// The simulated fields of a HorizontalPodAutoscaler
// (staging/src/k8s.io/api/autoscaling/v2/types.go).
#pragma once

#include "api/codec/field_list.h"
#include "api/kinds/workloads/reader.h"

namespace maqueta::api {

// A metric's target or its current value.
struct MetricValue {
    Text averageValue;
    std::optional<std::int64_t> averageUtilization;
};
MAQUETA_FIELDS(MetricValue, averageValue, averageUtilization)

// Validation lets a metric have one source, so all sources are read into the same members.
struct MetricSpec {
    Text type, name, container;
    MetricValue target;
    // Used only in messages about metrics that no API serves.
    Text objectKind, objectName;
    std::optional<LabelSelector> selector;
};
MAQUETA_FIELDS(MetricSpec, type, ("resource.name", name), ("resource.target", target),
               ("containerResource.name", name), ("containerResource.container", container),
               ("containerResource.target", target), ("pods.metric.name", name),
               ("pods.target", target), ("object.metric.name", name),
               ("object.describedObject.kind", objectKind),
               ("object.describedObject.name", objectName), ("object.target", target),
               ("external.metric.name", name), ("external.metric.selector", selector),
               ("external.target", target))

// The type is empty when the metric could not be measured.
struct MetricStatus {
    Text type, name, container;
    MetricValue current;
};
template <class A>
void fields(A& a, MetricStatus& m) {
    a(always("type"), m.type);
    const bool ofPod = m.type == "Resource";
    a(ofPod ? "resource.name" : "containerResource.name", m.name);
    a(ofPod ? "resource.current" : "containerResource.current", m.current);
    a("containerResource.container", m.container);
}

struct HpaScalingRules {
    struct Policy {
        Text type;
        std::int64_t value = 0, periodSeconds = 0;
    };
    std::optional<std::int64_t> stabilizationWindowSeconds;
    Text selectPolicy;
    std::vector<Policy> policies;
};
MAQUETA_FIELDS(HpaScalingRules::Policy, type, value, periodSeconds)
MAQUETA_FIELDS(HpaScalingRules, stabilizationWindowSeconds, selectPolicy, policies)

struct HpaSpec {
    struct Behavior {
        HpaScalingRules scaleUp, scaleDown;
    };
    ObjectReference scaleTargetRef;
    std::int32_t minReplicas = 1, maxReplicas = 1;
    std::vector<MetricSpec> metrics;
    std::optional<Behavior> behavior;
};
MAQUETA_FIELDS(HpaSpec::Behavior, scaleUp, scaleDown)
MAQUETA_FIELDS(HpaSpec, scaleTargetRef.apiVersion, scaleTargetRef.kind, scaleTargetRef.name,
               minReplicas, maxReplicas, metrics, behavior)

struct HpaStatus {
    std::int64_t currentReplicas = 0, desiredReplicas = 0;
    // Go prints an empty list of metrics as null.
    std::optional<std::vector<MetricStatus>> currentMetrics;
    sim::MaybeTime lastScaleTime;
    Conditions conditions;
};
MAQUETA_FIELDS(HpaStatus, currentReplicas, (always("desiredReplicas"), desiredReplicas),
               (always("currentMetrics"), currentMetrics), lastScaleTime, conditions)

using HorizontalPodAutoscaler = SpecAndStatus<HpaSpec, HpaStatus>;
inline HorizontalPodAutoscaler readHorizontalPodAutoscaler(const Object& object) {
    return readKept<HorizontalPodAutoscaler>(object);
}

} // namespace maqueta::api
