// Packs the connected parts of a graph on a page. Blocks of one frame count as connected.
#include "base/strings.h"
#include "diagram/layered/cells.h"
#include "picture/indices.h"

#include <optional>

namespace maqueta::diagram::layered {
namespace {

constexpr double besideFrame = 13, betweenParts = 13;

// A drawing in the page's directions, with the indices that its items have in the input.
struct DrawnPart {
    Indices blocks, links = {};
    std::vector<std::string> groups = {};
    Drawing drawing = {};
    Box bounds = {};

    bool isPair() const { return blocks.size() == 2 && !links.empty(); }
};

// Each has its blocks in the order of their keys. The visitors' comes first, and lone blocks last.
std::vector<DrawnPart> connectedParts(const Input& input) {
    Indices root = cluster::allIndices(input.blocks.size());
    const auto find = [&](std::size_t b) {
        while (root[b] != b) b = root[b] = root[root[b]];
        return b;
    };
    std::map<std::string, std::size_t> firstOfGroup;
    for (std::size_t b = 0; b < root.size(); ++b)
        if (const std::string& group = input.blocks[b].group; !group.empty())
            root[find(b)] = find(firstOfGroup.emplace(group, b).first->second);
    for (const Link& link : input.links) root[find(link.from)] = find(link.to);
    std::vector<DrawnPart> parts;
    std::map<std::size_t, std::size_t> partOf;
    for (const std::size_t b :
         cluster::indicesBy(root.size(), [&](std::size_t i) { return input.blocks[i].key; })) {
        if (partOf.emplace(find(b), parts.size()).second) parts.emplace_back();
        parts[partOf[find(b)]].blocks.push_back(b);
    }
    for (std::size_t l = 0; l < input.links.size(); ++l)
        parts[partOf[find(input.links[l].from)]].links.push_back(l);
    std::ranges::stable_sort(parts, {}, [&](const DrawnPart& part) {
        const bool entered = std::ranges::any_of(
            part.blocks, [&](std::size_t b) { return input.blocks[b].stands == Stands::First; });
        return std::tuple(!entered, -std::ssize(part.links));
    });
    return parts;
}

Digraph digraphOf(const Input& input, bool across, DrawnPart& part) {
    Digraph graph;
    Indices vertexOf(input.blocks.size());
    for (const std::size_t b : part.blocks) {
        const Block& block = input.blocks[b];
        if (!block.group.empty() && !base::isAmong(block.group, part.groups)) {
            part.groups.push_back(block.group);
            const Group group = groupCalled(input, block.group);
            graph.groups.push_back(
                across ? Padding{group.headHeight, besideFrame, besideFrame, besideFrame}
                       : Padding{besideFrame, group.headHeight, besideFrame, besideFrame,
                                 group.leastWidth});
        }
        vertexOf[b] = graph.vertices.size();
        const auto group =
            std::size_t(std::ranges::find(part.groups, block.group) - part.groups.begin());
        graph.vertices.push_back(
            {across ? block.height : block.width, across ? block.width : block.height, block.stands,
             block.group.empty() ? noIndex : group, block.grows, block.round && !across});
    }
    const auto arcOf = [&](std::size_t l) {
        const Link& link = input.links[l];
        return Arc{vertexOf[link.from],
                   vertexOf[link.to],
                   0,
                   link.style,
                   across ? link.words.x : link.words.y,
                   across ? 0 : link.name,
                   across ? 0 : link.words.x};
    };
    std::ranges::stable_sort(part.links, {}, arcOf);
    for (const std::size_t l : part.links) graph.arcs.push_back(arcOf(l));
    return graph;
}

// Returns the first stretch of a frame's head that no line crosses.
std::optional<double> titlePlace(const Box& frame, const Group& title,
                                 const std::vector<Road>& roads) {
    for (double x = 0; x + title.leastWidth <= frame.w; x += 4) {
        const Box wanted{frame.x + x, frame.y, title.leastWidth, title.headHeight - 4};
        if (std::ranges::none_of(roads, [&](const Road& road) { return road.crosses(wanted); }))
            return x;
    }
    return {};
}

// A frame whose lines leave no room for its title grows to the left. Returns whether any did.
bool makeRoomForTitles(const Input& input, const DrawnPart& part, Digraph& graph) {
    bool any = false;
    for (std::size_t g = 0; g < part.groups.size(); ++g) {
        const Group title = groupCalled(input, part.groups[g]);
        const Box& frame = part.drawing.frames[g];
        if (titlePlace(frame, title, part.drawing.roads)) continue;
        double free = 0;
        while (std::ranges::none_of(
                   part.drawing.roads,
                   [&](const Road& road) {
                       return road.crosses({frame.x, frame.y, free + 4, title.headHeight - 4});
                   }) &&
               free < title.leastWidth)
            free += 4;
        graph.groups[g].left += title.leastWidth - free;
        graph.groups[g].leastWidth = frame.w + title.leastWidth - free;
        any = true;
    }
    return any;
}

Box boundsOf(const Drawing& drawing) {
    Box bounds;
    for (const auto* boxes : {&drawing.boxes, &drawing.frames})
        for (const Box& box : *boxes) bounds = united(bounds, box);
    for (const Road& road : drawing.roads)
        for (const Point point : road.points) bounds = united(bounds, squareAround(point, 0.001));
    return bounds;
}

// Blocks without links stand in rows, whichever way the layers run.
DrawnPart drawn(const Input& input, DrawnPart part, double width) {
    constexpr double endless = 1e5;
    const bool across = input.rightwards && !part.links.empty();
    Digraph graph = digraphOf(input, across, part);
    const Point stretch = across ? Point{input.stretch.y, input.stretch.x} : input.stretch;
    Spacing spacing{.widest = !across ? width : input.pageHeight > 0 ? input.pageHeight : endless};
    if (!across) spacing.fill = width - (graph.groups.empty() ? 0 : 2 * besideFrame + linePitch);
    if (!part.links.empty()) spacing.stretch = stretch;
    spacing.stems = input.stems && !across;
    Drawing& drawing = part.drawing = drawInLayers(graph, spacing, *input.effort);
    if (!across && makeRoomForTitles(input, part, graph))
        if (Drawing wider = drawInLayers(graph, spacing, *input.effort); boundsOf(wider).w <= width)
            drawing = std::move(wider);
    if (across) {
        for (auto* boxes : {&drawing.boxes, &drawing.frames})
            for (Box& box : *boxes) box = mirrored(box);
        for (Road& road : drawing.roads)
            for (Point& point : road.points) std::swap(point.x, point.y);
    }
    part.bounds = boundsOf(drawing);
    return part;
}

// Many parts of two blocks, such as services with a database each, stand in columns of this width.
// It is 0 where they are few. A wide one reaches into the room that its neighbours leave.
double columnOfPairs(const Input& input, const std::vector<DrawnPart>& parts) {
    constexpr std::size_t leastPairs = 6;
    std::vector<double> widths;
    for (const DrawnPart& part : parts)
        if (part.isPair())
            widths.push_back(std::max(input.blocks[part.blocks.front()].width,
                                      input.blocks[part.blocks.back()].width));
    if (widths.size() < leastPairs || input.rightwards) return 0;
    std::ranges::sort(widths);
    const double usual = widths[widths.size() * 3 / 4] + betweenParts / 2;
    return input.pageWidth / std::max(1.0, std::floor(input.pageWidth / usual));
}

class PagePacker {
public:
    explicit PagePacker(const Input& input) : in_(input) {
        out_.boxes.resize(input.blocks.size());
        out_.roads.resize(input.links.size());
    }

