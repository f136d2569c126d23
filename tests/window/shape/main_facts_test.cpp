// The main fact of a topic is in the picture, and a chart tells what its caption tells.
#include "app/playback/charts/chart_maker.h"
#include "test_program.h"
#include "window/shape/painting_judge.h"
#include "window/shape/small_shop.h"

using namespace maqueta;

class MainFactsTest : public QObject {
    Q_OBJECT

    using Shop = tests::SmallShop;
    Shop shop_;

    QString painted() const {
        QStringList texts;
        for (const views::Written& text : tests::paintingOf(*shop_.canvas()).texts)
            texts << text.shown;
        return texts.join('\n');
    }
    QString caption() const { return shop_.window().captionStrip()->text(); }

    static QString match(const QString& text, const char* pattern) {
        return QRegularExpression(pattern).match(text).captured(1);
    }

    void sendVisitors(int perSecond, int seconds) {
        shop_.act(cluster::SetVisitors{.to = "service/default/front", .perSecond = perSecond});
        shop_.wait(seconds);
    }
    void updateFront() {
        shop_.act(
            cluster::SetImage{.name = "front", .container = {}, .image = "bookstore/front:2"});
        shop_.wait(120);
    }

    static QString figuresOf(const views::ChartData& chart) {
        QStringList figures;
        for (const views::ChartLane& lane : chart.lanes)
            for (const views::ChartArea& area : lane.areas)
                if (area.tone == views::Tone::Failed) figures << area.figure;
        return figures.join(' ');
    }

private Q_SLOTS:
    void initTestCase() {
        QApplication::setStyle("Fusion");
        QApplication::setFont(views::textFont(13));
    }
    void cleanup() { shop_.close(); }

    void aServiceShowsItsTargetPortBesideEveryPanel() {
        shop_.openWith(Shop::objectsOf({"front", "orders", "mail", "search", "db"}, 3), 3);
        shop_.show(Qt::Key_3);
        QVERIFY2(painted().contains("port 80 → targetPort 8080"), qPrintable(painted()));

        for (const char* panel : {"inspector", "charts"}) {
            shop_.trigger(panel);
            shop_.settle();
            QVERIFY2(painted().contains("targetPort 8080"), qPrintable(painted()));
            QVERIFY2(painted().contains(QRegularExpression(R"(10\.244\.\d+\.\d+:8080)")),
                     qPrintable(painted()));
        }
    }

    void anUnknownNameIsShownAsItWasLookedUp() {
        std::vector<base::Json> objects = Shop::objectsOf({"front", "pay", "db"}, 1);
        objects[2]["metadata"]["namespace"] = objects[3]["metadata"]["namespace"] = "payments";
        objects.insert(objects.begin(), base::Json{{"apiVersion", "v1"},
                                                   {"kind", "Namespace"},
                                                   {"metadata", {{"name", "payments"}}}});
        shop_.openWith(objects, 2);
        shop_.show(Qt::Key_3);
        shop_.act(cluster::SendRequest{.pod = {}, .workload = "front", .to = "http://pay"});
        shop_.wait(3);

        QVERIFY2(painted().contains("pay.default.svc.cluster.local"), qPrintable(painted()));
        QVERIFY(painted().contains("payments/pay"));
    }

    void everyRuleOfAnIngressCanBeTriedByPointer() {
        std::vector<base::Json> objects = Shop::objectsOf({"front", "orders", "db"}, 1);
        objects.push_back(base::Json::parse(R"({
            "apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": {"name": "shop"},
            "spec": {"rules": [{"host": "shop.example", "http": {"paths": [
                {"path": "/", "pathType": "Prefix",
                 "backend": {"service": {"name": "front", "port": {"number": 80}}}},
                {"path": "/orders", "pathType": "Prefix",
                 "backend": {"service": {"name": "orders", "port": {"number": 80}}}}]}}]}})"));
        shop_.openWith(objects, 2);
        shop_.show(Qt::Key_3);
        auto* offer = shop_.window().captionStrip()->findChild<QToolButton*>("offer");

        QVERIFY(shop_.withBox([&] { QTest::mouseClick(offer, Qt::LeftButton); },
                              [](QWidget* box) {
                                  auto* menu = qobject_cast<QMenu*>(box);
                                  QCOMPARE(menu->actions().size(), 2);
                                  tests::clickEntry(menu, menu->actions().last());
                              }));
        shop_.session().pause();
        shop_.settle();
        shop_.wait(3);
        QVERIFY(!shop_.picture().request.empty());
        QCOMPARE(shop_.picture().request.back().toWorkload, "orders");
    }

