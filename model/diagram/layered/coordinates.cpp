// Gives each cell its x: near those that it is tied to, and in line with one of them if it can be.
#include "diagram/layered/cells.h"
#include "picture/indices.h"

#include <optional>
#include <ranges>

namespace maqueta::diagram::layered {
namespace {

class Spreader {
public:
    Spreader(const Cells& cells, const Indices& order, const Digraph& graph, const Spacing& spacing)
        : cells_(cells.all)
        , graph_(graph)
        , spacing_(spacing)
        , place_(cluster::indicesBy(order.size(), [&](std::size_t i) { return order[i]; }))
        , leader_(cluster::allIndices(order.size())) {
        Indices inLayer(cells.layers, noIndex), laneInChannel(cells.layers + 1, noIndex);
        for (const std::size_t c : order) {
            const Cell& cell = cells_[c];
            const auto follow = [&](std::size_t& last) {
                if (last != noIndex)
                    rules_.push_back({last, c, distanceBetween(cells_[last], cell, spacing)});
                last = c;
            };
            for (std::size_t layer = cell.first; layer <= cell.last; ++layer)
                follow(inLayer[layer]);
            // A lane that ends must not seem to go on in one that begins.
            for (std::size_t i = cell.first; cell.kind == Cell::Kind::Lane && i <= cell.last + 1;
                 ++i)
                follow(laneInChannel[i]);
            if (cell.kind == Cell::Kind::Side && c != cells.leftSideOf(cell.group))
                rules_.push_back({c - 1, c, graph.groups[cell.group].leastWidth});
        }
    }

    std::vector<double> run() {
        constexpr std::size_t mostAligned = 80; // The work grows with their square.
        constexpr double near = 30;
        for (const Cell& cell : cells_) least_.push_back(cell.before);
        for (const Rule& rule : rules_) pushRight(rule, least_);
        width_ = spacing_.widest;
        for (std::size_t c = 0; c < cells_.size(); ++c)
            width_ = std::max(width_, least_[c] + cells_[c].after);
        for (const Cell& cell : cells_) most_.push_back(width_ - cell.after);
        for (const Rule& rule : rules_ | std::views::reverse) pushLeft(rule, most_);
        const bool aligns = !spacing_.forWindow && cells_.size() <= mostAligned;
        xs_.assign(cells_.size(), width_ / 2);
        if (aligns)
            for (const auto& [worth, upper, lower] : middleTies()) align(upper, lower);
        relax(30);
        bool nearly = false;
        for (std::size_t c = 0; aligns && c < cells_.size(); ++c)
            for (const Cell::Tie& tie : cells_[c].down)
                nearly =
                    (std::abs(xs_[c] - xs_[tie.other]) < near && align(c, tie.other)) || nearly;
        if (nearly) relax(8);
        straighten(aligns);
        return xs_;
    }

private:
    // They hold between leaders, and all rules to a cell come before those from it.
    struct Rule {
        std::size_t left, right;
        double apart;
    };

    // How far a tie is from the middle of those beside it, in half places. Only the ends of a lane
    // count.
    int offCentre(const Cell& cell, const std::vector<Cell::Tie>& ties,
                  const Cell::Tie& own) const {
        constexpr int far = 9;
        if (cell.passes(own.channel)) return far;
        int sum = 0;
        for (const Cell::Tie& tie : ties)
            if (tie.channel == own.channel && tie.other != own.other)
                sum += place_[tie.other] < place_[own.other] ? 1 : -1;
        return std::abs(sum);
    }

    // Returns nothing if the tie below this cell need not be straight. Lower numbers come first.
    // A box is centred above an even number of boxes, but lines up with a lane or an entry.
    std::optional<int> straighteningPriority(std::size_t cell, const Cell::Tie& tie) const {
        const Cell& upper = cells_[cell];
        const Cell& lower = cells_[tie.other];
        const bool lane = upper.kind == Cell::Kind::Lane || lower.kind == Cell::Kind::Lane;
        const bool wayIn = !lane && graph_.vertices[cell].round && !lower.down.empty();
        // A lane of several callers weighs more than the line of one.
        const bool heavy =
            upper.kind == Cell::Kind::Lane && upper.up.size() > 1 && upper.down.size() == 1;

        const int above = offCentre(upper, upper.down, tie);
        const int below = heavy ? 0 : offCentre(lower, lower.up, {tie.channel, cell});
        if (std::max(above, below) > (lane || wayIn ? 1 : 0)) return std::nullopt;
        if (wayIn || heavy) return -1;
        return 2 * (above + below) + (lane ? 0 : 1);
    }

