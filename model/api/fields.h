// Which fields the structs of the API have. Each is named once: JSON, snapshot files and
// fingerprints are read and written by walking through them.
//
//     a("resources.requests", c.requests);   points lead into inner objects
//     a(always("replicas"), r.replicas);     stands in JSON also when it is 0 or empty
//     a(hidden, d.strategy);                 JSON spells it otherwise (codec/special.h)
//     a.rest("spec", r.specRest);            what that object has beside its fields
//
// A plain list of members is written with MAQUETA_FIELDS (codec/field_list.h).
// The order is that of snapshot files and fingerprints, and never changes.
#pragma once

#include "api/codec/field_list.h"
#include "api/kinds/all.h"

namespace maqueta::api {

struct FieldName {
    enum class Form : std::uint8_t {
        Plain,
        Always, // also when it is empty
        Micro,  // a time with microseconds
        Wrapped // a list of {"name": text}
    };
    const char* path; // nullptr: see `hidden`
    Form form = Form::Plain;
    constexpr FieldName(const char* name, Form how = Form::Plain) : path(name), form(how) {}
};
inline constexpr FieldName hidden{nullptr};
constexpr FieldName always(const char* path) {
    return {path, FieldName::Form::Always};
}
constexpr FieldName micro(const char* path) {
    return {path, FieldName::Form::Micro};
}
constexpr FieldName wrapped(const char* path) {
    return {path, FieldName::Form::Wrapped};
}

template <class A>
void fields(A& a, OwnerReference& o) {
    a("apiVersion", o.apiVersion);
    a("kind", o.kind);
    a("name", o.name);
    a("uid", o.uid);
    a.flags("controller", o.controller, "blockOwnerDeletion", o.blockOwnerDeletion);
}
MAQUETA_FIELDS(ObjectMeta, name, generateName, ("namespace", ns), uid, generation,
               ("creationTimestamp", creationTime), ("deletionTimestamp", deletionTime),
               ("deletionGracePeriodSeconds", deletionGraceSeconds), labels, annotations,
               ("ownerReferences", owners), finalizers)
template <class A>
void fields(A& a, Condition& c) {
    a("type", c.type);
    a("status", c.status);
    a("reason", c.reason);
    a("message", c.message);
    a("lastTransitionTime", c.lastTransitionTime);
    a("lastUpdateTime", c.lastUpdateTime);
    a("lastHeartbeatTime", c.lastHeartbeatTime);
    a.rest("", c.rest);
}
MAQUETA_FIELDS(Requirement, key, ("operator", op), values)
MAQUETA_FIELDS(LabelSelector, matchLabels, matchExpressions)
MAQUETA_FIELDS(IntOrPercent, (hidden, number), (hidden, percent))

// --- pods

MAQUETA_FIELDS(ContainerPort, containerPort, hostPort, protocol, ("hostIP", hostIp), name)
template <class A>
void fields(A& a, Container& c) {
    a("name", c.name);
    a("image", c.image);
    a("imagePullPolicy", c.imagePullPolicy);
    a("restartPolicy", c.restartPolicy);
    a("resources.requests", c.requests);
    a("resources.limits", c.limits);
    a("ports", c.ports);
    a("livenessProbe", c.livenessProbe);
    a("readinessProbe", c.readinessProbe);
    a("startupProbe", c.startupProbe);
    a.rest("", c.rest);
}
MAQUETA_FIELDS(Toleration, key, ("operator", op), value, effect, tolerationSeconds)
MAQUETA_FIELDS(NodeSelectorTerm, matchExpressions, matchFields)
MAQUETA_FIELDS(PreferredNodeTerm, (always("weight"), weight), ("preference", term))
MAQUETA_FIELDS(NodeAffinity,
               ("requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms", required),
               ("preferredDuringSchedulingIgnoredDuringExecution", preferred))
template <class A>
void fields(A& a, PodSpec& s) {
    a("initContainers", s.initContainers);
    a("containers", s.containers);
    a("nodeSelector", s.nodeSelector);
    a("affinity.nodeAffinity", s.nodeAffinity);
    a("tolerations", s.tolerations);
    a("restartPolicy", s.restartPolicy);
    a("schedulerName", s.schedulerName);
    a("priorityClassName", s.priorityClassName);
    a("priority", s.priority);
    a("terminationGracePeriodSeconds", s.terminationGracePeriodSeconds);
    a("activeDeadlineSeconds", s.activeDeadlineSeconds);
    a("overhead", s.overhead);
    a("hostNetwork", s.hostNetwork);
    a(wrapped("schedulingGates"), s.schedulingGates);
    a.rest("", s.rest);
}
template <class A>
void fields(A& a, ContainerState& s) {
    a(hidden, s.type);
    a(hidden, s.reason);
    a(hidden, s.message);
    a(hidden, s.exitCode);
    a(hidden, s.startedAt);
    a(hidden, s.finishedAt);
    a.rest("", s.rest);
}
template <class A>
void fields(A& a, ContainerStatus& s) {
    a("name", s.name);
    a("image", s.image);
    a("containerID", s.containerId);
    a.flags("ready", s.ready, always("started"), s.started);
    a("restartCount", s.restartCount);
    a("state", s.state);
    a("lastState", s.lastState);
    a.rest("", s.rest);
}
template <class A>
void fields(A& a, PodStatus& s) {
    a("phase", s.phase);
    a("reason", s.reason);
    a("message", s.message);
    a("podIP", s.podIp);
    a("hostIP", s.hostIp);
    a("nominatedNodeName", s.nominatedNodeName);
    a("qosClass", s.qosClass);
    a("startTime", s.startTime);
    a("conditions", s.conditions);
    a("containerStatuses", s.containerStatuses);
    a("initContainerStatuses", s.initContainerStatuses);
    a.rest("", s.rest);
}
template <class A>
void fields(A& a, PodTemplate& t) {
    a("metadata.labels", t.labels);
    a("metadata.annotations", t.annotations);
    a("spec", t.spec);
    a("spec.nodeName", t.nodeName);
    a.rest("", t.rest);
}
MAQUETA_FIELDS(Pod, spec, ("spec.nodeName", nodeName), (hidden, tokenVolume), status)

// --- workloads

MAQUETA_FIELDS(ReplicaSet::Status, replicas, fullyLabeledReplicas, readyReplicas, availableReplicas,
               observedGeneration, conditions)
template <class A>
void fields(A& a, ReplicaSet& r) {
    a(always("spec.replicas"), r.replicas);
    a("spec.minReadySeconds", r.minReadySeconds);
    a("spec.selector", r.selector);
    a("spec.template", r.podTemplate);
    a.rest("spec", r.specRest);
    a("status", r.status);
}
MAQUETA_FIELDS(Deployment::Status, observedGeneration, replicas, updatedReplicas, readyReplicas,
               availableReplicas, unavailableReplicas, collisionCount, conditions)
template <class A>
void fields(A& a, Deployment& d) {
    a(always("spec.replicas"), d.replicas);
    a("spec.minReadySeconds", d.minReadySeconds);
    a("spec.progressDeadlineSeconds", d.progressDeadlineSeconds);
    a("spec.revisionHistoryLimit", d.revisionHistoryLimit);
    a("spec.paused", d.paused);
    a("spec.selector", d.selector);
    a("spec.template", d.podTemplate);
    a(hidden, d.strategy);
    a(hidden, d.maxSurge);
    a(hidden, d.maxUnavailable);
    a.rest("spec", d.specRest);
    a("status", d.status);
}

// --- the others

MAQUETA_FIELDS(Taint, key, value, effect, timeAdded)
MAQUETA_FIELDS(NodeAddress, type, address)
MAQUETA_FIELDS(NodeImage, names, sizeBytes)
template <class A>
void fields(A& a, Node& n) {
    a("spec.podCIDR", n.podCidr);
    a("spec.unschedulable", n.unschedulable);
    a("spec.taints", n.taints);
    a.rest("spec", n.specRest);
    a("status.capacity", n.capacity);
    a("status.allocatable", n.allocatable);
    a("status.conditions", n.conditions);
    a("status.addresses", n.addresses);
    a("status.images", n.images);
    a.rest("status", n.statusRest);
}
template <class A>
void fields(A& a, Lease& l) {
    a("spec.holderIdentity", l.holderIdentity);
    a("spec.leaseDurationSeconds", l.leaseDurationSeconds);
    a(micro("spec.acquireTime"), l.acquireTime);
    a(micro("spec.renewTime"), l.renewTime);
    a("spec.leaseTransitions", l.leaseTransitions);
    a.rest("spec", l.specRest);
}
MAQUETA_FIELDS(ObjectReference, kind, ("namespace", ns), name, uid, apiVersion, resourceVersion,
               fieldPath)
MAQUETA_FIELDS(Event, involvedObject, reason, message, type, ("source.component", component),
               ("source.host", host), action, count, firstTimestamp, lastTimestamp)
MAQUETA_FIELDS(Namespace, ("spec.finalizers", specFinalizers), (hidden, terminatingPhase),
               ("status.conditions", conditions))
template <class A>
void fields(A& a, BudgetStatus& s) {
    a("observedGeneration", s.observedGeneration);
    a(always("disruptionsAllowed"), s.disruptionsAllowed);
    a(always("currentHealthy"), s.currentHealthy);
    a(always("desiredHealthy"), s.desiredHealthy);
    a(always("expectedPods"), s.expectedPods);
    a("disruptedPods", s.disruptedPods);
    a.rest("", s.rest);
}
template <class A>
void fields(A& a, PodDisruptionBudget& b) {
    a("spec.minAvailable", b.minAvailable);
    a("spec.maxUnavailable", b.maxUnavailable);
    a("spec.selector", b.selector);
    a("spec.unhealthyPodEvictionPolicy", b.unhealthyPodEvictionPolicy);
    a.rest("spec", b.specRest);
    a("status", b.status);
}
MAQUETA_FIELDS(Kept, (hidden, apiVersion), (hidden, kindName))

} // namespace maqueta::api
