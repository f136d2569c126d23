#include "application/figure/side_file.h"

#include "api/view/manifests.h"
#include "base/strings.h"
#include "yaml/yaml.h"

namespace maqueta::application {
namespace {

bool isCalled(const ObjectId& id, const std::string& name) {
    return name == "*" ||
           (name.ends_with(id.name) && base::isAmong(name, {id.name, id.ns + '/' + id.name,
                                                            id.kind + '/' + id.name, id.text()}));
}

class SideFileReader {
public:
    explicit SideFileReader(const Graph& graph) : ids_(graph.leftOut) {
        for (const Node& node : graph.nodes) ids_.push_back(node.id);
        for (const Problem& problem : graph.problems) ids_.push_back(problem.target);
    }

    void read(const api::Located& root) {
        checkFields(root, "calls hide groups");
        for (const api::Located& call : root.all("calls")) {
            checkFields(call, "from to label hide external");
            const bool external = flag(call.at("external"));
            const base::Json& label = call.at("label").value;
            file.calls.push_back({name(call.at("from"), external), name(call.at("to"), external),
                                  label.is_number() ? label.dump() : call.text("label"),
                                  flag(call.at("hide")), external});
        }
        for (const api::Located& hidden : root.all("hide")) file.hidden.push_back(name(hidden));
        const api::Located groups = root.at("groups");
        if (!groups.value.is_null() && !groups.value.is_object())
            wrong(groups, "{NAME: [NAME, NAME]}");
        for (const auto& group : groups.value.items())
            for (const base::Json& member : group.value())
                file.members.emplace_back(group.key(), name({member, groups.pointer}));
    }

    SideFile file;
    std::vector<base::Sentence> errors;

private:
    void wrong(const api::Located& part, const std::string& form) {
        errors.push_back({MAQUETA_TEXT("Refusals", "{field} must have the form {form}"),
                          {{"field", part.pointer}, {"form", form}}});
    }

    void checkFields(const api::Located& map, std::string_view known) {
        if (!map.value.is_object()) return wrong(map, "{from: NAME, to: NAME}");
        for (const auto& item : map.value.items())
            if (!base::isListed(item.key(), known))
                errors.push_back(
                    {MAQUETA_TEXT("Refusals", "{field} is not one of these fields: {known}"),
                     {{"field", item.key()}, {"known", base::replaced(known, " ", ", ")}}});
    }

    bool flag(const api::Located& part) {
        if (!part.value.is_null() && !part.value.is_boolean()) wrong(part, "true | false");
        return part.value == true;
    }

    std::string name(const api::Located& part, bool mayBeNew = false) {
        std::string text = part.text();
        if (text.empty()) wrong(part, "NAME");
        if (std::ranges::any_of(ids_, [&](const ObjectId& id) { return isCalled(id, text); }))
            return text;
        if (mayBeNew)
            ids_.push_back({"External", "", text});
        else
            errors.push_back(
                {MAQUETA_TEXT("Refusals", "no object is called {name}. A call to something outside "
                                          "needs \"external: true\""),
                 {{"name", text}}});
        return text;
    }

    std::vector<ObjectId> ids_;
};

// A workload and its Services stand for one another.
std::set<ObjectId> endsCalled(const Graph& graph, const std::string& name) {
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

void applySideCall(const SideFile::Call& call, Graph& graph) {
    for (const std::string& name : {call.from, call.to})
        if (call.external && endsCalled(graph, name).empty()) {
            graph.nodes.push_back(
                {.id = {"External", "", name}, .generated = true, .facts = Other()});
            graph.sort();
        }
    std::set<ObjectId> from = endsCalled(graph, call.from);
    const std::set<ObjectId> to = endsCalled(graph, call.to);
    if (std::ranges::any_of(from, [&](const ObjectId& id) { return graph.find(id)->podLabels(); }))
        std::erase_if(from, [&](const ObjectId& id) { return !graph.find(id)->podLabels(); });
    const auto isMeant = [&](const Edge& edge) {
        return edge.type == EdgeType::Calls && from.contains(edge.from) && to.contains(edge.to);
    };
    std::erase_if(graph.problems, [&](const Problem& problem) {
        return (call.hide || call.external) && from.contains(problem.object) &&
               problem.target.kind == "Service" &&
               (to.contains(problem.target) || isCalled(problem.target, call.to));
    });
    if (call.hide || to.empty()) {
        graph.hidesCalls = std::erase_if(graph.edges, isMeant) > 0 || graph.hidesCalls;
        return;
    }
    const ObjectId target = std::ranges::max(to, {}, [&](const ObjectId& id) {
        return std::pair(id.kind == "Service", isCalled(id, call.to));
    });
    for (const ObjectId& caller : from)
        if (!to.contains(caller) && std::ranges::none_of(graph.edges, [&](const Edge& edge) {
                return edge.from == caller && isMeant(edge);
            }))
            graph.edges.push_back({EdgeType::Calls, caller, target});
    for (Edge& edge : graph.edges) {
        if (!isMeant(edge)) continue;
        edge.origin = EdgeOrigin::SideFile;
        edge.guessed = false;
        edge.label = call.label;
    }
}

} // namespace

base::Result<SideFile> readSideFile(std::string_view text, const std::string& path,
                                    const Graph& graph) {
    const auto documents = manifest::parseYaml(text, path);
    if (!documents) return documents.error();
    SideFileReader reader(graph);
    for (const auto& document : *documents) reader.read({document.json});
    if (!reader.errors.empty()) return base::refusal(reader.errors.front(), path);
    return reader.file;
}

void applySideFile(const SideFile& file, Graph& graph) {
    for (const SideFile::Call& call : file.calls) applySideCall(call, graph);
    for (const auto& [group, name] : file.members) {
        const std::set<ObjectId> ends = endsCalled(graph, name);
        for (Node& node : graph.nodes)
            if (ends.contains(node.id) || isCalled(node.id, name))
                node.labels[sideGroupLabel] = group;
    }
    for (const std::string& name : file.hidden) {
        std::erase_if(graph.problems,
                      [&](const Problem& problem) { return isCalled(problem.target, name); });
        graph.hide([&](const Node& node) { return isCalled(node.id, name); });
    }
    graph.sort();
}

} // namespace maqueta::application
