// Chooses the layer of each vertex.
#include "diagram/layered/cells.h"
#include "picture/indices.h"

#include <set>

namespace maqueta::diagram::layered {
namespace {

// A depth-first walk leaves each vertex after all that it reaches, unless they close a circle.
Indices postOrder(const std::vector<Indices>& next, const Indices& starts) {
    Indices order;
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

// Callers come first. A circle is entered where the visitors enter it, or at its busiest caller.
Indices callOrder(const Digraph& graph) {
    const std::size_t count = graph.vertices.size();
    std::vector<Indices> next(count);
    std::vector<int> in(count), out(count);
    for (const Arc& arc : graph.arcs) {
        next[arc.from].push_back(arc.to);
        ++in[arc.to];
        ++out[arc.from];
    }
    Indices order =
        postOrder(next, cluster::indicesBy(count, [&](std::size_t v) {
                      return std::tuple(graph.vertices[v].stands, in[v] > 0, in[v] - out[v]);
                  }));
    std::ranges::reverse(order);
    return order;
}

// Moves each vertex on until it stands after all its callers. Returns the last layer.
std::size_t followCallers(const Indices& order, const std::vector<Indices>& next, Indices& ranks) {
    std::size_t last = 0;
    for (const std::size_t v : order)
        for (const std::size_t child : next[v]) {
            ranks[child] = std::max(ranks[child] == noIndex ? 0 : ranks[child], ranks[v] + 1);
            last = std::max(last, ranks[child]);
        }
    return last;
}

// Moves a vertex that nobody calls to a later layer, and its targets with it, if that shortens the
// lines and adds no layer. `gains` has for each vertex its arcs in, less its arcs out.
bool moveOn(std::size_t vertex, const std::vector<Indices>& next, const Indices& placeOf,
            const std::vector<std::ptrdiff_t>& gains, std::size_t last, Indices& ranks) {
    const std::size_t nearest =
        ranks[std::ranges::min(next[vertex], {}, [&](std::size_t to) { return ranks[to]; })];
    // Each is a vertex with its new rank, in the order of the calls.
    std::map<std::size_t, std::pair<std::size_t, std::size_t>> moved{
        {placeOf[vertex], {vertex, std::max(ranks[vertex] + 1, nearest - 1)}}};

    std::ptrdiff_t longer = 0;
    for (const auto& [place, entry] : moved) {
        const auto [v, rank] = entry;
        if (rank > last) return false;

        longer += gains[v] * std::ptrdiff_t(rank - ranks[v]);
        for (const std::size_t child : next[v]) {
            if (ranks[child] > rank) continue;
            std::size_t& its = moved.try_emplace(placeOf[child], child, 0).first->second.second;
            its = std::max(its, rank + 1);
        }
    }
    if (longer >= 0) return false;

    for (const auto& [place, entry] : moved) ranks[entry.first] = entry.second;
    return true;
}

// Numbers the layers from 0, in the order of their keys.
template <class Key>
void renumber(Indices& ranks, const Key& keyOf) {
    std::map<decltype(keyOf(0)), std::size_t> numbers;
    for (std::size_t v = 0; v < ranks.size(); ++v) numbers[keyOf(v)];
    for (std::size_t next = 0; auto& [key, number] : numbers) number = next++;
    Indices renumbered;
    for (std::size_t v = 0; v < ranks.size(); ++v) renumbered.push_back(numbers[keyOf(v)]);
    ranks = std::move(renumbered);
}

// Puts each vertex without arcs into the first layer of its group that has room, or into a new one.
// In a graph with arcs, a store may only join the last layer.
void addLoneVertices(const Digraph& graph, const Spacing& spacing, Indices& ranks) {
    std::map<std::size_t, std::map<std::size_t, double>> widths; // By group and layer.
    const auto add = [&](std::size_t v) {
        widths[graph.vertices[v].group][ranks[v]] += graph.vertices[v].width + spacing.between;
    };
    for (std::size_t v = 0; v < ranks.size(); ++v)
        if (ranks[v] != noIndex) add(v);

    for (std::size_t v = 0; v < ranks.size(); ++v) {
        if (ranks[v] != noIndex) continue;
        const auto& layers = widths[graph.vertices[v].group];
        double room = spacing.fill;
        for (const auto& [layer, width] : layers) room = std::max(room, width - spacing.between);
        const auto free = std::ranges::find_if(layers, [&](const auto& layer) {
            return layer.second + graph.vertices[v].width <= room &&
                   (graph.arcs.empty() || graph.vertices[v].stands != Stands::Last ||
                    layer.first == layers.rbegin()->first);
        });
        if (free != layers.end())
            ranks[v] = free->first;
        else
            ranks[v] = layers.empty() ? 0 : layers.rbegin()->first + 1;
        add(v);
    }
}

// Each width includes the gap after each cell.
struct LayerWidths {
    double whole = 0;
    double boxes = 0;    // Of the vertices alone.
    double uncalled = 0; // Of the vertices that no line reaches from above.
};

std::vector<LayerWidths> widthsOfLayers(const Cells& cells, const Digraph& graph,
                                        const Spacing& spacing, const Indices& ranks) {
    std::vector<LayerWidths> widths(cells.layers);
    for (const Cell& cell : cells.all)
        for (std::size_t layer = cell.first; layer <= cell.last; ++layer) {
            const bool box = cell.kind == Cell::Kind::Vertex;
            const double width = cell.before + cell.after + (box ? spacing.between : linePitch);
            widths[layer].whole += width;
            if (box) widths[layer].boxes += width;
        }

    for (std::size_t v = 0; v < ranks.size(); ++v)
        if (cells.all[v].up.empty())
            widths[ranks[v]].uncalled += graph.vertices[v].width + spacing.between;
    return widths;
}

} // namespace

std::map<std::size_t, std::size_t> ownersOfStores(const Digraph& graph) {
    std::vector<int> arcs(graph.vertices.size());
    for (const Arc& arc : graph.arcs) ++arcs[arc.from], ++arcs[arc.to];

    std::map<std::size_t, std::size_t> owners;
    for (const Arc& arc : graph.arcs)
        if (arcs[arc.to] == 1 && graph.vertices[arc.to].stands == Stands::Last)
            owners[arc.to] = arc.from;
    return owners;
}

Indices ranksOf(const Digraph& graph, const Spacing& spacing) {
    const Indices order = callOrder(graph);
    const std::size_t count = order.size();
    const Indices placeOf = cluster::indicesBy(count, [&](std::size_t i) { return order[i]; });
    std::vector<Indices> next(count);
    std::vector<bool> called(count);
    std::vector<std::ptrdiff_t> gains(count);
    for (const Arc& arc : graph.arcs) {
        const auto [first, second] = std::minmax(placeOf[arc.from], placeOf[arc.to]);
        if (first == second) continue;
        next[order[first]].push_back(order[second]);
        called[order[second]] = true;
        ++gains[order[second]];
        --gains[order[first]];
    }

    // The first layer is the visitors' alone.
    Indices ranks(count, noIndex);
    for (const std::size_t v : order)
        if (!called[v] && !next[v].empty())
            ranks[v] = graph.vertices[v].stands == Stands::First ? 0 : 1;
    const std::size_t last = followCallers(order, next, ranks);
    for (const std::size_t v : order)
        if (called[v] && next[v].empty() && graph.vertices[v].stands == Stands::Last &&
            !(spacing.storesFollow && gains[v] == 1))
            ranks[v] = last;

    for (const std::size_t v : order)
        for (bool moves = !called[v] && !next[v].empty() && ranks[v] > 0; moves;)
            moves = moveOn(v, next, placeOf, gains, last, ranks);

    addLoneVertices(graph, spacing, ranks);
    renumber(ranks, [&](std::size_t v) { return ranks[v]; });
    return ranks;
}

void stackGroups(const Digraph& graph, Indices& ranks) {
    // A vertex without a group takes the place of its own layer among the groups' middles.
    std::map<std::size_t, Point> sums; // The ranks, and how many they are.
    for (std::size_t v = 0; v < ranks.size(); ++v)
        sums[graph.vertices[v].group] = sums[graph.vertices[v].group] + Point{double(ranks[v]), 1};
    renumber(ranks, [&](std::size_t v) {
        const std::size_t group = graph.vertices[v].group;
        return std::tuple(group == noIndex ? double(ranks[v]) : sums[group].x / sums[group].y,
                          group, ranks[v]);
    });
}

bool wrapLayers(const Digraph& graph, const Spacing& spacing, double widest, Indices& ranks) {
    Spacing withoutStems = spacing;
    withoutStems.stems = false;
    const Cells cells = cellsOf(graph, withoutStems, ranks, Lanes::MostShared);
    const std::vector<LayerWidths> widths = widthsOfLayers(cells, graph, spacing, ranks);

    // Callers go to the later rows, because their own lines would have to pass those.
    const Indices order = cluster::indicesBy(ranks.size(), [&](std::size_t v) {
        const Cell& cell = cells.all[v];
        return std::tuple(cell.group, !cell.down.empty(),
                          cell.up.empty() ? 0 : cell.up.front().other);
    });

    // Stores leave their layer with their owners' rows, so later layers must be measured again.
    const auto isTooWide = [&](const LayerWidths& layer) {
        return layer.whole - spacing.between > widest;
    };
    const auto first = std::size_t(std::ranges::find_if(widths, isTooWide) - widths.begin());

    Indices rows(ranks.size());
    std::vector<double> dealt(cells.layers);
    for (const std::size_t v : order) {
        const std::size_t layer = ranks[v];
        const auto [whole, boxes, uncalled] = widths[layer];
        if (!isTooWide(widths[layer]) || (spacing.storesFollow && layer != first)) continue;

        // Vertices without callers wrap first, so that one caller's targets stay side by side.
        if (whole - uncalled - spacing.between <= widest && uncalled < boxes - 1) {
            rows[v] = cells.all[v].up.empty() ? 1 : 0;
            continue;
        }

        const double room = std::max(widest / 3, widest - (whole - boxes) - linePitch);
        const double width = graph.vertices[v].width + spacing.between;
        const double share = boxes / std::max(2.0, std::ceil(boxes / room));
        rows[v] = static_cast<std::size_t>((dealt[layer] + width / 2) / share);
        dealt[layer] += width;
    }

    const Indices before = ranks;
    const auto owners =
        spacing.storesFollow ? ownersOfStores(graph) : std::map<std::size_t, std::size_t>();
    renumber(ranks, [&](std::size_t v) {
        const bool follows = owners.contains(v) && before[owners.at(v)] == first;
        const std::size_t leader = follows ? owners.at(v) : v;
        return std::tuple(before[leader], rows[leader], follows);
    });
    return ranks != before;
}

} // namespace maqueta::diagram::layered
