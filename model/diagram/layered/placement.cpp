// Places blocks that people may move: each group alone and then the groups, or around the places
// that are given.
#include "diagram/layered/cells.h"
#include "picture/indices.h"

#include <optional>
#include <set>

namespace maqueta::diagram::layered {
namespace {

constexpr double framePadding = gridStep;
constexpr double leastApart = 8; // A line can pass between boxes that are so far apart.
constexpr double emptyFrameWidth = 256;
constexpr double emptyFrameHeight = 96;

// A window is low, and its lines need no lanes. So no column gets higher than the fullest has to
// be. Vertices without arcs come last in theirs.
void closeGaps(const Digraph& graph, std::vector<Box>& boxes) {
    std::vector<bool> lone(boxes.size(), true);
    for (const Arc& arc : graph.arcs) lone[arc.from] = lone[arc.to] = false;
    const auto taken = [&](std::size_t v) { return graph.vertices[v].width + gridStep; };
    std::map<double, std::pair<Indices, double>> columns; // With their heights.
    double highest = 0, top = std::numeric_limits<double>::infinity();
    for (const std::size_t v : cluster::indicesBy(
             boxes.size(), [&](std::size_t i) { return std::pair(bool(lone[i]), boxes[i].y); })) {
        auto& [column, height] = columns[boxes[v].x];
        column.push_back(v);
        highest = std::max(highest, height += taken(v));
        if (!lone[v]) top = std::min(top, boxes[v].y);
    }
    for (auto& [x, column] : columns) {
        double y = 0, spare = highest - column.second;
        for (const std::size_t v : column.first) {
            const double gap = lone[v] ? 0 : std::clamp(boxes[v].y - top - y, 0.0, spare);
            spare -= gap;
            boxes[v].y = y + gap;
            y += gap + taken(v);
        }
    }
}

// Layers are the columns of a window, so the vertices of `graph` are mirrored.
std::vector<Box> arrangeInColumns(Digraph graph) {
    constexpr double boardAspect = 2.2; // A window's board is about so much wider than high.
    constexpr double sixCards = 560;
    double area = 0;
    for (Vertex& v : graph.vertices) {
        area += (v.height + columnGap) * (v.width + rowGap);
        v.width = upToGrid(v.width), v.height = upToGrid(v.height);
    }
    std::ranges::sort(graph.arcs);
    const double even = std::sqrt(area / boardAspect);
    // Sizes and gaps are whole steps of the grid, so rounding brings no two closer than a step.
    Effort effort(nullptr);
    std::vector<Box> boxes = drawInLayers(graph,
                                          {.between = gridStep,
                                           .leastChannel = columnGap,
                                           .widest = std::max(sixCards, 1.2 * even),
                                           .fill = even,
                                           .forWindow = true},
                                          effort)
                                 .boxes;
    for (Box& box : boxes) box = {upToGrid(box.y), std::floor(box.x / gridStep + 0.5) * gridStep};
    closeGaps(graph, boxes);
    return boxes;
}

bool tooClose(const Box& a, const Box& b, double dx = leastApart, double dy = leastApart) {
    return Box{a.x - dx + 0.5, a.y - dy + 0.5, a.w + 2 * dx - 1, a.h + 2 * dy - 1}.intersects(b);
}

bool segmentsCross(Point a, Point b, Point c, Point d) {
    const auto side = [](Point p, Point q, Point r) {
        return (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x);
    };
    return side(a, b, c) * side(a, b, d) < 0 && side(c, d, a) * side(c, d, b) < 0;
}

// A party is what moves as one among the groups: a frame with its blocks, or blocks without frame.
struct Party {
    Group group = {};
    Indices blocks = {};
    std::optional<Box> empty = {}; // A frame without blocks stands here.