    Placement run() {
        const std::vector<DrawnPart> parts = connectedParts(in_);
        const double column = columnOfPairs(in_, parts);
        for (const DrawnPart& part : parts) {
            DrawnPart best = drawn(in_, part, in_.pageWidth);
            Point place = part.isPair() && column > 0 ? placeInColumn(best.bounds, column)
                                                      : freePlace(best.bounds, part.links.empty());
            // A frame of lone blocks takes the shape that adds least to the height.
            for (const double share : {0.62, 0.45, 0.3}) {
                if (!part.links.empty() || part.blocks.size() == 1 || out_.bounds.empty() ||
                    !in_.tucks)
                    break;
                DrawnPart tried = drawn(in_, part, share * in_.pageWidth);
                const Point at = freePlace(tried.bounds, true);
                if (at.y + tried.bounds.h >= place.y + best.bounds.h - 1) continue;
                best = std::move(tried);
                place = at;
            }
            put(best, place - best.bounds.corner());
        }
        for (Frame& frame : out_.frames)
            frame.titleX =
                titlePlace(frame.box, groupCalled(in_, frame.group), out_.roads).value_or(0);
        return std::move(out_);
    }

private:
    Point gapBetweenParts(bool tucks) const {
        const double across = in_.stems && !tucks ? 2.5 : 1;
        const double down =
            tucks || in_.rightwards ? std::min(in_.stretch.y * in_.stretch.y, 2.0) : 1.6;
        return {betweenParts * in_.stretch.x * across, betweenParts * down};
    }

