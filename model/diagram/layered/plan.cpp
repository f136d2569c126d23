#include "diagram/layered/plan.h"

#include <set>
#include <utility>

namespace maqueta::diagram::layered {
namespace {

// Costs are heights: how much taller a page may get to avoid each.
constexpr double costOfLoop = 130; // A line within one column.
constexpr double costOfReturn = 200;
constexpr double costOfPassing = 25;    // For each column that a line passes.
constexpr double costOfLateEntry = 400; // In the last column.
constexpr double costOfWrongTier = 60;  // At the other side of the page.
constexpr double costOfOverflow = 4;    // For each unit beyond the page.
constexpr double gapWithLines = 46, gapWithoutLines = 24;

double costOfPlan(const Plan& plan, std::size_t columns, Point page) {
    const Digraph& graph = plan.piles.graph;
    std::vector<Point> sizes(columns);
    double cost = 0;
    for (std::size_t v = 0; v < graph.vertices.size(); ++v) {
        const Vertex& pile = graph.vertices[v];
        Point& size = sizes[plan.ranks[v]];
        size = {std::max(size.x, pile.width),
                size.y + pile.height + rowGapOnPage(graph.vertices.size())};
        const double across = double(plan.ranks[v]) / std::max(1.0, double(columns - 1));
        const double astray = across - std::clamp((pile.tier - 1) / 2.0, 0.0, 1.0);
        cost += pile.tier == 0 ? costOfLateEntry * across : costOfWrongTier * astray * astray;
    }
    for (const Arc& arc : graph.arcs) {
        const double steps = double(plan.ranks[arc.to]) - double(plan.ranks[arc.from]);
        cost += steps == 0 ? costOfLoop
                           : (steps < 0 ? costOfReturn : 0) + costOfPassing * (std::abs(steps) - 1);
    }
    const double gap = graph.arcs.empty() ? gapWithoutLines : gapWithLines;
    double width = -gap, powers = 0;
    for (const Point size : sizes) {
        if (size.x > 0) width += size.x + gap;
        powers += size.y * size.y * size.y * size.y;
        if (page.y > 0) cost += costOfOverflow * std::max(0.0, size.y - page.y);
    }
    // The fourth root is near the tallest column, and also falls when the second one shrinks.
    return cost + std::sqrt(std::sqrt(powers)) / 2 +
           100 * costOfOverflow * std::max(0.0, width - page.x);
}

} // namespace

double balance(Plan& plan, std::size_t columns, Point page) {
    constexpr std::size_t mostMoved = 120, mostSwapped = 30; // Both take cubic time.
    std::vector<std::size_t>& ranks = plan.ranks;
    double least = costOfPlan(plan, columns, page), before = least + 1;
    const auto improves = [&] {
        const double cost = costOfPlan(plan, columns, page);
        if (cost > least - 0.5) return false;
        least = cost;
        return true;
    };
    while (ranks.size() <= mostMoved && std::exchange(before, least) > least)
        for (std::size_t v = 0; v < ranks.size(); ++v) {
            for (std::size_t rank = 0; rank < columns; ++rank)
                if (const std::size_t old = std::exchange(ranks[v], rank);
                    old != rank && !improves())
                    ranks[v] = old;
            for (std::size_t other = 0; other < v && ranks.size() <= mostSwapped; ++other) {
                std::swap(ranks[v], ranks[other]);
                if (ranks[v] != ranks[other] && !improves()) std::swap(ranks[v], ranks[other]);
            }
        }
    const std::set<std::size_t> used(ranks.begin(), ranks.end());
    for (std::size_t& rank : ranks)
        rank = std::size_t(std::distance(used.begin(), used.find(rank)));
    return least;
}

} // namespace maqueta::diagram::layered
