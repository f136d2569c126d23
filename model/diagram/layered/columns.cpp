#include "diagram/layered/columns.h"
#include "diagram/layered/plan.h"
#include "picture/indices.h"
#include <numeric>

#include <set>

namespace maqueta::diagram::layered {
namespace {

constexpr double boardAspect = 2.2; // A window's board is about so much wider than high.
constexpr double leastBoardHeight = 560;
constexpr double pageGap = 40; // Columns of a page come so close, with one trunk between.
constexpr double widestPageGap = 120;

struct Below {
    std::size_t vertex = noIndex;
    double gap = 0;
};

Piles pilesOf(const Digraph& graph, const std::vector<Below>& below, double step) {
    const std::size_t count = graph.vertices.size();
    std::vector<bool> covered(count);
    for (const Below& one : below)
        if (one.vertex != noIndex) covered[one.vertex] = true;
    Piles piles{{}, std::vector<std::size_t>(count), std::vector<double>(count)};
    for (std::size_t top = 0; top < count; ++top) {
        if (covered[top]) continue;
        Vertex pile{.tier = graph.vertices[top].tier};
        for (std::size_t v = top; v != noIndex; v = below[v].vertex) {
            const Vertex& vertex = graph.vertices[v];
            piles.pileOf[v] = piles.graph.vertices.size();
            piles.offset[v] = pile.height;
            pile.width = std::max(pile.width, vertex.width);
            pile.height += vertex.height + below[v].gap;
            if (step > 0) pile.height = std::ceil(pile.height / step) * step;
            pile.calledFromOutside |= vertex.calledFromOutside;
            pile.callsOutside |= vertex.callsOutside;
        }
        piles.graph.vertices.push_back(pile);
    }
    for (const Arc& arc : graph.arcs)
        if (below[arc.from].vertex == arc.to && arc.dropLength <= 0) {
            Vertex& pile = piles.graph.vertices[piles.pileOf[arc.to]];
            pile.calledFromOutside = pile.callsOutside = true; // Its line runs along both sides.
        } else if (below[arc.from].vertex != arc.to) {
            piles.graph.arcs.push_back({piles.pileOf[arc.from], piles.pileOf[arc.to],
                                        arc.tail + piles.offset[arc.from],
                                        arc.head + piles.offset[arc.to]});
        }
    return piles;
}

Plan planOf(const Digraph& graph, const std::vector<Below>& below, double step,
            double highest = std::numeric_limits<double>::infinity()) {
    Plan plan{pilesOf(graph, below, step), {}, {}};
    plan.arcs = withoutCircles(plan.piles.graph);
    plan.ranks = ranksOf(plan.piles.graph.vertices, plan.arcs, highest);
    return plan;
}

// Each pile without arcs goes to the lowest column. A new one begins when that is `highest`.
void spreadLonePiles(Plan& plan, double highest, std::size_t mostColumns) {
    const std::vector<Vertex>& piles = plan.piles.graph.vertices;
    const std::vector<bool> linked = linkedOf(plan.piles.graph);
    std::vector<double> heights(plan.columns());
    for (std::size_t v = 0; v < piles.size(); ++v)
        if (linked[v]) heights[plan.ranks[v]] += piles[v].height + rowGap;
    highest = std::max(highest, *std::ranges::max_element(heights));
    double lone = 0;
    for (std::size_t v = 0; v < piles.size(); ++v)
        if (!linked[v]) lone += piles[v].height + rowGap;
    for (const double height : heights) lone -= highest - height;
    for (; lone > 0 && heights.size() < mostColumns; lone -= highest) heights.push_back(0);
    // The highest says most, and so it comes first.
    const std::vector<std::size_t> order =
        cluster::indicesBy(piles.size(), [&](std::size_t v) { return -piles[v].height; });
    for (const std::size_t v : order) {
        if (linked[v]) continue;
        const auto lowest = std::ranges::min_element(heights);
        plan.ranks[v] = static_cast<std::size_t>(lowest - heights.begin());
        *lowest += piles[v].height + rowGap;
    }
}

struct Widths {
    std::vector<double> columns;
    std::vector<double> tracks; // So many trunks run before each column, and behind the last.

