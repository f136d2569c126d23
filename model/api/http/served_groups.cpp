#include "api/http/served_groups.h"

#include "api/codec/parts.h"
#include "api/custom/definitions.h"
#include "api/custom/versions.h"
#include "api/discovery.h"
#include "api/kind.h"
#include "api/walk.h"
#include "base/bytes/base64.h"
#include "base/bytes/digest.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::api::http {
namespace {

using Names = std::vector<std::string>;

// In the order of Kubernetes' own list of groups (pkg/controlplane/apiserver, APIServices'
// priorities).
constexpr std::string_view groupOrder[] = {"",
                                           "apiregistration.k8s.io",
                                           "apps",
                                           "events.k8s.io",
                                           "authentication.k8s.io",
                                           "authorization.k8s.io",
                                           "autoscaling",
                                           "batch",
                                           "certificates.k8s.io",
                                           "networking.k8s.io",
                                           "policy",
                                           "rbac.authorization.k8s.io",
                                           "storage.k8s.io",
                                           "admissionregistration.k8s.io",
                                           "apiextensions.k8s.io",
                                           "scheduling.k8s.io",
                                           "coordination.k8s.io",
                                           "node.k8s.io",
                                           "discovery.k8s.io",
                                           "resource.k8s.io",
                                           "flowcontrol.apiserver.k8s.io",
                                           "metrics.k8s.io"};

// What is served besides the objects of the model's kinds. `verbs` are separated by spaces; a
// subresource follows its parent by name.
struct Extra {
    std::string_view group;
    std::string_view version;
    std::string_view name;
    std::string_view kind;
    bool namespaced;
    std::string_view verbs;
    std::string_view objectGroup = {};
    std::string_view objectVersion = {};
};
constexpr std::string_view proxyVerbs = "create delete get patch update";
constexpr std::string_view changeVerbs = "get patch update";
constexpr Extra extras[] = {
    {"", "v1", "bindings", "Binding", true, "create"},
    {"", "v1", "componentstatuses", "ComponentStatus", false, "get list"},
    {"", "v1", "namespaces/finalize", "Namespace", false, "update"},
    {"", "v1", "nodes/proxy", "NodeProxyOptions", false, proxyVerbs},
    {"", "v1", "pods/attach", "PodAttachOptions", true, "create get"},
    {"", "v1", "pods/binding", "Binding", true, "create"},
    {"", "v1", "pods/ephemeralcontainers", "Pod", true, changeVerbs},
    {"", "v1", "pods/eviction", "Eviction", true, "create", "policy", "v1"},
    {"", "v1", "pods/exec", "PodExecOptions", true, "create get"},
    {"", "v1", "pods/log", "Pod", true, "get"},
    {"", "v1", "pods/portforward", "PodPortForwardOptions", true, "create get"},
    {"", "v1", "pods/proxy", "PodProxyOptions", true, proxyVerbs},
    {"", "v1", "pods/resize", "Pod", true, changeVerbs},
    {"", "v1", "serviceaccounts/token", "TokenRequest", true, "create", "authentication.k8s.io",
     "v1"},
    {"", "v1", "services/proxy", "ServiceProxyOptions", true, proxyVerbs},
    {"certificates.k8s.io", "v1", "certificatesigningrequests/approval",
     "CertificateSigningRequest", false, changeVerbs},
    {"authentication.k8s.io", "v1", "selfsubjectreviews", "SelfSubjectReview", false, "create"},
    {"authentication.k8s.io", "v1", "tokenreviews", "TokenReview", false, "create"},
    {"authorization.k8s.io", "v1", "localsubjectaccessreviews", "LocalSubjectAccessReview", true,
     "create"},
    {"authorization.k8s.io", "v1", "selfsubjectaccessreviews", "SelfSubjectAccessReview", false,
     "create"},
    {"authorization.k8s.io", "v1", "selfsubjectrulesreviews", "SelfSubjectRulesReview", false,
     "create"},
    {"authorization.k8s.io", "v1", "subjectaccessreviews", "SubjectAccessReview", false, "create"},
    {"metrics.k8s.io", "v1beta1", "nodes", "NodeMetrics", false, "get list"},
    {"metrics.k8s.io", "v1beta1", "pods", "PodMetrics", true, "get list"},
};

Names wordsOf(std::string_view text) {
    const auto words = base::wordsOf(text);
    return {words.begin(), words.end()};
}

Names usualVerbs(bool collections) {
    return wordsOf(collections ? "create delete deletecollection get list patch update watch"
                               : "create delete get list patch update watch");
}

// apiserver/pkg/endpoints/discovery/storageversionhash.go
std::string storageHash(const std::string& groupAndVersion, std::string_view kind) {
    const std::string text = std::string(groupAndVersion).append("/").append(kind);
    return base::encodeBase64(base::sha256(text).substr(0, 8));
}

Names categoriesOf(const KindInfo& kind) {
    if (kind.hasPods()) return {"all"};
    switch (kind.kind) {
    case Kind::Service:
    case Kind::HorizontalPodAutoscaler: return {"all"};
    case Kind::APIService:
    case Kind::CustomResourceDefinition:
    case Kind::MutatingWebhookConfiguration:
    case Kind::ValidatingWebhookConfiguration:
    case Kind::MutatingAdmissionPolicy:
    case Kind::MutatingAdmissionPolicyBinding:
    case Kind::ValidatingAdmissionPolicy:
    case Kind::ValidatingAdmissionPolicyBinding: return {"api-extensions"};
    default: return {};
    }
}

Names shortNamesOf(const KindInfo& kind) {
    if (kind.kind == Kind::CustomResourceDefinition) return {"crd", "crds"};
    return kind.shortName.empty() ? Names() : Names{std::string(kind.shortName)};
}

class Collector {
public:
    void add(std::string_view group, std::string_view version, ServedResource resource) {
        auto& versions = groupNamed(group).versions;
        auto at = std::find_if(versions.begin(), versions.end(),
                               [&](const ServedVersion& v) { return v.version == version; });
        if (at == versions.end()) {
            versions.push_back({std::string(version), {}});
            at = versions.end() - 1;
        }
        at->resources.push_back(std::move(resource));
    }

