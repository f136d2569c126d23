// Places the pins on their cells, and gives each net a track of its channel.
#include "base/strings.h"
#include "diagram/layered/cells.h"

namespace maqueta::diagram::layered {
namespace {

// Costs are lengths: how much longer the lines may get to avoid each.
constexpr double costOfJog = 30, costOfCrossedLines = 1500, costOfOverlap = 20'000;

class ChannelRouter {
public:
    ChannelRouter(const Cells& cells, const Digraph& graph, const std::vector<double>& xs)
        : cells_(cells), graph_(graph), xs_(xs), x_(out_.pins) {
        x_.resize(cells.pins.size());
        out_.tracks.assign(cells.nets.size(), noIndex);
        spans_.resize(cells.nets.size());
    }

    Channels run() {
        for (channel_ = 0; channel_ + 1 < cells_.layers; ++channel_) {
            pins_.clear();
            for (std::size_t p = 0; p < cells_.pins.size(); ++p)
                if (cells_.pins[p].channel == channel_) pins_.push_back(p);
            spreadPins();
            for (const bool upper : {true, false})
                for (const std::size_t p : pins_)
                    if (cells_.pins[p].upper == upper) straighten(p);
            for (const std::size_t p : pins_) stepAside(p);
            for (const Net& net : cells_.nets)
                if (net.channel == channel_) avoidCross(net);
            layTracks();
        }
        return std::move(out_);
    }

private:
    struct Span {
        double left = 0, right = 0;
        bool has(double x) const { return x > left + 0.5 && x < right - 0.5; }
    };

    const Cell& cellOf(std::size_t pin) const { return cells_.all[cells_.pins[pin].cell]; }
    double middleOf(std::size_t pin) const { return xs_[cells_.pins[pin].cell]; }

    bool hasPinAt(const Indices& pins, double x) const {
        return std::ranges::any_of(pins, [&](std::size_t p) { return x_[p] == x; });
    }
    bool hasPinOn(const Indices& pins, std::size_t cell) const {
        return std::ranges::any_of(pins,
                                   [&](std::size_t p) { return cells_.pins[p].cell == cell; });
    }

    Span spanOf(const Net& net) const {
        Span span{x_[net.uppers.front()], x_[net.uppers.front()]};
        for (const Indices* pins : {&net.uppers, &net.lowers})
            for (const std::size_t pin : *pins)
                span = {std::min(span.left, x_[pin]), std::max(span.right, x_[pin])};
        return span;
    }

    // How far a pin may lie from the middle of its cell.
    double reachOf(std::size_t pin) const {
        constexpr double corner = 9;
        const Cell& cell = cellOf(pin);
        if (cell.kind != Cell::Kind::Vertex) return 0;
        return std::max(0.0, graph_.vertices[cells_.pins[pin].cell].round ? cell.before * 0.4
                                                                          : cell.before - corner);
    }

    std::size_t weightOf(std::size_t pin) const {
        const Indices& others = cells_.pins[pin].others;
        return others.size() + std::size_t(std::ranges::any_of(others, [&](std::size_t other) {
                   return middleOf(other) == middleOf(pin);
               }));
    }

    void spreadPins() {
        constexpr double widestPitch = 56; // A port fits between two arrowheads.
        const auto keyOf = [&](std::size_t p) {
            double aim = 0;
            for (const std::size_t other : cells_.pins[p].others) aim += middleOf(other);
            return std::tuple(cells_.pins[p].cell, cells_.pins[p].upper,
                              aim / double(cells_.pins[p].others.size()));
        };
        std::ranges::stable_sort(pins_, {}, keyOf);
        for (auto first = pins_.begin(); first != pins_.end();) {
            const auto end = std::find_if(first, pins_.end(),
                                          [&](std::size_t p) { return !areSiblings(*first, p); });
            // The pin with most lines keeps the middle, where the others have room beside it.
            const auto main = std::max_element(first, end, [&](std::size_t a, std::size_t b) {
                return weightOf(a) < weightOf(b);
            });
            const auto gaps = double(end - first - 1),
                       aside = double(std::max(main - first, end - main - 1));
            const bool keeps = weightOf(*main) > 1 && reachOf(*main) >= aside * linePitch;
            const double pitch = std::clamp(keeps ? reachOf(*main) / (aside + 0.3)
                                                  : 2 * reachOf(*first) / (gaps + 0.6),
                                            linePitch, widestPitch);
            for (double x = middleOf(*first) - (keeps ? double(main - first) : gaps / 2) * pitch;
                 first != end; x += pitch)
                x_[*first++] = x;
        }
    }

    bool areSiblings(std::size_t a, std::size_t b) const {
        return cells_.pins[a].cell == cells_.pins[b].cell &&
               cells_.pins[a].upper == cells_.pins[b].upper;
    }

