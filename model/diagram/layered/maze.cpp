#include "diagram/layered/maze.h"
#include "picture/indices.h"

#include <map>
#include <queue>

namespace maqueta::diagram::layered {
namespace {

// Opposite directions differ in their lowest bit, so 3 is northward.
constexpr std::uint32_t eastward = 0, westward = 1, southward = 2;

constexpr std::uint8_t wallToRight = 1, wallBelow = 2;
constexpr std::uint8_t lineAcross = 4, lineUpright = 8; // Another tree passes straight through.
constexpr std::uint8_t lineToRight = 16;                // Another tree cannot leave this step.

// Costs are lengths: the longest detour that is worth taking to avoid each.
constexpr double costOfBend = 70;
constexpr double costOfCrossing = 40;
constexpr double costOfLeaving = 2000;
constexpr double costOfWall = 1e5;
constexpr double shareOfTrunk = 0.25; // What is drawn already counts so much.

void sortLines(std::vector<double>& lines) {
    std::ranges::sort(lines);
    lines.erase(std::unique(lines.begin(), lines.end()), lines.end());
}

std::uint32_t lineFrom(const std::vector<double>& lines, double at) {
    return static_cast<std::uint32_t>(std::ranges::lower_bound(lines, at) - lines.begin());
}

// Returns how often a way must still bend to arrive at `goal` from the left, if nothing is in it.
int bendsLeft(Point at, std::uint32_t direction, Point goal) {
    const bool ahead = at.x <= goal.x;
    if (direction == eastward) return ahead ? (at.y == goal.y ? 0 : 2) : 4;
    if (direction == westward) return at.y == goal.y ? 4 : 2;
    const bool towards = direction == southward ? at.y <= goal.y : at.y >= goal.y;
    return ahead && towards ? 1 : 3;
}

} // namespace

Maze::Maze(const std::vector<Box>& walls, const std::vector<Point>& ports, double left,
           double right) {
    for (const Box& wall : walls) {
        xs_.insert(xs_.end(), {wall.x - clearance, wall.right() + clearance});
        ys_.insert(ys_.end(), {wall.y - clearance, wall.bottom() + clearance});
    }
    for (const Point port : ports) xs_.push_back(port.x), ys_.push_back(port.y);
    sortLines(xs_);
    sortLines(ys_);
    const std::size_t width = xs_.size();
    flags_.resize(width * ys_.size());
    visits_.resize(4 * flags_.size());
    for (const Box& wall : walls) {
        const std::size_t x0 = lineFrom(xs_, wall.x - clearance);
        const std::size_t x1 = lineFrom(xs_, wall.right() + clearance);
        const std::size_t y0 = lineFrom(ys_, wall.y - clearance);
        const std::size_t y1 = lineFrom(ys_, wall.bottom() + clearance);
        for (std::size_t y = y0; y < y1; ++y)
            for (std::size_t x = x0; x < x1; ++x) {
                if (y > y0) flags_[y * width + x] |= wallToRight;
                if (x > x0) flags_[y * width + x] |= wallBelow;
            }
    }
    for (std::size_t x = 0; x < width; ++x)
        if (xs_[x] < left || xs_[x] > right)
            for (std::size_t y = 0; y < ys_.size(); ++y) flags_[y * width + x] |= wallBelow;
}

std::uint32_t Maze::nodeAt(Point point) const {
    return lineFrom(ys_, point.y) * static_cast<std::uint32_t>(xs_.size()) + lineFrom(xs_, point.x);
}

Point Maze::pointOf(State state) const {
    const auto width = static_cast<std::uint32_t>(xs_.size());
    return {xs_[state / 4 % width], ys_[state / 4 / width]};
}

// Returns what the step costs beyond its length.
double Maze::costOfStep(std::uint32_t from, std::uint32_t to, std::uint32_t direction) const {
    const std::uint8_t step = flags_[std::min(from, to)];
    if (direction >= southward)
        return ((step & wallBelow) != 0 ? costOfWall : 0) +
               ((flags_[to] & lineAcross) != 0 ? costOfCrossing : 0);
    return ((step & wallToRight) != 0 ? costOfWall : 0) +
           ((step & lineToRight) != 0 ? costOfBend : 0) +
           ((flags_[to] & lineUpright) != 0 ? costOfCrossing : 0);
}

// A* from every point of the tree at once. Returns the fork at which the new path ends.
std::size_t Maze::grow(std::vector<Fork>& forks, Point head, const Box& within) {
    // In a large maze the estimate is a little too high, so that a good way is found soon.
    const double greed = flags_.size() > 20'000 ? 1.2 : 1;
    const auto width = static_cast<std::uint32_t>(xs_.size());
    const State goal = nodeAt(head) * 4 + eastward;
    using Entry = std::tuple<float, float, State>; // Estimate, cost, state.
    std::priority_queue<Entry, std::vector<Entry>, std::greater<>> open;
    ++search_;
    const auto reach = [&](State state, double cost, State before) {
        Visit& visit = visits_[state];
        if (visit.search == search_ && visit.cost <= static_cast<float>(cost) + 1) return;
        visit = {static_cast<float>(cost), search_, before};
        const Point at = pointOf(state);
        const double left = std::abs(at.x - head.x) + std::abs(at.y - head.y) +
                            costOfBend * bendsLeft(at, state % 4, head);
        open.emplace(static_cast<float>(cost + greed * left), visit.cost, state);
    };
    std::map<State, std::size_t> forkAt;
    std::vector<bool> outside(forks.size()); // The way to the fork has left `within`.
    for (std::size_t f = 0; f < forks.size(); ++f) {
        outside[f] =
            f > 0 && (outside[forks[f].before] || !within.contains(pointOf(forks[f].state)));
        if (outside[f]) continue;
        forkAt.emplace(forks[f].state, f);
        reach(forks[f].state, shareOfTrunk * forks[f].length, forks[f].state);
        // A trunk that bends up here also goes down here, without another bend.
        const State corner = forks[forks[f].before].state;
        if (forks[f].state % 4 >= southward && corner % 4 < southward) {
            const State other = corner / 4 * 4 + ((forks[f].state % 4) ^ 1U);
            forkAt.emplace(other, forks[f].before);
            reach(other, shareOfTrunk * forks[forks[f].before].length, other);
        }
    }
    while (!open.empty() && std::get<State>(open.top()) != goal) {
        const auto [estimate, cost, state] = open.top();
        open.pop();
        if (cost > visits_[state].cost) continue;
        const std::uint32_t node = state / 4, x = node % width, y = node / width;
        // Two turns on one spot would take the way back on itself.
        const State before = visits_[state].before;
        if (before == state || before / 4 != node)
            for (const std::uint32_t turn : {(state % 4) ^ 2U, (state % 4) ^ 3U})
                reach(node * 4 + turn, cost + costOfBend, state);
        const std::uint32_t direction = state % 4;
        const bool atEdge = direction == eastward    ? x + 1 == width
                            : direction == westward  ? x == 0
                            : direction == southward ? y + 1 == ys_.size()
                                                     : y == 0;
        if (atEdge) continue;
        const std::uint32_t step = direction < southward ? 1 : width;
        const std::uint32_t next = direction % 2 == 0 ? node + step : node - step;
        const Point to = pointOf(next * 4), by = to - pointOf(state);
        reach(next * 4 + direction,
              cost + std::abs(by.x + by.y) + costOfStep(node, next, direction) +
                  (within.contains(to) ? 0 : costOfLeaving),
              state);
    }
    std::vector<State> way;
    State state = goal;
    for (; !forkAt.contains(state); state = visits_[state].before) way.push_back(state);
    std::size_t last = forkAt[state];
    for (auto next = way.rbegin(); next != way.rend(); ++next) {
        const double length = distance(pointOf(forks[last].state), pointOf(*next));
        forks.push_back({*next, last, forks[last].length + length});
        last = forks.size() - 1;
    }
    return last;
}

void Maze::occupy(const std::vector<Fork>& forks) {
    std::vector<bool> first(forks.size(), true); // The way has not bent since the tail.
    for (std::size_t f = 1; f < forks.size(); ++f) {
        const Fork& before = forks[forks[f].before];
        const std::uint32_t direction = forks[f].state % 4;
        first[f] = first[forks[f].before] && direction == eastward;
        if (before.state / 4 == forks[f].state / 4) continue;
        if (first[f]) flags_[before.state / 4] |= lineToRight;
        if (forks[before.before].state % 4 == direction && before.state % 4 == direction)
            flags_[before.state / 4] |= direction < southward ? lineAcross : lineUpright;
    }
}

std::vector<Road> Maze::tree(Point tail, const std::vector<Point>& heads,
                             const std::vector<Box>& within) {
    const std::vector<std::size_t> order = cluster::indicesBy(heads.size(), [&](std::size_t h) {
        return std::tuple(heads[h].x < tail.x, heads[h].x, std::abs(heads[h].y - tail.y),
                          heads[h].y);
    });
    std::vector<Fork> forks{{nodeAt(tail) * 4 + eastward, 0, 0}};
    std::vector<Road> roads(heads.size());
    for (const std::size_t h : order) {
        std::size_t f = grow(forks, heads[h], within[h]);
        for (; f != 0; f = forks[f].before) roads[h].to(pointOf(forks[f].state));
        roads[h].to(tail);
        roads[h] = roads[h].reversed();
    }
    occupy(forks);
    return roads;
}

} // namespace maqueta::diagram::layered
