#include "app/input/side_folders.h"

#include "api/view/manifests.h"
#include "app/input/missing_charts.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::app {
namespace {

using Folder = std::filesystem::path;

// A repository may bring what its cluster needs, such as an ingress controller. Returns the name of
// the add-on that a workload belongs to, or nothing.
std::string addOnOf(const api::ObjectId& workload) {
    if (base::isListed(workload.ns,
                       "argocd cert-manager external-secrets flux-system ingress-nginx "
                       "istio-system jenkins kube-system kubernetes-dashboard local-path-storage "
                       "metallb-system sealed-secrets sonarqube traefik"))
        return workload.ns;

    // A chart gets its namespace only when it is installed.
    const std::string own = base::replaced(workload.name, "release-name-", "") + '-';
    for (const std::string name :
         {"cert-manager", "ingress-nginx", "istiod", "keda", "metrics-server"})
        if (own.starts_with(name + '-')) return name;
    return {};
}

// By namespace. The application's own workloads give an empty name.
std::set<std::pair<std::string, std::string>> addOnsIn(const ManifestSource& source) {
    std::set<std::pair<std::string, std::string>> names;
    for (const manifest::ManifestObject& object : source.objects)
        if (const api::ObjectId id = api::idOf(object.json); api::info(id.kind).hasPods())
            names.emplace(id.ns, addOnOf(id));
    return names;
}

// A source without workloads goes by its namespace.
std::string addOnOf(const ManifestSource& source) {
    if (hasOwnWorkload(source)) return {};
    if (onlyWrapsTool(source.objects)) return source.folder.filename().string();

    const auto names = addOnsIn(source);
    return names.empty() ? addOnOf(api::ObjectId{.ns = namespaceOf(source)})
                         : names.begin()->second;
}

// An APIService and a Namespace lie in none, but belong to one.
std::string homeOf(const manifest::ManifestObject& object) {
    const api::ObjectId id = api::idOf(object.json);
    if (id.kind == "Namespace") return id.name;
    return id.ns.empty() ? api::Located{object.json}.text("spec.service.namespace") : id.ns;
}

// Returns the folder of examples or tests that a source lies in, or an empty path.
Folder examplesFolderOf(const Folder& root, const ManifestSource& source) {
    Folder folder = root;
    for (const Folder& name : source.folder.lexically_relative(root)) {
        folder /= name;
        if (namesExamples(name.string())) return folder;
    }
    return {};
}

std::size_t workloadsIn(const std::vector<const ManifestSource*>& sources) {
    std::set<std::pair<std::string, std::string>> names;
    for (const ManifestSource* source : sources)
        for (const manifest::ManifestObject& object : source->objects)
            if (const api::ObjectId id = api::idOf(object.json); api::info(id.kind).hasPods())
                names.emplace(id.ns, id.name);
    return names.size();
}

} // namespace

bool namesTests(std::string_view folder) {
    const std::string name = base::replaced(base::lowerCase(folder), "_", "-");
    return base::isListed(base::trimmed(name, "-"), "cypress e2e test testdata testing tests") ||
           name.starts_with("k6") || name.contains("load-test") || name.contains("loadtest");
}

bool namesExamples(std::string_view folder) {
    return base::isListed(folder, "archetype-resources debug doc docs jenkins old sonarqube tmp") ||
           namesTests(folder) || folder.starts_with("istio-1.") || folder.starts_with("example") ||
           folder.starts_with("sample");
}

bool hasOwnWorkload(const ManifestSource& source) {
    return std::ranges::any_of(addOnsIn(source),
                               [](const auto& each) { return each.second.empty(); });
}

void separateAddOns(std::vector<ManifestSource>& sources) {
    for (ManifestSource& source : std::exchange(sources, {})) {
        for (const auto& [ns, addOn] : addOnsIn(source)) {
            if (ns != addOn || !hasOwnWorkload(source)) continue;

            const auto its = std::ranges::stable_partition(
                source.objects, [&](const auto& object) { return homeOf(object) != ns; });
            sources.push_back(
                {source.folder, {its.begin(), its.end()}, source.isBuilt, source.path});
            source.objects.erase(its.begin(), its.end());
        }
        sources.push_back(std::move(source));
    }
}

Variants leaveOutAddOns(const Folder& root, const std::string& wanted,
                        std::vector<const ManifestSource*>& sources) {
    Variants choice{.chosen = root, .others = {}, .areApplications = true};
    if (std::ranges::none_of(sources, [](const auto* each) { return hasOwnWorkload(*each); }))
        return choice;

    for (const ManifestSource* source : sources)
        if ((hasWorkload(*source) && !hasOwnWorkload(*source)) || onlyWrapsTool(source->objects))
            choice.others.push_back(root / addOnOf(*source));

    const bool isWanted = base::isAmong(root / wanted, choice.others);
    if (isWanted) choice = {.chosen = root / wanted, .others = {root}, .areApplications = true};
    std::erase_if(sources, [&](const ManifestSource* source) {
        const std::string addOn = addOnOf(*source);
        return isWanted ? addOn != wanted : base::isAmong(root / addOn, choice.others);
    });
    return choice;
}

Variants leaveOutExamples(const Folder& root, const std::string& wanted,
                          std::vector<const ManifestSource*>& sources) {
    std::vector<const ManifestSource*> own, examples;
    std::set<Folder> folders;
    for (const ManifestSource* source : sources) {
        const Folder folder = examplesFolderOf(root, *source);
        (folder.empty() ? own : examples).push_back(source);
        if (!folder.empty()) folders.insert(folder);
    }

    const auto isWanted = [&](const ManifestSource* source) {
        return std::ranges::contains(source->path.lexically_relative(root), Folder(wanted));
    };
    if (workloadsIn(own) <= std::min(workloadsIn(examples), leastInApplication)) return {};

    if (const auto chosen = std::ranges::find_if(examples, isWanted);
        chosen != examples.end() && std::ranges::none_of(own, isWanted)) {
        const Folder folder = examplesFolderOf(root, **chosen);
        std::erase_if(sources, [&](const ManifestSource* source) {
            return examplesFolderOf(root, *source) != folder;
        });
        return {.chosen = folder, .others = {root}, .areApplications = true};
    }

    sources = own;
    return {.chosen = root, .others = {folders.begin(), folders.end()}, .areApplications = true};
}

} // namespace maqueta::app
