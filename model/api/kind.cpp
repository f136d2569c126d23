#include "api/kind.h"

#include "base/strings.h"

#include <algorithm>
#include <array>

namespace maqueta::api {
namespace {

constexpr std::string_view networkingGroup = "networking.k8s.io";
constexpr std::string_view rbacGroup = "rbac.authorization.k8s.io";
constexpr std::string_view storageGroup = "storage.k8s.io";
constexpr std::string_view admissionGroup = "admissionregistration.k8s.io";

constexpr std::string_view flowControlGroup = "flowcontrol.apiserver.k8s.io";

constexpr Trait statusTrait = Trait::Status;
constexpr Trait generationsTrait = Trait::Generations;
constexpr Trait versionedTrait = Trait::Versioned;
constexpr Trait uncollectedTrait = Trait::Uncollected;

constexpr std::string_view resourceGroup = "resource.k8s.io";

// Nothing of the model owns objects of these kinds.
constexpr KindInfo gatedKind(Feature gate, KindInfo kind) {
    kind.gate = gate;
    kind.traits = kind.traits | uncollectedTrait;
    return kind;
}

// Order of the enum, and so of the versions that brought them; the test checks it.
constexpr std::array<KindInfo, static_cast<std::size_t>(Kind::Count)> kindInfos{{
    {Kind::Other, "", "", "", "", "", true, generationsTrait | versionedTrait},
    {Kind::Namespace, "", "v1", "Namespace", "namespaces", "ns", false, statusTrait},
    {Kind::Node, "", "v1", "Node", "nodes", "no", false, statusTrait},
    {Kind::Pod, "", "v1", "Pod", "pods", "po", true, statusTrait},
    {Kind::ReplicaSet, "apps", "v1", "ReplicaSet", "replicasets", "rs", true,
     statusTrait | generationsTrait, WorkloadInfo{Pods::Replicas}},
    {Kind::Deployment, "apps", "v1", "Deployment", "deployments", "deploy", true,
     statusTrait | generationsTrait,
     WorkloadInfo{.pods = Pods::Replicas, .makes = Kind::ReplicaSet, .rollsOut = true}},
    {Kind::Lease, "coordination.k8s.io", "v1", "Lease", "leases", "", true, versionedTrait},
    {Kind::Event, "", "v1", "Event", "events", "ev", true},
    {Kind::Service, "", "v1", "Service", "services", "svc", true, statusTrait},
    {Kind::EndpointSlice, "discovery.k8s.io", "v1", "EndpointSlice", "endpointslices", "", true,
     generationsTrait},
    {Kind::Endpoints, "", "v1", "Endpoints", "endpoints", "ep", true},
    {Kind::ConfigMap, "", "v1", "ConfigMap", "configmaps", "cm", true},
    {Kind::Secret, "", "v1", "Secret", "secrets", "", true},
    {Kind::ServiceAccount, "", "v1", "ServiceAccount", "serviceaccounts", "sa", true},
    {Kind::PersistentVolume, "", "v1", "PersistentVolume", "persistentvolumes", "pv", false,
     statusTrait},
    {Kind::PersistentVolumeClaim, "", "v1", "PersistentVolumeClaim", "persistentvolumeclaims",
     "pvc", true, statusTrait},
    {Kind::StorageClass, storageGroup, "v1", "StorageClass", "storageclasses", "sc", false},
    {Kind::StatefulSet, "apps", "v1", "StatefulSet", "statefulsets", "sts", true,
     statusTrait | generationsTrait, WorkloadInfo{.pods = Pods::Ordinals, .rollsOut = true}},
    {Kind::DaemonSet, "apps", "v1", "DaemonSet", "daemonsets", "ds", true,
     statusTrait | generationsTrait,
     WorkloadInfo{.pods = Pods::OnePerNode,
                  .rollsOut = true,
                  .wanted = "status.desiredNumberScheduled",
                  .current = "status.currentNumberScheduled",
                  .ready = "status.numberReady",
                  .available = "status.numberAvailable",
                  .updated = "status.updatedNumberScheduled"}},
    {Kind::ReplicationController, "", "v1", "ReplicationController", "replicationcontrollers", "rc",
     true, statusTrait | generationsTrait, WorkloadInfo{Pods::Replicas}},
    {Kind::ControllerRevision, "apps", "v1", "ControllerRevision", "controllerrevisions", "", true},
    {Kind::Job, "batch", "v1", "Job", "jobs", "", true, statusTrait | generationsTrait,
     WorkloadInfo{.pods = Pods::ToCompletion, .wanted = "spec.parallelism"}},
    {Kind::CronJob, "batch", "v1", "CronJob", "cronjobs", "cj", true,
     statusTrait | generationsTrait,
     WorkloadInfo{.pods = Pods::ToCompletion,
                  .makes = Kind::Job,
                  .podTemplate = "spec.jobTemplate.spec.template"}},
    {Kind::HorizontalPodAutoscaler, "autoscaling", "v2", "HorizontalPodAutoscaler",
     "horizontalpodautoscalers", "hpa", true, statusTrait},
    {Kind::PodDisruptionBudget, "policy", "v1", "PodDisruptionBudget", "poddisruptionbudgets",
     "pdb", true, statusTrait | generationsTrait | versionedTrait},
    {Kind::PriorityClass, "scheduling.k8s.io", "v1", "PriorityClass", "priorityclasses", "pc",
     false, generationsTrait},
    {Kind::ResourceQuota, "", "v1", "ResourceQuota", "resourcequotas", "quota", true, statusTrait},
    {Kind::LimitRange, "", "v1", "LimitRange", "limitranges", "limits", true},
    {Kind::NetworkPolicy, networkingGroup, "v1", "NetworkPolicy", "networkpolicies", "netpol", true,
     generationsTrait},
    {Kind::Ingress, networkingGroup, "v1", "Ingress", "ingresses", "ing", true,
     statusTrait | generationsTrait},
    {Kind::IngressClass, networkingGroup, "v1", "IngressClass", "ingressclasses", "", false,
     generationsTrait},
    {Kind::Role, rbacGroup, "v1", "Role", "roles", "", true},
    {Kind::RoleBinding, rbacGroup, "v1", "RoleBinding", "rolebindings", "", true},
    {Kind::ClusterRole, rbacGroup, "v1", "ClusterRole", "clusterroles", "", false},
    {Kind::ClusterRoleBinding, rbacGroup, "v1", "ClusterRoleBinding", "clusterrolebindings", "",
     false},
    {Kind::CustomResourceDefinition, "apiextensions.k8s.io", "v1", "CustomResourceDefinition",
     "customresourcedefinitions", "crd", false, statusTrait | generationsTrait | versionedTrait},
    {Kind::ValidatingWebhookConfiguration, admissionGroup, "v1", "ValidatingWebhookConfiguration",
     "validatingwebhookconfigurations", "", false, generationsTrait | versionedTrait},
    {Kind::MutatingWebhookConfiguration, admissionGroup, "v1", "MutatingWebhookConfiguration",
     "mutatingwebhookconfigurations", "", false, generationsTrait | versionedTrait},
    {Kind::APIService, "apiregistration.k8s.io", "v1", "APIService", "apiservices", "", false,
     statusTrait | versionedTrait},
    {Kind::RuntimeClass, "node.k8s.io", "v1", "RuntimeClass", "runtimeclasses", "", false,
     versionedTrait},
    {Kind::CSIDriver, storageGroup, "v1", "CSIDriver", "csidrivers", "", false, versionedTrait},
    {Kind::CSINode, storageGroup, "v1", "CSINode", "csinodes", "", false, versionedTrait},
    {Kind::PodTemplate, "", "v1", "PodTemplate", "podtemplates", "", true, generationsTrait},
    {Kind::CSIStorageCapacity, storageGroup, "v1", "CSIStorageCapacity", "csistoragecapacities", "",
     true, versionedTrait | uncollectedTrait},
    {Kind::VolumeAttachment, storageGroup, "v1", "VolumeAttachment", "volumeattachments", "", false,
     statusTrait | versionedTrait},
    {Kind::CertificateSigningRequest, "certificates.k8s.io", "v1", "CertificateSigningRequest",
     "certificatesigningrequests", "csr", false, statusTrait | uncollectedTrait},
    {Kind::FlowSchema, flowControlGroup, "v1", "FlowSchema", "flowschemas", "", false,
     statusTrait | generationsTrait | uncollectedTrait},
    {Kind::PriorityLevelConfiguration, flowControlGroup, "v1", "PriorityLevelConfiguration",
     "prioritylevelconfigurations", "", false, statusTrait | generationsTrait | uncollectedTrait},
    {Kind::ValidatingAdmissionPolicy, admissionGroup, "v1", "ValidatingAdmissionPolicy",
     "validatingadmissionpolicies", "", false,
     statusTrait | generationsTrait | versionedTrait | uncollectedTrait},
    {Kind::ValidatingAdmissionPolicyBinding, admissionGroup, "v1",
     "ValidatingAdmissionPolicyBinding", "validatingadmissionpolicybindings", "", false,
     generationsTrait | versionedTrait | uncollectedTrait},
    gatedKind(Feature::MultiCIDRServiceAllocator,
              {Kind::ServiceCIDR, networkingGroup, "v1", "ServiceCIDR", "servicecidrs", "", false,
               statusTrait}),
    gatedKind(Feature::MultiCIDRServiceAllocator,
              {Kind::IPAddress, networkingGroup, "v1", "IPAddress", "ipaddresses", "ip", false}),
    gatedKind(Feature::VolumeAttributesClass,
              {Kind::VolumeAttributesClass, storageGroup, "v1", "VolumeAttributesClass",
               "volumeattributesclasses", "vac", false}),
    gatedKind(Feature::DynamicResourceAllocation,
              {Kind::DeviceClass, resourceGroup, "v1", "DeviceClass", "deviceclasses", "", false,
               generationsTrait}),
    gatedKind(Feature::DynamicResourceAllocation,
              {Kind::ResourceClaim, resourceGroup, "v1", "ResourceClaim", "resourceclaims", "",
               true, statusTrait}),
    gatedKind(Feature::DynamicResourceAllocation,
              {Kind::ResourceClaimTemplate, resourceGroup, "v1", "ResourceClaimTemplate",
               "resourceclaimtemplates", "", true}),
    gatedKind(Feature::DynamicResourceAllocation,
              {Kind::ResourceSlice, resourceGroup, "v1", "ResourceSlice", "resourceslices", "",
               false, generationsTrait}),
    gatedKind(Feature::MutatingAdmissionPolicy,
              {Kind::MutatingAdmissionPolicy, admissionGroup, "v1", "MutatingAdmissionPolicy",
               "mutatingadmissionpolicies", "", false, generationsTrait | versionedTrait}),
    gatedKind(Feature::MutatingAdmissionPolicy,
              {Kind::MutatingAdmissionPolicyBinding, admissionGroup, "v1",
               "MutatingAdmissionPolicyBinding", "mutatingadmissionpolicybindings", "", false,
               generationsTrait | versionedTrait}),
}};

std::string_view groupOf(std::string_view apiVersion) {
    const std::size_t slash = apiVersion.find('/');
    return slash == std::string_view::npos ? std::string_view() : apiVersion.substr(0, slash);
}

} // namespace

std::string KindInfo::podPath(std::string_view field) const {
    return std::string(workload.podTemplate).append(workload ? "." : "").append(field);
}

std::string KindInfo::templatePointer() const {
    return workload ? '/' + base::replaced(workload.podTemplate, ".", "/") : "";
}

std::string KindInfo::apiVersion() const {
    return group.empty() ? std::string(version) : std::string(group).append("/").append(version);
}

std::string KindInfo::qualifiedName() const {
    return group.empty() ? std::string(name) : std::string(name).append(".").append(group);
}

std::string KindInfo::qualifiedPlural() const {
    return group.empty() ? std::string(plural) : std::string(plural).append(".").append(group);
}

const KindInfo& info(Kind kind) {
    return kindInfos[static_cast<std::size_t>(kind)];
}

const KindInfo& info(std::string_view name) {
    const KindInfo* found = base::findBy(kindInfos, &KindInfo::name, name);
    return found ? *found : kindInfos.front();
}

std::vector<Kind> workloadKinds() {
    std::vector<Kind> kinds;
    for (const KindInfo& row : kindInfos)
        if (row.workload) kinds.push_back(row.kind);
    return kinds;
}

std::span<const KindInfo> allKinds() {
    return std::span(kindInfos).subspan(1);
}

std::span<const KindInfo> kindsServedBy(Version version) {
    const auto all = allKinds();
    return {all.begin(), std::ranges::partition_point(
                             all, [&](const KindInfo& kind) { return kind.isServedBy(version); })};
}

Kind findKind(std::string_view apiVersion, std::string_view kind) {
    const std::string_view group = groupOf(apiVersion);
    if (group == "events.k8s.io" && kind == "Event") return Kind::Event; // stored with the others
    for (const KindInfo& k : allKinds())
        if (k.name == kind && k.group == group) return k.kind;
    return Kind::Other;
}

Kind findKindByWord(std::string_view word) {
    const std::string lower = base::lowerCase(word);
    const std::size_t dot = std::min(lower.find('.'), lower.size());
    const std::string_view name = std::string_view(lower).substr(0, dot);
    const std::string_view group = std::string_view(lower).substr(std::min(dot + 1, lower.size()));
    for (const KindInfo& k : allKinds()) {
        const bool short_ = !k.shortName.empty() && name == k.shortName;
        const bool named = short_ || name == k.plural || name == base::lowerCase(k.name);
        if (named && (dot == lower.size() || group == k.group)) return k.kind;
    }
    return Kind::Other;
}

namespace {

base::Text keyIn(Kind kind, std::string_view ns, std::string_view name) {
    // Kubernetes stores nodes and leases under names of their own
    // (kubeapiserver/default_storage_factory_builder.go).
    const std::string_view folder = kind == Kind::Node ? "minions" : info(kind).plural;
    return base::Text::joined({registryPrefix, folder, "/", ns, ns.empty() ? "" : "/", name});
}

} // namespace

base::Text prefixOf(Kind kind, std::string_view ns) {
    return keyIn(kind, ns, {});
}

base::Text keyOf(Kind kind, std::string_view ns, std::string_view name) {
    return keyIn(kind, info(kind).namespaced ? ns : std::string_view(), name);
}

std::string guessPlural(std::string_view kind) {
    std::string plural = base::lowerCase(kind);
    if (plural.ends_with("endpoints")) return plural;
    if (plural.ends_with("s") || plural.ends_with("x") || plural.ends_with("ch") ||
        plural.ends_with("sh"))
        return plural + "es";
    // Kubernetes itself guesses "gatewaies"; the definition then says "gateways".
    const bool vowel = plural.size() > 1 &&
                       std::string_view("aeiou").find(plural.end()[-2]) != std::string_view::npos;
    if (plural.ends_with("y") && !vowel) {
        plural.back() = 'i';
        return plural + "es";
    }
    return plural + "s";
}

base::Text keyOfOther(std::string_view apiVersion, std::string_view kind, std::string_view plural,
                      std::string_view ns, std::string_view name) {
    std::string key(registryPrefix);
    const std::string_view group = groupOf(apiVersion);
    if (!group.empty()) key.append(group).append("/");
    key.append(plural.empty() ? guessPlural(kind) : plural).append("/");
    if (!ns.empty()) key.append(ns).append("/");
    return key.append(name);
}

Kind kindOfKey(std::string_view key) {
    if (!key.starts_with(registryPrefix)) return Kind::Other;
    const std::string_view folder = key.substr(registryPrefix.size());
    const std::string_view plural = folder.substr(0, folder.find('/'));
    if (plural == "minions") return Kind::Node;
    for (const KindInfo& k : allKinds())
        if (k.plural == plural && k.kind != Kind::Node) return k.kind;
    return Kind::Other;
}

base::Text prefixEnd(std::string_view prefix) {
    std::string end(prefix);
    while (!end.empty()) {
        if (static_cast<unsigned char>(end.back()) < 0xff) {
            end.back() = static_cast<char>(static_cast<unsigned char>(end.back()) + 1);
            return end;
        }
        end.pop_back();
    }
    return {};
}

} // namespace maqueta::api
