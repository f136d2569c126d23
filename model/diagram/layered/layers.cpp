// Tries several orders of the cells, and draws the best one.
#include "base/strings.h"
#include "diagram/layered/cells.h"

#include <memory>
#include <set>
#include <utility>

namespace maqueta::diagram::layered {
namespace {

constexpr double costOfLastBend = 150;

struct Attempt {
    Indices order;
    std::vector<double> xs;
    Channels channels = {};
    double excess = 0; // It is so much too wide.
    double cost = 0;

    double crossings() const { return channels.cost - channels.length; } // Their cost.
};

class Drawer {
public:
    Drawer(const Digraph& graph, const Spacing& spacing, const Indices& ranks, Lanes lanes,
           Effort& effort)
        : graph_(graph)
        , spacing_(spacing)
        , effort_(effort)
        , cells_(cellsOf(graph, spacing, ranks, lanes)) {
        // Sifting finds a local best only, so a small graph is tried from several starts.
        const std::size_t count = cells_.all.size(), work = spacing.forWindow ? 1500 : 16'000;
        const std::size_t starts =
            cells_.nets.empty() ? 1 : std::clamp<std::size_t>(work / count / count, 1, 16);
        clearest_ = best_ = attempt(orderOf(cells_, 0, effort_));
        // More are worth their time while lines cross.
        const auto crosses = [&] { return !spacing.forWindow && best_.crossings() > 1; };
        for (std::size_t start = 1; start < starts || (start < 3 * starts - 2 && crosses());
             ++start)
            if (!effort_.isShareSpent()) offer(orderOf(cells_, start, effort_));
        // Only then can a small graph's ways to share lanes be compared.
        constexpr std::size_t fewCells = 24;
        if (count <= fewCells) polish();
    }

    double excess() const { return best_.excess; }
    double cost() const { return best_.cost; }
    std::size_t lanes() const {
        return cells_.all.size() - cells_.leftSideOf(graph_.groups.size());
    }

    void polish() {
        constexpr std::size_t mostPolished = 60;
        if (cells_.all.size() <= mostPolished && !spacing_.forWindow && !cells_.nets.empty() &&
            !std::exchange(polished_, true))
            moveEachCell();
    }

    // While lines cross or stray, a small graph is improved from other starts. The first is the
    // order with the fewest crossings, which may have lost only for its width.
    void uncross() {
        constexpr std::size_t fewCells = 32, mostStarts = 4;
        if (!polished_ || cells_.all.size() > fewCells || !graph_.groups.empty()) return;
        improve();
        const auto isFlawed = [&] {
            return best_.crossings() > 1 ||
                   (spacing_.stems && costOfDetours(best_.xs) >= costOfLastBend);
        };
        for (std::size_t start = 0; isFlawed() && start < mostStarts && !effort_.isShareSpent();
             ++start) {
            Attempt first = std::exchange(
                best_, start == 0 ? clearest_ : attempt(orderOf(cells_, start, effort_)));
            offered_.clear();
            moveEachCell();
            improve();
            if (first.cost < best_.cost) best_ = std::move(first);
        }
    }

    // An arrow that points back needs no room for words below its target if it ends at a side.
    Drawing draw() {
        measureLayers();
        const std::vector<Layer> roomy = layers_;
        for (Layer& layer : layers_) layer.wordsBelow = 0;
        Drawing out = drawLayers();
        for (std::size_t a = 0; a < graph_.arcs.size(); ++a)
            if (const std::vector<Point>& p = out.roads[a].points;
                graph_.arcs[a].words > 0 && p.size() > 1 && p.back().y < p[p.size() - 2].y) {
                layers_ = roomy;
                return drawLayers();
            }
        return out;
    }

private:
    void improve() {
        const double before = best_.cost;
        if (best_.crossings() > 1) moveTiesToEdges();
        if (best_.cost < before || best_.excess > 0) moveEachCell();
    }

    // Where a line crosses, moving one of its ends may gain nothing.
    void moveTiesToEdges() {
        for (std::size_t c = 0; c < cells_.all.size(); ++c)
            for (const Cell::Tie& tie : cells_.all[c].down) {
                Indices line{c, tie.other};
                if (const Cell& next = cells_.all[tie.other]; next.kind == Cell::Kind::Lane)
                    line.push_back(next.down.front().other);
                for (const bool left : {true, false}) {
                    Indices order = best_.order;
                    std::erase_if(order,
                                  [&](std::size_t each) { return base::isAmong(each, line); });
                    order.insert(left ? order.begin() : order.end(), line.begin(), line.end());
                    offer(std::move(order));
                }
            }
    }

