#include "diagram/figure/entry_rules.h"

#include "application/figure/side_file.h"
#include "application/figure/tiers.h"
#include "application/figure/workload_names.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using application::EdgeType;
using application::ObjectId;

constexpr std::ptrdiff_t mostEntries = 3;

bool isNodePort(const application::Node& node) {
    return isOpenService(node) && node.as<application::Service>()->type == "NodePort";
}

bool isMainEntry(const application::Node& node) {
    return node.as<application::Router>() ||
           (isOpenService(node) && application::isGateway(node.id.name));
}

// All routers count as one.
std::ptrdiff_t entriesOf(const application::Graph& graph) {
    const auto isRouter = [](const application::Node& node) {
        return node.as<application::Router>() != nullptr;
    };
    return std::ranges::count_if(graph.nodes, isOpenService) +
           (std::ranges::any_of(graph.nodes, isRouter) ? 1 : 0);
}

// Otherwise monitoring is what the application offers.
bool hasMorePrograms(const application::Graph& graph) {
    std::size_t programs = 0, monitors = 0;
    for (const application::Node& node : graph.nodes)
        if (node.as<application::Workload>() && !application::isKnownStore(node))
            ++(application::isMonitor(node) ? monitors : programs);
    return programs > 0 && programs >= monitors;
}

} // namespace

bool isOpenService(const application::Node& node) {
    return node.as<application::Service>() && application::tierOf(node) == application::Tier::Entry;
}

EntryRules::EntryRules(const Survey& survey)
    : survey_(survey)
    , graph_(survey.graph())
    , hasManyEntries_(entriesOf(graph_) > mostEntries)
    , hasMainEntry_(std::ranges::any_of(graph_.nodes, isMainEntry))
    , isAboutPrograms_(hasMorePrograms(graph_)) {}

bool EntryRules::isSaved(const ObjectId& id) const {
    const auto& side = survey_.options().sideFile;
    return side && side->layout.boxes.contains(id.text());
}

bool EntryRules::hasSavedEntry(const application::Node& node) const {
    return isSaved(application::entryIdOf(node.id));
}

// Some applications open every Service to the outside. Then only those get a box for it that
// nothing else leads to. A saved figure keeps its boxes.
bool EntryRules::isSpareEntry(const application::Node& service, const Plan& plan) const {
    const bool isStore = application::isKnownStore(*plan.main);
    if (isStore && isNodePort(service)) return true;
    if (hasSavedEntry(service)) return false;
    if (application::isMonitor(*plan.main)) return hasManyEntries_ || isAboutPrograms_;
    if (isStore || !hasManyEntries_) return hasManyEntries_;

    const bool isForDevelopers = hasMainEntry_ && isNodePort(service) &&
                                 !application::mayHavePages(service.id.name) &&
                                 !application::isGateway(service.id.name);
    return isForDevelopers ||
           std::ranges::any_of(plan.signs, [&](const auto* each) { return isOnWayIn(each->id); });
}

// Visitors do not come through a load generator or a monitor, nor to a gateway through what lies
// behind it.
bool EntryRules::isOnWayIn(const ObjectId& service) const {
    const auto isOfServer = [&](std::size_t edge) {
        const ObjectId& caller = graph_.edges[edge].from;
        const application::Node& node = *graph_.find(caller);
        return !survey_.to(caller, EdgeType::Selects).empty() && !application::isMonitor(node) &&
               (!application::isGateway(service.name) || application::runsInBrowser(node) ||
                application::mayHavePages(caller.name));
    };
    return !survey_.to(service, EdgeType::Routes).empty() ||
           std::ranges::any_of(survey_.to(service, EdgeType::Calls), isOfServer);
}

// A figure that was saved with a box for each keeps them.
bool EntryRules::hasTooManyRoutes() const {
    std::ptrdiff_t all = 0, saved = 0;
    for (const application::Node& node : graph_.nodes)
        if (node.id.kind == "HTTPRoute" && node.as<application::Router>())
            ++all, saved += hasSavedEntry(node) ? 1 : 0;
    return all > mostEntries && saved <= 1;
}

// The same holds for Ingresses, of which those with the same hosts count as one.
bool EntryRules::hasTooManyIngresses() const {
    constexpr std::size_t mostBoxes = 3;
    std::map<std::string, std::set<std::vector<std::string>>> hostsByNamespace;
    std::size_t most = 0, saved = 0;
    for (const application::Node& node : graph_.nodes) {
        if (node.id.kind != "Ingress" || !node.as<application::Router>()) continue;

        auto& hosts = hostsByNamespace[node.id.ns];
        if (!hosts.insert(node.as<application::Router>()->hosts).second) continue;
        most = std::max(most, hosts.size());
        if (hasSavedEntry(node)) ++saved;
    }
    return most > mostBoxes && saved <= hostsByNamespace.size();
}

} // namespace maqueta::diagram