    bool framed() const { return !group.key.empty(); }
};

class Placer {
public:
    explicit Placer(const Input& input)
        : in_(input)
        , boxes_(input.blocks.size())
        , placed_(input.blocks.size())
        , partyOf_(input.blocks.size()) {
        std::map<std::string, std::size_t> byKey;
        for (std::size_t b = 0; b < in_.blocks.size(); ++b) {
            byKey.emplace(in_.blocks[b].key, b);
            boxes_[b] = {0, 0, in_.blocks[b].width, in_.blocks[b].height};
        }
        std::map<std::string, Party> framed;
        for (const Group& group : in_.groups) framed[group.key].group = group;
        for (const auto& [key, b] : byKey) {
            const std::string& group = in_.blocks[b].group;
            framed[group].group.key = group;
            framed[group].blocks.push_back(b);
        }
        const Indices loose = framed[""].blocks;
        framed.erase("");
        // Blocks without a frame stand between the frames.
        if (framed.empty()) {
            if (!loose.empty()) parties_.push_back({.blocks = loose});
        } else {
            for (const std::size_t b : loose) parties_.push_back({.blocks = {b}});
        }
        for (auto& [key, party] : framed) parties_.push_back(std::move(party));
        for (std::size_t p = 0; p < parties_.size(); ++p)
            for (const std::size_t b : parties_[p].blocks) partyOf_[b] = p;
    }

    Placement run() {
        if (!takeGivenPlaces()) {
            placeAll();
        } else {
            // Frames that are there grow first, so that no new one stands in their way.
            for (Party& party : parties_)
                if (!boxOf(party).empty()) placeNewOf(party);
            for (Party& party : parties_) placeNewOf(party);
        }
        Placement out{.boxes = boxes_, .frames = {}, .bounds = {}};
        for (const Party& party : parties_) {
            if (party.framed()) out.frames.push_back({party.group.key, boxOf(party)});
            out.bounds = united(out.bounds, boxOf(party));
        }
        return out;
    }

private:
    Box hullOf(const Indices& blocks) const {
        Box hull;
        for (const std::size_t b : blocks)
            if (placed_[b]) hull = united(hull, boxes_[b]);
        return hull;
    }

    Box around(const Party& party, const Box& hull) const {
        if (!party.framed() || hull.empty()) return hull;
        return {hull.x - framePadding, hull.y - party.group.headHeight,
                std::max(party.group.leastWidth, hull.w + 2 * framePadding),
                hull.h + party.group.headHeight + framePadding};
    }

    // Empty while nothing of the party is placed.
    Box boxOf(const Party& party) const {
        return party.empty.value_or(around(party, hullOf(party.blocks)));
    }

    static Box emptyFrameAt(const Party& party, Point at) {
        return {at.x, at.y, std::max(party.group.leastWidth, emptyFrameWidth), emptyFrameHeight};
    }

    void move(const Indices& blocks, Point by) {
        for (const std::size_t b : blocks) boxes_[b] = boxes_[b].movedBy(by);
    }

    void move(Party& party, Point by) {
        move(party.blocks, by);
        if (party.empty) party.empty = party.empty->movedBy(by);
    }

    // Lays these blocks out by themselves, at the origin. They are sorted by their keys.
    void arrange(const Indices& blocks) {
        Indices local(boxes_.size(), noIndex);
        for (std::size_t v = 0; v < blocks.size(); ++v) local[blocks[v]] = v;
        Digraph graph;
        for (const std::size_t b : blocks)
            graph.vertices.push_back({boxes_[b].h, boxes_[b].w, in_.blocks[b].stands});
        for (const Link& link : in_.links)
            if (local[link.from] != noIndex && local[link.to] != noIndex)
                graph.arcs.push_back({local[link.from], local[link.to], link.tail.y});
        const std::vector<Box> boxes = arrangeInColumns(std::move(graph));
        for (std::size_t v = 0; v < blocks.size(); ++v)
            move({blocks[v]}, boxes[v].corner() - boxes_[blocks[v]].corner());
    }

    void markPlaced(const Indices& blocks) {
        for (const std::size_t b : blocks) placed_[b] = true;
    }

    void placeAll() {
        Digraph graph;
        for (Party& party : parties_) {
            arrange(party.blocks);
            markPlaced(party.blocks);
            if (party.blocks.empty()) party.empty = emptyFrameAt(party, {});
        }
        for (const Link& link : in_.links)
            if (const std::size_t from = partyOf_[link.from], to = partyOf_[link.to]; from != to)
                graph.arcs.push_back({from, to, boxes_[link.from].y + link.tail.y});
        // Frames keep their blocks on the grid, so they begin a whole number of steps before them.
        std::vector<Point> insets;
        for (std::size_t p = 0; p < parties_.size(); ++p) {
            const Box box = boxOf(parties_[p]);
            insets.push_back({upToGrid(-box.x), upToGrid(-box.y)});
            graph.vertices.push_back({box.bottom() + insets[p].y, box.right() + insets[p].x});
        }
        const std::vector<Box> boxes = arrangeInColumns(std::move(graph));
        for (std::size_t p = 0; p < parties_.size(); ++p)
            move(parties_[p], boxes[p].corner() + insets[p]);
        levelWithCallees();
    }