    double gapBefore(std::size_t column, double usual) const {
        if (column == 0 || column == columns.size())
            return tracks[column] > 0 ? 10 + trackPitch * std::min(tracks[column], 4.0) : 0;
        return usual + trackPitch * std::clamp(tracks[column] - 2, 0.0, usual / 5);
    }
    double total(double usual) const {
        double sum = gapBefore(columns.size(), usual);
        for (std::size_t c = 0; c < columns.size(); ++c) sum += gapBefore(c, usual) + columns[c];
        return sum;
    }
};

Widths widthsOf(const Plan& plan) {
    const Digraph& graph = plan.piles.graph;
    Widths widths{std::vector<double>(plan.columns()), std::vector<double>(plan.columns() + 1)};
    std::set<std::pair<std::size_t, std::size_t>> trunks; // Each names a gap and a caller.
    for (std::size_t v = 0; v < graph.vertices.size(); ++v) {
        const std::size_t rank = plan.ranks[v];
        widths.columns[rank] = std::max(widths.columns[rank], graph.vertices[v].width);
        if (graph.vertices[v].calledFromOutside) trunks.emplace(rank, noIndex);
        if (graph.vertices[v].callsOutside) trunks.emplace(rank + 1, v);
    }
    for (const Arc& arc : graph.arcs) {
        trunks.emplace(plan.ranks[arc.from] + 1, arc.from);
        trunks.emplace(plan.ranks[arc.to], arc.from);
    }
    for (const auto& trunk : trunks) ++widths.tracks[trunk.first];
    return widths;
}

std::vector<Box> boxesOf(const Digraph& graph, const Plan& plan, const std::vector<double>& lefts,
                         const std::vector<double>& tops) {
    std::vector<Box> boxes;
    for (std::size_t v = 0; v < graph.vertices.size(); ++v) {
        const std::size_t pile = plan.piles.pileOf[v];
        boxes.push_back({lefts[plan.ranks[pile]], tops[pile] + plan.piles.offset[v],
                         graph.vertices[v].width, graph.vertices[v].height});
    }
    return boxes;
}

std::vector<Box> arrangeForWindow(const Digraph& graph) {
    double area = 0;
    for (const Vertex& v : graph.vertices) area += (v.width + columnGap) * (v.height + rowGap);
    const double even = std::sqrt(area / boardAspect);
    Plan plan = planOf(graph, std::vector<Below>(graph.vertices.size()), gridStep,
                       std::max(leastBoardHeight, 1.5 * even));
    spreadLonePiles(plan, even, noIndex);
    const Widths widths = widthsOf(plan);
    std::vector<double> lefts{0};
    for (std::size_t c = 0; c < widths.columns.size(); ++c)
        lefts.push_back(
            upToGrid(lefts.back() + widths.columns[c] + widths.gapBefore(c + 1, columnGap)));
    // Piles and gaps are whole steps of the grid, so rounding brings no two closer than a step.
    std::vector<double> tops = topsOf(plan.piles.graph.vertices, plan.arcs, plan.ranks, false);
    for (double& top : tops) top = std::floor(top / gridStep + 0.5) * gridStep;
    return boxesOf(graph, plan, lefts, tops);
}

// Returns the arcs whose head may stand below its tail. Plain chains come first.
std::vector<Arc> dropsOf(const Digraph& graph) {
    std::vector<int> in(graph.vertices.size()), out(in);
    constexpr std::size_t fewArcs = 16; // With more, a shared callee is clearer in the next column.
    const std::vector<Arc> forward = withoutCircles(graph);
    for (const Arc& arc : forward)
        if (std::ranges::binary_search(graph.arcs, arc)) ++in[arc.to], ++out[arc.from];
    std::vector<Arc> drops;
    for (const Arc& arc : forward)
        if ((in[arc.to] <= (forward.size() <= fewArcs ? 3 : 1) ||
             graph.vertices[arc.from].tier == 0) &&
            arc.dropLength > 0 && graph.vertices[arc.to].tier > 0 &&
            !graph.vertices[arc.to].calledFromOutside &&
            std::ranges::binary_search(graph.arcs, arc))
            drops.push_back(arc);
    std::ranges::stable_sort(drops, {}, [&](const Arc& arc) { return out[arc.from] > 1; });
    return drops;
}

// Callees move below their callers where that makes a better page. Returns the plan and its cost.
std::pair<Plan, double> foldInto(const Digraph& graph, std::size_t columns, Point page) {
    constexpr std::size_t mostTried = 16;
    const std::vector<Arc> drops = dropsOf(graph);
    const auto planWith = [&](const std::vector<bool>& taken) {
        std::vector<Below> below(graph.vertices.size());
        std::set<std::size_t> covered;
        for (std::size_t i = 0; i < drops.size(); ++i)
            if (taken[i] && below[drops[i].from].vertex == noIndex &&
                covered.insert(drops[i].to).second)
                below[drops[i].from] = {drops[i].to, drops[i].dropLength};
        Plan plan = planOf(graph, below, 0);
        if (const std::size_t needed = plan.columns(); needed > columns)
            for (std::size_t& rank : plan.ranks) rank = rank * columns / needed;
        spreadLonePiles(plan, 0, columns);
        const double cost = balance(plan, columns, page) + rowGap * double(covered.size());
        return std::pair(std::move(plan), cost);
    };
    std::vector<bool> taken(drops.size());
    auto best = planWith(taken);
    const auto improves = [&] {
        auto other = planWith(taken);
        if (other.second >= best.second) return false;
        best = std::move(other);
        return true;
    };
    taken.flip();
    if (drops.empty() || !improves()) taken.flip();
    for (std::size_t i = 0; i < drops.size() && drops.size() <= mostTried; ++i) {
        taken[i].flip();
        if (!improves()) taken[i].flip();
    }
    return best;
}

std::vector<Box> arrangeForPage(const Digraph& graph, Point page) {
    const double narrowest = std::ranges::min(graph.vertices, {}, &Vertex::width).width;
    auto columns = static_cast<std::size_t>((page.x + pageGap) / (narrowest + pageGap));
    columns = std::clamp<std::size_t>(columns, 1, 8);
    // The gaps may shrink to this share of what their lines want.
    constexpr double tightest = 0.4;
    const auto shareOf = [&](const Widths& widths) {
        const double boxes = std::accumulate(widths.columns.begin(), widths.columns.end(), 0.0);
        return std::min(1.0, (page.x - boxes) / std::max(1.0, widths.total(pageGap) - boxes));
    };
    auto [plan, cost] = foldInto(graph, columns, page);
    while (--columns > 0) {
        auto fewer = foldInto(graph, columns, page);
        if (fewer.second >= cost && shareOf(widthsOf(plan)) >= tightest) break;
        std::tie(plan, cost) = std::move(fewer);
    }
    const Widths widths = widthsOf(plan);
    const double share = std::max(tightest, shareOf(widths));
    const auto gaps = static_cast<double>(std::max<std::size_t>(1, widths.columns.size() - 1));
    const double spare = std::clamp(std::floor((page.x - widths.total(pageGap)) / gaps), 0.0,
                                    widestPageGap - pageGap);
    std::vector<double> lefts{std::floor(share * widths.gapBefore(0, pageGap))};
    for (std::size_t c = 0; c < widths.columns.size(); ++c)
        lefts.push_back(lefts.back() + widths.columns[c] +
                        std::floor(share * widths.gapBefore(c + 1, pageGap)) + spare);
    return boxesOf(graph, plan, lefts,
                   topsOf(plan.piles.graph.vertices, plan.piles.graph.arcs, plan.ranks, true));
}

} // namespace

std::vector<Box> arrangeInColumns(const Digraph& graph, double pageWidth, double pageHeight) {
    if (graph.vertices.empty()) return {};
    return pageWidth > 0 ? arrangeForPage(graph, {pageWidth, pageHeight}) : arrangeForWindow(graph);
}

} // namespace maqueta::diagram::layered
