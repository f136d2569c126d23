// Orders the vertices of each column, and gives them their heights.
#include "diagram/layered/columns.h"

#include <map>

namespace maqueta::diagram::layered {
namespace {

// A cell is a vertex, or the lane by which one caller's trunk passes through a column.
struct Cell {
    struct Tie {
        std::size_t other = 0;
        double here = 0; // The line touches this cell so far below its top.
        double there = 0;
    };
    std::size_t rank = 0;
    double height = 0;
    bool lane = false;
    int tier = 2;
    std::vector<Tie> left = {};
    std::vector<Tie> right = {};
    std::size_t row = 0;
    double top = 0;

    bool alone() const { return left.empty() && right.empty(); }
};

class Rows {
public:
    Rows(const std::vector<Vertex>& vertices, const std::vector<Arc>& arcs,
         const std::vector<std::size_t>& ranks, bool onPage)
        : onPage_(onPage), rowGap_(rowGapOnPage(vertices.size())) {
        for (std::size_t v = 0; v < vertices.size(); ++v)
            cells_.push_back(
                {.rank = ranks[v], .height = vertices[v].height, .tier = vertices[v].tier});
        std::map<std::pair<std::size_t, std::size_t>, std::size_t>
            lanes; // Keys are caller and rank.
        for (const Arc& arc : arcs) {
            if (ranks[arc.from] >= ranks[arc.to]) {
                returns_.push_back(arc);
                continue;
            }
            std::size_t from = arc.from;
            double tail = arc.tail;
            for (std::size_t rank = ranks[arc.from] + 1; rank < ranks[arc.to]; ++rank) {
                const auto [lane, isNew] = lanes.try_emplace({arc.from, rank}, cells_.size());
                if (isNew) {
                    cells_.push_back({.rank = rank, .lane = true});
                    tie(from, lane->second, tail, 0);
                }
                from = lane->second;
                tail = 0;
            }
            tie(from, arc.to, tail, arc.head);
        }
        columns_.resize(1 + *std::ranges::max_element(ranks));
    }

    // Sweeps find a local best only, so a small graph is tried from several starts.
    std::vector<Cell> best() {
        const std::size_t starts = std::clamp<std::size_t>(1000 / cells_.size(), 1, 60);
        std::vector<Cell> found;
        double least = std::numeric_limits<double>::infinity();
        for (std::size_t start = 0; start < starts; ++start) {
            begin(start);
            for (std::size_t sweep = 0; sweep < 4; ++sweep) {
                order((sweep + start) % 2 == 0);
                swapNeighbours();
            }
            stack();
            if (const double now = cost(); now < least) least = now, found = cells_;
        }
        constexpr std::size_t mostPolished = 48;
        if (!onPage_ || cells_.size() > mostPolished) return found;
        cells_ = found;
        for (auto& column : columns_)
            std::ranges::sort(column, {}, [&](std::size_t c) { return cells_[c].row; });
        for (int pass = 0; pass < 2; ++pass)
            for (auto& column : columns_) polish(column, least);
        stack();
        return cells_;
    }

private:
    // Sweeps know only the lines to the right. This tries each cell in each row.
    void polish(std::vector<std::size_t>& column, double& least) {
        std::vector<std::size_t> kept = column;
        for (const std::size_t c : std::vector(column))
            for (std::ptrdiff_t row = 0; row < std::ssize(column); ++row) {
                std::erase(column, c);
                column.insert(column.begin() + row, c);
                stack();
                if (const double now = cost(); now < least - 0.01) least = now, kept = column;
                column = kept;
            }
    }

    void tie(std::size_t from, std::size_t to, double tail, double head) {
        cells_[from].right.push_back({to, tail, head});
        cells_[to].left.push_back({from, head, tail});
    }

    void number(const std::vector<std::size_t>& column) {
        for (std::size_t row = 0; row < column.size(); ++row) cells_[column[row]].row = row;
    }

