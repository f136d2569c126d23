// Routes additional lines through a drawing, without moving its boxes or its other lines. Unlike a
// path through a Maze, such a line may use any side of a box, and is not moved afterwards.
#include "base/check.h"
#include "diagram/layered/layers.h"
#include "picture/indices.h"

#include <algorithm>
#include <array>
#include <limits>
#include <queue>

namespace maqueta::diagram::layered {
namespace {

// Costs are lengths: the detour that is worth taking to avoid each.
constexpr double costOfTurn = 45, leastCostOfUnit = 0.7;
constexpr double besideBox = 20, besideLine = 12, farthestDetour = 240;

// A line pays this for each unit that it runs inside the box, on top of its length.
struct CostlyArea {
    Box box;
    double level = 0, upright = 0;
};

// Dijkstra's search on the grid of the lines along all areas.
class LineSearch {
public:
    LineSearch(const std::vector<CostlyArea>& areas, const std::vector<Point>& through) {
        for (const Point point : through) {
            xs_.push_back(point.x);
            ys_.push_back(point.y);
        }
        for (std::vector<double>* lines : {&xs_, &ys_}) {
            std::ranges::sort(*lines);
            lines->erase(std::unique(lines->begin(), lines->end()), lines->end());
        }

        extra_.resize(xs_.size() * ys_.size());
        visits_.resize(extra_.size() * headings.size());
        for (const CostlyArea& area : areas) add(area);
    }

    // `spread` is the part of a side, around its middle, at which a line may end.
    struct End {
        Box box;
        double spread = 0;
    };

    Road between(const End& from, const End& to) {
        goal_ = to;
        for (std::size_t state = 0; state < visits_.size(); ++state)
            if (const auto cost = costOfEnd(from, pointOf(state), headings.at(state % 4)))
                step(state, state % 4, *cost);

        while (!open_.empty() && open_.top().first < best_.cost) {
            const std::size_t state = open_.top().second;
            open_.pop();
            if (std::exchange(visits_[state].isDone, true)) continue;

            step(state, state % 4, visits_[state].cost);
            for (const std::size_t turn : {1U, 3U})
                step(state, (state + turn) % 4, visits_[state].cost + costOfTurn);
        }
        return bestRoad();
    }

private:
    // A state is four times the number of a crossing, plus the heading with which it is reached.
    static constexpr std::array<Point, 4> headings{{{1, 0}, {0, 1}, {-1, 0}, {0, -1}}};

    struct Visit {
        double cost = std::numeric_limits<double>::max();
        std::size_t before = 0;
        bool isFirst = false, isDone = false;
    };

    Point pointOf(std::size_t state) const {
        return {xs_[state / 4 % xs_.size()], ys_[state / 4 / xs_.size()]};
    }

    void add(const CostlyArea& area) {
        const Box& box = area.box;
        const auto firstBefore = [](const std::vector<double>& lines, double at) {
            return std::size_t(
                std::max<std::ptrdiff_t>(1, std::ranges::lower_bound(lines, at) - lines.begin()) -
                1);
        };
        const auto overlap = [](const std::vector<double>& lines, std::size_t i, double low,
                                double high) {
            return i + 1 == lines.size()
                       ? 0
                       : std::max(0.0, std::min(high, lines[i + 1]) - std::max(low, lines[i]));
        };

        for (std::size_t y = firstBefore(ys_, box.y); y < ys_.size() && ys_[y] < box.bottom(); ++y)
            for (std::size_t x = firstBefore(xs_, box.x); x < xs_.size() && xs_[x] < box.right();
                 ++x) {
                Point& extra = extra_[y * xs_.size() + x];
                if (ys_[y] > box.y) extra.x += area.level * overlap(xs_, x, box.x, box.right());
                if (xs_[x] > box.x) extra.y += area.upright * overlap(ys_, y, box.y, box.bottom());
            }
    }