    // Sifting knows neither widths nor tracks. This tries each cell beside each of its neighbours.
    void moveEachCell() {
        const std::size_t count = cells_.all.size();
        for (std::size_t from = 0; from < count; ++from)
            for (std::size_t to = 0; to < count; ++to) {
                const std::size_t moved = best_.order[from];
                const Cell &a = cells_.all[moved], &b = cells_.all[best_.order[to]];
                // A lane also keeps its distance from one that begins in the next layer.
                const std::size_t reach = a.kind == Cell::Kind::Lane && b.kind == a.kind ? 1 : 0;
                if (from == to || a.group != b.group || a.last + reach < b.first ||
                    b.last + reach < a.first || a.kind == Cell::Kind::Side ||
                    b.kind == Cell::Kind::Side)
                    continue;
                Indices order = best_.order;
                std::erase(order, moved);
                order.insert(order.begin() + std::ptrdiff_t(to), moved);
                offer(std::move(order));
            }
    }

    Drawing drawLayers() {
        stackLayers();
        Drawing out;
        for (std::size_t v = 0; v < cells_.vertices; ++v) {
            const Cell& cell = cells_.all[v];
            const Vertex& vertex = graph_.vertices[v];
            const double thick = layers_[cell.first].height;
            out.boxes.push_back(
                {best_.xs[v] - cell.before, layers_[cell.first].top, cell.before + cell.after,
                 vertex.grows && thick < 2.8 * vertex.height ? thick : vertex.height});
        }
        for (std::size_t group = 0; group < graph_.groups.size(); ++group) {
            const std::size_t left = cells_.leftSideOf(group);
            const Layer &first = layers_[cells_.all[left].first],
                        &last = layers_[cells_.all[left].last];
            const double top = first.top - first.words - graph_.groups[group].top;
            out.frames.push_back({best_.xs[left], top, best_.xs[left + 1] - best_.xs[left],
                                  last.top + last.height + graph_.groups[group].bottom - top});
        }
        for (std::size_t arc = 0; arc < graph_.arcs.size(); ++arc)
            out.roads.push_back(roadOf(arc, out.boxes));
        if (!spacing_.forWindow) useSides(graph_, out);
        return out;
    }

    struct Layer {
        double top = 0, height = 0;
        double words = 0, wordsBelow = 0; // The room for words at arrowheads.
        double above = 0, below = 0;      // The room for frames that begin or end here.
        std::size_t tracks = 0;           // Of the channel below it.
        double firstTrack = 0;
        bool lines = false, fans = false;
    };

    // A line should not go out to its lane, and then come back.
    double costOfDetours(const std::vector<double>& xs) const {
        double cost = 0;
        for (const std::vector<Cells::Hop>& hops : cells_.hops) {
            if (hops.size() < 2) continue;
            const double from = xs[cells_.pins[hops[0].upper].cell],
                         lane = xs[cells_.pins[hops[0].lower].cell],
                         to = xs[cells_.pins[hops[1].lower].cell];
            cost += 0.5 * (std::abs(from - lane) + std::abs(lane - to) - std::abs(from - to));
            // Nor should it bend just before the only target that it has left.
            const Pin& end = cells_.pins[hops[1].upper];
            const std::vector<Cell::Tie>& ties = cells_.all[end.cell].down;
            if (std::abs(lane - to) > 1 &&
                std::ranges::count(ties, end.channel, &Cell::Tie::channel) == 1)
                cost += costOfLastBend;
        }
        return cost;
    }

    // Neighbours with the same caller, and no other line, should keep the order of their names.
    double costOfDisorder(const Indices& order) const {
        constexpr double costOfPair = 90;
        double cost = 0;
        Indices before;
        const auto callerOf = [&](std::size_t c) { return cells_.all[c].up.front().other; };
        for (const std::size_t c : order) {
            if (c >= cells_.vertices || cells_.all[c].up.size() != 1 || !cells_.all[c].down.empty())
                continue;
            for (const std::size_t other : before)
                cost += other > c && callerOf(other) == callerOf(c) ? costOfPair : 0;
            before.push_back(c);
        }
        return cost;
    }

    // Fitted to the time that coordinates and tracks take.
    std::size_t stepsOfAttempt() const {
        const std::size_t size = cells_.all.size() + cells_.pins.size();
        return size * (150 + size / 2);
    }

