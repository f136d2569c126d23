// A board has a place for every object of an application, and keeps it.
#include "application/graph_maker.h"
#include "diagram/application/arrangement.h"
#include "diagram/application/text_layout.h"
#include "diagram/layout/layout.h"
#include "manifest/manifest.h"
#include "test_program.h"

#include <QTest>

#include <random>

using namespace maqueta;

class BoardTest : public QObject {
    Q_OBJECT

    using Manifests = std::vector<base::Json>;
    using Form = diagram::Element::Form;

    static Manifests shop() {
        Manifests all;
        const auto read =
            manifest::readManifests(tests::sourceDir() + "/tests/data/shop_application.yaml");
        for (const manifest::ManifestObject& object : *read) all.push_back(object.json);
        return all;
    }
    static base::Json object(const char* version, const char* kind, const std::string& ns,
                             const std::string& name, base::Json spec) {
        return {{"apiVersion", version},
                {"kind", kind},
                {"metadata", {{"name", name}, {"namespace", ns}}},
                {"spec", std::move(spec)}};
    }
    static base::Json service(const std::string& ns, const std::string& name,
                              const std::string& app) {
        return object("v1", "Service", ns, name,
                      {{"selector", {{"app", app}}},
                       {"ports", base::Json::array({{{"port", 80}, {"targetPort", 8080}}})}});
    }
    static base::Json deployment(const std::string& ns, const std::string& name,
                                 const std::string& calls = {},
                                 const base::Json& envFrom = base::Json::array()) {
        const base::Json container{
            {"name", "c"}, {"image", "registry.example/" + name + ":1"}, {"envFrom", envFrom}};
        return object("apps/v1", "Deployment", ns, name,
                      {{"replicas", 2},
                       {"template",
                        {{"metadata",
                          {{"labels", {{"app", name}, {"tier", name.substr(0, 1)}}},
                           {"annotations", {{"maqueta.dev/calls", calls}}}}},
                         {"spec", {{"containers", base::Json::array({container})}}}}}});
    }
    // Its names are short, long with hyphens, or long without. Some things lead nowhere.
    static Manifests randomApplication(unsigned seed, std::size_t workloads) {
        std::mt19937 chance(seed);
        const std::array<std::string, 3> stems{"db", "recommendationservice",
                                               "my-release-prometheus-node-exporter-"};
        const auto nameOf = [&](std::size_t i) {
            return stems[(i * 7 + seed) % 3] + std::to_string(i);
        };
        const auto nsOf = [&](std::size_t i) {
            return "team" + std::to_string(i % (1 + seed % 3));
        };
        Manifests all;
        for (std::size_t i = 0; i < workloads; ++i) {
            const std::string ns = nsOf(i), name = nameOf(i);
            std::string calls;
            for (auto n = chance() % 3; n > 0; --n) {
                const std::size_t callee = chance() % workloads;
                calls += (calls.empty() ? "" : ", ") + nameOf(callee) + '.' + nsOf(callee) + ":80";
            }
            base::Json envFrom = base::Json::array();
            for (auto n = chance() % 4; n > 0; --n) {
                const std::string settings = name + "-settings-" + std::to_string(n);
                envFrom.push_back({{"configMapRef", {{"name", settings}}}});
                if (chance() % 6 > 0)
                    all.push_back(object("v1", "ConfigMap", ns, settings, nullptr));
            }
            all.push_back(deployment(ns, name, calls, envFrom));
            if (chance() % 6 > 0)
                all.push_back(service(ns, name, chance() % 8 > 0 ? name : "nobody"));
            if (chance() % 5 == 0) all.push_back(service(ns, name + "-public", name));
            if (chance() % 5 == 0)
                all.push_back(object("networking.k8s.io/v1", "NetworkPolicy", ns, name,
                                     {{"podSelector", {{"matchLabels", {{"app", name}}}}}}));
        }
        return all;
    }
    static diagram::LayoutOptions optionsFor(double pageWidth, double larger = 1,
                                             double wider = 1) {
        diagram::LayoutOptions options;
        options.pageWidth = pageWidth;
        options.detail = application::Detail::Full;
        options.larger = larger;
        options.wider = wider;
        return options;
    }
    static diagram::Board boardOf(const Manifests& all,
                                  const diagram::LayoutOptions& options = {}) {
        return diagram::boardOf(nullptr, options, application::graphOf(all));
    }
    static const diagram::Element* find(const diagram::Board& board, Form form,
                                        const std::string& name) {
        const auto found = std::ranges::find_if(
            board.elements, [&](const auto& e) { return e.form == form && e.name == name; });
        return found == board.elements.end() ? nullptr : &*found;
    }
    static diagram::Box boxOf(const diagram::Board& board, const diagram::Element& element,
                              const diagram::Label& label) {
        const double width = diagram::labelWidth(label.text, label.style), k = board.larger;
        const double x = label.at.x - width * static_cast<int>(label.align) / 2;
        return {element.box.x + x * k, element.box.y + (label.at.y - 0.7 * label.style.px) * k,
                width * k, 0.8 * label.style.px * k};
    }
    static bool crosses(const diagram::Road& road, diagram::Box box) {
        box = {box.x + 0.5, box.y + 0.5, box.w - 1, box.h - 1};
        for (std::size_t i = 1; i < road.points.size(); ++i) {
            const diagram::Point a = road.points[i - 1], b = road.points[i];
            if (box.intersects({std::min(a.x, b.x), std::min(a.y, b.y), std::abs(a.x - b.x),
                                std::abs(a.y - b.y)}))
                return true;
        }
        return false;
    }