    void anAutoscalerCountsDownBeforeItShrinks() {
        std::vector<base::Json> objects = Shop::objectsOf({"front", "db"}, 2);
        objects.push_back(base::Json::parse(R"({
            "apiVersion": "autoscaling/v1", "kind": "HorizontalPodAutoscaler",
            "metadata": {"name": "front"},
            "spec": {"minReplicas": 2, "maxReplicas": 6, "targetCPUUtilizationPercentage": 50,
                     "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment",
                                        "name": "front"}}})"));
        shop_.openWith(objects, 3);
        shop_.show(Qt::Key_2);
        sendVisitors(100, 120);
        const auto wanted = [&] { return shop_.picture().autoscalers.front().wanted; };
        const int atPeak = wanted();
        QVERIFY(atPeak > 2 && !painted().contains("shrink"));

        sendVisitors(1, 90);
        QVERIFY2(caption().contains("the autoscaler waits 5 min"), qPrintable(caption()));
        const QTime left = QTime::fromString(match(painted(), R"(waits (\d:\d\d), then)"), "m:ss");
        QVERIFY2(left.isValid(), qPrintable(painted()));

        shop_.wait(left.msecsSinceStartOfDay() / 1000 - 1);
        QCOMPARE(wanted(), atPeak);
        shop_.wait(20);
        QVERIFY(wanted() < atPeak);
    }

    void theWaitOfAnotherWorkloadsAutoscalerStaysOutOfTheCaption() {
        std::vector<base::Json> objects = Shop::objectsOf({"front", "db"}, 3);
        objects.push_back(base::Json::parse(R"({
            "apiVersion": "autoscaling/v1", "kind": "HorizontalPodAutoscaler",
            "metadata": {"name": "front"},
            "spec": {"minReplicas": 1, "maxReplicas": 6, "targetCPUUtilizationPercentage": 50,
                     "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment",
                                        "name": "front"}}})"));
        shop_.openWith(objects, 3);
        shop_.act(cluster::SetVisitors{.to = "service/default/db", .perSecond = 10});
        shop_.wait(60);
        QVERIFY(shop_.picture().autoscalers.front().waitsUntil);
        QVERIFY2(!caption().contains("autoscaler"), qPrintable(caption()));
    }

    void anUpdateSaysWhyItLostVisitsAndItsFixWorks() {
        std::vector<base::Json> objects = Shop::objectsOf({"front", "db"}, 3);
        base::Json& container = objects[0]["spec"]["template"]["spec"]["containers"][0];
        container["readinessProbe"] = {{"tcpSocket", {{"port", 8080}}}};
        shop_.openWith(objects, 3);
        sendVisitors(100, 30);
        updateFront();
        QVERIFY2(caption().contains("A preStop sleep of 5 s prevents that."),
                 qPrintable(caption()));
        QCOMPARE(match(figuresOf(app::chartOf(shop_.now(), {})), R"((\d+) failed)"),
                 match(caption(), R"((\d+) visits? failed)"));

        container["lifecycle"] = {{"preStop", {{"sleep", {{"seconds", 5}}}}}};
        shop_.act(cluster::ApplyObjects{{objects[0]}, "fix"});
        shop_.wait(120);
        shop_.act(
            cluster::SetImage{.name = "front", .container = {}, .image = "bookstore/front:3"});
        shop_.wait(120);
        QVERIFY2(caption().contains("Visitors lost nothing."), qPrintable(caption()));
    }

    void aChartHasTheLossAndTheDurationOfItsCaption() {
        shop_.openWith(Shop::objectsOf({"front", "db"}, 3), 3);
        sendVisitors(50, 30);
        updateFront(); // Its losses are not those of the power cut.
        shop_.act(cluster::PowerOff{"worker-2"});
        shop_.wait(420);

        const views::ChartData chart = app::chartOf(shop_.now(), {});
        const QString span = match(caption(), R"(visits failed for (\d+ s))");
        QVERIFY2(!span.isEmpty() && chart.outage, qPrintable(caption()));
        QCOMPARE(chart.outage->text, "visits fail for " + span);
        QCOMPARE(match(figuresOf(chart), R"((\d+) failed$)"), match(caption(), R"((\d+) in all)"));

        const views::ChartData whole = app::chartOf(shop_.now(), {views::ChartScope::ControlPlane});
        for (const views::ChartLane& lane : whole.lanes)
            for (const views::ChartLine& line : lane.lines)
                QVERIFY2(!line.drawn || views::highestOf(line.curve) > 0, qPrintable(line.name));
    }
};

MAQUETA_TEST(MainFactsTest)
#include "main_facts_test.moc"
