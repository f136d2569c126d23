// What a side file does to a figure, which calls a search suggests, and what decides a role.
#include "application/figure/call_search.h"
#include "application/figure/corrections.h"
#include "application/figure/figure_graph.h"
#include "application/figure/tiers.h"
#include "application/graph_maker.h"
#include "base/strings.h"
#include "diagram/application/board.h"
#include "diagram/layout/layout.h"
#include "document/side_file_text.h"
#include "test_program.h"
#include "yaml/yaml.h"

#include <QFile>
#include <QRandomGenerator>
#include <QTest>

using namespace maqueta;

class CorrectionsTest : public QObject {
    Q_OBJECT

    using SideFile = application::SideFile;

    static QString program(const QString& name, const QStringList& urls = {},
                           const QString& image = "own", int port = 80,
                           const QString& type = "ClusterIP") {
        QStringList env;
        for (const QString& url : urls)
            env << QString("{name: V%1, value: '%2'}").arg(env.size()).arg(url);
        return QString("---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: %1}, spec: "
                       "{selector: {matchLabels: {app: %1}}, template: {metadata: {labels: {app: "
                       "%1}}, spec: {containers: [{name: c, image: '%2', env: "
                       "[%3]}]}}}}\n---\n{apiVersion: v1, kind: Service, metadata: {name: %1}, "
                       "spec: {type: %4, selector: {app: %1}, ports: [{port: %5}]}}\n")
            .arg(name, image, env.join(','), type)
            .arg(port);
    }

    static application::Graph written(const QString& yaml) {
        std::vector<base::Json> manifests;
        const auto documents = manifest::parseYaml(yaml.toStdString(), "test.yaml");
        for (const auto& document : documents.value()) manifests.push_back(document.json);
        return *application::graphOf(manifests);
    }

    static diagram::Board drawn(const QString& yaml, const SideFile& side = {}) {
        diagram::LayoutOptions options;
        options.pageWidth = 748;
        options.pageHeight = 960;
        options.sideFile = std::make_shared<const SideFile>(side);
        if (!side.groups.empty()) options.groupBy = application::sideGroupLabel;
        return diagram::boardOf(nullptr, options,
                                std::make_shared<const application::Graph>(application::figureGraph(
                                    written(yaml), options.detail, true, side)));
    }

    // The first calls six others, and the rest call at random.
    static QString randomApplication(quint32 seed, const QStringList& names) {
        QRandomGenerator chance(seed);
        QString yaml;
        for (int from = 0; from < names.size(); ++from) {
            QStringList urls;
            for (int to = from + 1; to < names.size(); ++to)
                if (from == 0 ? to < 7 : chance.bounded(6) == 0) urls << "http://" + names[to];
            yaml += program(names[from], urls, "own", 80, from == 0 ? "LoadBalancer" : "ClusterIP");
        }
        return yaml;
    }

    static void correctAtRandom(QRandomGenerator& chance, const std::string& box,
                                const std::string& other, SideFile& side) {
        switch (chance.bounded(7)) {
        case 0: side.labels[box] = "A name that is much longer"; break;
        case 1: side.roles[box] = application::Role(chance.bounded(5)); break;
        case 2: side.groups[box] = "Group of " + std::to_string(chance.bounded(1000)); break;
        case 3: side.setCall({box, other}); break;
        case 4: side.setCall({.from = box, .to = other, .hide = true}); break;
        case 5: side.externals.insert("Bank"); break;
        default: side.layout.boxes[box][1] += 700; side.groups.erase(box);
        }
    }

    static void checkTidy(const diagram::Board& board) {
        for (const diagram::Unit& unit : board.units) {
            for (const diagram::Unit& other : board.units)
                QVERIFY(&unit == &other || !unit.box.intersects(other.box));
            for (const diagram::Connector& line : board.connectors)
                QVERIFY(!line.road.crosses(grown(unit.box, -1)));
        }
        for (const diagram::Connector& line : board.connectors) {
            QVERIFY(grown(board.elements[line.from].box, 1).contains(line.road.points.front()));
            QVERIFY(grown(board.elements[line.to].box, 1).contains(line.road.points.back()));
        }
    }