    // Nothing unless a line may leave the box there with that heading.
    static std::optional<double> costOfEnd(const End& end, Point at, Point outwards) {
        const Box& box = end.box;
        const Point middle = nearestIn(box, box.centre() + outwards * (box.w + box.h));
        const bool isLevel = outwards.y == 0;
        if (isLevel ? at.x != middle.x : at.y != middle.y) return {};

        const double aside = distance(at, middle);
        if (aside > end.spread * (isLevel ? box.h : box.w) / 2) return {};
        return 1.2 * aside;
    }

    void step(std::size_t state, std::size_t heading, double cost) {
        const std::size_t node = state / 4, width = xs_.size();
        const std::array isAtEdge{node % width + 1 == width, node + width >= extra_.size(),
                                  node % width == 0, node < width};
        if (isAtEdge.at(heading)) return;

        const std::size_t next =
            std::array{node + 1, node + width, node - 1, node - width}.at(heading);
        const Point at = pointOf(4 * next), by = at - pointOf(state),
                    extra = extra_[std::min(node, next)];
        const double length = std::abs(by.x + by.y);
        cost += std::max(leastCostOfUnit * length, length + (heading % 2 == 0 ? extra.x : extra.y));

        const std::size_t reached = 4 * next + heading;
        if (visits_[reached].isDone || cost >= visits_[reached].cost) return;
        visits_[reached] = {cost, state, !visits_[state].isDone};
        const Point left = nearestIn(goal_.box, at) - at;
        open_.emplace(cost + leastCostOfUnit * (std::abs(left.x) + std::abs(left.y)), reached);

        const auto end = costOfEnd(goal_, at, headings.at(heading) * -1);
        if (end && cost + *end < best_.cost) best_ = {cost + *end, reached};
    }

    Road bestRoad() const {
        MAQUETA_CHECK(best_.cost < Visit().cost);
        Road road{{pointOf(best_.before)}};
        for (std::size_t state = best_.before;; state = visits_[state].before) {
            const Visit& visit = visits_[state];
            if (visit.isFirst || visit.before % 4 != state % 4)
                road.points.push_back(pointOf(visit.before));
            if (visit.isFirst) return road.reversed();
        }
    }

    std::vector<double> xs_, ys_;
    std::vector<Point> extra_; // For each crossing, of its steps to the right and down.
    std::vector<Visit> visits_;
    std::priority_queue<std::pair<double, std::size_t>, std::vector<std::pair<double, std::size_t>>,
                        std::greater<>>
        open_;
    End goal_;
    Visit best_; // Its `before` is the state at the goal.
};

// Collects what lies near one link, and asks the search.
class LineRouter {
public:
    LineRouter(const Input& input, const Placement& placement, const Link& link)
        : input_(input)
        , placement_(placement)
        , link_(link)
        , near_(grown(united(placement.boxes[link.from], placement.boxes[link.to]),
                      farthestDetour)) {}

    Road run() {
        for (const Box& box : placement_.boxes) addBox(box);
        for (const Frame& frame : placement_.frames) addFrame(frame);
        const bool hasTime = !input_.effort || !input_.effort->isSpent();
        for (std::size_t l = 0; hasTime && l < input_.links.size(); ++l)
            addLine(input_.links[l], placement_.roads[l]);

        const LineSearch::End from = endAt(link_.from), to = endAt(link_.to);
        through_.push_back(between(nearestIn(from.box, to.box.centre()),
                                   nearestIn(to.box, from.box.centre()), 0.5));
        // The port stands beside the last stretch, which a late turn would make too short.
        if (link_.words.y > 0) areas_.push_back({addCorners(grown(to.box, 28)), 0.3, 0.3});
        if (input_.effort) input_.effort->spend(through_.size() * through_.size() / 2);
        return LineSearch(areas_, through_).between(from, to);
    }

private:
    Box addCorners(const Box& box) {
        through_.insert(through_.end(), {box.corner(), {box.right(), box.bottom()}});
        return box;
    }