    // Returns the priority and both cells of each tie that should be straight, by priority.
    std::vector<std::tuple<int, std::size_t, std::size_t>> middleTies() const {
        std::vector<std::tuple<int, std::size_t, std::size_t>> found;
        for (std::size_t c = 0; c < cells_.size(); ++c)
            for (const Cell::Tie& tie : cells_[c].down)
                if (const std::optional<int> priority = straighteningPriority(c, tie))
                    found.emplace_back(*priority, c, tie.other);
        std::ranges::sort(found);
        return found;
    }

    bool isLeftOf(std::size_t left, std::size_t right) const {
        std::vector<bool> reached(cells_.size());
        reached[left] = true;
        for (const Rule& rule : rules_)
            if (reached[rule.left]) reached[rule.right] = true;
        return reached[right];
    }

    // Gives both cells one leader, unless the order or the width forbids it.
    bool align(std::size_t upper, std::size_t lower) {
        const std::size_t a = leader_[upper], b = leader_[lower];
        const double least = std::max(least_[a], least_[b]), most = std::min(most_[a], most_[b]);
        if (least > most || isLeftOf(a, b) || isLeftOf(b, a)) return false;
        least_[a] = least_[b] = least;
        most_[a] = most_[b] = most;
        pushBothWays(least_, most_);
        std::ranges::replace(leader_, b, a);
        for (Rule& rule : rules_) rule = {leader_[rule.left], leader_[rule.right], rule.apart};
        std::ranges::stable_sort(rules_, {}, [&](const Rule& rule) { return least_[rule.right]; });
        return true;
    }

    // The ties to other leaders. Those of leader c begin at starts[c], and their shares add up
    // to 1.
    struct Pulls {
        std::vector<std::pair<std::size_t, double>> shares = {};
        Indices starts = {0};
    };

    Pulls pullsOnLeaders() const {
        Pulls pulls;
        pulls.starts.reserve(cells_.size() + 1);
        pulls.shares.reserve(4 * cells_.size());
        Indices next(cells_.size(), noIndex), first(cells_.size(), noIndex);
        for (std::size_t c = cells_.size(); c-- > 0;) next[c] = std::exchange(first[leader_[c]], c);

        for (std::size_t c = 0; c < cells_.size(); ++c) {
            double all = 0;
            for (std::size_t member = first[c]; member != noIndex; member = next[member])
                for (const auto* ties : {&cells_[member].up, &cells_[member].down})
                    for (const Cell::Tie& tie : *ties)
                        if (leader_[tie.other] != c)
                            all += pulls.shares
                                       .emplace_back(leader_[tie.other], 1 / double(ties->size()))
                                       .second;

            for (std::size_t i = pulls.starts.back(); i < pulls.shares.size(); ++i)
                pulls.shares[i].second /= all;
            pulls.starts.push_back(pulls.shares.size());
        }
        return pulls;
    }

    // Both pushes keep all rules, and so does their mean.
    void relax(int rounds) {
        const Pulls pulls = pullsOnLeaders();
        std::vector<double> leftwards;
        for (int round = 0; round <= rounds; ++round) {
            for (std::size_t c = 0; c < cells_.size(); ++c)
                if (leader_[c] == c)
                    xs_[c] = std::clamp(round == 0 ? xs_[c] : wishOf(c, pulls), least_[c],
                                        std::max(least_[c], most_[c]));
            leftwards = xs_;
            pushBothWays(xs_, leftwards);
            for (std::size_t c = 0; c < cells_.size(); ++c) xs_[c] = (xs_[c] + leftwards[c]) / 2;
        }
        for (std::size_t c = 0; c < cells_.size(); ++c) xs_[c] = xs_[leader_[c]];
    }