    const QString library_ =
        program("desk", {"http://shelves"}, "own", 80, "LoadBalancer") + program("shelves");
    const QStringList names_{"health-portal", "status", "cache", "grafana", "db",
                             "db-0",          "db-1",   "kafka", "web",     "web-db"};

private Q_SLOTS:
    void aSavedSideFileDrawsItsFigureAfterTheManifestsHaveChanged() {
        QFile file(tests::sourcePath("tests/data/side_file_2.yaml"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const SideFile side = document::readSideFile(file.readAll().toStdString(), "").value();

        const diagram::Board board = drawn(library_ + program("loans", {"http://shelves"}), side);
        checkTidy(board);
        QCOMPARE(board.units.size(), 5U);
        QVERIFY(std::ranges::includes(board.saved->boxes, side.layout.boxes));
        QVERIFY(std::ranges::includes(board.saved->lines, side.layout.lines));
        QVERIFY(board.saved->lines.contains({"Entry/Visitors", "Deployment/default/desk"}));
        QCOMPARE(base::findBy(board.elements, &diagram::Element::name, "Catalogue")->form,
                 diagram::Element::Form::Store);
        QVERIFY(base::findBy(board.elements, &diagram::Element::name, "HTTPS"));

        QVERIFY(application::unmatchedNames(side, written(library_)).empty());
        QCOMPARE(base::joined(application::unmatchedNames(side, written(program("desk"))), " "),
                 "Deployment/default/shelves");
    }

    void aServicesNameMeansItsBoxInEveryMember() {
        const QString yaml = QString(library_).replace("Service, metadata: {name: shelves}",
                                                       "Service, metadata: {name: books}");
        const auto boxesBy = [&](const std::string& text, const char* name) {
            const SideFile side =
                document::readSideFile(base::replaced(text, "X", name), "").value();
            std::string boxes;
            const diagram::Board board = drawn(yaml, side);
            for (const diagram::Element& element : board.elements)
                boxes += element.name + element.detail + std::to_string(int(element.form)) + ' ';
            for (const diagram::Connector& line : board.connectors)
                boxes += line.dashed ? '?' : '>';
            return boxes;
        };

        for (const char* text : {"labels: {X: Stock}", "roles: {X: queue}", "hide: [X]",
                                 "groups: {Back: [X]}", "calls: [{from: desk, to: X}]"}) {
            QCOMPARE(boxesBy(text, "books"), boxesBy(text, "Deployment/shelves"));
            QVERIFY2(boxesBy(text, "books") != boxesBy(text, "nothing"), text);
        }
    }

    void aMissingServiceWithARoleOrACallIsAnOrdinaryPart() {
        const application::Graph graph =
            written(program("desk", {"http://sales:80"}) + program("reports"));
        for (const char* text : {"roles: {sales: store}", "calls: [{from: reports, to: sales}]"})
            for (const bool showsProblems : {true, false}) {
                const application::Graph figure =
                    application::figureGraph(graph, application::Detail::Normal, showsProblems,
                                             document::readSideFile(text, "").value());
                QVERIFY(figure.problems.empty() && figure.find({"Service", "default", "sales"}));
            }

        const diagram::Board board = drawn(program("desk", {"http://sales:80"}),
                                           {.roles = {{"sales", application::Role::Store}}});
        QCOMPARE(base::findBy(board.elements, &diagram::Element::name, "sales")->detail, "");
    }

    void aNewCallArrangesTheFigureUnlessABoxWasMoved() {
        for (const bool isMoved : {false, true}) {
            SideFile side{.layout = *drawn(library_).saved};
            side.layout.isMoved = isMoved;
            application::drawCall({"Deployment", "default", "shelves"},
                                  {"Deployment", "default", "desk"}, side);
            QCOMPARE(side.layout.empty(), !isMoved);
        }
    }

    void aSearchKnowsShortNamesAndReadsCustomObjects() {
        const application::Graph graph =
            written(program("town-proxy") + program("town-desk") + program("town-events"));
        application::CallSearch search(graph);
        search.read("all/proxy/site.conf", "proxy_pass http://town-desk:80;");
        search.read("all/objects.yaml", "apiVersion: v1\nmetadata: {name: desk}\nx: town-proxy:80\n"
                                        "---\napiVersion: example.org/v1\nmetadata: {name: desk}\n"
                                        "spec: {url: 'amqp://town-events:80'}");

        const auto words = [](const application::FoundCall& call) {
            return call.from.name + '>' + call.to.name + ':' + std::to_string(call.line);
        };
        QCOMPARE(base::joined(search.finds(), " ", words),
                 "town-desk>town-events:7 town-proxy>town-desk:1");
    }

    void aCorrectionMovesNoOtherBox() {
        for (quint32 seed = 1; seed <= 10; ++seed) {
            qInfo("seed %u", seed);
            QRandomGenerator chance(seed);
            const QString yaml = randomApplication(seed, names_);
            SideFile side;
            diagram::Board board = drawn(yaml);
            for (int step = 0; step < 10; ++step) {
                const auto anyBox = [&] {
                    return board.units[chance.bounded(quint32(board.units.size()))].id.text();
                };
                const std::string box = anyBox();
                side.layout = *board.saved;
                correctAtRandom(chance, box, anyBox(), side);

                board = drawn(yaml, side);
                checkTidy(board);
                for (const auto& [name, place] : side.layout.boxes)
                    QVERIFY2(name == box || board.saved->boxes.at(name) == place, name.c_str());
            }

            QVERIFY(document::readSideFile(document::sideFileText(side), "").value() == side);
            side.layout = {};
            checkTidy(drawn(yaml, side));
        }
    }

    void aHandWrittenSideFileKeepsItsComments() {
        const std::string written = "# For the handout\n"
                                    "page: a4 # The printer has no other\n"
                                    "hide:\n"
                                    "  - zoo # Nobody asks\n"
                                    "  - mail # Too much detail\n"
                                    "calls:\n"
                                    "  # Found in the sources\n"
                                    "  - {from: web, to: db}\n";
        SideFile side = document::readSideFile(written, "").value();
        QCOMPARE(document::sideFileText(side, written), written);

        side.hidden.insert("cache");
        side.labels["db"] = "Catalogue";
        side.setCall({"web", "mail"});
        side.layout.boxes["Deployment/default/web"] = {0, 0, 100, 40};
        const std::string saved = document::sideFileText(side, written);
        QVERIFY(document::readSideFile(saved, "").value() == side);
        for (const std::string_view line : base::wordsOf(written, "\n"))
            QVERIFY2(base::contains(saved, line), saved.c_str());

        const std::string joined =
            document::sideFileText(side, "# One\nhide: a\n---\n# Two\nhide: b");
        QVERIFY(joined.starts_with("# One\n# Two\n"));
        QVERIFY(document::readSideFile(joined, "").value() == side);
        QCOMPARE(document::sideFileText(side, "# Other\nkind: Pod"), document::sideFileText(side));
    }

    void aPastedSideFileIsRefusedWithItsCause() {
        const auto why = [](const char* text) {
            return document::readSideFile(text, "side.yaml").error().message;
        };
        QVERIFY(base::contains(why("```yaml\nhide: [a]\n```\n"), "Markdown"));
        QVERIFY(base::contains(why("labels:\n\u00a0\u00a0db: Catalogue\n"), "no-break space"));
    }

    void otherNamesGiveTheSameSolidCalls() {
        const auto solidCalls = [](quint32 seed, const QStringList& names) {
            const diagram::Board board = drawn(randomApplication(seed, names));
            const auto numberOf = [&](std::size_t element) {
                return names.indexOf(QString::fromStdString(board.elements[element].id.name));
            };
            std::set<std::pair<qsizetype, qsizetype>> calls;
            for (const diagram::Connector& line : board.connectors)
                if (!line.dashed) calls.emplace(numberOf(line.from), numberOf(line.to));
            return calls;
        };

        for (quint32 seed = 1; seed <= 8; ++seed) {
            qInfo("seed %u", seed);
            QStringList renamed = names_;
            std::shuffle(renamed.begin(), renamed.end(), QRandomGenerator(seed));
            const auto calls = solidCalls(seed, names_);
            QVERIFY(calls.size() >= 8);
            QVERIFY(calls == solidCalls(seed, renamed));
        }
    }

    void imagesSchemesAndPortsDecideWhatIsAStore() {
        const auto graph =
            drawn(program("mongo-express",
                          {"sqlserver://by-scheme:80", "Data Source=by-image;User=x"},
                          "mongo-express:1") +
                  program("by-scheme") + program("by-image", {}, "example.org/mssql/server:2022") +
                  program("by-port", {}, "own", 5432) + program("db"))
                .graph;
        for (const application::Node& node : graph->nodes)
            if (node.podLabels())
                QCOMPARE(application::isKnownStore(node), node.id.name.starts_with("by-"));
        QCOMPARE(std::ranges::count(graph->edges, application::EdgeType::Calls,
                                    &application::Edge::type),
                 2);
    }

    void aSearchFindsHostsAndNoOtherWords() {
        const application::Graph graph =
            written(library_ + program("loan-service") + program("user"));
        application::CallSearch search(graph);
        search.read("all/src/Loans.API/settings.json",
                    "{\r\n\"Host\": \"shelves\",\r\n\"name\": \"user\"}");
        search.read("all/desk/site.conf",
                    "# http://user\nproxy_pass "
                    "http://loan-service.default:80/;\nget('http://shelves')\nurl = "
                    "user;\nx://user:secret@example.org\nhttp://user.example.org");
        search.read("all/compose.yml",
                    "user:\n  image: shelves:16\n  x: desk:8080\nother:\n  x: user:8080");

        const auto words = [](const application::FoundCall& call) {
            return call.from.name + '>' + call.to.name + ':' + std::to_string(call.line);
        };
        QCOMPARE(base::joined(search.finds(), " ", words),
                 "desk>loan-service:2 loan-service>shelves:2 user>desk:3 >user:5");
    }
};

MAQUETA_TEST(CorrectionsTest)
#include "corrections_test.moc"
