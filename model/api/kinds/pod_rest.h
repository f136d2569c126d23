// These structs hold the fields that something acts on among those that PodSpec and Container keep
// as JSON: volumes, terms over other pods, DNS, variables, hooks and probes
// (staging/src/k8s.io/api/core/v1/types.go). The pods of one template share what was read.
#pragma once

#include "api/kinds/pod.h"

namespace maqueta::api {

// A port is given by its number or by its name; the other member is 0 or empty.
struct IntOrString {
    std::int32_t intVal = 0;
    Text strVal;
};
bool read(const base::Json& json, IntOrString& out);

// --- containers

struct HttpGetAction {
    Text path;
    IntOrString port;
};
template <class A>
void fields(A& a, HttpGetAction& h) {
    a("path", h.path);
    a("port", h.port);
}

struct TcpSocketAction {
    IntOrString port;
};
template <class A>
void fields(A& a, TcpSocketAction& t) {
    a("port", t.port);
}

// The defaults are those of pkg/apis/core/v1/defaults.go.
struct Probe {
    std::optional<HttpGetAction> httpGet;
    std::optional<TcpSocketAction> tcpSocket;
    std::int32_t grpcPort = 0;
    std::int32_t initialDelaySeconds = 0;
    std::int32_t timeoutSeconds = 1;
    std::int32_t periodSeconds = 10;
    std::int32_t successThreshold = 1;
    std::int32_t failureThreshold = 3;
};
template <class A>
void fields(A& a, Probe& p) {
    a("httpGet", p.httpGet);
    a("tcpSocket", p.tcpSocket);
    a("grpc.port", p.grpcPort);
    a("initialDelaySeconds", p.initialDelaySeconds);
    a("timeoutSeconds", p.timeoutSeconds);
    a("periodSeconds", p.periodSeconds);
    a("successThreshold", p.successThreshold);
    a("failureThreshold", p.failureThreshold);
}
const Probe& readProbe(const base::JsonRef& probe);

struct LifecycleHandler {
    std::vector<Text> command;
    std::int64_t sleepSeconds = 0;
};
template <class A>
void fields(A& a, LifecycleHandler& h) {
    a("exec.command", h.command);
    a("sleep.seconds", h.sleepSeconds);
}

// A reference to a ConfigMap or a Secret is absent when its name is empty.
struct ConfigReference {
    Text name;
    Text key; // Only a variable of `env` names a key.
    bool optional = false;
};
template <class A>
void fields(A& a, ConfigReference& r) {
    a("name", r.name);
    a("optional", r.optional);
}

struct EnvFromSource {
    ConfigReference configMapRef, secretRef;
};
template <class A>
void fields(A& a, EnvFromSource& e) {
    a("configMapRef", e.configMapRef);
    a("secretRef", e.secretRef);
}

struct EnvVar {
    ConfigReference configMapKeyRef, secretKeyRef;
};
template <class A>
void fields(A& a, EnvVar& e) {
    a("valueFrom.configMapKeyRef", e.configMapKeyRef);
    a("valueFrom.configMapKeyRef.key", e.configMapKeyRef.key);
    a("valueFrom.secretKeyRef", e.secretKeyRef);
    a("valueFrom.secretKeyRef.key", e.secretKeyRef.key);
}

struct ContainerRest {
    std::vector<Text> command, args; // Only the cluster autoscaler reads them, for its own flags.
    std::vector<EnvFromSource> envFrom;
    std::vector<EnvVar> env;
    LifecycleHandler postStart, preStop;
};
template <class A>
void fields(A& a, ContainerRest& c) {
    a("command", c.command);
    a("args", c.args);
    a("envFrom", c.envFrom);
    a("env", c.env);
    a("lifecycle.postStart", c.postStart);
    a("lifecycle.preStop", c.preStop);
}
const ContainerRest& readRest(const Container& container);

// --- volumes

// A pod's volume and a PersistentVolume can name a disk in these ways. The scheduler looks at them,
// because a node attaches only so many disks, or because a disk takes one writer.
struct DiskSource {
    struct Disk {
        Text id; // It tells one disk of a sort from another, and is empty for the other sorts.
        bool readOnly = false;
    };
    Disk gcePersistentDisk, awsElasticBlockStore, azureDisk, cinder, portworxVolume, iscsi, rbd;
    std::vector<Text> rbdMonitors;
    Text rbdPool;

    bool takesOneWriter() const {
        return !gcePersistentDisk.id.empty() || !awsElasticBlockStore.id.empty() ||
               !iscsi.id.empty() || !rbd.id.empty();
    }
    bool empty() const {
        return !takesOneWriter() && azureDisk.id.empty() && cinder.id.empty() &&
               portworxVolume.id.empty();
    }
};
template <class A>
void fields(A& a, DiskSource& d) {
    a("gcePersistentDisk.pdName", d.gcePersistentDisk.id);
    a("gcePersistentDisk.readOnly", d.gcePersistentDisk.readOnly);
    a("awsElasticBlockStore.volumeID", d.awsElasticBlockStore.id);
    a("azureDisk.diskURI", d.azureDisk.id);
    a("cinder.volumeID", d.cinder.id);
    a("portworxVolume.volumeID", d.portworxVolume.id);
}

// The controller copies these parts whole into the claim that it makes, so they stay JSON.
struct EphemeralVolumeSource {
    base::JsonRef labels, annotations, spec;
};
template <class A>
void fields(A& a, EphemeralVolumeSource& e) {
    a("volumeClaimTemplate.metadata.labels", e.labels);
    a("volumeClaimTemplate.metadata.annotations", e.annotations);
    a("volumeClaimTemplate.spec", e.spec);
}

struct VolumeProjection {
    ConfigReference configMap, secret;
};
template <class A>
void fields(A& a, VolumeProjection& p) {
    a("configMap", p.configMap);
    a("secret", p.secret);
}

struct ClaimVolumeSource {
    Text claimName;
};
template <class A>
void fields(A& a, ClaimVolumeSource& c) {
    a("claimName", c.claimName);
}

struct Volume {
    Text name;
    ConfigReference configMap, secret;
    std::vector<VolumeProjection> projected;
    std::optional<ClaimVolumeSource> persistentVolumeClaim;
    std::optional<EphemeralVolumeSource> ephemeral;
    DiskSource disk;