    // A lone block, such as the visitors, comes level with what it asks, where that place is free.
    void levelWithCallees() {
        for (Party& party : parties_) {
            if (party.framed() || party.blocks.size() != 1) continue;
            const std::size_t b = party.blocks.front();
            double top = std::numeric_limits<double>::infinity();
            for (const Link& link : in_.links)
                if (link.from == b && link.to != b) top = std::min(top, boxes_[link.to].y);
            if (std::isinf(top)) continue;
            const Box wanted = boxes_[b].movedBy({0, top - boxes_[b].y});
            if (!hitsOthers(party, wanted)) boxes_[b] = wanted;
        }
    }

    // Returns whether there were any.
    bool takeGivenPlaces() {
        bool any = false;
        for (Party& party : parties_) {
            Indices given;
            for (const std::size_t b : party.blocks)
                if (const auto at = in_.places.find(in_.blocks[b].key); at != in_.places.end()) {
                    move({b}, at->second);
                    given.push_back(b);
                }
            markPlaced(given);
            pushApart(
                given, [&](std::size_t b) { return boxes_[b]; },
                [&](std::size_t b, Point by) { move({b}, by); });
            const auto at = in_.places.find(party.group.key);
            if (party.blocks.empty() && at != in_.places.end())
                party.empty = emptyFrameAt(party, at->second);
            any = any || !boxOf(party).empty();
        }
        pushPartiesApart();
        return any;
    }

    // From the top down, each box yields to those above it.
    template <class BoxOf, class Move>
    static void pushApart(Indices all, const BoxOf& boxAt, const Move& moveBy) {
        std::ranges::stable_sort(all, {}, [&](std::size_t i) { return boxAt(i).y; });
        std::vector<Box> settled; // Sorted by top edge.
        for (const std::size_t i : all) {
            Box box = boxAt(i);
            if (box.empty()) continue;
            for (const Box& other : settled)
                if (tooClose(box, other)) box.y += upToGrid(other.bottom() + leastApart - box.y);
            moveBy(i, Point{0, box.y - boxAt(i).y});
            settled.insert(std::ranges::upper_bound(settled, box.y, {}, &Box::y), box);
        }
    }

    void pushPartiesApart() {
        pushApart(
            cluster::allIndices(parties_.size()), [&](std::size_t p) { return boxOf(parties_[p]); },
            [&](std::size_t p, Point by) { move(parties_[p], by); });
    }

    bool hitsOthers(const Party& party, const Box& box) const {
        return std::ranges::any_of(parties_, [&](const Party& other) {
            if (&other == &party) return false;
            const Box taken = boxOf(other);
            return !taken.empty() && tooClose(box, taken);
        });
    }

    // A new block that is linked to an old one finds its own place. The others come as one piece.
    void placeNewOf(Party& party) {
        if (party.blocks.empty() && !party.empty) {
            party.empty = emptyFrameAt(party, {});
            return move(party, freePlace(party, {}, *party.empty));
        }
        Indices fresh;
        std::ranges::copy_if(party.blocks, std::back_inserter(fresh),
                             [&](std::size_t b) { return !placed_[b]; });
        constexpr std::size_t mostSingles = 6;
        std::vector<Indices> pieces;
        if (fresh.size() <= mostSingles && fresh.size() < party.blocks.size()) {
            std::stable_partition(fresh.begin(), fresh.end(),
                                  [&](std::size_t b) { return hasOldNeighbour(b); });
            for (const std::size_t b : fresh) pieces.push_back({b});
        } else if (!fresh.empty()) {
            pieces.push_back(fresh);
        }
        for (const Indices& piece : pieces) {
            arrange(piece);
            Box hull;
            for (const std::size_t b : piece) hull = united(hull, boxes_[b]);
            move(piece, freePlace(party, piece, hull));
            markPlaced(piece);
            if (hitsOthers(party, boxOf(party))) pushPartiesApart(); // No free place was left.
        }
    }

