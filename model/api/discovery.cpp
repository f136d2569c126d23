#include "api/discovery.h"

#include "api/client/client.h"
#include "api/codec/parts.h"
#include "api/custom/definitions.h"
#include "base/strings.h"

#include <algorithm>

#include <string>

namespace maqueta::api {
namespace {

using base::Json;

// Versions that are served beside the one that the kind is stored in.
constexpr std::pair<std::string_view, Kind> alsoServed[] = {
    {"autoscaling/v1", Kind::HorizontalPodAutoscaler}, {"events.k8s.io/v1", Kind::Event}};

// A version that Kubernetes once served (kubernetes.io, Deprecated API Migration Guide).
struct Removed {
    std::string_view apiVersion;
    std::string_view kinds; // with a space around each
    std::string_view since;
    std::string_view instead;
};

constexpr std::string_view appsVersion = "apps/v1";
constexpr std::string_view networkingVersion = "networking.k8s.io/v1";
constexpr std::string_view flowControlVersion = "flowcontrol.apiserver.k8s.io/v1";
constexpr std::string_view podSecurityInstead = "Pod Security Admission";

constexpr Removed removedVersions[] = {
    {"extensions/v1beta1", " DaemonSet Deployment ReplicaSet ", "1.16", appsVersion},
    {"extensions/v1beta1", " NetworkPolicy ", "1.16", networkingVersion},
    {"extensions/v1beta1", " Ingress ", "1.22", networkingVersion},
    {"extensions/v1beta1", " PodSecurityPolicy ", "1.16", podSecurityInstead},
    {"apps/v1beta1", " Deployment ReplicaSet StatefulSet ControllerRevision ", "1.16", appsVersion},
    {"apps/v1beta2", " DaemonSet Deployment ReplicaSet StatefulSet ControllerRevision ", "1.16",
     appsVersion},
    {"admissionregistration.k8s.io/v1beta1",
     " MutatingWebhookConfiguration ValidatingWebhookConfiguration ", "1.22",
     "admissionregistration.k8s.io/v1"},
    {"apiextensions.k8s.io/v1beta1", " CustomResourceDefinition ", "1.22",
     "apiextensions.k8s.io/v1"},
    {"apiregistration.k8s.io/v1beta1", " APIService ", "1.22", "apiregistration.k8s.io/v1"},
    {"authentication.k8s.io/v1beta1", " TokenReview ", "1.22", "authentication.k8s.io/v1"},
    {"authorization.k8s.io/v1beta1",
     " LocalSubjectAccessReview SelfSubjectAccessReview SelfSubjectRulesReview "
     "SubjectAccessReview ",
     "1.22", "authorization.k8s.io/v1"},
    {"autoscaling/v2beta1", " HorizontalPodAutoscaler ", "1.25", "autoscaling/v2"},
    {"autoscaling/v2beta2", " HorizontalPodAutoscaler ", "1.26", "autoscaling/v2"},
    {"batch/v1beta1", " CronJob ", "1.25", "batch/v1"},
    {"certificates.k8s.io/v1beta1", " CertificateSigningRequest ", "1.22",
     "certificates.k8s.io/v1"},
    {"coordination.k8s.io/v1beta1", " Lease ", "1.22", "coordination.k8s.io/v1"},
    {"discovery.k8s.io/v1beta1", " EndpointSlice ", "1.25", "discovery.k8s.io/v1"},
    {"events.k8s.io/v1beta1", " Event ", "1.25", "events.k8s.io/v1"},
    {"flowcontrol.apiserver.k8s.io/v1beta1", " FlowSchema PriorityLevelConfiguration ", "1.26",
     flowControlVersion},
    {"flowcontrol.apiserver.k8s.io/v1beta2", " FlowSchema PriorityLevelConfiguration ", "1.29",
     flowControlVersion},
    {"flowcontrol.apiserver.k8s.io/v1beta3", " FlowSchema PriorityLevelConfiguration ", "1.32",
     flowControlVersion},
    {"networking.k8s.io/v1beta1", " Ingress IngressClass ", "1.22", networkingVersion},
    {"node.k8s.io/v1beta1", " RuntimeClass ", "1.25", "node.k8s.io/v1"},
    {"policy/v1beta1", " PodDisruptionBudget ", "1.25", "policy/v1"},
    {"policy/v1beta1", " PodSecurityPolicy ", "1.25", podSecurityInstead},
    {"rbac.authorization.k8s.io/v1beta1", " ClusterRole ClusterRoleBinding Role RoleBinding ",
     "1.22", "rbac.authorization.k8s.io/v1"},
    {"scheduling.k8s.io/v1beta1", " PriorityClass ", "1.22", "scheduling.k8s.io/v1"},
    {"storage.k8s.io/v1beta1", " CSIDriver CSINode StorageClass VolumeAttachment ", "1.22",
     "storage.k8s.io/v1"},
    {"storage.k8s.io/v1beta1", " CSIStorageCapacity ", "1.27", "storage.k8s.io/v1"},
};

constexpr std::pair<std::string_view, std::string_view> neverStored[] = {
    {"v1", " Binding ComponentStatus "},
    {"authentication.k8s.io/v1", " SelfSubjectReview TokenReview "},
    {"authorization.k8s.io/v1", " LocalSubjectAccessReview SelfSubjectAccessReview "
                                "SelfSubjectRulesReview SubjectAccessReview "}};

bool isListed(std::string_view kinds, std::string_view kind) {
    return base::contains(kinds, " " + std::string(kind) + " ");
}

const Removed* findRemoved(std::string_view apiVersion, std::string_view kind) {
    for (const Removed& one : removedVersions)
        if (one.apiVersion == apiVersion && isListed(one.kinds, kind)) return &one;
    return nullptr;
}

// The built-in kind of that name, however it is written and wherever it is.
const KindInfo* namesake(std::string_view kind) {
    const std::string wanted = base::lowerCase(kind);
    for (const KindInfo& k : allKinds())
        if (base::lowerCase(k.name) == wanted) return &k;
    return nullptr;
}

} // namespace

Kind servedKind(std::string_view apiVersion, std::string_view kind) {
    const Kind found = findKind(apiVersion, kind);
    if (found == Kind::Other || apiVersion == info(found).apiVersion()) return found;
    for (const auto& [version, also] : alsoServed)
        if (also == found && version == apiVersion) return found;
    return Kind::Other;
}

std::vector<std::string> servedVersions(Kind kind) {
    std::vector<std::string> all{info(kind).apiVersion()};
    for (const auto& [version, also] : alsoServed)
        if (also == kind) all.emplace_back(version);
    return all;
}

std::vector<std::string_view> removedApiVersions() {
    std::vector<std::string_view> all;
    for (const Removed& one : removedVersions) all.push_back(one.apiVersion);
    return all;
}

bool CustomKind::serves(std::string_view apiVersion, std::string_view name) const {
    return name == kind && std::any_of(versions.begin(), versions.end(), [&](const auto& version) {
               return apiVersion == group + "/" + version;
           });
}

std::optional<CustomKind> definedBy(const Json& definition) {
    if (custom::hasCondition(definition, "Established", "False")) return std::nullopt;
    const Json& spec = codec::at(definition, "spec");
    const Json& names = codec::at(spec, "names");
    CustomKind custom;
    custom.group = codec::textAt(spec, "group").str();
    custom.kind = codec::textAt(names, "kind").str();
    custom.plural = codec::textAt(names, "plural").str();
    custom.namespaced = codec::textAt(spec, "scope") != "Cluster";
    const Json& versions = codec::at(spec, "versions");
    if (versions.is_array())
        for (const Json& version : versions)
            if (codec::flagAt(version, "served"))
                custom.versions.push_back(codec::textAt(version, "name").str());
    if (custom.group.empty() || custom.kind.empty() || custom.plural.empty()) return std::nullopt;
    return custom;
}

std::optional<CustomKind> definedBy(const Object& definition) {
    auto custom = definition.rest ? definedBy(definition.rest->value) : std::nullopt;
    if (custom) custom->terminating = definition.meta.terminating();
    return custom;
}

std::optional<CustomKind> findDefinition(const store::Table& table, std::string_view apiVersion,
                                         std::string_view kind) {
    const std::string_view group = apiVersion.substr(0, apiVersion.find('/'));
    std::optional<CustomKind> found;
    forEach(table, Kind::CustomResourceDefinition, {}, [&](const Versioned& definition) {
        if (found) return;
        std::optional<CustomKind> custom = definedBy(*definition.object);
        if (custom && custom->group == group && custom->kind == kind) found = std::move(custom);
    });
    return found;
}

std::optional<CustomKind> findCustomKind(const store::Table& table, std::string_view apiVersion,
                                         std::string_view kind) {
    std::optional<CustomKind> found = findDefinition(table, apiVersion, kind);
    return found && found->serves(apiVersion, kind) ? found : std::nullopt;
}

const Json* findCustomSpec(const store::Table& table, std::string_view apiVersion,
                           std::string_view kind) {
    const Json* found = nullptr;
    forEach(table, Kind::CustomResourceDefinition, {}, [&](const Versioned& definition) {
        const auto custom = found ? std::nullopt : definedBy(*definition.object);
        if (custom && custom->serves(apiVersion, kind))
            found = &codec::at(definition->rest->value, "spec");
    });
    return found;
}

std::string noMatches(std::string_view apiVersion, std::string_view kind) {
    std::string text = "no matches for kind \"" + std::string(kind) + "\" in version \"" +
                       std::string(apiVersion) + "\"; ensure CRDs are installed first";
    if (const Removed* old = findRemoved(apiVersion, kind))
        return text.append(" (not served since Kubernetes ")
            .append(old->since)
            .append(": use ")
            .append(old->instead)
            .append(")");
    if (const auto gate = info(servedKind(apiVersion, kind)).gate)
        return text + " (" + adviceToChoose(firstWith(*gate)).text() + ")";
    if (const KindInfo* meant = namesake(kind))
        text += " (there is kind \"" + std::string(meant->name) + "\" in version \"" +
                meant->apiVersion() + "\")";
    return text;
}

bool mayBeCustom(std::string_view apiVersion, std::string_view kind) {
    return kindOfKey(keyOfOther(apiVersion, kind, {}, {}, {})) == Kind::Other;
}

Failure unknownKind(std::string_view apiVersion, std::string_view kind) {
    for (const auto& [version, kinds] : neverStored)
        if (version == apiVersion && isListed(kinds, kind))
            return {405,
                    "MethodNotAllowed",
                    "the server does not allow this method on the requested resource",
                    {}};
    return {404, "NotFound", noMatches(apiVersion, kind), {}};
}

} // namespace maqueta::api