    // Returns the name of the claim that the volume mounts in this pod, if it mounts one.
    std::optional<Text> claimIn(const Pod& pod) const;
};
template <class A>
void fields(A& a, Volume& v) {
    a("name", v.name);
    a("configMap", v.configMap);
    a("secret.secretName", v.secret.name);
    a("secret.optional", v.secret.optional);
    a("projected.sources", v.projected);
    a("persistentVolumeClaim", v.persistentVolumeClaim);
    a("ephemeral", v.ephemeral);
    fields(a, v.disk);
    // The scheduler looks at these two sorts only where a pod names them itself.
    a("iscsi.iqn", v.disk.iscsi.id);
    a("iscsi.readOnly", v.disk.iscsi.readOnly);
    a("rbd.image", v.disk.rbd.id);
    a("rbd.readOnly", v.disk.rbd.readOnly);
    a("rbd.monitors", v.disk.rbdMonitors);
    a("rbd.pool", v.disk.rbdPool);
}

// --- scheduling

struct PodAffinityTerm {
    std::optional<LabelSelector> labelSelector;
    std::optional<LabelSelector> namespaceSelector;
    std::vector<Text> namespaces;
    Text topologyKey;
    std::vector<Text> matchLabelKeys, mismatchLabelKeys;
};
template <class A>
void fields(A& a, PodAffinityTerm& t) {
    a("labelSelector", t.labelSelector);
    a("namespaceSelector", t.namespaceSelector);
    a("namespaces", t.namespaces);
    a("topologyKey", t.topologyKey);
    a("matchLabelKeys", t.matchLabelKeys);
    a("mismatchLabelKeys", t.mismatchLabelKeys);
}

struct WeightedPodAffinityTerm {
    std::int32_t weight = 0;
    std::optional<PodAffinityTerm> podAffinityTerm;
};
template <class A>
void fields(A& a, WeightedPodAffinityTerm& t) {
    a("weight", t.weight);
    a("podAffinityTerm", t.podAffinityTerm);
}

struct PodAffinity {
    std::vector<PodAffinityTerm> required;
    std::vector<WeightedPodAffinityTerm> preferred;
};
template <class A>
void fields(A& a, PodAffinity& p) {
    a("requiredDuringSchedulingIgnoredDuringExecution", p.required);
    a("preferredDuringSchedulingIgnoredDuringExecution", p.preferred);
}

struct TopologySpreadConstraint {
    std::int32_t maxSkew = 1;
    std::int32_t minDomains = 1;
    Text topologyKey;
    Text whenUnsatisfiable;
    std::optional<LabelSelector> labelSelector;
    std::vector<Text> matchLabelKeys;
    Text nodeAffinityPolicy, nodeTaintsPolicy;
};
template <class A>
void fields(A& a, TopologySpreadConstraint& c) {
    a("maxSkew", c.maxSkew);
    a("minDomains", c.minDomains);
    a("topologyKey", c.topologyKey);
    a("whenUnsatisfiable", c.whenUnsatisfiable);
    a("labelSelector", c.labelSelector);
    a("matchLabelKeys", c.matchLabelKeys);
    a("nodeAffinityPolicy", c.nodeAffinityPolicy);
    a("nodeTaintsPolicy", c.nodeTaintsPolicy);
}

// --- DNS

struct PodDnsConfigOption {
    Text name, value;
};
template <class A>
void fields(A& a, PodDnsConfigOption& o) {
    a("name", o.name);
    a("value", o.value);
}

struct PodDnsConfig {
    std::vector<Text> nameservers, searches;
    std::vector<PodDnsConfigOption> options;
};
template <class A>
void fields(A& a, PodDnsConfig& c) {
    a("nameservers", c.nameservers);
    a("searches", c.searches);
    a("options", c.options);
}

// --- the pod

struct PodSpecRest {
    std::vector<Volume> volumes;
    PodAffinity podAffinity, podAntiAffinity;
    std::vector<TopologySpreadConstraint> topologySpreadConstraints;
    Text preemptionPolicy;
    Text hostname, subdomain;
    Text dnsPolicy;
    std::optional<PodDnsConfig> dnsConfig;
};
template <class A>
void fields(A& a, PodSpecRest& s) {
    a("volumes", s.volumes);
    a("affinity.podAffinity", s.podAffinity);
    a("affinity.podAntiAffinity", s.podAntiAffinity);
    a("topologySpreadConstraints", s.topologySpreadConstraints);
    a("preemptionPolicy", s.preemptionPolicy);
    a("hostname", s.hostname);
    a("subdomain", s.subdomain);
    a("dnsPolicy", s.dnsPolicy);
    a("dnsConfig", s.dnsConfig);
}
const PodSpecRest& readRest(const PodSpec& spec);

} // namespace maqueta::api