    using NamedBoxes = std::vector<std::pair<std::string, diagram::Box>>;

    static std::string labelFault(const diagram::Board& board, const diagram::Element& e,
                                  const diagram::Label& label) {
        const diagram::Box box = boxOf(board, e, label);
        if (box.x < e.box.x - 1 || box.right() > e.box.right() + 1 ||
            box.bottom() > e.box.bottom() + 1)
            return label.text + " sticks out of " + e.name;
        if (label.style.px < (board.onPaper ? 13 : 12)) return label.text + " is too small";
        if (e.form == Form::Frame && label.at.y != e.labels.front().at.y)
            return "the title of " + e.name + " wraps";
        return {};
    }

    static std::string overlapAmong(const diagram::Board& board, const NamedBoxes& boxes) {
        for (std::size_t i = 0; i < boxes.size(); ++i) {
            const auto& [name, box] = boxes[i];
            for (std::size_t k = 0; k < i; ++k)
                if (boxes[k].second.intersects(
                        {box.x + 0.1, box.y + 0.1, box.w - 0.2, box.h - 0.2}))
                    return name + " lies on " + boxes[k].first;
            for (const diagram::Connector& line : board.connectors)
                if (crosses(line.road, box))
                    return "the line from " + board.elements[line.from].name + " to " +
                           board.elements[line.to].name + " crosses " + name;
        }
        return {};
    }

    static std::string missingNode(const diagram::Board& board, const NamedBoxes& words) {
        for (const application::Node& node : board.graph->nodes) {
            if (node.as<application::Namespace>()) continue;
            if (std::ranges::count(board.elements, node.id, &diagram::Element::id) == 0)
                return node.id.text() + " is missing";
            if (!node.as<application::Workload>()) continue;
            std::string written;
            for (const auto& [text, box] : words)
                written += text.ends_with('-') ? text : text + '|';
            if (written.find(node.id.name + '|') == std::string::npos)
                return node.id.name + " is not whole";
        }
        return {};
    }

    static std::string untoldProblem(const diagram::Board& board) {
        for (std::size_t i = 0; i < board.graph->problems.size(); ++i)
            if (std::ranges::none_of(board.elements, [&](const auto& e) {
                    // A page tells once what several objects lack.
                    const auto& all = board.graph->problems;
                    return e.problem == i ||
                           (board.onPaper && e.problem && !all[i].target.empty() &&
                            all[*e.problem].target == all[i].target);
                }))
                return board.graph->problems[i].message.text() + " is not told";
        return {};
    }

