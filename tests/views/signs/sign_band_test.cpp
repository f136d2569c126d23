// Signs say what they are and what is wrong with them, and many of them keep their order.
#include "test_program.h"
#include "tests/application/graph_stories.h"
#include "tests/views/canvas_stage.h"
#include "views/style/drawing.h"

#include <random>

using namespace maqueta;

class SignBandTest : public QObject, tests::OpenCanvas {
    Q_OBJECT

    static std::string caller(const std::string& name, const std::vector<std::string>& callees) {
        std::string variables;
        for (std::size_t i = 0; i < callees.size(); ++i)
            variables += "{name: ADDR_" + std::to_string(i) + ", value: '" + callees[i] + ":80'},";
        return tests::graphs::workload(name, "env: [" + variables + "]") +
               tests::graphs::service(name);
    }
    static std::string ingressTo(const std::string& name, const std::string& service) {
        return tests::graphs::object(
            "networking.k8s.io/v1", "Ingress", name,
            "spec: {rules: [{host: books.example, http: {paths: [{path: /, pathType: Prefix, "
            "backend: {service: {name: " +
                service + ", port: {number: 80}}}}]}}]}");
    }
    void apply(const std::string& yaml) {
        stage_->act(cluster::ApplyObjects{tests::graphs::parsed(yaml), "signs"});
        stage_->run(sim::seconds(25));
        frame_ = stage_->here();
        frame_.application =
            application::GraphMaker().make(stage_->story().world().storeRoot(), {});
    }
    void show(int height = 640) {
        openAnew();
        canvas_->setFrame(frame_);
        canvas_->setSubject(cluster::Subject::Traffic);
        canvas_->resize(1190, height);
        canvas_->fit();
    }
    QStringList drawn(const QRectF& within = {}) {
        std::vector<views::Written> words;
        canvas_->recordWords(&words);
        surface()->grab();
        canvas_->recordWords(nullptr);
        const QRectF box = canvas_->mapFromScene(within).boundingRect();
        QStringList texts;
        for (const views::Written& word : words)
            if (within.isNull() || box.contains(word.ink.center())) texts << word.shown;
        return texts;
    }
    void expectOn(const char* kind, const char* name, const QStringList& texts) {
        const QRectF box = canvas_->boxOf(views::objectPart(kind, "default", name));
        QVERIFY2(!box.isNull(), name);
        const QString all = drawn(box).join(' ');
        for (const QString& text : texts) QVERIFY2(all.contains(text), qPrintable(all));
    }
    diagram::Layout layoutIn(double width, double height) const {
        diagram::LayoutOptions options;
        options.subject = cluster::Subject::Traffic;
        options.room = {width, height};
        return diagram::layoutOf(*frame_.picture, options, frame_.application);
    }
    // No two boxes touch, and no arrow passes through one.
    static void expectOrder(const diagram::SignBand& band) {
        std::vector<diagram::Box> boxes;
        for (const diagram::Sign& sign : band.signs) boxes.push_back(sign.box);
        for (const diagram::PolicySign& policy : band.policies) boxes.push_back(policy.box);
        for (const diagram::SignHeading& heading : band.headings) boxes.push_back(heading.box);
        for (std::size_t i = 0; i < boxes.size(); ++i) {
            for (std::size_t k = 0; k < i; ++k) QVERIFY(!boxes[i].intersects(boxes[k]));
            const diagram::Box inner{boxes[i].x + 1, boxes[i].y + 1, boxes[i].w - 2,
                                     boxes[i].h - 2};
            for (const diagram::CallEdge& call : band.callEdges) {
                QVERIFY(call.road.points.size() >= 2);
                QVERIFY(call.word.empty() || !call.word.intersects(inner));
                for (std::size_t k = 1; k < call.road.points.size(); ++k) {
                    const diagram::Point a = call.road.points[k - 1], b = call.road.points[k];
                    QVERIFY(!inner.intersects({std::min(a.x, b.x), std::min(a.y, b.y),
                                               std::abs(a.x - b.x), std::abs(a.y - b.y)}));
                }
            }
        }
    }

    views::Frame frame_;

private Q_SLOTS:
    void init() {
        stage_ = std::make_unique<tests::Stage>();
        stage_->story().boot();
    }
    void cleanup() { canvas_.reset(); }

    void aSignTellsItsKindTypeAndPort() {
        namespace g = tests::graphs;
        apply(g::workload("web") +
              g::service("web", "{port: 80, nodePort: 30080}", "type: NodePort") +
              g::workload("db") + g::service("db", "{port: 5432}", "clusterIP: None") +
              g::object("v1", "Service", "bank",
                        "spec: {type: ExternalName, externalName: bank.example}") +
              ingressTo("door", "web"));
        show();
        expectOn("Service", "web", {"Service", "NodePort 30080", "port 80", "1 of 1"});
        expectOn("Service", "db", {"headless", "5432"});
        expectOn("Service", "bank", {"ExternalName", "bank.example"});
        expectOn("Ingress", "door", {"Ingress", "books.example"});
    }

