// Routes a line for each link: through the maze, then onto a track of its own.
#include "diagram/layered/layered.h"
#include "diagram/layered/maze.h"
#include "diagram/layered/tracks.h"

#include <optional>

namespace maqueta::diagram::layered {
namespace {

constexpr double frameBesideLine = 7;

// Returns the line of a callee that stands right below its caller.
std::optional<Road> dropOf(const Input& input, const Placement& placement, const Link& link) {
    constexpr double inset = 21;
    const Box &from = placement.boxes[link.from], &to = placement.boxes[link.to];
    if (input.pageWidth <= 0 || link.dropLength <= 0 || from.x != to.x ||
        std::abs(from.bottom() + link.dropLength - to.y) > 0.01)
        return std::nullopt;
    return Road{{{from.x + inset, from.bottom()}, {from.x + inset, to.y}}};
}

std::vector<Box> wallsOf(const Input& input, const Placement& placement) {
    std::vector<Box> walls = placement.boxes;
    for (const Frame& frame : placement.frames) {
        const auto group = std::ranges::find(input.groups, frame.group, &Group::key);
        const Group title = group == input.groups.end() ? Group{} : *group;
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

// An upright line leaves a gap where a level one of another trunk crosses it.
std::vector<Point> gapsOf(const Wire& wire, const std::vector<Wire>& wires) {
    std::vector<Point> gaps;
    for (std::size_t i = 1; i + 1 < wire.points.size(); i += 2) {
        const double x = wire.points[i].x;
        const auto [top, bottom] = std::minmax(wire.points[i].y, wire.points[i + 1].y);
        for (const Wire& other : wires)
            for (std::size_t k = 0; other.trunk != wire.trunk && k + 1 < other.points.size();
                 k += 2) {
                const Point a = other.points[k], b = other.points[k + 1];
                if (a.y > top && a.y < bottom && (a.x - x) * (b.x - x) < 0)
                    gaps.push_back({x, a.y});
            }
    }
    std::ranges::sort(gaps, {}, [](Point gap) { return std::pair(gap.x, gap.y); });
    gaps.erase(std::unique(gaps.begin(), gaps.end()), gaps.end());
    return gaps;
}

} // namespace

std::vector<Route> route(const Input& input, const Placement& placement) {
    std::vector<Route> routes(input.links.size());
    std::vector<Box> walls = wallsOf(input, placement);
    const auto on = [&](std::size_t block, Point offset) {
        return placement.boxes[block].corner() + offset;
    };
    const auto exitOf = [&](const Link& link) {
        return Point{placement.boxes[link.from].right() + clearance, on(link.from, link.tail).y};
    };
    // A line that is nearly level goes straight on.
    const auto headOf = [&](const Link& link) {
        const Point head = on(link.to, link.head);
        const double tail = on(link.from, link.tail).y;
        return Point{head.x, std::abs(tail - head.y) <= link.headRoom / 2 ? tail : head.y};
    };
    const auto entryOf = [&](const Link& link) {
        return Point{placement.boxes[link.to].x - clearance, headOf(link).y};
    };
    // Trunks are laid in the order of their places, so the order of the links changes nothing.
    std::map<std::pair<double, double>, std::vector<std::size_t>> trunks;
    std::vector<Point> ports;
    for (std::size_t l = 0; l < input.links.size(); ++l) {
        const Link& link = input.links[l];
        if (const auto drop = dropOf(input, placement, link)) {
            routes[l].road = *drop;
            const Box& from = placement.boxes[link.from];
            walls.push_back({from.x, from.bottom(), from.w, link.dropLength});
            continue;
        }
        trunks[{exitOf(link).x, exitOf(link).y}].push_back(l);
        ports.insert(ports.end(), {exitOf(link), entryOf(link)});
    }
    if (trunks.empty()) return routes;

    constexpr double endless = 1e9;
    const Box anywhere{-endless, -endless, 2 * endless, 2 * endless};
    const Box page =
        input.pageWidth > 0 ? Box{0, -endless, input.pageWidth, 2 * endless} : anywhere;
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
    for (auto& [exit, links] : trunks) {
        std::ranges::stable_sort(links, {}, [&](std::size_t l) {
            const Point head = on(input.links[l].to, input.links[l].head);
            return std::pair(head.x, head.y);
        });
        std::vector<Point> entries;
        std::vector<Box> within;
        for (const std::size_t l : links) {
            entries.push_back(entryOf(input.links[l]));
            const Box room = roomOf(input.links[l]);
            within.push_back(room.empty() ? anywhere : room);
        }
        const std::vector<Road> ways = maze.tree({exit.first, exit.second}, entries, within);
        const std::size_t trunk = wires.size();
        for (std::size_t i = 0; i < links.size(); ++i) {
            const Link& link = input.links[links[i]];
            Road way{{on(link.from, link.tail)}};
            way.to(ways[i]);
            way.to(headOf(link));
            wires.push_back(
                {trunk, way.points, on(link.to, link.head).y, link.headRoom, roomOf(link)});
            linkOf.push_back(links[i]);
        }
    }
    std::vector<Box> frames;
    for (const Frame& frame : placement.frames) frames.push_back(frame.box);
    spreadOnTracks(wires, walls, frames, page);
    for (std::size_t w = 0; w < wires.size(); ++w)
        routes[linkOf[w]] = {{wires[w].points}, gapsOf(wires[w], wires)};
    return routes;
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