    Attempt attempt(Indices order) const {
        constexpr double costOfExcess = 200, costOfLane = 120;
        effort_.spend(stepsOfAttempt());

        Attempt made{.order = std::move(order), .xs = {}};
        made.xs = coordinatesOf(cells_, made.order, graph_, spacing_);
        made.channels = channelsOf(cells_, graph_, made.xs);
        double width = 0;
        for (std::size_t c = 0; c < made.xs.size(); ++c)
            width = std::max(width, made.xs[c] + cells_.all[c].after);
        made.excess = std::max(0.0, width - spacing_.widest * spacing_.stretch.x - 0.01);
        made.cost = made.channels.cost + costOfLane * double(lanes()) + width / 2 +
                    (spacing_.forWindow ? 0 : costOfExcess * made.excess);
        if (!spacing_.forWindow) made.cost += costOfDetours(made.xs) + costOfDisorder(made.order);
        // Words stand right of their arrowhead, unless the page ends there.
        constexpr double costOfOtherSide = 150;
        for (const Arc& arc : graph_.arcs)
            if (spacing_.stems && made.xs[arc.to] + arc.port > std::max(width, spacing_.widest))
                made.cost += costOfOtherSide;
        // The way in should be the figure's axis.
        for (std::size_t v = 0; v < cells_.vertices && !spacing_.forWindow; ++v)
            if (graph_.vertices[v].stands == Stands::First)
                made.cost += std::abs(made.xs[v] - width / 2);
        return made;
    }

    // A small gain is not worth leaving the order of the names.
    void offer(Indices order) {
        constexpr double leastGain = 20;
        if (effort_.isShareSpent()) return;
        // It would lose again. The steps count all the same, so the effort buys the same drawing.
        if (!offered_.insert(order).second) return effort_.spend(stepsOfAttempt());

        Attempt other = attempt(std::move(order));
        if (std::pair(std::round(other.crossings()), other.cost) <
            std::pair(std::round(clearest_.crossings()), clearest_.cost))
            clearest_ = other;
        if (other.cost < best_.cost - leastGain) best_ = std::move(other);
    }

    void measureLayers() {
        constexpr double forWordsAtStem = 11;
        layers_.resize(cells_.layers);
        const auto raise = [](auto& value, auto least) { value = std::max(value, least); };
        for (std::size_t v = 0; v < cells_.vertices; ++v)
            raise(layers_[cells_.all[v].first].height, graph_.vertices[v].height);
        for (Layer& layer : layers_)
            if (layer.height == 0) layer.height = forWordsAtStem;
        for (const Arc& arc : graph_.arcs) {
            Layer& layer = layers_[cells_.all[arc.to].first];
            raise(cells_.all[arc.from].first < cells_.all[arc.to].first ? layer.words
                                                                        : layer.wordsBelow,
                  arc.words);
        }
        for (std::size_t group = 0; group < graph_.groups.size(); ++group) {
            const Cell& side = cells_.all[cells_.leftSideOf(group)];
            raise(layers_[side.first].above, graph_.groups[group].top);
            raise(layers_[side.last].below, graph_.groups[group].bottom);
        }
        for (std::size_t n = 0; n < cells_.nets.size(); ++n) {
            Layer& layer = layers_[cells_.nets[n].channel];
            layer.lines = true;
            layer.fans = layer.fans || cells_.nets[n].lowers.size() > 5;
            if (const std::size_t track = best_.channels.tracks[n]; track != noIndex)
                raise(layer.tracks, track + 1);
        }
    }

    void stackLayers() {
        constexpr double stub = 12, arrowhead = 22, shortestLine = 24, betweenRows = 12,
                         forFan = 10;
        double y = layers_.front().above;
        for (std::size_t i = 0; i < layers_.size(); ++i) {
            Layer& layer = layers_[i];
            layer.top = y;
            if (i + 1 == layers_.size()) break;
            const Layer& next = layers_[i + 1];
            const double before =
                layer.below + std::max(stub + (layer.fans ? forFan : 0),
                                       layer.wordsBelow > 0 ? layer.wordsBelow + stub : 0);
            const double after =
                next.above + std::max(arrowhead + (layer.fans ? forFan : 0), next.words + 10);
            const double needed =
                layer.tracks > 0 ? before + linePitch * double(layer.tracks - 1) + after
                : layer.lines    ? layer.below + next.above +
                                    std::max(shortestLine, layer.wordsBelow + next.words + stub)
                              : layer.below + next.above + betweenRows;
            const double channel = std::max(needed, spacing_.leastChannel) * spacing_.stretch.y;
            layer.firstTrack = y + layer.height + before + (channel - needed) / 2;
            y += layer.height + channel;
        }
    }