    // Returns the first fault of the board, or nothing.
    static std::string faultOf(const diagram::Board& board) {
        NamedBoxes solids;
        NamedBoxes words;
        for (const diagram::Element& e : board.elements) {
            for (const diagram::Label& label : e.labels) {
                if (std::string fault = labelFault(board, e, label); !fault.empty()) return fault;
                words.emplace_back(label.text, boxOf(board, e, label));
            }
            using enum diagram::Element::Form;
            for (const Form solid :
                 {Visitors, Ingress, Sign, Card, Sheet, Claim, Volume, Dangling, Button})
                if (e.form == solid) solids.emplace_back(e.name, e.box);
        }

        if (std::string fault = overlapAmong(board, solids); !fault.empty()) return fault;
        if (std::string fault = overlapAmong(board, words); !fault.empty()) return fault;
        if (std::string fault = missingNode(board, words); !fault.empty()) return fault;
        return untoldProblem(board);
    }
    static std::size_t callsOn(const diagram::Board& board) {
        return static_cast<std::size_t>(
            std::ranges::count_if(board.connectors, [&](const diagram::Connector& line) {
                return line.edge && !line.problem &&
                       board.graph->edges[*line.edge].type == application::EdgeType::Calls;
            }));
    }

private Q_SLOTS:
    void nothingLiesOnAnythingAtAnyZoomOrOnPaper() {
        for (unsigned seed = 0; seed <= 12; ++seed) {
            const auto graph =
                application::graphOf(seed == 0 ? shop() : randomApplication(seed, 2 + seed));
            for (diagram::LayoutOptions options :
                 {optionsFor(0), optionsFor(732), optionsFor(0, 1.1), optionsFor(0, 1.4, 1.2),
                  optionsFor(0, 2, 1.5), optionsFor(0, 3.5, 2.5)}) {
                options.selected =
                    "Deployment/team0/none"; // A selection keeps groups from folding.
                const std::string fault = faultOf(diagram::boardOf(nullptr, options, graph));
                QVERIFY2(fault.empty(), qPrintable(QString("seed %1, page %2, larger %3: %4")
                                                       .arg(seed)
                                                       .arg(options.pageWidth)
                                                       .arg(options.larger)
                                                       .arg(fault.c_str())));
            }
        }
    }

    void aUnitReadsDownAndTheApplicationToTheRight() {
        const diagram::Board board = boardOf(shop());
        const auto box = [&](Form form, const char* name) { return find(board, form, name)->box; };
        QVERIFY(box(Form::Sign, "web").bottom() < box(Form::Card, "web").y);
        QVERIFY(box(Form::Card, "web").bottom() < box(Form::Sheet, "web-pages").y);
        QVERIFY(box(Form::Ingress, "shop").right() < box(Form::Sign, "web").x);
        QVERIFY(box(Form::Card, "web").right() < box(Form::Sign, "api").x);
        QVERIFY(box(Form::Frame, "data").contains(box(Form::Fence, "db-clients").centre()));
        QVERIFY(find(board, Form::Sign, "search")->broken);
        QVERIFY(find(board, Form::Button, "Point it at search"));
        const auto refused = std::ranges::find_if(
            board.connectors, [](const auto& line) { return line.edge && line.problem; });
        QVERIFY(refused != board.connectors.end());
        QCOMPARE(board.elements[refused->to].form, Form::Fence);
    }

    void onPaperASignLiesOnItsCardAndNothingCanBePressed() {
        const diagram::Board page = boardOf(shop(), optionsFor(732));
        QCOMPARE(find(page, Form::Sign, "web")->box.bottom(), find(page, Form::Card, "web")->box.y);
        QVERIFY(find(page, Form::Line, "web-pages"));
        QVERIFY(!find(page, Form::Button, "Point it at search"));
        QVERIFY(page.bounds.w <= 732.5);
        const diagram::Board overview = boardOf(shop(), optionsFor(732, 2));
        QCOMPARE(overview.units.size(), std::size_t{2});
        QCOMPARE(overview.connectors.size(), std::size_t{1});
    }

    void theOrderOfTheFilesChangesNothing() {
        Manifests all = randomApplication(5, 12);
        const diagram::Board first = boardOf(all);
        std::ranges::reverse(all);
        const diagram::Board second = boardOf(all);
        QVERIFY(
            std::ranges::equal(first.elements, second.elements, [](const auto& a, const auto& b) {
                return a.id == b.id && a.box == b.box && a.hue == b.hue;
            }));
        QVERIFY(std::ranges::equal(
            first.connectors, second.connectors,
            [](const auto& a, const auto& b) { return a.road.points == b.road.points; }));
    }

    void aNewUnitMovesNoOtherAndALeftServiceStays() {
        Manifests all = shop();
        diagram::LayoutOptions options;
        options.positions = boardOf(all).places;
        all.push_back(deployment("shop", "mailer", "api:8080"));
        const diagram::Board more = boardOf(all, options);
        QCOMPARE(more.places.size(), options.positions.size() + 1);
        for (const auto& [key, place] : options.positions)
            QVERIFY2(more.places.at(key) == place, key.c_str());

        options.positions = {{"Deployment/a/web", {320, 160}}};
        QVERIFY(boardOf({deployment("a", "web"), service("a", "web", "web")}, options).places ==
                options.positions);
        QVERIFY((boardOf({service("a", "web", "web")}, options).places.at("Service/a/web") ==
                 diagram::Point{320, 160}));
    }

