#include "diagram/layered/columns.h"
#include "picture/indices.h"

#include <set>

namespace maqueta::diagram::layered {
namespace {

constexpr double boardAspect = 2.2; // A window's board is about so much wider than high.
constexpr double leastBoardHeight = 560;
constexpr double pageGap = 40; // Columns of a page come so close, with one trunk between.
constexpr double widestPageGap = 120;

// Vertices that stand right below each other are laid out as one.
struct Piles {
    Digraph graph;
    std::vector<std::size_t> pileOf; // Each vertex is in this pile,
    std::vector<double> offset;      // and stands so far below its top.
};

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
        Vertex pile;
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

struct Plan {
    Piles piles;
    std::vector<Arc> arcs; // Acyclic.
    std::vector<std::size_t> ranks;

    std::size_t columns() const { return 1 + *std::ranges::max_element(ranks); }
};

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
    for (const Arc& arc : graph.arcs) ++in[arc.to], ++out[arc.from];
    std::vector<Arc> drops;
    for (const Arc& arc : withoutCircles(graph))
        if (in[arc.to] == 1 && !graph.vertices[arc.to].calledFromOutside &&
            std::ranges::binary_search(graph.arcs, arc))
            drops.push_back(arc);
    std::ranges::stable_sort(drops, {}, [&](const Arc& arc) { return out[arc.from] > 1; });
    return drops;
}

Below belowOf(const Arc& arc) {
    return {arc.to, arc.dropLength > 0 ? arc.dropLength : 2 * gridStep};
}

// Callees move below their callers until so many columns are enough. Where that does not do it,
// neighbouring columns become one.
Plan foldInto(const Digraph& graph, std::size_t columns) {
    std::vector<Below> below(graph.vertices.size());
    std::vector<int> out(below.size());
    for (const Arc& arc : graph.arcs) ++out[arc.from];
    Plan plan = planOf(graph, below, 0);
    if (plan.columns() > columns) {
        const std::vector<Arc> drops = dropsOf(graph);
        for (const Arc& arc : drops)
            if (out[arc.from] == 1) below[arc.from] = belowOf(arc);
        plan = planOf(graph, below, 0);
        for (const Arc& arc : drops) {
            if (plan.columns() <= columns) break;
            if (below[arc.from].vertex != noIndex) continue;
            below[arc.from] = belowOf(arc);
            if (Plan other = planOf(graph, below, 0); other.columns() < plan.columns())
                plan = std::move(other);
            else
                below[arc.from] = {};
        }
    }
    if (const std::size_t needed = plan.columns(); needed > columns)
        for (std::size_t& rank : plan.ranks) rank = rank * columns / needed;
    spreadLonePiles(plan, 0, columns);
    return plan;
}

std::vector<Box> arrangeForPage(const Digraph& graph, double pageWidth) {
    const double narrowest = std::ranges::min(graph.vertices, {}, &Vertex::width).width;
    auto columns = static_cast<std::size_t>((pageWidth + pageGap) / (narrowest + pageGap));
    columns = std::clamp<std::size_t>(columns, 1, 8);
    Plan plan = foldInto(graph, columns);
    while (columns > 1 && widthsOf(plan).total(pageGap) > pageWidth)
        plan = foldInto(graph, --columns);
    const Widths widths = widthsOf(plan);
    const auto gaps = static_cast<double>(std::max<std::size_t>(1, widths.columns.size() - 1));
    const double spare = std::clamp(std::floor((pageWidth - widths.total(pageGap)) / gaps), 0.0,
                                    widestPageGap - pageGap);
    std::vector<double> lefts{widths.gapBefore(0, pageGap)};
    for (std::size_t c = 0; c < widths.columns.size(); ++c)
        lefts.push_back(lefts.back() + widths.columns[c] + widths.gapBefore(c + 1, pageGap) +
                        spare);
    return boxesOf(graph, plan, lefts,
                   topsOf(plan.piles.graph.vertices, plan.arcs, plan.ranks, true));
}

} // namespace

std::vector<Box> arrangeInColumns(const Digraph& graph, double pageWidth) {
    if (graph.vertices.empty()) return {};
    return pageWidth > 0 ? arrangeForPage(graph, pageWidth) : arrangeForWindow(graph);
}

} // namespace maqueta::diagram::layered