    // Returns the y that a part reaches when it slides up from below at this x. Without
    // Input::alignsTops, it stops once its bottom is level with that of the drawing so far.
    double freeTopAt(double x, const Box& size, bool tucks) const {
        const Point apart = gapBetweenParts(tucks);
        double y = in_.alignsTops ? 0 : std::max(0.0, out_.bounds.bottom() - size.h);
        for (const Box& other : tucks ? taken_ : parts_)
            if (other.x < x + size.w + apart.x - 0.5 && x < other.right() + apart.x - 0.5)
                y = std::max(y, other.bottom() + apart.y);

        // Rows that are nearly level look like a mistake.
        for (const Box& other : taken_)
            if (in_.stems && x > 0 && other.w > 1 && std::abs(other.y - y) < 8) y = other.y;
        return y;
    }

    // Returns the highest free place for a part, and the leftmost of equally high ones. With
    // `tucks`, which is for parts without lines, that may be a free corner of another part.
    Point freePlace(const Box& size, bool tucks) const {
        const Point apart = gapBetweenParts(tucks);
        std::vector<double> lefts{0};
        if (tucks && !parts_.empty()) lefts.push_back(parts_.front().right() - size.w);
        for (const Box& other : parts_) lefts.push_back(other.right() + apart.x);

        std::optional<Point> best;
        for (const double x : lefts) {
            if (best && (x < 0 || x + size.w > in_.pageWidth)) continue;
            const double y = freeTopAt(x, size, tucks);
            if (!best || y < best->y - 0.5 || (y < best->y + 0.5 && x < best->x)) best = {x, y};
        }
        return *best;
    }

    Point placeInColumn(const Box& size, double column) const {
        std::optional<Point> best;
        for (int i = 0; (i + 1) * column <= in_.pageWidth + 0.01; ++i) {
            Point at{std::clamp((i + 0.5) * column - size.w / 2, 0.0,
                                std::max(0.0, in_.pageWidth - size.w)),
                     std::max(0.0, out_.bounds.bottom() - size.h)};
            for (const Box& other : parts_)
                if (other.x < at.x + size.w + betweenParts / 2 &&
                    at.x < other.right() + betweenParts / 2)
                    at.y = std::max(at.y, other.bottom() + betweenParts);
            if (!best || at.y < best->y - 0.5) best = at;
        }
        return *best;
    }

    void put(const DrawnPart& part, Point by) {
        const Drawing& drawing = part.drawing;
        for (std::size_t v = 0; v < part.blocks.size(); ++v)
            taken_.push_back(out_.boxes[part.blocks[v]] = drawing.boxes[v].movedBy(by));
        for (std::size_t g = 0; g < part.groups.size(); ++g)
            taken_.push_back(
                out_.frames.emplace_back(Frame{part.groups[g], drawing.frames[g].movedBy(by)}).box);
        for (std::size_t a = 0; a < part.links.size(); ++a) {
            std::vector<Point>& points = out_.roads[part.links[a]].points;
            for (const Point point : drawing.roads[a].points) {
                if (!points.empty()) taken_.push_back(boxBetween(points.back(), point + by));
                points.push_back(point + by);
            }
        }
        out_.bounds = united(out_.bounds, parts_.emplace_back(part.bounds.movedBy(by)));
        out_.wrapped = out_.wrapped || (drawing.wrapped && !part.links.empty());
    }

    const Input& in_;
    std::vector<Box> parts_, taken_;
    Placement out_;
};

} // namespace

Group groupCalled(const Input& input, const std::string& key) {
    const Group* known = base::findBy(input.groups, &Group::key, key);
    return known ? *known : Group{key};
}

Placement placeOnPage(Input input) {
    Effort own(nullptr);
    if (input.effort)
        input.effort->beginPlacement();
    else
        input.effort = &own;
    return PagePacker(input).run();
}

} // namespace maqueta::diagram::layered
