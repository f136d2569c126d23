#include "application/graph.h"

#include <algorithm>

namespace maqueta::application {

const Node* Graph::find(const ObjectId& id) const {
    const auto at = std::ranges::lower_bound(nodes, id, {}, &Node::id);
    return at != nodes.end() && at->id == id ? &*at : nullptr;
}

const Labels* Node::podLabels() const {
    if (const auto* workload = as<Workload>()) return &workload->podLabels;
    const auto* other = as<Other>();
    return other && other->runsPods ? &other->podLabels : nullptr;
}

void Graph::sort() {
    if (!std::ranges::is_sorted(nodes, {}, &Node::id)) std::ranges::sort(nodes, {}, &Node::id);
    const auto key = [](const Edge& edge) {
        return std::tie(edge.from, edge.to, edge.type, edge.port);
    };
    std::ranges::stable_sort(edges, {},
                             [&](const Edge& edge) { return std::pair(key(edge), edge.guessed); });
    edges.erase(std::unique(edges.begin(), edges.end(),
                            [&](const Edge& a, const Edge& b) { return key(a) == key(b); }),
                edges.end());
}

void Graph::remove(const std::function<bool(const Node&)>& goes) {
    std::set<ObjectId> gone(leftOut.begin(), leftOut.end());
    const auto count = std::erase_if(nodes, [&](const Node& node) {
        if (!goes(node)) return false;
        if (!node.generated) gone.insert(node.id);
        return true;
    });
    if (count == 0) return;
    leftOut.assign(gone.begin(), gone.end());
    std::erase_if(edges, [&](const Edge& edge) { return !find(edge.from) || !find(edge.to); });
    // A refused call has no line to be drawn on when its Service is not shown.
    std::erase_if(problems, [&](const Problem& problem) {
        return !find(problem.object) ||
               (problem.kind == Problem::Kind::Policy && !find(problem.target));
    });
}

void Graph::hide(const std::function<bool(const Node&)>& goes) {
    std::map<ObjectId, bool> needed;
    for (const Edge& edge : edges) {
        if (edge.type == EdgeType::Uses) needed[edge.to] |= !goes(*find(edge.from));
        if (edge.type == EdgeType::Selects || edge.type == EdgeType::Scales ||
            edge.type == EdgeType::Protects)
            needed[edge.from] |= !goes(*find(edge.to));
    }
    remove([&](const Node& node) {
        return goes(node) || (needed.contains(node.id) && !needed[node.id]);
    });
}

} // namespace maqueta::application
