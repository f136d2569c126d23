// The simulated fields among those that PodSpec and Container keep as JSON: volumes, pod affinity,
// DNS, variables, hooks and probes (staging/src/k8s.io/api/core/v1/types.go). The pods of one
// template share the parsed result.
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

struct HttpHeader {
    Text name, value;
};
template <class A>
void fields(A& a, HttpHeader& h) {
    a("name", h.name);
    a("value", h.value);
}

struct HttpGetAction {
    Text path;
    IntOrString port;
    Text host, scheme;
    std::vector<HttpHeader> httpHeaders;
};
template <class A>
void fields(A& a, HttpGetAction& h) {
    a("path", h.path);
    a("port", h.port);
    a("host", h.host);
    a("scheme", h.scheme);
    a("httpHeaders", h.httpHeaders);
}

struct TcpSocketAction {
    IntOrString port;
    Text host;
};
template <class A>
void fields(A& a, TcpSocketAction& t) {
    a("port", t.port);
    a("host", t.host);
}

// The action of a probe or a hook; only one is set.
struct Handler {
    std::vector<Text> command;
    std::optional<HttpGetAction> httpGet;
    std::optional<TcpSocketAction> tcpSocket; // Only a probe can open a socket.
    std::int64_t sleepSeconds = 0;            // Only a hook can sleep.
};

// The defaults are those of pkg/apis/core/v1/defaults.go.
struct Probe : Handler {
    std::int32_t grpcPort = 0;
    std::int32_t initialDelaySeconds = 0;
    std::int32_t timeoutSeconds = 1;
    std::int32_t periodSeconds = 10;
    std::int32_t successThreshold = 1;
    std::int32_t failureThreshold = 3;
    std::optional<std::int64_t> terminationGracePeriodSeconds;
};
template <class A>
void fields(A& a, Probe& p) {
    a("exec.command", p.command);
    a("httpGet", p.httpGet);
    a("tcpSocket", p.tcpSocket);
    a("grpc.port", p.grpcPort);
    a("initialDelaySeconds", p.initialDelaySeconds);
    a("timeoutSeconds", p.timeoutSeconds);
    a("periodSeconds", p.periodSeconds);
    a("successThreshold", p.successThreshold);
    a("failureThreshold", p.failureThreshold);
    a("terminationGracePeriodSeconds", p.terminationGracePeriodSeconds);
}
const Probe& readProbe(const base::JsonRef& probe);

struct LifecycleHandler : Handler {
    bool empty() const { return command.empty() && !httpGet && sleepSeconds == 0; }
};
template <class A>
void fields(A& a, LifecycleHandler& h) {
    a("exec.command", h.command);
    a("httpGet", h.httpGet);
    a("sleep.seconds", h.sleepSeconds);
}

struct KeyToPath {
    Text key, path;
    std::optional<std::int32_t> mode;
};
template <class A>
void fields(A& a, KeyToPath& k) {
    a("key", k.key);
    a("path", k.path);
    a("mode", k.mode);
}

// The downward API gives a field of the pod, or a resource of one of its containers.
struct DownwardSource {
    Text fieldPath;
    Text containerName, resource;
    base::Quantity divisor;
};
template <class A>
void fields(A& a, DownwardSource& d) {
    a("fieldRef.fieldPath", d.fieldPath);
    a("resourceFieldRef.containerName", d.containerName);
    a("resourceFieldRef.resource", d.resource);
    a("resourceFieldRef.divisor", d.divisor);
}

// A reference to a ConfigMap or a Secret is absent when its name is empty.
struct ConfigReference {
    Text name;
    Text key; // Only a variable of `env` names a key.
    bool optional = false;
    std::vector<KeyToPath> items; // Volumes only. Empty means every key.
};
template <class A>
void fields(A& a, ConfigReference& r) {
    a("name", r.name);
    a("optional", r.optional);
}

struct EnvFromSource {
    ConfigReference configMapRef, secretRef;
    Text prefix;
};
template <class A>
void fields(A& a, EnvFromSource& e) {
    a("configMapRef", e.configMapRef);
    a("secretRef", e.secretRef);
    a("prefix", e.prefix);
}

struct EnvVar {
    Text name, value;
    ConfigReference configMapKeyRef, secretKeyRef;
    DownwardSource downward;
};
template <class A>
void fields(A& a, EnvVar& e) {
    a("name", e.name);
    a("value", e.value);
    a("valueFrom", e.downward);
    a("valueFrom.configMapKeyRef", e.configMapKeyRef);
    a("valueFrom.configMapKeyRef.key", e.configMapKeyRef.key);
    a("valueFrom.secretKeyRef", e.secretKeyRef);
    a("valueFrom.secretKeyRef.key", e.secretKeyRef.key);
}

struct VolumeMount {
    Text name, mountPath, subPath, subPathExpr;
    bool readOnly = false;
};
template <class A>
void fields(A& a, VolumeMount& m) {
    a("name", m.name);
    a("mountPath", m.mountPath);
    a("subPath", m.subPath);
    a("subPathExpr", m.subPathExpr);
    a("readOnly", m.readOnly);
}

// A container's own values go before those of its pod.
struct RunAs {
    std::optional<std::int64_t> user, group;
    base::JsonRef nonRoot; // true, false or absent
};
template <class A>
void fields(A& a, RunAs& r) {
    a("runAsUser", r.user);
    a("runAsGroup", r.group);
    a("runAsNonRoot", r.nonRoot);
}