    static void pushRight(const Rule& rule, std::vector<double>& xs) {
        xs[rule.right] = std::max(xs[rule.right], xs[rule.left] + rule.apart);
    }
    static void pushLeft(const Rule& rule, std::vector<double>& xs) {
        xs[rule.left] = std::min(xs[rule.left], xs[rule.right] - rule.apart);
    }

    // Each push waits for the one before it, so a processor does two series in the time of one.
    void pushBothWays(std::vector<double>& rightwards, std::vector<double>& leftwards) const {
        auto fromEnd = rules_.rbegin();
        for (const Rule& rule : rules_) {
            pushRight(rule, rightwards);
            pushLeft(*fromEnd++, leftwards);
        }
    }

    // What has no line drifts to the left, and a frame draws together.
    double wishOf(std::size_t c, const Pulls& pulls) const {
        constexpr double drift = 24;
        if (cells_[c].kind == Cell::Kind::Side)
            return xs_[c] + (isLeftSide(c) ? drift : -drift) / 4;
        if (pulls.starts[c] == pulls.starts[c + 1]) return xs_[c] - drift;

        double wish = 0;
        for (std::size_t i = pulls.starts[c]; i < pulls.starts[c + 1]; ++i)
            wish += xs_[pulls.shares[i].first] * pulls.shares[i].second;
        return wish;
    }

    bool isLeftSide(std::size_t c) const {
        return cells_[c - 1].kind != Cell::Kind::Side || cells_[c - 1].group != cells_[c].group;
    }

    // Returns the x of a neighbour that the cell can get in line with, or else its own.
    double inLine(std::size_t c, double least, double most) const {
        constexpr double near = 30;
        const Cell& cell = cells_[c];
        if (cell.kind == Cell::Kind::Side) return isLeftSide(c) ? most : least;
        if (cell.up.empty() && cell.down.empty()) return least;
        for (const auto* ties : {&cell.up, &cell.down})
            for (const Cell::Tie& tie : *ties) {
                const double x = xs_[tie.other];
                const bool only =
                    ties->size() == 1 || cell.kind == Cell::Kind::Lane || spacing_.forWindow;
                if (x > least - 1e-6 && x < most + 1e-6 && (only || std::abs(x - xs_[c]) < near))
                    return x;
            }
        return xs_[c];
    }

    void straighten(bool aligned) {
        std::vector<std::vector<const Rule*>> rulesOf(cells_.size());
        for (const Rule& rule : rules_)
            rulesOf[rule.left].push_back(&rule), rulesOf[rule.right].push_back(&rule);
        double left = width_;
        for (std::size_t c = 0; c < cells_.size(); ++c)
            if (cells_[c].kind != Cell::Kind::Side)
                left = std::min(left, xs_[c] - cells_[c].before);
        for (int round = 0; round < 4; ++round)
            for (std::size_t c = 0; c < cells_.size(); ++c) {
                if (aligned && !(cells_[c].up.empty() && cells_[c].down.empty())) continue;
                double least = std::min(xs_[c], left + cells_[c].before),
                       most = width_ - cells_[c].after;
                for (const Rule* rule : rulesOf[c])
                    if (rule->right == c)
                        least = std::max(least, xs_[rule->left] + rule->apart);
                    else
                        most = std::min(most, xs_[rule->right] - rule->apart);
                xs_[c] = inLine(c, least, most);
            }
        left = width_;
        for (std::size_t c = 0; c < cells_.size(); ++c)
            left = std::min(left, (xs_[c] *= spacing_.stretch.x) - cells_[c].before);
        for (double& x : xs_) x -= left;
    }

    const std::vector<Cell>& cells_;
    const Digraph& graph_;
    const Spacing& spacing_;
    Indices place_;  // Of each cell in the order.
    Indices leader_; // Cells in line have the x of one of them.
    double width_ = 0;
    std::vector<double> least_, most_; // The x that the rules and the width allow.
    std::vector<Rule> rules_;
    std::vector<double> xs_;
};

} // namespace

std::vector<double> coordinatesOf(const Cells& cells, const Indices& order, const Digraph& graph,
                                  const Spacing& spacing) {
    return Spreader(cells, order, graph, spacing).run();
}

} // namespace maqueta::diagram::layered
