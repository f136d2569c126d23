#include "application/figure/corrections.h"

#include "api/kind.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::application {
namespace {

void addExternal(const std::string& name, Graph& graph) {
    if (graph.find(externalId(name))) return;
    graph.nodes.push_back({.id = externalId(name), .generated = true, .facts = Other()});
    graph.sort();
}

std::set<ObjectId> callersCalled(const Graph& graph, const std::string& name) {
    const auto runsPods = [&](const ObjectId& id) {
        return graph.find(id)->podLabels() != nullptr;
    };
    std::set<ObjectId> ids = objectsCalled(graph, name);
    if (std::ranges::any_of(ids, runsPods)) std::erase_if(ids, std::not_fn(runsPods));
    return ids;
}

// A call goes to a Service, unless that would lead to workloads which were not meant.
ObjectId targetAmong(const std::set<ObjectId>& ends, const std::string& name, const Graph& graph) {
    return std::ranges::max(ends, {}, [&](const ObjectId& id) {
        const auto leadsElsewhere = [&](const Edge& edge) {
            return edge.type == EdgeType::Selects && edge.from == id && !ends.contains(edge.to);
        };
        return std::pair(id.kind == "Service" && std::ranges::none_of(graph.edges, leadsElsewhere),
                         isCalled(id, name));
    });
}

// The lines that a call of a side file means.
class MeantLines {
public:
    MeantLines(const SideFile::Call& call, const Graph& graph)
        : isRoute_(call.from.starts_with(entryPrefix))
        , from_(callersCalled(graph, call.from.substr(isRoute_ ? entryPrefix.size() : 0)))
        , to_(objectsCalled(graph, call.to))
        , target_(call.to) {}

    bool operator()(const Edge& edge) const {
        return edge.type == (isRoute_ ? EdgeType::Routes : EdgeType::Calls) &&
               from_.contains(edge.from) && to_.contains(edge.to);
    }
    bool operator()(const Problem& problem) const {
        return from_.contains(problem.object) && problem.target.kind == "Service" &&
               (to_.contains(problem.target) || isCalled(problem.target, target_));
    }

private:
    bool isRoute_;
    std::set<ObjectId> from_, to_;
    std::string target_;
};

void hideSideCall(const SideFile::Call& call, Graph& graph) {
    const MeantLines isMeant(call, graph);
    std::erase_if(graph.problems, isMeant);
    if (std::erase_if(graph.edges, isMeant) > 0) graph.hidesCalls = true;
}

// A person who gives a missing Service a role, or draws a call of it, knows that it exists. Another
// chart may run it in the cluster, so it is not marked as external.
void addMissingServices(const std::string& name, Graph& graph) {
    const auto isMeant = [&](const Problem& problem) {
        return problem.kind == Problem::Kind::Service && name != "*" &&
               isCalled(problem.target, name);
    };
    for (const Problem& problem : graph.problems) {
        if (!isMeant(problem)) continue;

        if (!graph.find(problem.target))
            graph.nodes.push_back({.id = problem.target, .generated = true, .facts = Service()});
        graph.sort();
        const bool routes = graph.find(problem.object)->as<Router>();
        graph.edges.push_back({routes ? EdgeType::Routes : EdgeType::Calls, problem.object,
                               problem.target, problem.port,
                               routes ? EdgeOrigin::Spec : EdgeOrigin::Variable});
    }
    std::erase_if(graph.problems, isMeant);
}

bool isExternal(const std::string& name, const SideFile& file) {
    return file.externals.contains(name) ||
           std::ranges::any_of(file.calls, [&](const SideFile::Call& call) {
               return call.external && (call.from == name || call.to == name);
           });
}

void hideBoxes(const std::string& name, Graph& graph) {
    std::erase_if(graph.problems,
                  [&](const Problem& problem) { return isCalled(problem.target, name); });

    // A Service stays while it leads to a workload that does.
    const std::set<ObjectId> meant = objectsCalled(graph, name);
    graph.hide([&](const Node& node) {
        return isCalled(node.id, name) || (node.podLabels() && meant.contains(node.id));
    });
}

template <class Value>
void renameKeys(std::map<std::string, Value>& map, const auto& renamed) {
    for (auto& [name, value] : std::exchange(map, {})) map[renamed(name)] = std::move(value);
}

void addSideCall(const SideFile::Call& call, Graph& graph) {
    if (call.external) std::erase_if(graph.problems, MeantLines(call, graph));
    const std::set<ObjectId> to = objectsCalled(graph, call.to);
    if (to.empty()) return;

    const ObjectId target = targetAmong(to, call.to, graph);
    const auto* service = graph.find(target)->as<Service>();
    const std::int32_t port =
        service && service->ports.size() == 1 ? service->ports.front().port : 0;
    for (const ObjectId& caller : callersCalled(graph, call.from)) {
        const auto isMeant = [&](const Edge& edge) {
            return edge.type == EdgeType::Calls && edge.from == caller && to.contains(edge.to);
        };
        if (!to.contains(caller) && std::ranges::none_of(graph.edges, isMeant))
            graph.edges.push_back({EdgeType::Calls, caller, target, port});

        for (Edge& edge : graph.edges) {
            if (!isMeant(edge)) continue;
            edge.origin = EdgeOrigin::SideFile;
            edge.guessed = false;
            edge.label = call.label;
        }
    }
}

std::vector<ObjectId> nameableIds(const SideFile& file, const Graph& graph) {
    std::vector<ObjectId> ids{visitorsId()};
    for (const ObjectId& id : graph.leftOut) ids.insert(ids.end(), {id, entryIdOf(id)});
    for (const Node& node : graph.nodes) ids.insert(ids.end(), {node.id, entryIdOf(node.id)});
    for (const Problem& problem : graph.problems) ids.push_back(problem.target);

    for (const std::string& name : file.externals) ids.push_back(externalId(name));
    for (const SideFile::Call& call : file.calls)
        if (call.external) ids.insert(ids.end(), {externalId(call.from), externalId(call.to)});
    return ids;
}

} // namespace