    // It stays on its cell and in the order of its siblings.
    bool mayMove(std::size_t pin, double x) const {
        return std::abs(x - middleOf(pin)) <= reachOf(pin) &&
               std::ranges::none_of(pins_, [&](std::size_t other) {
                   return other != pin && areSiblings(pin, other) &&
                          (std::abs(x - x_[other]) < linePitch ||
                           (x < x_[other]) != (x_[pin] < x_[other]));
               });
    }

    void straighten(std::size_t pin) {
        constexpr double near = 26;
        const Pin& own = cells_.pins[pin];
        if (hasPinAt(own.others, x_[pin])) return;
        for (const std::size_t other : own.others) {
            // Of a fork, the branch that nobody joins may be straight.
            const bool joined = own.upper && own.others.size() == 2 &&
                                cells_.pins[own.others[0]].others.size() +
                                        cells_.pins[own.others[1]].others.size() >
                                    2;
            const bool pair =
                (own.others.size() == 1 || joined) && cells_.pins[other].others.size() == 1;
            if (!pair && std::abs(x_[other] - x_[pin]) > std::min(near, reachOf(pin) * 0.7))
                continue;
            // A small step is left to the arrowhead, so that the line leaves its box in the middle.
            const bool small = own.upper && std::abs(x_[other] - x_[pin]) < near * 0.6;
            const double between = small ? x_[pin] : (x_[pin] + x_[other]) / 2;
            if (pair && mayMove(pin, between) && mayMove(other, between)) x_[other] = between;
            const bool gives = !own.upper || pair || cellOf(other).kind == Cell::Kind::Lane;
            if (gives && mayMove(pin, x_[other])) {
                x_[pin] = x_[other];
                return;
            }
        }
    }

    // Pins on both sides of a channel are either joined by one upright line, or well apart.
    bool isClear(std::size_t pin, double x) const {
        const Pin& own = cells_.pins[pin];
        return std::ranges::none_of(pins_, [&](std::size_t other) {
            const double apart = std::abs(x - x_[other]);
            return cells_.pins[other].upper != own.upper && other != pin &&
                   apart < linePitch - 0.01 && (apart > 0 || !base::isAmong(other, own.others));
        });
    }

    void moveByOneOf(std::size_t pin, std::initializer_list<double> distances) {
        for (const double by : distances)
            if (mayMove(pin, x_[pin] + by) && isClear(pin, x_[pin] + by)) {
                x_[pin] += by;
                return;
            }
    }

    void stepAside(std::size_t pin) {
        if (reachOf(pin) > 0 && !isClear(pin, x_[pin]))
            moveByOneOf(pin, {4, -4, 8, -8, 11, -11, 16, -16, 22, -22});
    }

    // A line that runs straight through a track of several callers would seem only to cross it.
    void avoidCross(const Net& net) {
        if (net.uppers.size() < 2 || net.lowers.size() < 2) return;
        const Span span = spanOf(net);
        for (const std::size_t upper : net.uppers)
            if (span.has(x_[upper]) && hasPinAt(net.lowers, x_[upper]))
                moveByOneOf(upper, {-30, 30, -20, 20});
    }

    // What it costs when one net has its track above the other's.
    double costAbove(std::size_t upper, std::size_t lower) const {
        const Net &above = cells_.nets[upper], &below = cells_.nets[lower];
        const auto crosses = [&](std::size_t pin, std::size_t net, const Indices& pins) {
            return spans_[net].has(x_[pin]) && !cellOf(pin).passes(channel_) &&
                   !base::isAmong(pin, pins);
        };
        double cost = 0;
        for (const std::size_t down : above.lowers) {
            cost += crosses(down, lower, below.lowers) ? costOfCrossedLines : 0;
            if (spans_[lower].has(x_[down]) && base::isAmong(down, below.lowers) &&
                below.lowers.size() > 1)
                // On a trunk of several callers it would seem to be one more of them.
                cost += (below.uppers.size() > 1 ? 2 : 1) * costOfCrossedLines;
            for (const std::size_t up : below.uppers)
                if (cells_.pins[up].cell != cells_.pins[down].cell &&
                    std::abs(x_[up] - x_[down]) < linePitch - 0.01 &&
                    spans_[upper].left < spans_[upper].right &&
                    spans_[lower].left < spans_[lower].right)
                    cost += costOfOverlap;
        }
        for (const std::size_t up : below.uppers)
            cost += crosses(up, upper, above.uppers) ? costOfCrossedLines : 0;
        return cost;
    }

    bool meet(std::size_t a, std::size_t b) const {
        constexpr double apart = 2 * linePitch; // Two tracks that end nearer look like one.
        return spans_[a].left < spans_[b].right + apart && spans_[b].left < spans_[a].right + apart;
    }

