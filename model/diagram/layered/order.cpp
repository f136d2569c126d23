// Orders the cells by global sifting (Bachmaier, Brandenburg, Brunner and Hübner): each in turn
// moves through all places, and stays where the fewest lines cross.
#include "diagram/layered/cells.h"
#include "picture/indices.h"
#include "sim/rng.h"

namespace maqueta::diagram::layered {
namespace {

class Sifter {
public:
    Sifter(const Cells& cells, std::size_t start)
        : cells_(cells), place_(cells.all.size(), noIndex) {
        begin(start);
    }

    Indices run(Effort& effort) {
        constexpr std::size_t mostRounds = 4, manyCells = 150, stepsOfSwap = 5;
        for (std::size_t round = order_.size() > manyCells ? 1 : mostRounds; round > 0; --round) {
            const std::size_t steps = stepsOfSwap * order_.size() * order_.size();
            if (effort.isSpent() && order_.size() > manyCells) break;
            effort.spend(steps);

            double gain = siftAmong(0, order_.size(), true);
            for (std::size_t side = cells_.vertices; isSide(side); side += 2)
                gain += siftAmong(place_[side] + 1, place_[side + 1], false);
            if (gain < 0.01) break;
        }
        return order_;
    }

private:
    bool isSide(std::size_t cell) const {
        return cell < cells_.all.size() && cells_.all[cell].kind == Cell::Kind::Side;
    }

    // A walk down the lines gives a tree no crossing. The first start follows the names.
    void begin(std::size_t start) {
        sim::Rng rng(start);
        std::vector<std::uint64_t> keys;
        for (std::size_t c = 0; c < place_.size(); ++c) keys.push_back(start == 0 ? c : rng.next());
        const auto byKey = [&](std::size_t c) { return keys[c]; };
        Indices open = cluster::indicesBy(
            place_.size(),
            [&](std::size_t c) {
                const Cell& cell = cells_.all[c];
                return std::tuple(cell.down.empty(), cell.first, keys[c]);
            },
            std::greater());
        std::map<std::size_t, std::size_t> placeOfGroup;
        for (std::size_t next = 0; !open.empty();) {
            const std::size_t c = open.back();
            open.pop_back();
            if (place_[c] != noIndex) continue;
            placeOfGroup.emplace(cells_.all[c].group, place_[c] = next++);
            for (const Cell::Tie& tie : cells_.all[c].down) open.push_back(tie.other);
            std::ranges::sort(open.end() - std::ssize(cells_.all[c].down), open.end(),
                              std::greater(), byKey);
        }
        order_ = cluster::indicesBy(place_.size(), [&](std::size_t c) {
            const std::size_t group = cells_.all[c].group;
            const int side = !isSide(c) ? 0 : c == cells_.leftSideOf(group) ? -1 : 1;
            return std::tuple(group == noIndex ? place_[c] : placeOfGroup[group], side, place_[c]);
        });
        for (std::size_t i = 0; i < order_.size(); ++i) place_[order_[i]] = i;
    }

    // The lines of a net with several callers are drawn as one.
    double weightOf(const Cell::Tie& tie) const {
        const Net& net = cells_.nets[tie.net];
        return 1 / double(std::min(net.uppers.size(), net.lowers.size()));
    }

    // How many more lines cross once `left` has passed its neighbour `right`.
    double costOfSwap(std::size_t left, std::size_t right) const {
        const Cell &a = cells_.all[left], &b = cells_.all[right];
        if (a.last < b.first || b.last < a.first) return 0;
        constexpr double forNames = 1e-3; // Where no crossing decides, their order stays.
        double cost = std::max(left, right) >= cells_.vertices ? 0
                      : left < right                           ? forNames
                                                               : -forNames;
        const auto sign = [](auto before, auto after) {
            return int(before < after) - int(after < before);
        };
        for (const auto side : {&Cell::up, &Cell::down}) {
            for (const Cell::Tie& one : a.*side) {
                if (b.passes(one.channel))
                    cost += weightOf(one) * sign(place_[one.other], place_[right]);
                for (const Cell::Tie& two : b.*side)
                    if (one.channel == two.channel &&
                        (one.net != two.net || one.other == two.other))
                        cost += weightOf(one) * weightOf(two) *
                                sign(std::pair(place_[one.other], one.offset),
                                     std::pair(place_[two.other], two.offset));
            }
            for (const Cell::Tie& two : b.*side)
                if (a.passes(two.channel))
                    cost += weightOf(two) * sign(place_[left], place_[two.other]);
        }
        return cost;
    }

    // Lets the cells from `first` to `middle` pass those from there to `end`, and returns the cost.
    double pass(std::size_t first, std::size_t middle, std::size_t end) {
        double cost = 0;
        for (std::size_t i = middle; i-- > first;)
            for (std::size_t k = i; k < i + end - middle; ++k) {
                cost += costOfSwap(order_[k], order_[k + 1]);
                std::swap(place_[order_[k]], place_[order_[k + 1]]);
                std::swap(order_[k], order_[k + 1]);
            }
        return cost;
    }

    void rotate(std::size_t first, std::size_t middle, std::size_t end) {
        const auto at = [&](std::size_t i) { return order_.begin() + std::ptrdiff_t(i); };
        std::rotate(at(first), at(middle), at(end));
        for (std::size_t i = first; i < end; ++i) place_[order_[i]] = i;
    }

    // Sifts what stands between two places. With `frames`, each frame moves as one. Returns the
    // gain.
    double siftAmong(std::size_t first, std::size_t end, bool frames) {
        const auto sizeAt = [&](std::size_t i) {
            return frames && isSide(order_[i]) ? place_[order_[i] + 1] - i + 1 : 1;
        };
        Indices leaders;
        for (std::size_t i = first; i < end; i += sizeAt(i)) leaders.push_back(order_[i]);
        double gain = 0;
        for (const std::size_t leader : leaders) {
            const std::size_t home = place_[leader], size = sizeAt(home);
            rotate(first, home, home + size);
            std::size_t best = first, at = first;
            double cost = 0, least = 0, atHome = 0;
            while (at + size < end) {
                const std::size_t other = sizeAt(at + size);
                cost += pass(at, at + size, at + size + other);
                at += other;
                if (at == home) atHome = cost;
                // Of equal places, the nearest to where it was keeps its lines short.
                if (cost < least + (at <= home ? 1e-6 : -1e-6)) least = cost, best = at;
            }
            rotate(best, at, end);
            gain += atHome - least;
        }
        return gain;
    }

    const Cells& cells_;
    Indices order_;
    Indices place_; // Of each cell in order_.
};

} // namespace

Indices orderOf(const Cells& cells, std::size_t start, Effort& effort) {
    return Sifter(cells, start).run(effort);
}

} // namespace maqueta::diagram::layered
