// What holds for the figure of any application: it fits its page, callers come before their
// targets, and its lines can be followed. Graphviz's dot judges the crossings.
#include "application/figure/figure_graph.h"
#include "application/graph_maker.h"
#include "diagram/application/board.h"
#include "diagram/application/text_layout.h"
#include "diagram/layout/layout.h"
#include "sim/rng.h"
#include "test_program.h"

#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTest>

using namespace maqueta;

namespace figure_rules {

using diagram::Board;
using diagram::Box;
using diagram::Connector;
using diagram::Point;
using Form = diagram::Element::Form;

constexpr Point page{748, 960};
constexpr double sixPoints = 9.47;

// Each workload is called by an earlier one. The first is the way in, and the last few are stores.
std::vector<base::Json> anyApplication(std::uint64_t seed) {
    constexpr std::array words{"cart",  "search",         "billing", "mail",
                               "stock", "recommendation", "tax",     "accounts"};
    sim::Rng rng(seed);
    const std::size_t count = 3 + rng.below(11),
                      stores = count - rng.below(std::min<std::size_t>(3, count - 1));
    std::vector<std::string> names;
    std::vector<base::Json> addresses(count, base::Json::array());
    for (std::size_t i = 0; i < count; ++i) {
        names.push_back(words.at(rng.below(words.size())) + std::to_string(i));
        for (std::uint64_t n = i == 0 ? 0 : 1 + rng.below(2); n > 0; --n)
            addresses[rng.below(std::min(i, stores))].push_back(
                {{"name", "TO" + std::to_string(i) + "_ADDR"}, {"value", names[i] + ":8080"}});
    }
    std::vector<base::Json> objects;
    for (std::size_t i = 0; i < count; ++i) {
        const base::Json labels{{"app", names[i]}}, meta{{"name", names[i]}};
        const base::Json container{{"name", "main"},
                                   {"image", i < stores ? "own:1" : "postgres:16"},
                                   {"env", addresses[i]}};
        objects.push_back({{"apiVersion", "apps/v1"},
                           {"kind", "Deployment"},
                           {"metadata", meta},
                           {"spec",
                            {{"replicas", 1 + rng.below(3)},
                             {"selector", {{"matchLabels", labels}}},
                             {"template",
                              {{"metadata", {{"labels", labels}}},
                               {"spec", {{"containers", base::Json::array({container})}}}}}}}});
        objects.push_back({{"apiVersion", "v1"},
                           {"kind", "Service"},
                           {"metadata", meta},
                           {"spec",
                            {{"type", i == 0 ? "LoadBalancer" : "ClusterIP"},
                             {"selector", labels},
                             {"ports", base::Json::array({{{"port", 8080}}})}}}});
    }
    return objects;
}

Board figureOf(std::uint64_t seed) {
    diagram::LayoutOptions options;
    options.pageWidth = page.x;
    options.pageHeight = page.y;
    const auto graph = application::figureGraph(*application::graphOf(anyApplication(seed)),
                                                application::Detail::Normal, true, {});
    return diagram::boardOf(nullptr, options, std::make_shared<const application::Graph>(graph));
}

// The layer of each element that has a line.
std::map<std::size_t, int> layersOf(const Board& board) {
    const std::vector<Point>& first = board.connectors.front().road.points;
    const auto along = [&](std::size_t element) {
        const Box& box = board.elements[element].box;
        return first[0].x == first[1].x ? box.y : box.x;
    };
    std::set<double> starts;
    for (const Connector& line : board.connectors)
        starts.insert({along(line.from), along(line.to)});
    std::map<std::size_t, int> layers;
    for (const Connector& line : board.connectors)
        for (const std::size_t end : {line.from, line.to})
            layers[end] = int(std::distance(starts.begin(), starts.find(along(end))));
    return layers;
}

// Words and boxes that no line may pass through.
std::vector<Box> obstaclesOn(const Board& board) {
    std::vector<Box> all;
    for (const diagram::Element& element : board.elements)
        if (element.form != Form::Frame) all.push_back(grown(element.box, -0.01));
    for (const Connector& line : board.connectors)
        if (const auto& label = line.label)
            all.push_back(
                Box{label->at.x, label->at.y - 10, labelWidth(label->text, label->style), 12}
                    .movedBy(line.road.points.front()));
    return all;
}

// Returns how near two lines run side by side: 0 where they share a stretch.
std::set<double> distancesOf(const Connector& a, const Connector& b) {
    std::set<double> found;
    for (std::size_t i = 1; i < a.road.points.size(); ++i)
        for (std::size_t k = 1; k < b.road.points.size(); ++k)
            for (const auto& [along, across] :
                 {std::pair{&Point::x, &Point::y}, {&Point::y, &Point::x}}) {
                const Point p = a.road.points[i - 1], q = a.road.points[i],
                            r = b.road.points[k - 1], s = b.road.points[k];
                const double overlap =
                    std::min(std::max(p.*along, q.*along), std::max(r.*along, s.*along)) -
                    std::max(std::min(p.*along, q.*along), std::min(r.*along, s.*along));
                if (overlap > 0.5) found.insert(std::abs(p.*across - r.*across));
            }
    return found;
}

// The layers are given, because callers before their targets is the stronger rule.
int crossingsByDot(const Board& board) {
    const std::map<std::size_t, int> layers = layersOf(board);
    QString graph = "digraph {";
    for (const Connector& line : board.connectors)
        graph += QString("%1 -> %2 [minlen=%3];")
                     .arg(line.from)
                     .arg(line.to)
                     .arg(layers.at(line.to) - layers.at(line.from));
    QProcess dot;
    dot.start("dot", {"-v", "-Tplain"});
    dot.write(graph.toUtf8() + '}');
    dot.closeWriteChannel();
    dot.waitForFinished();
    const auto found =
        QRegularExpression("mincross .*: (\\d+) crossings").match(dot.readAllStandardError());
    return found.hasMatch() ? found.captured(1).toInt() : -1;
}

} // namespace figure_rules

