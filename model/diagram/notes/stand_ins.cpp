#include "diagram/notes/stand_ins.h"

#include "application/graph.h"
#include "base/strings.h"
#include "diagram/notes/placed_note.h"
#include "picture/pod_table.h"

#include <deque>
#include <set>

namespace maqueta::diagram {
namespace {

using ThingNames = std::vector<std::string>;

application::ObjectId idOfThing(const std::string& name) {
    const auto [kind, rest] = base::cut(name, '/');
    const auto [first, second] = base::cut(rest, '/');
    if (second.empty()) return {std::string(kind), "", std::string(first)};
    return {std::string(kind), std::string(first), std::string(second)};
}

// A call joins two parts, and does not make one a part of the other.
ThingNames relativesInGraph(const application::Graph& graph, const application::ObjectId& id) {
    const auto isIt = [&](const application::ObjectId& other) {
        return other.name == id.name && other.ns == id.ns && other.kind == id.kind;
    };

    ThingNames names;
    for (const application::Edge& edge : graph.edges) {
        if (edge.type == application::EdgeType::Calls) continue;
        if (isIt(edge.from)) names.push_back(edge.to.text());
        if (isIt(edge.to)) names.push_back(edge.from.text());
    }
    return names;
}

ThingNames relativesInPicture(const cluster::Picture& picture, const application::ObjectId& id) {
    if (id.kind == "Process") return {"Machine/" + id.ns};
    if (const cluster::PodPicture* pod = id.kind == "Pod" ? picture.pod(id.ns, id.name) : nullptr) {
        const cluster::MachinePicture* node = picture.machineAt(pod->machine);
        return {application::ObjectId{pod->workloadKind, pod->ns, pod->workload}.text(),
                node ? "Machine/" + node->spec.name : "Tray"};
    }

    ThingNames names;
    if (const auto* service = id.kind == "Service" ? picture.service(id.ns, id.name) : nullptr)
        for (const cluster::WorkloadPicture& workload : picture.workloads)
            if (workload.ns == id.ns && base::isAmong(workload.name, service->workloads))
                names.push_back(application::ObjectId{std::string(workload.kindName()), workload.ns,
                                                      workload.name}
                                    .text());
    return names;
}

std::string nearestDrawn(const Things& things, const cluster::Picture& picture,
                         const application::Graph* graph, const std::string& name) {
    std::deque<std::string> open{name};
    std::set<std::string> seen{name};

    for (; !open.empty(); open.pop_front()) {
        if (const Thing* drawn = things.find(open.front())) return drawn->name;

        const application::ObjectId id = idOfThing(open.front());
        ThingNames relatives = relativesInPicture(picture, id);
        if (graph) std::ranges::move(relativesInGraph(*graph, id), std::back_inserter(relatives));
        for (const std::string& relative : relatives)
            if (seen.insert(relative).second) open.push_back(relative);
    }
    return {};
}

} // namespace

void addStandIns(Things& things, const cluster::Picture& picture, const application::Graph* graph,
                 const std::vector<Note>& notes) {
    for (const Note& note : notes)
        for (const std::string& name : thingsHeldBy(note)) {
            if (things.find(name)) continue;
            if (std::string drawn = nearestDrawn(things, picture, graph, name); !drawn.empty())
                things.standIns[name] = std::move(drawn);
        }
}

} // namespace maqueta::diagram