    Road roadOf(std::size_t arc, const std::vector<Box>& boxes) const {
        const std::vector<Cells::Hop>& hops = cells_.hops[arc];
        if (hops.empty()) return {};
        const std::vector<double>& xs = best_.channels.pins;
        const std::size_t upper = cells_.pins[hops.front().upper].cell;
        Road road{{{xs[hops.front().upper], boxes[upper].bottom()}}};
        for (const Cells::Hop& hop : hops) {
            if (xs[hop.upper] == xs[hop.lower]) continue;
            const double y = layers_[cells_.nets[hop.net].channel].firstTrack +
                             linePitch * double(best_.channels.tracks[hop.net]);
            road.points.insert(road.points.end(), {{xs[hop.upper], y}, {xs[hop.lower], y}});
        }
        road.to({xs[hops.back().lower], boxes[cells_.pins[hops.back().lower].cell].y});
        return upper == graph_.arcs[arc].from ? road : road.reversed();
    }

    const Digraph& graph_;
    const Spacing& spacing_;
    Effort& effort_;
    Cells cells_;
    Attempt best_, clearest_;
    std::set<Indices> offered_;
    bool polished_ = false;
    std::vector<Layer> layers_;
};

std::unique_ptr<Drawer> bestDrawer(const Digraph& graph, const Spacing& spacing,
                                   const Indices& ranks, Effort& effort) {
    constexpr std::size_t mostLanes = 30;
    if (spacing.forWindow)
        return std::make_unique<Drawer>(graph, spacing, ranks, Lanes::OfCallers, effort);
    auto best = std::make_unique<Drawer>(graph, spacing, ranks, Lanes::MostShared, effort);
    for (const Lanes lanes : {Lanes::OfCallers, Lanes::OfTargets, Lanes::Own}) {
        if (best->lanes() == 0 || best->lanes() > mostLanes || effort.isShareSpent()) break;
        if (auto other = std::make_unique<Drawer>(graph, spacing, ranks, lanes, effort);
            other->cost() < best->cost())
            best = std::move(other);
    }
    return best;
}

struct FittedDrawer {
    std::unique_ptr<Drawer> drawer;
    std::size_t layers = 0;
    bool wrapped = false;
};

// Straight lanes need more width than any one layer does, so the limit may have to come down.
FittedDrawer fittedDrawer(const Digraph& graph, const Spacing& spacing, Effort& effort) {
    constexpr int mostTries = 9;
    constexpr double narrower = 0.87, nearly = 60;
    const int mostRounds = spacing.storesFollow ? 6 : 3;

    const Indices natural = ranksOf(graph, spacing);
    double widest = spacing.widest;
    Indices ranks;
    std::unique_ptr<Drawer> drawer;
    for (int tries = 1; tries <= mostTries; ++tries) {
        Indices next = natural;
        const bool stacks = tries > 1 && graph.groups.size() > 1;
        if (stacks) stackGroups(graph, next);

        // In a hurry it keeps to the first, the middle and the last try.
        const bool isSkipped = effort.isSpent() && tries % (mostTries / 2) != 1;
        for (int round = 0; round < mostRounds && !isSkipped && !effort.isStopped(); ++round)
            if (!wrapLayers(graph, spacing, widest, next)) break;
        if (stacks || graph.groups.size() < 2) widest *= narrower;
        if (isSkipped || next == ranks) continue;

        ranks = std::move(next);
        drawer = bestDrawer(graph, spacing, ranks, effort);
        if (drawer->excess() < nearly) drawer->polish();
        if (drawer->excess() == 0 || spacing.forWindow || effort.isStopped()) break;
    }

    drawer->polish();
    return {std::move(drawer), std::ranges::max(ranks) + 1, ranks != natural};
}

} // namespace

Drawing drawInLayers(const Digraph& graph, const Spacing& spacing, Effort& effort) {
    constexpr std::size_t manyOwnStores = 3;
    if (graph.vertices.empty()) return {};

    FittedDrawer best = fittedDrawer(graph, spacing, effort);

    // Where rows wrap, the lines to the last layer must wind through them.
    Spacing following = spacing;
    following.storesFollow = true;
    if (best.wrapped && !spacing.forWindow && !effort.isSpent() &&
        ownersOfStores(graph).size() >= manyOwnStores)
        if (FittedDrawer other = fittedDrawer(graph, following, effort);
            other.drawer->cost() < best.drawer->cost() && other.layers <= best.layers + 1)
            best = std::move(other);

    best.drawer->uncross();
    Drawing drawing = best.drawer->draw();
    drawing.wrapped = best.wrapped;
    return drawing;
}

} // namespace maqueta::diagram::layered