    void thingsGiveWayInTheirOrderAndUnitsKeepTheirPlaces() {
        const diagram::Board whole = boardOf(shop());
        diagram::UnitFold before = diagram::UnitFold::Nothing;
        for (const double larger : {1.1, 1.3, 1.6, 2.0, 2.6, 3.4}) {
            const diagram::Board board = boardOf(shop(), optionsFor(0, larger, larger * 0.9));
            QCOMPARE(board.larger, larger);
            QVERIFY(board.arrangement->fold >= before);
            QVERIFY(board.places == whole.places);
            before = board.arrangement->fold;
        }
        QCOMPARE(before, diagram::UnitFold::Units);
        diagram::LayoutOptions smallest = optionsFor(0, 3.4, 3);
        smallest.selected = "Service/shop/search";
        const diagram::Board selected = boardOf(shop(), smallest);
        QCOMPARE(selected.arrangement->fold, diagram::UnitFold::Units);
        QVERIFY(find(selected, Form::Button, "Point it at search"));
    }

    void manyUnitsShowOnlyTheCallsOfTheSelection() {
        Manifests all;
        for (int i = 0; i < 30; ++i) {
            const std::string name = "app" + std::to_string(i);
            all.push_back(deployment(i < 15 ? "a" : "b", name,
                                     i % 15 > 0 ? "app" + std::to_string(i - 1) + ":80" : ""));
            all.push_back(service(i < 15 ? "a" : "b", name, name));
        }
        diagram::LayoutOptions options;
        QCOMPARE(callsOn(boardOf(all)), std::size_t{0});
        QCOMPARE(boardOf(all).elements.back().form, Form::Remark);
        options.selected = "Service/a/app3";
        QCOMPARE(callsOn(boardOf(all, options)), std::size_t{2});
        QCOMPARE(callsOn(boardOf(all, optionsFor(732))), std::size_t{28});
        const diagram::Board groups = boardOf(all, optionsFor(0, 60, 4));
        QVERIFY(find(groups, Form::Line, "app20")->box == find(groups, Form::Card, "b")->box);
        QVERIFY(groups.bounds.h < groups.whole.h + 1);
    }

    void aLabelGroupsUnitsAndOneAloneHasNoFrame() {
        diagram::LayoutOptions options;
        options.groupBy = "tier";
        const diagram::Board board = boardOf(
            {deployment("a", "web"), deployment("b", "worker"), deployment("a", "db")}, options);
        QVERIFY(find(board, Form::Frame, "w"));
        QCOMPARE(std::ranges::count(board.elements, Form::Frame, &diagram::Element::form), 1);
    }

    void aCardSaysWhatIsWrongAndKeepsItsBox() {
        const auto graph = application::graphOf(Manifests{deployment("a", "web")});
        cluster::Picture now;
        cluster::WorkloadPicture& web = now.workloads.emplace_back();
        web.ns = "a";
        web.name = "web";
        web.wanted = 2;
        const diagram::Board well = diagram::boardOf(&now, {}, graph);
        QVERIFY(!find(well, Form::Card, "web")->broken);

        web.complaint.reason = "FailedCreate";
        const diagram::Board ill = diagram::boardOf(&now, {}, graph);
        const diagram::Element& card = *find(ill, Form::Card, "web");
        QVERIFY(card.broken);
        QVERIFY(std::ranges::count(card.labels, "FailedCreate", &diagram::Label::text) == 1);
        QVERIFY(card.box == find(well, Form::Card, "web")->box);
        QVERIFY2(faultOf(ill).empty(), faultOf(ill).c_str());
        QVERIFY(!find(diagram::boardOf(&now, optionsFor(732), graph), Form::Card, "web")->broken);
    }

    void anEmptyBoardSaysHowToBegin() {
        const diagram::Board board = diagram::boardOf(nullptr, {}, nullptr);
        QVERIFY(board.elements.back().name.find("palette") != std::string::npos);
        QVERIFY(!board.bounds.empty());
    }
};

MAQUETA_TEST(BoardTest)
#include "board_test.moc"