    // The first start is the order of the names. The others are fixed shuffles of it.
    void begin(std::size_t start) {
        for (auto& column : columns_) column.clear();
        for (std::size_t c = 0; c < cells_.size(); ++c) columns_[cells_[c].rank].push_back(c);
        for (auto& column : columns_) {
            std::ranges::stable_sort(column, {}, [&](std::size_t c) {
                const std::size_t shuffled = (c + 1) * (c + 7) * start * 7919 % 101;
                const Cell& cell = cells_[c];
                return std::tuple(cell.tier > 0, cell.alone(), cell.alone() ? cell.tier : 0,
                                  cell.alone() && !onPage_ ? -cell.height
                                  : cell.alone()           ? 0
                                                           : double(shuffled));
            });
            number(column);
        }
    }

    // Lines that touch one cell count in the order in which they touch it.
    double rowAt(const Cell::Tie& tie) const {
        const Cell& other = cells_[tie.other];
        return static_cast<double>(other.row) + tie.there / (other.height + 1);
    }

    void order(bool rightwards) {
        std::vector<double> centres(cells_.size());
        for (std::size_t i = 0; i < columns_.size(); ++i) {
            auto& column = columns_[rightwards ? i : columns_.size() - 1 - i];
            // A cell without a line on this side keeps its row.
            std::vector<std::size_t> moving, rows;
            for (const std::size_t c : column) {
                const auto& ties = rightwards ? cells_[c].left : cells_[c].right;
                if (ties.empty()) continue;
                for (const Cell::Tie& one : ties)
                    centres[c] += rowAt(one) / static_cast<double>(ties.size());
                moving.push_back(c);
                rows.push_back(cells_[c].row);
            }
            std::ranges::stable_sort(moving, {}, [&](std::size_t c) { return centres[c]; });
            for (std::size_t k = 0; k < moving.size(); ++k) column[rows[k]] = moving[k];
            number(column);
        }
    }

    // Returns how many lines cross while `upper` stands above `lower`, less those the other way.
    int gainOfSwap(const Cell& upper, const Cell& lower) const {
        int gain = 0;
        for (const auto side : {&Cell::left, &Cell::right})
            for (const Cell::Tie& a : upper.*side)
                for (const Cell::Tie& b : lower.*side)
                    gain += int(rowAt(a) > rowAt(b)) - int(rowAt(a) < rowAt(b));
        return gain;
    }

    void swapNeighbours() {
        for (int pass = 0, swaps = 1; pass < 6 && swaps > 0; ++pass) {
            swaps = 0;
            for (auto& column : columns_)
                for (std::size_t row = 1; row < column.size(); ++row) {
                    if (gainOfSwap(cells_[column[row - 1]], cells_[column[row]]) <= 0) continue;
                    std::swap(cells_[column[row - 1]].row, cells_[column[row]].row);
                    std::swap(column[row - 1], column[row]);
                    ++swaps;
                }
        }
    }

    // Returns the distance from a cell's top to the top of the next one.
    double pitchOf(const std::vector<std::size_t>& column, std::size_t row) const {
        const Cell& cell = cells_[column[row]];
        if (row + 1 == column.size()) return cell.height;
        return cell.height +
               (!onPage_ || cell.lane || cells_[column[row + 1]].lane ? gridStep : rowGap_);
    }

    // Blocks want their tops in line, and a lane wants to run straight on.
    double wishOf(const Cell& cell, bool rightwards) const {
        const bool byLeft = rightwards ? !cell.left.empty() : cell.right.empty();
        std::vector<double> tops;
        for (const Cell::Tie& one : byLeft ? cell.left : cell.right) {
            const Cell& other = cells_[one.other];
            tops.push_back(other.top + (cell.lane || other.lane ? one.there - one.here : 0));
        }
        std::ranges::sort(tops);
        return tops.empty() ? 0 : tops[(tops.size() - 1) / 2];
    }

