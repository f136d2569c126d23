// Gives each cell its x: near those that it is tied to, and in line with one of them if it can be.
#include "diagram/layered/cells.h"

namespace maqueta::diagram::layered {
namespace {

class Spreader {
public:
    Spreader(const Cells& cells, const Indices& order, const Digraph& graph, const Spacing& spacing)
        : cells_(cells.all), spacing_(spacing) {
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
        constexpr int rounds = 30;
        std::vector<double> least, most;
        for (const Cell& cell : cells_) least.push_back(cell.before);
        pushRight(least);
        double width = spacing_.widest;
        for (std::size_t c = 0; c < cells_.size(); ++c)
            width = std::max(width, least[c] + cells_[c].after);
        for (const Cell& cell : cells_) most.push_back(width - cell.after);
        pushLeft(most);
        for (std::size_t c = 0; c < cells_.size(); ++c) xs_.push_back((least[c] + most[c]) / 2);
        // Both pushes keep all rules, and so does their mean.
        std::vector<double> leftwards;
        for (int round = 0; round <= rounds; ++round) {
            for (std::size_t c = 0; c < cells_.size(); ++c)
                xs_[c] = std::clamp(round == 0 ? width / 2 : wishOf(c), least[c],
                                    std::max(least[c], most[c]));
            leftwards = xs_;
            pushLeft(leftwards);
            pushRight(xs_);
            for (std::size_t c = 0; c < cells_.size(); ++c) xs_[c] = (xs_[c] + leftwards[c]) / 2;
        }
        straighten(width);
        return xs_;
    }

private:
    // They are sorted by the place of `right`.
    struct Rule {
        std::size_t left, right;
        double apart;
    };

    void pushRight(std::vector<double>& xs) const {
        for (const Rule& rule : rules_)
            xs[rule.right] = std::max(xs[rule.right], xs[rule.left] + rule.apart);
    }
    void pushLeft(std::vector<double>& xs) const {
        for (auto rule = rules_.rbegin(); rule != rules_.rend(); ++rule)
            xs[rule->left] = std::min(xs[rule->left], xs[rule->right] - rule->apart);
    }

    // What has no line drifts to the left, and a frame draws together.
    double wishOf(std::size_t c) const {
        constexpr double drift = 24;
        const Cell& cell = cells_[c];
        if (cell.kind == Cell::Kind::Side) return xs_[c] + (isLeftSide(c) ? drift : -drift) / 4;
        double sum = 0, weight = 0;
        for (const auto* ties : {&cell.up, &cell.down})
            for (const Cell::Tie& tie : *ties) {
                sum += xs_[tie.other] / double(ties->size());
                weight += 1 / double(ties->size());
            }
        return weight > 0 ? sum / weight : xs_[c] - drift;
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

    void straighten(double width) {
        std::vector<std::vector<const Rule*>> rulesOf(cells_.size());
        for (const Rule& rule : rules_)
            rulesOf[rule.left].push_back(&rule), rulesOf[rule.right].push_back(&rule);
        double left = width;
        for (std::size_t c = 0; c < cells_.size(); ++c)
            if (cells_[c].kind != Cell::Kind::Side)
                left = std::min(left, xs_[c] - cells_[c].before);
        for (int round = 0; round < 4; ++round)
            for (std::size_t c = 0; c < cells_.size(); ++c) {
                double least = std::min(xs_[c], left + cells_[c].before),
                       most = width - cells_[c].after;
                for (const Rule* rule : rulesOf[c])
                    if (rule->right == c)
                        least = std::max(least, xs_[rule->left] + rule->apart);
                    else
                        most = std::min(most, xs_[rule->right] - rule->apart);
                xs_[c] = inLine(c, least, most);
            }
        left = width;
        for (std::size_t c = 0; c < cells_.size(); ++c)
            left = std::min(left, (xs_[c] *= spacing_.stretch.x) - cells_[c].before);
        for (double& x : xs_) x -= left;
    }

    const std::vector<Cell>& cells_;
    const Spacing& spacing_;
    std::vector<Rule> rules_;
    std::vector<double> xs_;
};

} // namespace

std::vector<double> coordinatesOf(const Cells& cells, const Indices& order, const Digraph& graph,
                                  const Spacing& spacing) {
    return Spreader(cells, order, graph, spacing).run();
}

} // namespace maqueta::diagram::layered