struct ContainerRest {
    std::vector<Text> command, args;
    Text workingDir;
    std::vector<EnvFromSource> envFrom;
    std::vector<EnvVar> env;
    std::vector<VolumeMount> volumeMounts;
    LifecycleHandler postStart, preStop;
    RunAs runAs;
    bool readOnlyRootFilesystem = false;
    bool opensStdin = false, stdinOnce = false, tty = false;
    Text terminationMessagePath, terminationMessagePolicy;
};
template <class A>
void fields(A& a, ContainerRest& c) {
    a("command", c.command);
    a("args", c.args);
    a("envFrom", c.envFrom);
    a("env", c.env);
    a("lifecycle.postStart", c.postStart);
    a("lifecycle.preStop", c.preStop);
    a("workingDir", c.workingDir);
    a("volumeMounts", c.volumeMounts);
    a("securityContext", c.runAs);
    a("securityContext.readOnlyRootFilesystem", c.readOnlyRootFilesystem);
    a("stdin", c.opensStdin);
    a("stdinOnce", c.stdinOnce);
    a("tty", c.tty);
    a("terminationMessagePath", c.terminationMessagePath);
    a("terminationMessagePolicy", c.terminationMessagePolicy);
}
const ContainerRest& readRest(const Container& container);

struct EphemeralContainer : Container {
    Text targetContainerName;
};
template <class A>
void fields(A& a, EphemeralContainer& c) {
    a("name", c.name);
    a("image", c.image);
    a("imagePullPolicy", c.imagePullPolicy);
    a("targetContainerName", c.targetContainerName);
    a.rest("", c.rest);
}

// --- volumes

// The disks that a pod's volume or a PersistentVolume can name. The scheduler needs them, because a
// node attaches a limited number of disks and some disks allow only one writer.
struct DiskSource {
    struct Disk {
        Text id; // Unique within its disk type; empty if the type is unused.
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

struct DownwardFile : DownwardSource {
    Text path;
    std::optional<std::int32_t> mode;
};
template <class A>
void fields(A& a, DownwardFile& f) {
    fields(a, static_cast<DownwardSource&>(f));
    a("path", f.path);
    a("mode", f.mode);
}

// Sources that the kubelet turns into files.
struct VolumeProjection {
    ConfigReference configMap, secret;
    std::vector<DownwardFile> downward;
    Text tokenPath, tokenAudience;
};
template <class A>
void fields(A& a, VolumeProjection& p) {
    a("configMap", p.configMap);
    a("configMap.items", p.configMap.items);
    a("secret", p.secret);
    a("secret.items", p.secret.items);
    a("downwardAPI.items", p.downward);
    a("serviceAccountToken.path", p.tokenPath);
    a("serviceAccountToken.audience", p.tokenAudience);
}

struct EmptyDir {
    Text medium;
    base::Quantity sizeLimit;
};
template <class A>
void fields(A& a, EmptyDir& e) {
    a("medium", e.medium);
    a("sizeLimit", e.sizeLimit);
}

struct HostPath {
    Text path, type; // The path is empty for a volume of another sort.
};
template <class A>
void fields(A& a, HostPath& h) {
    a("path", h.path);
    a("type", h.type);
}

struct ClaimVolumeSource {
    Text claimName;
    bool readOnly = false;
};
template <class A>
void fields(A& a, ClaimVolumeSource& c) {
    a("claimName", c.claimName);
    a("readOnly", c.readOnly);
}

struct Volume : VolumeProjection {
    Text name;
    std::vector<VolumeProjection> projected;
    std::int32_t defaultMode = 0644;
    std::optional<EmptyDir> emptyDir;
    HostPath hostPath;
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
    a("configMap.items", v.configMap.items);
    a("secret.items", v.secret.items);
    a("downwardAPI.items", v.downward);
    a("projected.sources", v.projected);
    for (const char* mode : {"configMap.defaultMode", "secret.defaultMode",
                             "downwardAPI.defaultMode", "projected.defaultMode"})
        a(mode, v.defaultMode);
    a("emptyDir", v.emptyDir);
    a("hostPath", v.hostPath);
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

struct HostAlias {
    Text ip;
    std::vector<Text> hostnames;
};
template <class A>
void fields(A& a, HostAlias& h) {
    a("ip", h.ip);
    a("hostnames", h.hostnames);
}

// The pod is Ready only while its status has this condition, which somebody else writes.
struct PodReadinessGate {
    Text conditionType;
};
template <class A>
void fields(A& a, PodReadinessGate& g) {
    a("conditionType", g.conditionType);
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
    std::vector<HostAlias> hostAliases;
    bool setHostnameAsFqdn = false;
    bool enableServiceLinks = true;
    bool shareProcessNamespace = false;
    RunAs runAs;
    std::optional<std::int64_t> fsGroup;
    std::vector<std::int64_t> supplementalGroups;
    std::vector<EphemeralContainer> ephemeralContainers;
    std::vector<PodReadinessGate> readinessGates;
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
    a("hostAliases", s.hostAliases);
    a("setHostnameAsFQDN", s.setHostnameAsFqdn);
    a("enableServiceLinks", s.enableServiceLinks);
    a("shareProcessNamespace", s.shareProcessNamespace);
    a("securityContext", s.runAs);
    a("securityContext.fsGroup", s.fsGroup);
    a("securityContext.supplementalGroups", s.supplementalGroups);
    a("ephemeralContainers", s.ephemeralContainers);
    a("readinessGates", s.readinessGates);
}
const PodSpecRest& readRest(const PodSpec& spec);

// Few pods have ephemeral containers, so the status keeps theirs as JSON.
const sim::Cow<std::vector<ContainerStatus>>& ephemeralStatusesOf(const PodStatus& status);
void setEphemeralStatuses(PodStatus& status, const std::vector<ContainerStatus>& statuses);

} // namespace maqueta::api
