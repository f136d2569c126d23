#include "api/http/discovery_pages.h"

#include "api/http/served_groups.h"
#include "base/sentence.h"
#include "base/strings.h"

#include <algorithm>
#include <set>
#include <span>

namespace maqueta::api::http {
namespace {

using base::Json;

constexpr const char* discoveryVersion = "apidiscovery.k8s.io/v2";
constexpr const char* discoveryType =
    "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";

std::string apiVersionIn(const ServedGroup& group, const ServedVersion& version) {
    return group.name.empty() ? version.version : group.name + "/" + version.version;
}

Json versionPage(Version version) {
    return {{"major", "1"},
            {"minor", std::to_string(version.minor)},
            {"gitVersion", version.release().kubernetes},
            {"gitCommit", "maqueta"},
            {"gitTreeState", "clean"},
            {"buildDate", "1970-01-01T00:00:00Z"},
            {"goVersion", ""},
            {"compiler", ""},
            {"platform", "linux/amd64"}};
}

Json groupPage(const ServedGroup& group, bool alone) {
    Json versions = Json::array();
    for (const ServedVersion& version : group.versions)
        versions.push_back(
            {{"groupVersion", apiVersionIn(group, version)}, {"version", version.version}});
    Json page = {{"name", group.name}, {"preferredVersion", versions[0]}, {"versions", versions}};
    if (alone) {
        page["kind"] = "APIGroup";
        page["apiVersion"] = "v1";
    }
    return page;
}

Json groupsPage(const std::vector<ServedGroup>& groups) {
    Json list = Json::array();
    for (const ServedGroup& group : groups)
        if (!group.name.empty()) list.push_back(groupPage(group, false));
    return {{"kind", "APIGroupList"}, {"apiVersion", "v1"}, {"groups", std::move(list)}};
}

Json resourceJson(const ServedResource& resource) {
    Json json = {{"name", resource.name},
                 {"singularName", resource.singular},
                 {"namespaced", resource.namespaced},
                 {"kind", resource.kind},
                 {"verbs", resource.verbs}};
    if (!resource.group.empty()) json["group"] = resource.group;
    if (!resource.version.empty()) json["version"] = resource.version;
    if (!resource.shortNames.empty()) json["shortNames"] = resource.shortNames;
    if (!resource.categories.empty()) json["categories"] = resource.categories;
    if (!resource.storageHash.empty()) json["storageVersionHash"] = resource.storageHash;
    return json;
}

Json resourcesPage(const ServedGroup& group, const ServedVersion& version) {
    Json page = {{"kind", "APIResourceList"},
                 {"groupVersion", apiVersionIn(group, version)},
                 {"resources", Json::array()}};
    if (!group.name.empty()) page["apiVersion"] = "v1";
    for (const ServedResource& resource : version.resources)
        page["resources"].push_back(resourceJson(resource));
    return page;
}

Json responseKind(const ServedGroup& group, const ServedVersion& version,
                  const ServedResource& resource) {
    const bool other = !resource.version.empty();
    return {{"group", other ? resource.group : group.name},
            {"version", other ? resource.version : version.version},
            {"kind", resource.kind}};
}

Json discoveredResources(const ServedGroup& group, const ServedVersion& version) {
    Json list = Json::array();
    for (const ServedResource& resource : version.resources) {
        const Json kind = responseKind(group, version, resource);
        if (const std::size_t slash = resource.name.find('/'); slash != std::string::npos) {
            // Names are sorted, so a subresource follows its parent.
            list.back()["subresources"].push_back({{"subresource", resource.name.substr(slash + 1)},
                                                   {"responseKind", kind},
                                                   {"verbs", resource.verbs}});
            continue;
        }
        list.push_back({{"resource", resource.name},
                        {"responseKind", kind},
                        {"scope", resource.namespaced ? "Namespaced" : "Cluster"},
                        {"singularResource", resource.singular},
                        {"verbs", resource.verbs}});
        if (!resource.shortNames.empty()) list.back()["shortNames"] = resource.shortNames;
        if (!resource.categories.empty()) list.back()["categories"] = resource.categories;
    }
    return list;
}

Page discoveryList(const std::vector<ServedGroup>& groups, bool core) {
    Json items = Json::array();
    for (const ServedGroup& group : groups) {
        if (group.name.empty() != core) continue;
        Json item = {{"metadata", {{"creationTimestamp", nullptr}}}, {"versions", Json::array()}};
        if (!core) item["metadata"]["name"] = group.name;
        for (const ServedVersion& version : group.versions)
            item["versions"].push_back({{"version", version.version},
                                        {"resources", discoveredResources(group, version)},
                                        {"freshness", "Current"}});
        items.push_back(std::move(item));
    }
    return {{{"kind", "APIGroupDiscoveryList"},
             {"apiVersion", discoveryVersion},
             {"metadata", Json::object()},
             {"items", std::move(items)}},
            discoveryType};
}

Json coreVersions() {
    return {{"kind", "APIVersions"},
            {"versions", {"v1"}},
            {"serverAddressByClientCIDRs", Json::array()}};
}

// A leading slash stands for "poststarthook/".
constexpr std::string_view healthChecks =
    "ping log etcd etcd-readiness informer-sync /start-apiserver-admission-initializer "
    "/generic-apiserver-start-informers /priority-and-fairness-config-consumer "
    "/priority-and-fairness-filter /storage-object-count-tracker-hook "
    "/start-apiextensions-informers /start-apiextensions-controllers /crd-informer-synced "
    "/start-system-namespaces-controller /start-cluster-authentication-info-controller "
    "/start-kube-apiserver-identity-lease-controller "
    "/start-kube-apiserver-identity-lease-garbage-collector "
    "/start-legacy-token-tracking-controller /start-service-ip-repair-controllers "
    "/rbac/bootstrap-roles /scheduling/bootstrap-system-priority-classes "
    "/priority-and-fairness-config-producer /bootstrap-controller /start-kube-aggregator-informers "
    "/apiservice-status-local-available-controller /apiservice-status-remote-available-controller "
    "/apiservice-registration-controller /apiservice-discovery-controller "
    "/kube-apiserver-autoregistration autoregister-completion /apiservice-openapi-controller "
    "/apiservice-openapiv3-controller shutdown";

std::vector<std::string> healthChecksOf(const std::string& page) {
    std::vector<std::string> checks;
    for (const std::string_view word : base::wordsOf(healthChecks)) {
        if (page != "readyz" && base::isListed(word, "etcd-readiness informer-sync shutdown"))
            continue;
        checks.push_back((word[0] == '/' ? "poststarthook" : "") + std::string(word));
    }
    return checks;
}

// apiserver/pkg/server/healthz
std::optional<Page> healthPage(const Url& url, bool etcdAnswers) {
    const auto plain = [](const std::string& text, bool failed) {
        return Page{text, "text/plain; charset=utf-8", failed ? 500 : 200};
    };
    const std::string& page = url.path[0];
    const std::string single = base::joined(std::span(url.path).subspan(1), "/");
    std::set<std::string> excluded;
    for (const auto& [name, value] : url.query)
        if (name == "exclude") excluded.insert(value);

    std::string list;
    bool failed = false;
    for (const std::string& name : healthChecksOf(page)) {
        const bool fails = !etcdAnswers && name.starts_with("etcd");
        if (name == single)
            return plain(fails ? "internal server error: error getting data from etcd: context "
                                 "deadline exceeded\n"
                               : "ok",
                         fails);
        if (excluded.erase(name) > 0) {
            list += "[+]" + name + " excluded: ok\n";
            continue;
        }
        list += fails ? "[-]" + name + " failed: reason withheld\n" : "[+]" + name + " ok\n";
        failed = failed || fails;
    }

    if (!single.empty()) return std::nullopt;
    if (!failed && !url.find("verbose")) return plain("ok", false);
    if (!excluded.empty())
        list += "warn: some health checks cannot be excluded: no matches for \"" +
                base::validUtf8(base::joined(excluded, "\",\"")) + "\"\n";
    return plain(list + page + (failed ? " check failed\n" : " check passed\n"), failed);
}

std::optional<Page> componentPage(const std::string& name, Version version) {
    const auto plain = [&](const std::string& text) {
        return Page{"kube-apiserver " + name + "\n\n" + text, "text/plain; charset=utf-8"};
    };

    if (name == "statusz" && version.has(Feature::ComponentStatusz))
        return plain("Binary version: " + std::string(version.release().kubernetes.substr(1)) +
                     "\nEmulation version: " + version.text() +
                     "\nPaths: /flagz /healthz /livez /readyz /statusz /version\n");
    if (name == "flagz" && version.has(Feature::ComponentFlagz))
        return plain(base::remark(MAQUETA_TEXT("Remarks",
                                               "This list is not simulated. The flags are in "
                                               "/etc/kubernetes/manifests/kube-apiserver.yaml.")));
    return std::nullopt;
}

} // namespace

bool asksForHealth(const Url& url) {
    return !url.path.empty() && base::isListed(url.path[0], "healthz livez readyz");
}

std::optional<Page> discoveryPage(const Url& url, const Accepted& accepted,
                                  const store::Table& definitions, Version release,
                                  bool etcdAnswers) {
    const std::vector<std::string>& path = url.path;
    if (path.empty()) return Page{Json{{"paths", {"/api", "/apis", "/version"}}}};
    const std::string& first = path[0];
    if (first == "version") return Page{versionPage(release)};
    if (asksForHealth(url)) return healthPage(url, etcdAnswers);
    const bool core = first == "api";
    if (!core && first != "apis")
        return path.size() == 1 ? componentPage(first, release) : std::nullopt;
    const std::size_t depth = core ? path.size() + 1 : path.size();
    if (depth > 3) return std::nullopt;
    const std::vector<ServedGroup> groups = servedGroups(definitions, release);
    if (path.size() == 1) {
        if (accepted.form == Accepted::Form::Discovery) return discoveryList(groups, core);
        return Page{core ? coreVersions() : groupsPage(groups)};
    }
    const std::string name = core ? "" : path[1];
    const auto group = std::find_if(groups.begin(), groups.end(),
                                    [&](const ServedGroup& g) { return g.name == name; });
    if (group == groups.end()) return std::nullopt;
    if (depth == 2) return Page{groupPage(*group, true)};
    for (const ServedVersion& version : group->versions)
        if (version.version == path.back()) return Page{resourcesPage(*group, version)};
    return std::nullopt;
}

} // namespace maqueta::api::http