class FigureRulesTest : public QObject {
    Q_OBJECT

    std::vector<diagram::Board> figures_; // The first has seed 1.
    static QByteArray seedOf(std::size_t index) {
        return "seed " + QByteArray::number(qulonglong(index) + 1);
    }

private Q_SLOTS:
    // MAQUETA_FIGURE_SEEDS tries more of them.
    void initTestCase() {
        const int seeds = std::max(maqueta::tests::quickOrLong(15, 60),
                                   qEnvironmentVariableIntValue("MAQUETA_FIGURE_SEEDS"));
        for (int seed = 1; seed <= seeds; ++seed)
            figures_.push_back(figure_rules::figureOf(std::uint64_t(seed)));
    }

    void itFitsOnePageAndNoTextIsUnderEightPoints() {
        for (std::size_t i = 0; i < figures_.size(); ++i) {
            const diagram::Board& board = figures_[i];
            QVERIFY2(board.isFigure && board.bounds.w <= figure_rules::page.x + 0.1 &&
                         board.bounds.h <= figure_rules::page.y + 8,
                     seedOf(i));
            for (const diagram::Element& element : board.elements)
                for (const diagram::Label& label : element.labels)
                    QVERIFY2(label.style.px >= 13, seedOf(i));
        }
    }

    void visitorsComeFirstCallersBeforeTheirTargetsAndStoresLast() {
        using figure_rules::Form;
        int unwrapped = 0;
        for (std::size_t i = 0; i < figures_.size(); ++i) {
            const diagram::Board& board = figures_[i];
            const auto layers = figure_rules::layersOf(board);
            QCOMPARE(std::ranges::count(board.elements, Form::Visitors, &diagram::Element::form),
                     1);
            std::map<std::size_t, int> depths; // The longest way from the visitors.
            int deepest = 0, last = 0;
            for (std::size_t round = 0; round < layers.size(); ++round)
                for (const diagram::Connector& line : board.connectors) {
                    QVERIFY2(layers.at(line.from) < layers.at(line.to), seedOf(i));
                    deepest = std::max(deepest, depths[line.to] = std::max(depths[line.to],
                                                                           depths[line.from] + 1));
                    last = std::max(last, layers.at(line.to));
                }
            if (last > deepest) continue; // A layer was too wide for the page.
            ++unwrapped;
            for (const auto& [element, layer] : layers)
                QVERIFY2(layer ==
                             (board.elements[element].form == Form::Store ? last : depths[element]),
                         seedOf(i));
        }
        QVERIFY(unwrapped > std::ssize(figures_) * 3 / 4);
    }

    void linesCanBeFollowed() {
        for (std::size_t i = 0; i < figures_.size(); ++i) {
            const diagram::Board& board = figures_[i];
            const std::vector<diagram::Box> obstacles = figure_rules::obstaclesOn(board);
            std::set<std::pair<std::size_t, std::size_t>> calls;
            for (const diagram::Connector& line : board.connectors)
                calls.emplace(line.from, line.to);
            for (const diagram::Connector& line : board.connectors) {
                QVERIFY2(line.road.points.size() <= 6, seedOf(i));
                for (const diagram::Box& box : obstacles)
                    QVERIFY2(!line.road.crosses(box), seedOf(i));
                for (const diagram::Connector& other : board.connectors)
                    for (const double apart : figure_rules::distancesOf(line, other))
                        // Whoever changes lines on a shared stretch still follows a call that
                        // exists.
                        QVERIFY2(apart == 0 ? calls.contains({line.from, other.to})
                                            : apart >= figure_rules::sixPoints,
                                 seedOf(i));
            }
        }
    }

    void noMoreLinesCrossThanInGraphviz() {
        if (QStandardPaths::findExecutable("dot").isEmpty()) QSKIP("Graphviz is not installed");
        int ours = 0, theirs = 0;
        QByteArray worse;
        for (std::size_t i = 0; i < figures_.size(); ++i) {
            std::set<std::pair<double, double>> crossings;
            for (const diagram::Connector& line : figures_[i].connectors)
                for (const diagram::Point gap : line.gaps) crossings.emplace(gap.x, gap.y);
            const int judged = figure_rules::crossingsByDot(figures_[i]);
            if (std::ssize(crossings) > judged) worse += seedOf(i) + ' ';
            ours += int(crossings.size());
            theirs += judged;
        }
        qInfo() << "crossings:" << ours << "and dot's:" << theirs;
        QCOMPARE(worse, QByteArray());
        QVERIFY(theirs > 0);
    }
};

MAQUETA_TEST(FigureRulesTest)
#include "figure_rules_test.moc"
