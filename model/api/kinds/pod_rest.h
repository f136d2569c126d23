// The simulated fields among those that PodSpec and Container keep as JSON: volumes, pod affinity,
// DNS, variables, hooks and probes (staging/src/k8s.io/api/core/v1/types.go). The pods of one
// template share the parsed result.
#pragma once

#include "api/codec/field_list.h"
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
MAQUETA_FIELDS(HttpHeader, name, value)

struct HttpGetAction {
    Text path;
    IntOrString port;
    Text host, scheme;
    std::vector<HttpHeader> httpHeaders;
};
MAQUETA_FIELDS(HttpGetAction, path, port, host, scheme, httpHeaders)

struct TcpSocketAction {
    IntOrString port;
    Text host;
};
MAQUETA_FIELDS(TcpSocketAction, port, host)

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
MAQUETA_FIELDS(Probe, ("exec.command", command), httpGet, tcpSocket, ("grpc.port", grpcPort),
               initialDelaySeconds, timeoutSeconds, periodSeconds, successThreshold,
               failureThreshold, terminationGracePeriodSeconds)
const Probe& readProbe(const base::JsonRef& probe);

struct LifecycleHandler : Handler {
    bool empty() const { return command.empty() && !httpGet && sleepSeconds == 0; }
};
MAQUETA_FIELDS(LifecycleHandler, ("exec.command", command), httpGet,
               ("sleep.seconds", sleepSeconds))

struct KeyToPath {
    Text key, path;
    std::optional<std::int32_t> mode;
};
MAQUETA_FIELDS(KeyToPath, key, path, mode)

// The downward API gives a field of the pod, or a resource of one of its containers.
struct DownwardSource {
    Text fieldPath;
    Text containerName, resource;
    base::Quantity divisor;
};
MAQUETA_FIELDS(DownwardSource, ("fieldRef.fieldPath", fieldPath),
               ("resourceFieldRef.containerName", containerName),
               ("resourceFieldRef.resource", resource), ("resourceFieldRef.divisor", divisor))

// A reference to a ConfigMap or a Secret is absent when its name is empty.
struct ConfigReference {
    Text name;
    Text key; // Only a variable of `env` names a key.
    bool optional = false;
    std::vector<KeyToPath> items; // Volumes only. Empty means every key.
};
MAQUETA_FIELDS(ConfigReference, name, optional)

struct EnvFromSource {
    ConfigReference configMapRef, secretRef;
    Text prefix;
};
MAQUETA_FIELDS(EnvFromSource, configMapRef, secretRef, prefix)

struct EnvVar {
    Text name, value;
    ConfigReference configMapKeyRef, secretKeyRef;
    DownwardSource downward;
};
MAQUETA_FIELDS(EnvVar, name, value, ("valueFrom", downward),
               ("valueFrom.configMapKeyRef", configMapKeyRef),
               ("valueFrom.configMapKeyRef.key", configMapKeyRef.key),
               ("valueFrom.secretKeyRef", secretKeyRef),
               ("valueFrom.secretKeyRef.key", secretKeyRef.key))

struct VolumeMount {
    Text name, mountPath, subPath, subPathExpr;
    bool readOnly = false;
};
MAQUETA_FIELDS(VolumeMount, name, mountPath, subPath, subPathExpr, readOnly)

// A container's own values go before those of its pod.
struct RunAs {
    std::optional<std::int64_t> user, group;
    base::JsonRef nonRoot; // true, false or absent
};
MAQUETA_FIELDS(RunAs, ("runAsUser", user), ("runAsGroup", group), ("runAsNonRoot", nonRoot))

// Its action restarts the container when the exit code is, or is not, among the values.
struct RestartRule {
    Text op;
    std::vector<std::int32_t> values;
};
MAQUETA_FIELDS(RestartRule, ("exitCodes.operator", op), ("exitCodes.values", values))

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
    std::vector<RestartRule> restartPolicyRules;
};
MAQUETA_FIELDS(ContainerRest, command, args, envFrom, env, ("lifecycle.postStart", postStart),
               ("lifecycle.preStop", preStop), workingDir, volumeMounts, ("securityContext", runAs),
               ("securityContext.readOnlyRootFilesystem", readOnlyRootFilesystem),
               ("stdin", opensStdin), stdinOnce, tty, terminationMessagePath,
               terminationMessagePolicy, restartPolicyRules)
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
MAQUETA_FIELDS(DiskSource, ("gcePersistentDisk.pdName", gcePersistentDisk.id),
               gcePersistentDisk.readOnly,
               ("awsElasticBlockStore.volumeID", awsElasticBlockStore.id),
               ("azureDisk.diskURI", azureDisk.id), ("cinder.volumeID", cinder.id),
               ("portworxVolume.volumeID", portworxVolume.id))

