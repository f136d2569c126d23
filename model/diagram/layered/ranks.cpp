#include "diagram/layered/columns.h"
#include "picture/indices.h"

namespace maqueta::diagram::layered {
namespace {

std::vector<std::vector<std::size_t>> successorsOf(std::size_t count,
                                                   const std::vector<Arc>& arcs) {
    std::vector<std::vector<std::size_t>> next(count);
    for (const Arc& arc : arcs) next[arc.from].push_back(arc.to);
    return next;
}

// A depth-first walk leaves each vertex after all that it reaches, unless they close a circle.
std::vector<std::size_t> postOrder(const std::vector<std::vector<std::size_t>>& next,
                                   const std::vector<std::size_t>& starts) {
    std::vector<std::size_t> order;
    std::vector<bool> seen(next.size());
    std::vector<std::pair<std::size_t, std::size_t>> path; // Vertex, successors visited.
    for (const std::size_t start : starts) {
        if (seen[start]) continue;
        seen[start] = true;
        path.emplace_back(start, 0);
        while (!path.empty()) {
            const auto [vertex, done] = path.back();
            if (done == next[vertex].size()) {
                order.push_back(vertex);
                path.pop_back();
                continue;
            }
            ++path.back().second;
            if (const std::size_t child = next[vertex][done]; !seen[child]) {
                seen[child] = true;
                path.emplace_back(child, 0);
            }
        }
    }
    return order;
}

} // namespace

std::vector<Arc> withoutCircles(const Digraph& graph) {
    const std::size_t count = graph.vertices.size();
    std::vector<int> in(count), out(count);
    for (const Arc& arc : graph.arcs) ++in[arc.to], ++out[arc.from];
    // A circle is entered where the visitors enter it, or else where it has its busiest caller.
    const std::vector<std::size_t> starts = cluster::indicesBy(count, [&](std::size_t v) {
        return std::tuple(graph.vertices[v].tier > 0, in[v] > 0,
                          !graph.vertices[v].calledFromOutside, in[v] - out[v]);
    });
    std::vector<std::size_t> left(count);
    std::size_t time = 0;
    for (const std::size_t v : postOrder(successorsOf(count, graph.arcs), starts)) left[v] = time++;
    std::vector<Arc> arcs;
    for (const Arc& arc : graph.arcs) {
        if (left[arc.from] > left[arc.to]) arcs.push_back(arc);
        if (left[arc.from] < left[arc.to]) arcs.push_back({arc.to, arc.from, arc.head, arc.tail});
    }
    return arcs;
}

std::vector<std::size_t> ranksOf(const std::vector<Vertex>& vertices, const std::vector<Arc>& arcs,
                                 double highest) {
    const std::size_t count = vertices.size();
    const auto next = successorsOf(count, arcs);
    std::vector<std::size_t> order = postOrder(next, cluster::allIndices(count));
    std::vector<std::size_t> behind(count); // The longest path from a vertex has so many arcs.
    for (const std::size_t v : order)
        for (const std::size_t child : next[v]) behind[v] = std::max(behind[v], behind[child] + 1);
    // Long paths choose first, so a full column passes on a vertex that ends one, with few lines.
    std::vector<int> callers(count);
    for (const Arc& arc : arcs) ++callers[arc.to];
    order = cluster::indicesBy(
        count, [&](std::size_t v) { return std::pair(behind[v], callers[v]); }, std::greater());

    std::vector<std::size_t> ranks(count);
    std::vector<double> heights;
    for (const std::size_t v : order) {
        if (next[v].empty() && callers[v] == 0) continue;
        const double height = vertices[v].height + rowGap;
        while (ranks[v] < heights.size() && heights[ranks[v]] > 0 &&
               heights[ranks[v]] + height > highest)
            ++ranks[v];
        heights.resize(std::max(heights.size(), ranks[v] + 1));
        heights[ranks[v]] += height;
        for (const std::size_t child : next[v]) ranks[child] = std::max(ranks[child], ranks[v] + 1);
    }
    // What nobody calls moves up to what it calls, so that its lines are short.
    for (const std::size_t v : order) {
        if (callers[v] > 0 || next[v].empty() || vertices[v].calledFromOutside) continue;
        std::size_t nearest = noIndex;
        for (const std::size_t child : next[v]) nearest = std::min(nearest, ranks[child]);
        const double height = vertices[v].height + rowGap;
        if (heights[nearest - 1] + height > highest) continue;
        heights[ranks[v]] -= height;
        ranks[v] = nearest - 1;
        heights[ranks[v]] += height;
    }
    return ranks;
}

} // namespace maqueta::diagram::layered