    void addKind(const KindInfo& kind, std::string_view group, std::string_view version) {
        ServedResource resource;
        resource.name = kind.plural;
        resource.singular = base::lowerCase(kind.name);
        resource.kind = kind.name;
        resource.namespaced = kind.namespaced;
        resource.verbs = usualVerbs(kind.kind != Kind::Namespace);
        resource.shortNames = shortNamesOf(kind);
        resource.categories = categoriesOf(kind);
        resource.storageHash =
            storageHash(std::string(kind.group).append("/").append(kind.version), kind.name);
        const ServedResource whole = resource;
        add(group, version, std::move(resource));
        if (kind.has(Trait::Status)) add(group, version, statusOf(whole));
        if (kind.workload.scales()) add(group, version, scaleResourceOf(whole));
    }

    void addCustom(const base::Json& definition) {
        const auto custom = definedBy(definition);
        if (!custom) return;
        const bool terminating = custom::hasCondition(definition, "Terminating", "True");
        const base::Json& spec = codec::at(definition, "spec");
        const base::Json& names = custom::hasCondition(definition, "NamesAccepted", "False")
                                      ? codec::at(definition, "status", "acceptedNames")
                                      : codec::at(spec, "names");
        ServedResource resource;
        resource.name = custom->plural;
        resource.singular = codec::textAt(names, "singular").str();
        if (resource.singular.empty()) resource.singular = base::lowerCase(custom->kind);
        resource.kind = custom->kind;
        resource.namespaced = custom->namespaced;
        resource.verbs =
            wordsOf(terminating ? "delete deletecollection get list watch"
                                : "delete deletecollection get list patch create update watch");
        resource.storageHash = storageHash(custom::storageVersionOf(spec), custom->kind);
        for (const base::Text& name : codec::textsAt(names, "shortNames"))
            resource.shortNames.push_back(name.str());
        for (const base::Text& name : codec::textsAt(names, "categories"))
            resource.categories.push_back(name.str());
        for (const std::string& name : custom->versions) {
            const base::Json& version = custom::versionIn(spec, name);
            add(custom->group, name, resource);
            if (custom::hasSubresource(version, Subresource::Status))
                add(custom->group, name, statusOf(resource));
            if (custom::hasSubresource(version, Subresource::Scale))
                add(custom->group, name, scaleResourceOf(resource));
        }
        auto& versions = groupNamed(custom->group).versions;
        std::stable_sort(versions.begin(), versions.end(), [](const auto& a, const auto& b) {
            return custom::isPreferred(a.version, b.version);
        });
    }