    // Neighbours that want the same room are pooled, and move as one to the middle of their wishes.
    void settle(const std::vector<std::size_t>& column, double room, bool rightwards) {
        struct Pool {
            double sum = 0;
            double weight = 0;
            std::size_t end = 0;
        };
        std::vector<Pool> pools;
        double packed = 0;
        for (std::size_t row = 0; row < column.size(); ++row) {
            const Cell& cell = cells_[column[row]];
            const double weight = cell.alone() ? 1e-9 : cell.lane ? 64 : 1;
            pools.push_back({weight * (wishOf(cell, rightwards) - packed), weight, row + 1});
            packed += pitchOf(column, row);
            while (pools.size() > 1) {
                const Pool last = pools.back();
                Pool& before = pools[pools.size() - 2];
                if (before.sum / before.weight <= last.sum / last.weight) break;
                before = {before.sum + last.sum, before.weight + last.weight, last.end};
                pools.pop_back();
            }
        }
        const double spare = std::max(0.0, room - packed);
        packed = 0;
        std::size_t row = 0;
        for (const Pool& pool : pools)
            for (; row < pool.end; packed += pitchOf(column, row++))
                cells_[column[row]].top =
                    packed + std::round(std::clamp(pool.sum / pool.weight, 0.0, spare));
    }

    // No column reaches below the highest one. On a page the first one begins at the top.
    void stack() {
        double room = 0;
        for (const auto& column : columns_) {
            double top = 0;
            for (std::size_t row = 0; row < column.size(); top += pitchOf(column, row++))
                cells_[column[row]].top = top;
            room = std::max(room, top);
        }
        for (const bool rightwards : {true, false, true})
            for (std::size_t i = 0; i < columns_.size(); ++i) {
                const std::size_t rank = rightwards ? i : columns_.size() - 1 - i;
                settle(columns_[rank], onPage_ && rank == 0 ? 0 : room, rightwards);
            }
    }

    // Each caller has one upright trunk behind its column. Two trunks cross where the lines of one
    // pass the other, and they can stand in either order.
    double cost() const {
        constexpr double perCrossing = 400; // A reader would rather follow a line so much longer.
        double sum = 0;
        for (const auto& column : columns_) {
            struct Trunk {
                double tail, from, to;
                std::vector<double> heads;
                bool spans(double y) const { return y > from && y < to; }
            };
            std::vector<Trunk> trunks;
            for (const std::size_t c : column) {
                if (cells_[c].right.empty()) continue;
                const double tail = cells_[c].top + cells_[c].right.front().here;
                Trunk trunk{tail, tail, tail, {}};
                for (const Cell::Tie& one : cells_[c].right) {
                    const double head = trunk.heads.emplace_back(cells_[one.other].top + one.there);
                    trunk.from = std::min(trunk.from, head);
                    trunk.to = std::max(trunk.to, head);
                }
                const auto crossings = [](const Trunk& first, const Trunk& second) {
                    return int(first.spans(second.tail)) +
                           std::ranges::count_if(first.heads,
                                                 [&](double y) { return second.spans(y); });
                };
                for (const Trunk& other : trunks)
                    sum += perCrossing * static_cast<double>(std::min(crossings(trunk, other),
                                                                      crossings(other, trunk)));
                sum += trunk.to - trunk.from;
                trunks.push_back(std::move(trunk));
            }
        }
        // People begin to read at the top left.
        for (const std::size_t c : columns_.front()) sum += onPage_ ? 0 : cells_[c].top;
        if (!onPage_) return sum;
        constexpr double pullOfTier[] = {60, 6, 0, -0.05, -2};
        for (const Cell& cell : cells_) sum += cell.top * pullOfTier[cell.tier];
        for (const Arc& arc : returns_) {
            const double down = cells_[arc.to].top + arc.head - cells_[arc.from].top - arc.tail;
            sum += down > 0 ? 1.5 * down : -2 * down;
        }
        return sum;
    }

    bool onPage_;
    double rowGap_;
    std::vector<Arc> returns_; // They stay in their column, or run to the left.
    std::vector<Cell> cells_;
    std::vector<std::vector<std::size_t>> columns_;
};

} // namespace

std::vector<double> topsOf(const std::vector<Vertex>& vertices, const std::vector<Arc>& arcs,
                           const std::vector<std::size_t>& ranks, bool onPage) {
    const std::vector<Cell> cells = Rows(vertices, arcs, ranks, onPage).best();
    std::vector<double> tops;
    for (std::size_t v = 0; v < vertices.size(); ++v) tops.push_back(cells[v].top);
    return tops;
}

} // namespace maqueta::diagram::layered
