// The simulated fields of a HorizontalPodAutoscaler
// (staging/src/k8s.io/api/autoscaling/v2/types.go).
#pragma once

#include "api/kinds/workloads/reader.h"

namespace maqueta::api {

// A metric's target or its current value.
struct MetricValue {
    Text averageValue;
    std::optional<std::int64_t> averageUtilization;
};
template <class A>
void fields(A& a, MetricValue& v) {
    a("averageValue", v.averageValue);
    a("averageUtilization", v.averageUtilization);
}

// Validation lets a metric have one source, so all sources are read into the same members.
struct MetricSpec {
    Text type, name, container;
    MetricValue target;
    // Used only in messages about metrics that no API serves.
    Text objectKind, objectName;
    std::optional<LabelSelector> selector;
};
template <class A>
void fields(A& a, MetricSpec& m) {
    a("type", m.type);
    a("resource.name", m.name);
    a("resource.target", m.target);
    a("containerResource.name", m.name);
    a("containerResource.container", m.container);
    a("containerResource.target", m.target);
    a("pods.metric.name", m.name);
    a("pods.target", m.target);
    a("object.metric.name", m.name);
    a("object.describedObject.kind", m.objectKind);
    a("object.describedObject.name", m.objectName);
    a("object.target", m.target);
    a("external.metric.name", m.name);
    a("external.metric.selector", m.selector);
    a("external.target", m.target);
}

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
template <class A>
void fields(A& a, HpaScalingRules::Policy& p) {
    a("type", p.type);
    a("value", p.value);
    a("periodSeconds", p.periodSeconds);
}
template <class A>
void fields(A& a, HpaScalingRules& r) {
    a("stabilizationWindowSeconds", r.stabilizationWindowSeconds);
    a("selectPolicy", r.selectPolicy);
    a("policies", r.policies);
}

struct HpaSpec {
    struct Behavior {
        HpaScalingRules scaleUp, scaleDown;
    };
    ObjectReference scaleTargetRef;
    std::int32_t minReplicas = 1, maxReplicas = 1;
    std::vector<MetricSpec> metrics;
    std::optional<Behavior> behavior;
};
template <class A>
void fields(A& a, HpaSpec::Behavior& b) {
    a("scaleUp", b.scaleUp);
    a("scaleDown", b.scaleDown);
}
template <class A>
void fields(A& a, HpaSpec& s) {
    a("scaleTargetRef.apiVersion", s.scaleTargetRef.apiVersion);
    a("scaleTargetRef.kind", s.scaleTargetRef.kind);
    a("scaleTargetRef.name", s.scaleTargetRef.name);
    a("minReplicas", s.minReplicas);
    a("maxReplicas", s.maxReplicas);
    a("metrics", s.metrics);
    a("behavior", s.behavior);
}

struct HpaStatus {
    std::int64_t currentReplicas = 0, desiredReplicas = 0;
    // Go prints an empty list of metrics as null.
    std::optional<std::vector<MetricStatus>> currentMetrics;
    sim::MaybeTime lastScaleTime;
    Conditions conditions;
};
template <class A>
void fields(A& a, HpaStatus& s) {
    a("currentReplicas", s.currentReplicas);
    a(always("desiredReplicas"), s.desiredReplicas);
    a(always("currentMetrics"), s.currentMetrics);
    a("lastScaleTime", s.lastScaleTime);
    a("conditions", s.conditions);
}

using HorizontalPodAutoscaler = SpecAndStatus<HpaSpec, HpaStatus>;
inline HorizontalPodAutoscaler readHorizontalPodAutoscaler(const Object& object) {
    return readKept<HorizontalPodAutoscaler>(object);
}

} // namespace maqueta::api