    // Whether an upper pin's line also leads elsewhere than to the net.
    bool runsOn(std::size_t pin, const Net& net) const {
        const bool joins = hasPinOn(net.lowers, cells_.pins[pin].cell);
        return (cellOf(pin).passes(channel_) && !joins) ||
               cells_.pins[pin].others.size() > net.lowers.size();
    }

    // A trunk should leave its caller in the middle, and a lane should go straight on.
    double costOfShape(const Net& net, const Span& span) const {
        double cost = costOfJog;
        for (const auto& [own, others] :
             {std::pair(&net.uppers, &net.lowers), {&net.lowers, &net.uppers}}) {
            if (own->size() == 1 && others->size() > 2)
                cost += 0.6 * std::abs(x_[own->front()] - (span.left + span.right) / 2);
            for (const std::size_t pin : *own)
                if (cellOf(pin).kind == Cell::Kind::Lane && !cellOf(pin).passes(channel_) &&
                    !hasPinAt(*others, x_[pin]))
                    cost += (own->size() > 1 ? 5 : 1) * costOfJog;
        }
        return cost;
    }

    void measure(std::size_t net) {
        const Net& own = cells_.nets[net];
        const Span span = spans_[net] = spanOf(own);
        const double length =
            span.left < span.right ? span.right - span.left + costOfShape(own, span) : 0;
        out_.cost += length;
        out_.length += length;
        // Where lines of several callers meet one that runs on, a reader must study the curves.
        for (const std::size_t pin : own.uppers)
            if (own.uppers.size() > 1 && span.has(x_[pin]) && runsOn(pin, own))
                out_.cost += 0.7 * costOfCrossedLines;
        // A track that joins a lane, and runs on beyond it, crosses what comes down that lane.
        for (const std::size_t pin : own.lowers)
            if (own.lowers.size() > 1 && span.has(x_[pin]) && cellOf(pin).passes(channel_) &&
                !hasPinOn(own.uppers, cells_.pins[pin].cell))
                out_.cost += costOfCrossedLines;
        for (std::size_t c = cells_.vertices; c < cells_.all.size(); ++c)
            if (cells_.all[c].passes(channel_) && span.has(xs_[c]) && !hasPinOn(own.uppers, c) &&
                !hasPinOn(own.lowers, c))
                out_.cost += costOfCrossedLines / (cells_.all[c].kind == Cell::Kind::Lane ? 1 : 3);
    }

    // A lone line from a lane to the last layer may yet avoid a crossing: see useSides().
    bool mayPassBelow(std::size_t net) const {
        const Net& own = cells_.nets[net];
        return channel_ + 2 == cells_.layers && graph_.groups.empty() && own.lowers.size() == 1 &&
               cells_.pins[own.lowers.front()].others.size() == 1 &&
               cells_.pins[own.uppers.front()].others.size() == 1 &&
               cellOf(own.uppers.front()).kind == Cell::Kind::Lane;
    }

    void addCostOfPair(std::size_t upper, std::size_t lower) {
        if (mayPassBelow(lower) || mayPassBelow(upper)) {
            out_.cost += costAbove(upper, lower) * 0.7;
            return;
        }

        // Tracks that run side by side are harder to follow.
        const double overlap = std::min(spans_[lower].right, spans_[upper].right) -
                               std::max(spans_[lower].left, spans_[upper].left);
        const double beside = 2 * std::max(0.0, overlap);
        out_.cost += costAbove(upper, lower) + beside;
        out_.length += beside;
    }

    void layTracks() {
        Indices nets;
        for (std::size_t n = 0; n < cells_.nets.size(); ++n)
            if (cells_.nets[n].channel == channel_) nets.push_back(n);
        for (const std::size_t net : nets) measure(net);

        const Indices ordered = cheapestOrder(
            nets, [&](std::size_t a, std::size_t b) { return meet(a, b); },
            [&](std::size_t a, std::size_t b) { return costAbove(a, b); });
        for (std::size_t i = 0; i < ordered.size(); ++i) {
            const std::size_t net = ordered[i];
            std::size_t track = 0;
            for (std::size_t k = 0; k < i; ++k) {
                if (!meet(net, ordered[k])) continue;
                addCostOfPair(ordered[k], net);
                if (out_.tracks[ordered[k]] != noIndex)
                    track = std::max(track, out_.tracks[ordered[k]] + 1);
            }
            if (spans_[net].left < spans_[net].right) out_.tracks[net] = track;
        }
    }

    const Cells& cells_;
    const Digraph& graph_;
    const std::vector<double>& xs_;
    Channels out_;
    std::vector<double>& x_; // Of each pin.
    std::vector<Span> spans_;
    std::size_t channel_ = 0; // The channel that is being routed.
    Indices pins_;            // The pins of that channel.
};

} // namespace

Channels channelsOf(const Cells& cells, const Digraph& graph, const std::vector<double>& xs) {
    return ChannelRouter(cells, graph, xs).run();
}

} // namespace maqueta::diagram::layered