// The controller copies these parts whole into the claim that it makes, so they stay JSON.
struct EphemeralVolumeSource {
    base::JsonRef labels, annotations, spec;
};
MAQUETA_FIELDS(EphemeralVolumeSource, ("volumeClaimTemplate.metadata.labels", labels),
               ("volumeClaimTemplate.metadata.annotations", annotations),
               ("volumeClaimTemplate.spec", spec))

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
MAQUETA_FIELDS(VolumeProjection, configMap, configMap.items, secret, secret.items,
               ("downwardAPI.items", downward), ("serviceAccountToken.path", tokenPath),
               ("serviceAccountToken.audience", tokenAudience))

struct EmptyDir {
    Text medium;
    base::Quantity sizeLimit;
};
MAQUETA_FIELDS(EmptyDir, medium, sizeLimit)

struct HostPath {
    Text path, type; // The path is empty for a volume of another sort.
};
MAQUETA_FIELDS(HostPath, path, type)

struct ClaimVolumeSource {
    Text claimName;
    bool readOnly = false;
};
MAQUETA_FIELDS(ClaimVolumeSource, claimName, readOnly)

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
MAQUETA_FIELDS(PodAffinityTerm, labelSelector, namespaceSelector, namespaces, topologyKey,
               matchLabelKeys, mismatchLabelKeys)

struct WeightedPodAffinityTerm {
    std::int32_t weight = 0;
    std::optional<PodAffinityTerm> podAffinityTerm;
};
MAQUETA_FIELDS(WeightedPodAffinityTerm, weight, podAffinityTerm)

struct PodAffinity {
    std::vector<PodAffinityTerm> required;
    std::vector<WeightedPodAffinityTerm> preferred;
};
MAQUETA_FIELDS(PodAffinity, ("requiredDuringSchedulingIgnoredDuringExecution", required),
               ("preferredDuringSchedulingIgnoredDuringExecution", preferred))

struct TopologySpreadConstraint {
    std::int32_t maxSkew = 1;
    std::int32_t minDomains = 1;
    Text topologyKey;
    Text whenUnsatisfiable;
    std::optional<LabelSelector> labelSelector;
    std::vector<Text> matchLabelKeys;
    Text nodeAffinityPolicy, nodeTaintsPolicy;
};
MAQUETA_FIELDS(TopologySpreadConstraint, maxSkew, minDomains, topologyKey, whenUnsatisfiable,
               labelSelector, matchLabelKeys, nodeAffinityPolicy, nodeTaintsPolicy)

// --- DNS

struct PodDnsConfigOption {
    Text name, value;
};
MAQUETA_FIELDS(PodDnsConfigOption, name, value)

struct PodDnsConfig {
    std::vector<Text> nameservers, searches;
    std::vector<PodDnsConfigOption> options;
};
MAQUETA_FIELDS(PodDnsConfig, nameservers, searches, options)

struct HostAlias {
    Text ip;
    std::vector<Text> hostnames;
};
MAQUETA_FIELDS(HostAlias, ip, hostnames)

// The pod is Ready only while its status has this condition, which somebody else writes.
struct PodReadinessGate {
    Text conditionType;
};
MAQUETA_FIELDS(PodReadinessGate, conditionType)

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
MAQUETA_FIELDS(PodSpecRest, volumes, ("affinity.podAffinity", podAffinity),
               ("affinity.podAntiAffinity", podAntiAffinity), topologySpreadConstraints,
               preemptionPolicy, hostname, subdomain, dnsPolicy, dnsConfig, hostAliases,
               ("setHostnameAsFQDN", setHostnameAsFqdn), enableServiceLinks, shareProcessNamespace,
               ("securityContext", runAs), ("securityContext.fsGroup", fsGroup),
               ("securityContext.supplementalGroups", supplementalGroups), ephemeralContainers,
               readinessGates)
const PodSpecRest& readRest(const PodSpec& spec);

// Few pods have ephemeral containers, so the status keeps theirs as JSON.
const sim::Cow<std::vector<ContainerStatus>>& ephemeralStatusesOf(const PodStatus& status);
void setEphemeralStatuses(PodStatus& status, const std::vector<ContainerStatus>& statuses);

} // namespace maqueta::api