    void aSignSaysWhyNothingStandsBehindIt() {
        namespace g = tests::graphs;
        apply(g::service("lonely") + g::workload("huge", "resources: {requests: {cpu: 99}}") +
              g::service("huge") + ingressTo("door", "gone"));
        show();
        expectOn("Service", "lonely", {"Service", "no endpoints", "selects no pod"});
        expectOn("Service", "huge", {"no endpoints", "no pod is ready", "0 of 1"});
        expectOn("Ingress", "door", {"Ingress", "books.example", "no Service gone"});
    }

    void anIngressWithOneGoodPathStaysOpenAndNamesTheOther() {
        namespace g = tests::graphs;
        apply(g::workload("web") + g::service("web") +
              g::object("networking.k8s.io/v1", "Ingress", "door",
                        "spec: {rules: [{host: books.example, http: {paths: ["
                        "{path: /, pathType: Prefix, "
                        "backend: {service: {name: web, port: {number: 80}}}}, "
                        "{path: /api, pathType: Prefix, "
                        "backend: {service: {name: apii, port: {number: 80}}}}]}}]}"));
        show();
        expectOn("Ingress", "door", {"books.example", "/api: no Service apii"});
        const diagram::SignBand band = *layoutIn(1190, 640).signs();
        for (const diagram::Sign& sign : band.signs)
            QCOMPARE(sign.trouble.partial, sign.name == "door");
    }

    void aPolicyTellsWhomItGuardsAndItsRefusalIsAnArrow() {
        apply(
            caller("api", {"db"}) + caller("web", {"db"}) + caller("db", {}) +
            tests::graphs::policy("only-api", "db",
                                  "ingress: [{from: [{podSelector: {matchLabels: {app: api}}}]}]"));
        show();
        expectOn("NetworkPolicy", "only-api",
                 {"NetworkPolicy", "only-api", "protects db", "lets in only api"});
        const diagram::SignBand band = *layoutIn(1190, 640).signs();
        QCOMPARE(band.callEdges.size(), std::size_t{2});
        for (const diagram::CallEdge& call : band.callEdges)
            QCOMPARE(call.refused, band.signs[call.from].name == "web");
    }

    // In the order in which a request finds them, the arrows web > cart and api > db would cross.
    void arrowsOverOneRowHaveTheirWordAndDoNotCross() {
        apply(caller("web", {"api", "cart"}) + caller("api", {"db"}) + caller("cart", {"db"}) +
              caller("db", {}));
        const diagram::SignBand band = *layoutIn(1190, 640).signs();
        QVERIFY(band.posts);
        QCOMPARE(band.callEdges.size(), std::size_t{4});
        for (const diagram::CallEdge& a : band.callEdges)
            for (const diagram::CallEdge& b : band.callEdges) {
                const auto [a0, a1] = std::minmax(a.from, a.to);
                const auto [b0, b1] = std::minmax(b.from, b.to);
                QVERIFY(!(a0 < b0 && b0 < a1 && a1 < b1));
            }
        expectOrder(band);
        show();
        QCOMPARE(drawn().count("asks"), 4);
    }

    void twentySevenServicesAreAllDrawnUntilNoRoomIsLeft() {
        std::mt19937 chance(3);
        const auto nameOf = [](std::size_t i) {
            return (i == 11 ? std::string(50, 'n')
                    : i % 3 ? "cart"
                            : "recommendation") +
                   std::to_string(i);
        };
        std::string yaml =
            tests::graphs::object("v1", "Namespace", "bank") + ingressTo("door", nameOf(0));
        for (std::size_t i = 0; i < 21; ++i)
            yaml += caller(nameOf(i), {nameOf(chance() % 21), nameOf(chance() % 21)});
        for (int i = 0; i < 5; ++i) yaml += caller("bank/till" + std::to_string(i), {});
        stage_->act(cluster::SetVisitors{.to = "ingress/books.example/", .perSecond = 1});
        apply(yaml + tests::graphs::service("zero"));

        std::set<diagram::Fold> folds;
        for (const double height : {900, 640, 520, 400, 340, 280, 120}) {
            const diagram::Layout layout = layoutIn(1190, height);
            const diagram::SignBand& band = *layout.signs();
            folds.insert(layout.fit.band);
            expectOrder(band);
            const std::size_t counted = layout.more.empty() ? 0 : layout.more.front().count;
            QCOMPARE(band.signs.size() + counted, std::size_t{29});
            QVERIFY(counted == 0 || layout.fit.band == diagram::Fold::Least);
            if (height >= 520 || height == 120) QCOMPARE(counted > 0, height == 120);
            QVERIFY(std::ranges::count(band.signs, "zero", &diagram::Sign::name) == 1);
        }
        QVERIFY(folds.size() >= 3);

        show(540);
        const QString all = drawn().join('|');
        for (std::size_t i = 0; i < 21; ++i)
            QVERIFY2(all.contains(QString::fromStdString(nameOf(i) + '|')), qPrintable(all));
        QVERIFY2(all.contains("namespace bank") || all.contains("bank/till0"), qPrintable(all));
        QVERIFY2(all.contains("arrows that are left out"), qPrintable(all));
    }
};

MAQUETA_TEST(SignBandTest)
#include "sign_band_test.moc"