    bool hasOldNeighbour(std::size_t block) const {
        return std::ranges::any_of(in_.links, [&](const Link& link) {
            return (link.from == block && placed_[link.to]) ||
                   (link.to == block && placed_[link.from]);
        });
    }

    // Returns the top left corners that are worth trying for something of this size.
    std::vector<Point> cornersFor(const Party& party, const Box& size) const {
        std::vector<Box> others;
        for (const std::size_t b : party.blocks)
            if (placed_[b]) others.push_back(boxes_[b]);
        const bool amongParties = others.empty() || !party.framed();
        const Box outer = party.empty || !others.empty() ? size : around(party, size);
        const Point inset{size.x - outer.x, size.y - outer.y};
        for (const Party& other : parties_)
            if (const Box box = boxOf(other); amongParties && &other != &party && !box.empty())
                others.push_back(box);
        std::set<std::pair<double, double>> corners;
        const auto add = [&](double x, double y) {
            corners.emplace(upToGrid(y + inset.y), upToGrid(x + inset.x));
        };
        for (const Box& box : others) {
            add(box.x, box.bottom() + rowGap);
            add(box.right() + columnGap, box.y);
            add(box.x - columnGap - outer.w - gridStep, box.y);
            add(box.x, box.y - rowGap - outer.h - gridStep);
        }
        std::vector<Point> out;
        for (const auto& [y, x] : corners) out.push_back({x, y});
        return out;
    }

    // Returns how far the piece, which `hull` holds, moves to the free place that costs least.
    Point freePlace(const Party& party, const Indices& piece, const Box& hull) const {
        std::vector<bool> inPiece(boxes_.size());
        for (const std::size_t b : piece) inPiece[b] = true;
        const Box own = hullOf(party.blocks);
        Box all;
        for (const Party& other : parties_)
            if (&other != &party || !party.empty) all = united(all, boxOf(other));
        Point best;
        double least = std::numeric_limits<double>::infinity();
        for (const Point corner : cornersFor(party, hull)) {
            const Point by{corner.x - hull.x, corner.y - hull.y};
            const Box box = hull.movedBy(by);
            if (std::ranges::any_of(party.blocks, [&](std::size_t b) {
                    return placed_[b] && tooClose(box, boxes_[b], columnGap / 2);
                }))
                continue;
            const Box taken =
                party.framed() && !party.empty ? around(party, united(own, box)) : box;
            const Box whole = united(all, taken);
            // The board should keep its top left corner and its shape.
            double cost = (whole.w - all.w) * 0.6 + (whole.h - all.h) * 1.3 + 0.1 * box.y +
                          0.02 * box.x + 2 * (all.x - whole.x) + 4 * (all.y - whole.y);
            cost += std::max(whole.w / 2.2, whole.h) + (hitsOthers(party, taken) ? 1e7 : 0);
            if (cost < least) cost += costOfLines(inPiece, by);
            if (cost < least) least = cost, best = by;
        }
        return best;
    }

    // Lines should be short, run to the right, and cross few others.
    double costOfLines(const std::vector<bool>& inPiece, Point by) const {
        const auto at = [&](std::size_t b, Point offset) {
            return boxes_[b].corner() + offset + (inPiece[b] ? by : Point{});
        };
        double cost = 0;
        for (const Link& link : in_.links) {
            if (!(inPiece[link.from] && placed_[link.to]) &&
                !(inPiece[link.to] && placed_[link.from]))
                continue;
            const Point tail = at(link.from, link.tail), head = at(link.to, link.head);
            cost += std::round(std::abs(head.x - tail.x) + std::abs(head.y - tail.y)) +
                    (head.x < tail.x ? 4000 : 0);
            for (const Link& other : in_.links)
                if (placed_[other.from] && placed_[other.to] && other.from != link.from &&
                    segmentsCross(tail, head, at(other.from, other.tail), at(other.to, other.head)))
                    cost += 200;
        }
        return cost;
    }

    const Input& in_;
    std::vector<Box> boxes_;
    std::vector<bool> placed_;
    Indices partyOf_;
    std::vector<Party> parties_;
};

} // namespace

Placement place(const Input& input) {
    return input.pageWidth > 0 && input.places.empty() ? placeOnPage(input) : Placer(input).run();
}

} // namespace maqueta::diagram::layered