    // Custom resources keep the order in which they were added, as on a real server.
    void sortByName() {
        for (ServedGroup& group : groups_)
            for (ServedVersion& version : group.versions)
                std::stable_sort(version.resources.begin(), version.resources.end(),
                                 [](const auto& a, const auto& b) { return a.name < b.name; });
    }

    std::vector<ServedGroup> take() {
        std::erase_if(groups_, [](const ServedGroup& group) { return group.versions.empty(); });
        return std::move(groups_);
    }

    ServedGroup& groupNamed(std::string_view name) {
        for (ServedGroup& group : groups_)
            if (group.name == name) return group;
        groups_.push_back({std::string(name), {}});
        return groups_.back();
    }

private:
    static ServedResource statusOf(const ServedResource& whole) {
        ServedResource status;
        status.name = whole.name + "/status";
        status.kind = whole.kind;
        status.namespaced = whole.namespaced;
        status.verbs = wordsOf(changeVerbs);
        return status;
    }

    static ServedResource scaleResourceOf(const ServedResource& whole) {
        ServedResource scale = statusOf(whole);
        scale.name = whole.name + "/scale";
        scale.kind = "Scale";
        scale.group = "autoscaling";
        scale.version = "v1";
        return scale;
    }

    std::vector<ServedGroup> groups_;
};

} // namespace

std::vector<ServedGroup> servedGroups(const store::Table& definitions, Version release) {
    Collector all;
    for (const std::string_view group : groupOrder) all.groupNamed(group);
    for (const KindInfo& kind : kindsServedBy(release)) {
        if (kind.kind == Kind::Other) continue;
        all.addKind(kind, kind.group, kind.version);
        if (kind.kind == Kind::Event) all.addKind(kind, "events.k8s.io", "v1");
        if (kind.kind == Kind::HorizontalPodAutoscaler) all.addKind(kind, kind.group, "v1");
    }
    for (const Extra& extra : extras) {
        if (extra.name == "pods/resize" && !release.has(Feature::InPlacePodVerticalScaling))
            continue;
        ServedResource resource;
        resource.name = extra.name;
        const bool whole = !base::contains(extra.name, '/');
        if (whole && extra.group != "metrics.k8s.io")
            resource.singular = base::lowerCase(extra.kind);
        resource.kind = extra.kind;
        resource.namespaced = extra.namespaced;
        resource.verbs = wordsOf(extra.verbs);
        resource.group = extra.objectGroup;
        resource.version = extra.objectVersion;
        if (extra.name == "componentstatuses") resource.shortNames = {"cs"};
        all.add(extra.group, extra.version, std::move(resource));
    }
    all.sortByName();
    forEach(definitions, Kind::CustomResourceDefinition, {}, [&](const Versioned& definition) {
        if (definition->rest) all.addCustom(definition->rest->value);
    });
    return all.take();
}

} // namespace maqueta::api::http
