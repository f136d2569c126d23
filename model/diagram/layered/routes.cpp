// Routes a line for each link that has none yet: through the maze, then onto a track of its own.
#include "diagram/layered/layers.h"
#include "diagram/layered/maze.h"
#include "diagram/layered/tracks.h"

#include <array>
#include <set>

namespace maqueta::diagram::layered {
namespace {

constexpr double frameBesideLine = 7, farAway = 1e9;

std::vector<Box> wallsOf(const Input& input, const Placement& placement) {
    std::vector<Box> walls = placement.boxes;
    for (const Frame& frame : placement.frames) {
        const Group title = groupCalled(input, frame.group);
        walls.push_back({frame.box.x, frame.box.y, title.leastWidth, title.headHeight});
    }
    std::erase_if(walls, [](const Box& wall) { return wall.empty(); });
    return walls;
}

// Returns where the lines inside a frame may run. The frame can grow sideways and down, nearly
// halfway to its neighbours.
Box roomForLines(const Box& frame, const Placement& placement, const Box& page) {
    constexpr double most = 32;
    double left = std::min(most, frame.x - page.x),
           right = std::min(most, page.right() - frame.right()), down = most;
    const auto spare = [&](const Box& other) {
        if (!other.intersects(
                {frame.x - 2 * most, frame.y - most, frame.w + 4 * most, frame.h + 3 * most}))
            return;
        if (other.y >= frame.bottom())
            down = std::min(down, (other.y - frame.bottom()) / 2 - clearance);
        else if (other.x >= frame.right())
            right = std::min(right, (other.x - frame.right()) / 2 - clearance);
        else if (other.right() <= frame.x)
            left = std::min(left, (frame.x - other.right()) / 2 - clearance);
    };
    for (const Frame& other : placement.frames) spare(other.box);
    for (const Box& other : placement.boxes) spare(other);
    return {frame.x - left + frameBesideLine, frame.y + frameBesideLine,
            frame.w + left + right - 2 * frameBesideLine, frame.h + down - 2 * frameBesideLine};
}

// An upright line leaves a gap where a level one crosses it. Where any line turns, they are joined.
std::vector<Route> withGaps(const std::vector<Road>& roads) {
    std::set<std::pair<double, double>> corners;
    std::set<std::array<double, 3>> levels; // Their y, and both ends.
    for (const Road& road : roads)
        for (std::size_t i = 1; i < road.points.size(); ++i) {
            const Point a = road.points[i - 1], b = road.points[i];
            corners.emplace(b.x, b.y);
            if (a.y == b.y) levels.insert({a.y, std::min(a.x, b.x), std::max(a.x, b.x)});
        }
    std::vector<Route> routes;
    for (const Road& road : roads) {
        std::vector<Point>& gaps = routes.emplace_back(Route{road}).gaps;
        for (std::size_t i = 1; i < road.points.size(); ++i) {
            const double x = road.points[i].x;
            const auto [top, bottom] = std::minmax(road.points[i - 1].y, road.points[i].y);
            for (auto level = levels.lower_bound({top, -farAway, -farAway});
                 level != levels.end() && level->front() < bottom; ++level)
                if (const auto [y, left, right] = *level;
                    y > top && left < x && x < right && !corners.contains({x, y}) &&
                    (gaps.empty() || gaps.back() != Point{x, y}))
                    gaps.push_back({x, y});
        }
    }
    return routes;
}

// Whether the road runs straight through the point, upright or level.
bool runsThrough(const Road& road, Point at, bool upright) {
    const auto along = upright ? &Point::y : &Point::x, across = upright ? &Point::x : &Point::y;
    for (std::size_t i = 1; i < road.points.size(); ++i)
        if (const Point a = road.points[i - 1], b = road.points[i];
            a.*across == at.*across && b.*across == at.*across &&
            (a.*along - at.*along) * (b.*along - at.*along) < 0)
            return true;
    return false;
}

// Two lines may cross just where a third turns from one onto the other. Unless each caller calls
// each target, the one that it leaves gets a gap there.
void partAtJunctions(const Input& input, std::vector<Route>& routes) {
    std::set<std::tuple<std::size_t, std::size_t, int>> calls;
    for (const Link& link : input.links) calls.emplace(link.from, link.to, link.style);
    std::set<std::tuple<double, double, bool>> turns; // With whether the line arrives upright.
    for (const Route& each : routes)
        for (std::size_t i = 1; i + 1 < each.road.points.size(); ++i)
            turns.emplace(each.road.points[i].x, each.road.points[i].y,
                          each.road.points[i - 1].x == each.road.points[i].x);

    std::map<double, std::set<std::size_t>> atX, atY; // The routes that have a corner there.
    for (std::size_t l = 0; l < routes.size(); ++l)
        for (const Point point : routes[l].road.points) {
            atX[point.x].insert(l);
            atY[point.y].insert(l);
        }

    for (const auto& [x, y, upright] : turns) {
        const Point turn{x, y};
        const auto runningThrough = [&](bool isUpright) {
            std::vector<std::size_t> found;
            std::ranges::copy_if(
                isUpright ? atX[turn.x] : atY[turn.y], std::back_inserter(found),
                [&](std::size_t l) { return runsThrough(routes[l].road, turn, isUpright); });
            return found;
        };
        const std::vector<std::size_t> left = runningThrough(upright),
                                       joined = runningThrough(!upright);

        bool misleads = false;
        for (const std::size_t one : left)
            for (const std::size_t other : joined)
                misleads =
                    misleads || !calls.contains({input.links[other].from, input.links[one].to,
                                                 input.links[one].style});
        if (!misleads) continue;
        for (const std::size_t one : left) routes[one].gaps.push_back({x, y});
    }
}

struct LinkEnds {
    Point tail;
    Point exit;  // Where the line enters the maze, just right of its first block.
    Point entry; // Where the line leaves the maze, just left of its second block.
    Point head;
    Point headMiddle; // Link::head, from which `head` may differ within Link::headRoom.
};

LinkEnds endsOfLink(const Link& link, const Placement& placement) {
    const Box& from = placement.boxes[link.from];
    const Box& to = placement.boxes[link.to];
    const Point tail = from.corner() + link.tail;
    const Point head = to.corner() + link.head;

    // A line that is nearly level goes straight on.
    const double y = std::abs(tail.y - head.y) <= link.headRoom / 2 ? tail.y : head.y;
    return {.tail = tail,
            .exit = {from.right() + clearance, tail.y},
            .entry = {to.x - clearance, y},
            .head = {head.x, y},
            .headMiddle = head};
}

// Groups the links by their exits. Only positions decide the order, and not that of the links.
auto trunksOfLinks(const std::vector<LinkEnds>& ends) {
    std::map<std::pair<double, double>, std::vector<std::size_t>> trunks;
    for (std::size_t l = 0; l < ends.size(); ++l)
        trunks[{ends[l].exit.x, ends[l].exit.y}].push_back(l);
    for (auto& [exit, links] : trunks)
        std::ranges::stable_sort(links, {}, [&](std::size_t l) {
            return std::pair(ends[l].headMiddle.x, ends[l].headMiddle.y);
        });
    return trunks;
}

std::vector<Road> roadsThroughMaze(const Input& input, const Placement& placement) {
    std::vector<LinkEnds> ends;
    std::vector<Point> ports;
    for (const Link& link : input.links) {
        ends.push_back(endsOfLink(link, placement));
        ports.insert(ports.end(), {ends.back().exit, ends.back().entry});
    }

    const Box anywhere{-farAway, -farAway, 2 * farAway, 2 * farAway};
    const Box page =
        input.pageWidth > 0 ? Box{0, -farAway, input.pageWidth, 2 * farAway} : anywhere;
    const std::vector<Box> walls = wallsOf(input, placement);
    Maze maze(walls, ports, page.x, page.right());

    std::map<std::string, Box> rooms;
    for (const Frame& frame : placement.frames)
        rooms[frame.group] = roomForLines(frame.box, placement, page);
    const auto roomOf = [&](const Link& link) {
        const std::string& group = input.blocks[link.from].group;
        return group == input.blocks[link.to].group ? rooms[group] : Box{};
    };

    std::vector<Wire> wires;
    std::vector<std::size_t> linkOf;
    for (const auto& [exit, links] : trunksOfLinks(ends)) {
        std::vector<Point> entries;
        std::vector<Box> within;
        for (const std::size_t l : links) {
            entries.push_back(ends[l].entry);
            const Box room = roomOf(input.links[l]);
            within.push_back(room.empty() ? anywhere : room);
        }

        const std::vector<Road> ways = maze.tree({exit.first, exit.second}, entries, within);
        const std::size_t trunk = wires.size();
        for (std::size_t i = 0; i < links.size(); ++i) {
            const Link& link = input.links[links[i]];
            const LinkEnds& end = ends[links[i]];
            Road way{{end.tail}};
            way.to(ways[i]);
            way.to(end.head);
            wires.push_back({trunk, way.points, end.headMiddle.y, link.headRoom, roomOf(link)});
            linkOf.push_back(links[i]);
        }
    }

    std::vector<Box> frames;
    for (const Frame& frame : placement.frames) frames.push_back(frame.box);
    spreadOnTracks(wires, walls, frames, page);

    std::vector<Road> roads(input.links.size());
    for (std::size_t w = 0; w < wires.size(); ++w) roads[linkOf[w]] = {wires[w].points};
    return roads;
}

} // namespace

std::vector<Route> route(const Input& input, const Placement& placement) {
    if (!input.links.empty() && placement.roads.empty())
        return withGaps(roadsThroughMaze(input, placement));

    std::vector<Route> routes = withGaps(placement.roads);
    partAtJunctions(input, routes);
    return routes;
}

std::size_t crossingsOf(const std::vector<Route>& routes) {
    std::set<std::pair<double, double>> places;
    for (const Route& each : routes)
        for (const Point gap : each.gaps) places.emplace(gap.x, gap.y);
    return places.size();
}

Box frameAroundLines(const Frame& frame, const Input& input, const std::vector<Route>& routes) {
    Box box = frame.box;
    for (std::size_t l = 0; l < routes.size(); ++l)
        if (input.blocks[input.links[l].from].group == frame.group &&
            input.blocks[input.links[l].to].group == frame.group)
            for (const Point point : routes[l].road.points)
                box = united(box, squareAround(point, frameBesideLine));
    return box;
}

} // namespace maqueta::diagram::layered
