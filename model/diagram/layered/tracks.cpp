#include "diagram/layered/tracks.h"

#include "base/strings.h"
#include "diagram/layered/layers.h"
#include "diagram/layered/maze.h"

namespace maqueta::diagram::layered {
namespace {

// The code speaks of upright stretches. Level ones are mirrored at the diagonal first.
constexpr double trackPitch = 14;

// A run is an upright stretch that one trunk's wires share. It moves as a whole.
struct Run {
    std::size_t trunk = 0;
    double x = 0;
    double top = 0;
    double bottom = 0;
    double least = 0; // `x` may range from `least` to `most`.
    double most = 0;
    double leftMargin = 5; // Extra clearance on each side, kept where possible.
    double rightMargin = 5;
    bool head = false;               // Ends in an arrowhead.
    Box room = {};                   // As Wire::room.
    std::vector<double> toLeft = {}; // Lines leave it to that side at these heights.
    std::vector<double> toRight = {};
    std::vector<Point*> points = {};

    // `comfort` is the share of the margins that is kept.
    double from(double comfort) const { return least + leftMargin * share(comfort); }
    double to(double comfort) const { return most - rightMargin * share(comfort); }
    double share(double comfort) const {
        return std::min(comfort, (most - least) / (leftMargin + rightMargin));
    }
    bool spans(double y) const { return y > top + 0.5 && y < bottom - 0.5; }
    bool meets(const Run& other) const {
        constexpr double corner = 10; // Two runs that end so close look like one line.
        return top < other.bottom + corner && other.top < bottom + corner &&
               least < other.most + trackPitch && other.least < most + trackPitch;
    }
};

Run runOf(Wire& wire, std::size_t i, bool level) {
    constexpr double reach = 4 * trackPitch; // A run that goes round something moves so far.
    std::vector<Point>& p = wire.points;
    Run run{.trunk = wire.trunk,
            .x = p[i].x,
            .top = std::min(p[i].y, p[i + 1].y),
            .bottom = std::max(p[i].y, p[i + 1].y),
            .least = p[i].x - 1e6,
            .most = p[i].x + 1e6,
            .head = level && i + 2 == p.size(),
            .points = {&p[i], &p[i + 1]}};
    for (const std::size_t end : {i - 1, i + 2}) {
        if (end >= p.size()) continue;
        // The stretch at its end keeps its direction, also if its other end moves as far.
        const bool fixed = !level && (end == 0 || end + 1 == p.size());
        const double limit = fixed ? p[end].x : (p[end].x + run.x) / 2;
        (p[end].x < run.x ? run.toLeft : run.toRight).push_back(p[end].y);
        if (p[end].x < run.x) run.least = std::max(run.least, limit);
        if (p[end].x > run.x) run.most = std::min(run.most, limit);
    }
    if (run.toLeft.empty()) run.least = run.x - reach;
    if (run.toRight.empty()) run.most = run.x + reach;
    if (!level && i + 3 == p.size()) run.rightMargin = 16; // An arrowhead follows the bend.
    if (run.head) {
        run.least = wire.headMiddle - wire.headRoom / 2;
        run.most = wire.headMiddle + wire.headRoom / 2;
        run.leftMargin = run.rightMargin = 1;
    }
    if (!wire.room.empty()) {
        run.room = level ? mirrored(wire.room) : wire.room;
        run.least = std::max(run.least, std::min(run.x, run.room.x));
        run.most = std::min(run.most, std::max(run.x, run.room.right()));
    }
    if (level && i == 0) run.least = run.most = run.x;
    return run;
}

void join(Run& run, const Run& more) {
    run.bottom = std::max(run.bottom, more.bottom);
    run.least = std::max(run.least, more.least);
    run.most = std::min(run.most, more.most);
    run.head = run.head || more.head;
    if (run.room.empty()) run.room = more.room;
    run.rightMargin = std::max(run.rightMargin, more.rightMargin);
    run.points.insert(run.points.end(), more.points.begin(), more.points.end());
    for (const auto side : {&Run::toLeft, &Run::toRight})
        for (const double y : more.*side)
            if (!base::isAmong(y, run.*side)) (run.*side).push_back(y);
}

std::vector<Run> runsOf(std::vector<Wire>& wires, bool level) {
    std::vector<Run> stretches;
    for (Wire& wire : wires)
        for (std::size_t i = level ? 0 : 1; i + 1 < wire.points.size(); i += 2)
            stretches.push_back(runOf(wire, i, level));
    std::ranges::stable_sort(stretches, {},
                             [](const Run& run) { return std::tuple(run.trunk, run.x, run.top); });
    std::vector<Run> runs;
    for (Run& run : stretches)
        if (!runs.empty() && runs.back().trunk == run.trunk && runs.back().x == run.x &&
            runs.back().bottom >= run.top)
            join(runs.back(), run);
        else
            runs.push_back(std::move(run));
    return runs;
}

void keepOff(Run& run, const std::vector<Box>& walls) {
    constexpr double room = clearance - 1;
    for (const Box& wall : walls) {
        if (wall.y - room >= run.bottom || wall.bottom() + room <= run.top) continue;
        if (wall.right() <= run.x)
            run.least = std::clamp(wall.right() + clearance, run.least, run.x);
        if (wall.x >= run.x) run.most = std::clamp(wall.x - clearance, run.x, run.most);
    }
}

// A run along the edge of a frame would hide in it, so it takes the side that has more room.
void keepOffFrames(Run& run, const std::vector<Box>& frames) {
    if (run.head || !run.room.empty()) return;
    for (const Box& frame : frames) {
        if (frame.y >= run.bottom || frame.bottom() <= run.top) continue;
        for (const double edge : {frame.x, frame.right()}) {
            if (edge <= run.least || edge >= run.most) continue;
            if (edge - run.least > run.most - edge)
                run.most = std::max(run.least, edge - clearance);
            else
                run.least = std::min(run.most, edge + clearance);
        }
    }
}

// Returns how bad it is when `left` runs left of `right`.
int costOfOrder(const Run& left, const Run& right) {
    if (left.least >= right.most && right.least < left.most) return 1000;
    if (left.from(1) + trackPitch / 2 > right.to(1) && right.from(1) < left.from(1)) return 100;
    int cost = 0;
    for (const double y : right.toLeft) cost += 2 * int(left.spans(y));
    for (const double y : left.toRight) {
        cost += 2 * int(right.spans(y));
        // Penalize lines that would overlap.
        for (const double other : right.toLeft) cost += 20 * int(std::abs(y - other) < 5);
    }
    return cost;
}

double pitchBetweenRuns(const Run& a, const Run& b, double pitch) {
    return a.head && b.head ? std::min(pitch, 9.0) : pitch;
}

// A run stands midway between the leftmost and the rightmost place that leaves room for all others.
// Returns false when they do not fit at this pitch.
bool spreadAt(const std::vector<Run*>& runs, double pitch) {
    const double comfort = std::clamp((pitch - 4) / 4, 0.0, 1.0);
    // A run that cannot move at all is no reason to crowd the others.
    const auto smallerPitchHelps = [&](const Run& run) {
        return pitch > 2 && run.least < run.most;
    };
    const std::size_t count = runs.size();

    std::vector<double> leftmost(count);
    for (std::size_t i = 0; i < count; ++i) {
        leftmost[i] = runs[i]->from(comfort);
        for (std::size_t k = 0; k < i; ++k)
            if (runs[i]->meets(*runs[k]))
                leftmost[i] = std::max(leftmost[i],
                                       leftmost[k] + pitchBetweenRuns(*runs[i], *runs[k], pitch));
        if (leftmost[i] > runs[i]->to(comfort) + 1e-6) {
            if (smallerPitchHelps(*runs[i])) return false;
            leftmost[i] = runs[i]->most;
        }
    }

    std::vector<double> rightmost(count);
    for (std::size_t i = count; i-- > 0;) {
        rightmost[i] = runs[i]->to(comfort);
        for (std::size_t k = i + 1; k < count; ++k)
            if (runs[i]->meets(*runs[k]))
                rightmost[i] = std::min(rightmost[i],
                                        rightmost[k] - pitchBetweenRuns(*runs[i], *runs[k], pitch));
        if (rightmost[i] < leftmost[i] - 1e-6 && smallerPitchHelps(*runs[i])) return false;
        rightmost[i] = std::max(rightmost[i], runs[i]->least);
    }

    for (std::size_t i = 0; i < count; ++i)
        for (Point* point : runs[i]->points) point->x = (leftmost[i] + rightmost[i]) / 2;
    return true;
}

void keepCorners(Wire& wire) {
    std::vector<Point> corners;
    for (const Point point : wire.points) {
        for (std::size_t n = corners.size(); n > 1; --n) {
            const Point a = corners[n - 2], b = corners[n - 1];
            if ((a.x != b.x || b.x != point.x) && (a.y != b.y || b.y != point.y)) break;
            corners.pop_back();
        }
        if (corners.empty() || corners.back() != point) corners.push_back(point);
    }
    wire.points = corners;
}

// Moves a run onto another, unless a wall is between them or a stretch would be turned round.
bool moveOnto(Run& moves, const Run& stays, const std::vector<Box>& walls) {
    if (!moves.room.empty() && (stays.x < moves.room.x || stays.x > moves.room.right()))
        return false;
    const Box swept{std::min(stays.x, moves.x), moves.top, std::abs(moves.x - stays.x),
                    moves.bottom - moves.top};
    if (std::ranges::any_of(moves.x > stays.x ? moves.toLeft : moves.toRight,
                            [&](double y) { return y < stays.top || y > stays.bottom; }) ||
        std::ranges::any_of(walls, [&](const Box& wall) { return wall.intersects(swept); }))
        return false;
    moves.x = stays.x;
    for (Point* point : moves.points) point->x = stays.x;
    return true;
}

// Two upright runs of one trunk become one where they share a gap.
void joinTrunks(std::vector<Wire>& wires, const std::vector<Box>& walls) {
    std::vector<Run> runs = runsOf(wires, false);
    std::vector<bool> joined(runs.size()); // A run that has a partner must not leave it.
    for (std::size_t i = 0; i < runs.size(); ++i)
        for (std::size_t k = i + 1; k < runs.size() && runs[k].trunk == runs[i].trunk; ++k) {
            if (runs[k].top > runs[i].bottom || runs[i].top > runs[k].bottom) continue;
            if ((!joined[k] && moveOnto(runs[k], runs[i], walls)) ||
                (!joined[i] && moveOnto(runs[i], runs[k], walls)))
                joined[i] = joined[k] = true;
        }
    for (Wire& wire : wires) keepCorners(wire);
}

void spreadUpright(std::vector<Wire>& wires, const std::vector<Box>& walls,
                   const std::vector<Box>& frames, const Box& page, bool level) {
    std::vector<Run> runs = runsOf(wires, level);
    for (Run& run : runs) {
        keepOff(run, walls);
        run.least = std::min(run.x, std::max(run.least, page.x + 2));
        run.most = std::max(run.x, std::min(run.most, page.right() - 2));
        keepOffFrames(run, frames);
    }
    // Runs that compete for room, directly or through others, are spread together.
    std::vector<Run*> waiting;
    for (Run& run : runs) waiting.push_back(&run);
    while (!waiting.empty()) {
        std::vector<Run*> rivals{waiting.back()};
        waiting.pop_back();
        for (std::size_t i = 0; i < rivals.size(); ++i)
            std::erase_if(waiting, [&](Run* run) {
                if (!run->meets(*rivals[i])) return false;
                rivals.push_back(run);
                return true;
            });
        rivals = cheapestOrder(
            rivals, [](const Run* a, const Run* b) { return a->meets(*b); },
            [](const Run* a, const Run* b) { return costOfOrder(*a, *b); });
        for (const double pitch : {trackPitch, 11.0, 8.0, 6.0, 4.0, 2.0})
            if (spreadAt(rivals, pitch)) break;
    }
}

} // namespace

void spreadOnTracks(std::vector<Wire>& wires, const std::vector<Box>& walls,
                    const std::vector<Box>& frames, const Box& page) {
    const auto mirrorWires = [&] {
        for (Wire& wire : wires)
            for (Point& point : wire.points) std::swap(point.x, point.y);
    };
    const auto allMirrored = [](std::vector<Box> boxes) {
        for (Box& box : boxes) box = mirrored(box);
        return boxes;
    };
    for (Wire& wire : wires) keepCorners(wire);
    joinTrunks(wires, walls);
    spreadUpright(wires, walls, frames, page, false);
    mirrorWires();
    spreadUpright(wires, allMirrored(walls), allMirrored(frames), mirrored(page), true);
    mirrorWires();
}

} // namespace maqueta::diagram::layered