    LineSearch::End endAt(std::size_t block) {
        const Box& box = placement_.boxes[block];
        addCorners(box);
        through_.push_back(box.centre());

        // A turn just beside the box would leave no room for the arrowhead.
        constexpr double costAlongside = 8;
        const Box around = grown(box, besideBox);
        areas_.push_back({{box.x, around.y, box.w, around.h}, costAlongside, 0});
        areas_.push_back({{around.x, box.y, around.w, box.h}, 0, costAlongside});
        return {box, input_.blocks[block].round ? 0.55 : 0.85};
    }

    void addBox(const Box& box) {
        areas_.push_back({grown(box, 0.1), 500, 500});
        if (!box.intersects(near_)) return;
        areas_.push_back({addCorners(grown(box, 6)), 8, 8});
        areas_.push_back({addCorners(grown(box, besideBox)), 1, 1});
    }

    void addFrame(const Frame& frame) {
        const Box& box = frame.box;
        if (!box.intersects(near_)) return;

        const Group title = groupCalled(input_, frame.group);
        areas_.push_back(
            {addCorners({box.x + frame.titleX, box.y, title.leastWidth, title.headHeight}), 20,
             20});
        for (const double y : {box.y, box.bottom()})
            areas_.push_back({addCorners(grown({box.x, y, box.w, 0}, 8)), 5, 1.5});
        for (const double x : {box.x, box.right()})
            areas_.push_back({addCorners(grown({x, box.y, 0, box.h}, 8)), 1.5, 5});
    }

    bool isLinked(std::size_t from, std::size_t to) const {
        return std::ranges::any_of(input_.links, [&](const Link& link) {
            return link.from == from && link.to == to && link.style == link_.style;
        });
    }

    // Two lines may share a stretch where each of their callers calls each of their targets.
    void addLine(const Link& other, const Road& road) {
        constexpr double costAlongside = 3, costOnTop = 40, costAcross = 2;
        const bool mayJoin = other.style == link_.style && isLinked(other.from, link_.to) &&
                             isLinked(link_.from, other.to);
        for (std::size_t i = 1; i < road.points.size(); ++i) {
            const Point a = road.points[i - 1], b = road.points[i];
            const Box line{std::min(a.x, b.x), std::min(a.y, b.y), std::abs(a.x - b.x),
                           std::abs(a.y - b.y)};
            if (!line.intersects(near_)) continue;

            const auto addBand = [&](double reach, double along, double across) {
                if (a.y == b.y)
                    areas_.push_back(
                        {{line.x - 1, line.y - reach, line.w + 2, 2 * reach}, along, across});
                else
                    areas_.push_back(
                        {{line.x - reach, line.y - 1, 2 * reach, line.h + 2}, across, along});
            };
            addCorners(grown(line, besideLine));
            addBand(besideLine - 0.1, costAlongside, mayJoin ? 0.2 : costAcross);
            if (mayJoin) addCorners(line);
            mayJoin ? addBand(0.01, -costAlongside - 1, 0) : addBand(4, costOnTop, 0);
        }
    }

    const Input& input_;
    const Placement& placement_;
    const Link& link_;
    Box near_;
    std::vector<CostlyArea> areas_;
    std::vector<Point> through_; // The grid has a level and an upright line through each.
};

} // namespace

void addMissingRoads(const Input& input, Placement& placement) {
    MAQUETA_CHECK(placement.roads.size() == input.links.size());
    const auto lengthOf = [&](std::size_t l) {
        return distance(placement.boxes[input.links[l].from].centre(),
                        placement.boxes[input.links[l].to].centre());
    };

    // Short lines come first, because they have the fewest ways.
    for (const std::size_t l : cluster::indicesBy(input.links.size(), lengthOf)) {
        const Link& link = input.links[l];
        Road& road = placement.roads[l];
        if (road.points.empty()) road = LineRouter(input, placement, link).run();
    }
}

} // namespace maqueta::diagram::layered
