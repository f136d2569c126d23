// Moves the ends of lines from the crowded top or bottom of a box to its left or right side, and
// lowers a box where that saves a crossing.
#include "diagram/layered/cells.h"

namespace maqueta::diagram::layered {
namespace {

constexpr double forPort = 40;

class SideFinder {
public:
    SideFinder(const Digraph& graph, Drawing& drawing) : graph_(graph), drawing_(drawing) {}

    // `road` begins at the vertex. The same line may be the road of the opposite arc, too.
    void offer(std::size_t vertex, const Road road) {
        const std::vector<Point>& p = road.points;
        const Box& box = drawing_.boxes[vertex];
        if (p.size() < 4 || graph_.vertices[vertex].stands == Stands::First ||
            (p[2].x > box.x - forPort && p[2].x < box.right() + forPort) ||
            !isOneOfSeveralEnds(road, box))
            return;
        const Point corner{p[2].x, box.centre().y}, side = nearestIn(box, corner);
        // Other lines may join it at p[2].
        const Point aboveJoin{corner.x, p[2].y + (corner.y < p[2].y ? -linePitch : linePitch)};
        if (!isFree(side, corner, vertex, road) || !isFree(corner, aboveJoin, vertex, road)) return;
        Road moved{{side, corner}};
        moved.points.insert(moved.points.end(), p.begin() + 3, p.end());
        for (Road& each : drawing_.roads)
            if (isSameLine(each, road)) each = each.points == p ? moved : moved.reversed();
    }

    // The road then passes below the last layer, and ends at the side of the lowered box.
    void offerToLower(std::size_t vertex, Road& road) {
        const std::vector<Point>& p = road.points;
        if (p.size() < 4 || p.back().y < p.front().y || p.back().x != p[p.size() - 2].x) return;
        const Box& box = drawing_.boxes[vertex];
        const Point fork = p[p.size() - 3], turn = p[p.size() - 2];
        const auto cuts = [&](const Road& other) {
            return &other != &road && other.crosses(grown(boxBetween(fork, turn), 0.1));
        };
        const auto joins = [&](const Road& other) {
            return &other != &road && !other.points.empty() &&
                   (other.points.front() == p.back() || other.points.back() == p.back() ||
                    other.crosses(squareAround(fork, 0.1)));
        };
        double bottom = 0;
        for (const Box& each : drawing_.boxes) bottom = std::max(bottom, each.bottom());
        const Box lower{box.x, bottom + 2 * linePitch, box.w, box.h};
        const Point corner{fork.x, lower.centre().y}, side = nearestIn(lower, corner);
        // All other lines of the box must end at its top, and so can grow longer.
        const auto holds = [&](const Road& other) {
            return !other.points.empty() && (grown(box, 0.1).contains(other.points.front()) ||
                                             (grown(box, 0.1).contains(other.points.back()) &&
                                              other.points.back().y != box.y));
        };
        if (std::abs(side.x - corner.x) < forPort || std::ranges::none_of(drawing_.roads, cuts) ||
            std::ranges::any_of(drawing_.roads, joins) ||
            std::ranges::any_of(drawing_.roads, holds) || !isFree(fork, corner, noIndex, road) ||
            !isFree(corner, side, vertex, road) ||
            !isFree({box.x + linePitch, box.bottom() + linePitch},
                    {box.right() - linePitch, lower.bottom()}, vertex, road))
            return;
        road.points.resize(p.size() - 3);
        road.points.insert(road.points.end(), {corner, side});
        for (Road& other : drawing_.roads)
            if (&other != &road && !other.points.empty() &&
                grown(box, 0.1).contains(other.points.back()))
                other.points.back().y = lower.y;
        drawing_.boxes[vertex] = lower;
    }

private:
    static bool isSameLine(const Road& a, const Road& b) {
        return a.points == b.points ||
               std::equal(a.points.begin(), a.points.end(), b.points.rbegin(), b.points.rend());
    }

    // No other line ends where it does, and one ends beside it.
    bool isOneOfSeveralEnds(const Road& road, const Box& box) const {
        const Point own = road.points.front();
        bool beside = false;
        for (const Road& other : drawing_.roads) {
            if (other.points.empty() || isSameLine(other, road)) continue;
            for (const Point end : {other.points.front(), other.points.back()}) {
                if (end == own) return false;
                beside = beside || (end.y == own.y && box.contains(end));
            }
        }
        return beside;
    }

    bool isFree(Point from, Point to, std::size_t vertex, const Road& road) const {
        const Box way = grown(boxBetween(from, to), linePitch - 1.5);
        for (std::size_t v = 0; v < drawing_.boxes.size(); ++v)
            if (v != vertex && drawing_.boxes[v].intersects(way)) return false;
        for (std::size_t group = 0; group < drawing_.frames.size(); ++group)
            if (group == graph_.vertices[vertex].group ? !liesWhollyIn(way, drawing_.frames[group])
                                                       : way.intersects(drawing_.frames[group]))
                return false;
        return std::ranges::none_of(drawing_.roads, [&](const Road& other) {
            return other.crosses(way) && !isSameLine(other, road);
        });
    }

    const Digraph& graph_;
    Drawing& drawing_;
};

} // namespace

void useSides(const Digraph& graph, Drawing& drawing) {
    constexpr std::size_t mostArcs = 200; // The work grows with their square.
    if (graph.arcs.size() > mostArcs) return;
    SideFinder finder(graph, drawing);
    for (std::size_t arc = 0; arc < graph.arcs.size(); ++arc) {
        finder.offer(graph.arcs[arc].from, drawing.roads[arc]);
        finder.offer(graph.arcs[arc].to, drawing.roads[arc].reversed());
    }
    for (std::size_t arc = 0; arc < graph.arcs.size() && graph.groups.empty(); ++arc)
        finder.offerToLower(graph.arcs[arc].to, drawing.roads[arc]);
}

} // namespace maqueta::diagram::layered