std::set<ObjectId> objectsCalled(const Graph& graph, const std::string& name) {
    std::set<ObjectId> ids;
    for (const Node& node : graph.nodes)
        if (const auto* other = node.as<Other>();
            isCalled(node.id, name) &&
            (node.podLabels() || node.as<Service>() || node.as<Router>() ||
             (other && (other->routes || !node.manifest))))
            ids.insert(node.id);
    for (const Edge& edge : graph.edges)
        if (edge.type == EdgeType::Selects &&
            (isCalled(edge.from, name) || isCalled(edge.to, name)))
            ids.insert({edge.from, edge.to});
    return ids;
}

void applySideFile(const SideFile& file, Graph& graph) {
    for (const std::string& name : file.externals) addExternal(name, graph);
    for (const auto& [name, role] : file.roles)
        if (!isExternal(name, file)) addMissingServices(name, graph);

    for (const SideFile::Call& call : file.calls) {
        for (const std::string& name : {call.from, call.to}) {
            if (!objectsCalled(graph, name).empty()) continue;
            if (call.external)
                addExternal(name, graph);
            else if (!call.hide)
                addMissingServices(name, graph);
        }
        call.hide ? hideSideCall(call, graph) : addSideCall(call, graph);
    }

    for (const auto& [name, group] : file.groups) {
        const std::set<ObjectId> ends = objectsCalled(graph, name);
        for (Node& node : graph.nodes)
            if (ends.contains(node.id) || isCalled(node.id, name))
                node.labels[sideGroupLabel] = group;
    }

    for (const std::string& name : file.hidden) hideBoxes(name, graph);
    graph.sort();
}

bool hidesNothing(const SideFile::Call& call, const Graph& graph) {
    // Only the figure has the lines of the visitors, and those of a Service's entry.
    const bool isOfFigure = call.from.starts_with(entryPrefix) || call.to.starts_with(entryPrefix);
    if (!call.hide || isOfFigure) return false;

    const MeantLines isMeant(call, graph);
    const std::set<ObjectId> from = objectsCalled(graph, call.from);
    const auto isOtherLine = [&](const Edge& edge) {
        return edge.type != EdgeType::Calls && from.contains(edge.from) &&
               objectsCalled(graph, call.to).contains(edge.to);
    };
    return std::ranges::none_of(graph.edges, isMeant) &&
           std::ranges::none_of(graph.problems, isMeant) &&
           std::ranges::none_of(graph.edges, isOtherLine);
}

void drawCall(const ObjectId& from, const ObjectId& to, SideFile& file) {
    file.setCall({from.text(), to.text()});
    if (!file.layout.isMoved) file.layout = {};
}

std::set<std::string> unmatchedNames(const SideFile& file, const Graph& graph) {
    std::set<std::string> names = file.hidden;
    for (const SideFile::Call& call : file.calls) names.insert({call.from, call.to});
    for (const auto& [name, group] : file.groups) names.insert(name);
    for (const auto& [name, label] : file.labels) names.insert(name);
    for (const auto& [name, role] : file.roles) names.insert(name);
    if (file.layout.isMoved)
        for (const auto& [name, place] : file.layout.boxes) names.insert(name);

    for (const ObjectId& id : nameableIds(file, graph))
        std::erase_if(names, [&](const std::string& name) { return isCalled(id, name); });
    return names;
}

void forgetNames(const std::set<std::string>& names, SideFile& file) {
    std::erase_if(file.calls, [&](const SideFile::Call& call) {
        return names.contains(call.from) || names.contains(call.to);
    });
    for (const std::string& name : names) {
        file.hidden.erase(name);
        file.groups.erase(name);
        file.labels.erase(name);
        file.roles.erase(name);
        file.layout.boxes.erase(name);
    }
}

void followRenaming(const ObjectId& object, const std::string& name, SideFile& file) {
    // A ConfigMap often has the name of its workload, and no box.
    const bool hasBox = api::info(object.kind).hasPods() || object.kind == "Service" ||
                        traffic::isRouterKind(object.kind);
    const auto renamed = [&](const std::string& old) {
        const bool isMeant = old != "*" && (hasBox || old.starts_with(object.kind + '/')) &&
                             (isCalled(object, old) || isCalled(entryIdOf(object), old));
        return isMeant ? old.substr(0, old.size() - object.name.size()) + name : old;
    };

    for (SideFile::Call& call : file.calls) {
        call.from = renamed(call.from);
        call.to = renamed(call.to);
    }
    for (const std::string& old : std::exchange(file.hidden, {})) file.hidden.insert(renamed(old));
    renameKeys(file.groups, renamed);
    renameKeys(file.labels, renamed);
    renameKeys(file.roles, renamed);

    renameKeys(file.layout.boxes, renamed);
    for (auto& [ends, corners] : std::exchange(file.layout.lines, {}))
        file.layout.lines[{renamed(ends.first), renamed(ends.second)}] = std::move(corners);
}

} // namespace maqueta::application
