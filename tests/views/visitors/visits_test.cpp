// Visitors are seen: their dots go where visits went, and a still picture says who loses them.
#include "diagram/visits/visit_dots.h"
#include "diagram/visits/visit_ways.h"
#include "test_program.h"
#include "tests/views/stage.h"
#include "views/canvas/canvas_scene.h"

#include <QImage>
#include <QPainter>
#include <QRegularExpression>

using namespace maqueta;

class VisitsTest : public QObject {
    Q_OBJECT

    static cluster::ApplyObjects served(const std::string& name, int replicas,
                                        const std::string& calls = {}) {
        base::Json deployment = tests::Story::deployment(name, replicas, "500m", "64Mi");
        base::Json& pod = deployment["spec"]["template"];
        pod["spec"]["containers"][0]["ports"] = base::Json::array({{{"containerPort", 80}}});
        if (!calls.empty()) pod["metadata"]["annotations"] = {{"maqueta.dev/calls", calls}};
        const base::Json service{
            {"apiVersion", "v1"},
            {"kind", "Service"},
            {"metadata", {{"name", name}}},
            {"spec",
             {{"selector", {{"app", name}}}, {"ports", base::Json::array({{{"port", 80}}})}}}};
        return {.objects = {deployment, service}, .title = name};
    }
    // Forty visits a second come to four pods of web, which ask two pods of api.
    static void open(tests::Stage& stage, const std::string& apiCalls = {}) {
        stage.story().boot();
        stage.act(served("web", 4, "api"));
        stage.act(served("api", 2, apiCalls));
        stage.run(sim::seconds(30));
        stage.act(cluster::SetVisitors{.to = "service/default/web", .perSecond = 40});
        stage.run(sim::seconds(15));
    }
    static const cluster::PodPicture& podOf(const cluster::Picture& picture, const char* workload) {
        return *std::find_if(picture.pods.begin(), picture.pods.end(),
                             [&](const auto& pod) { return pod.workload == workload; });
    }
    static views::Frame under(cluster::Subject subject, views::Frame frame) {
        auto options = std::make_shared<diagram::LayoutOptions>();
        options->subject = subject;
        frame.layout = options;
        return frame;
    }
    static std::vector<diagram::VisitDot> dotsOf(const views::Frame& frame, double later = 0) {
        return diagram::visitDotsAt(*frame.picture,
                                    diagram::layoutOf(*frame.picture, frame.options()), *frame.film,
                                    frame.movieMs + later, frame.speed);
    }
    struct Drawn {
        QImage image;
        QStringList words;
    };
    static Drawn drawn(const views::Frame& frame) {
        views::CanvasScene scene;
        scene.setFrame(frame);
        std::vector<views::Written> written;
        views::Look look;
        look.words = &written;
        scene.setLook(look);
        const QRectF all = scene.extent();
        Drawn out{QImage(all.size().toSize(), QImage::Format_RGB32), {}};
        QPainter painter(&out.image);
        painter.translate(-all.topLeft());
        scene.paintInto(painter, all, true, {});
        painter.end();
        for (const views::Written& word : written) out.words << word.shown;
        return out;
    }

private Q_SLOTS:
    void everyPodOfTheChainGetsItsShare() {
        tests::Stage stage;
        open(stage);
        const cluster::Picture picture = stage.story().picture();
        const diagram::VisitRates rates = diagram::visitRatesOf(picture);
        QCOMPARE(rates.gets.size(), std::size_t{6});
        for (const auto& [pod, gets] : rates.gets) {
            const double share = picture.pods[pod].workload == "web" ? 10 : 20;
            QVERIFY2(std::abs(gets - share) < 0.35 * share, qPrintable(QString::number(gets)));
        }
        QVERIFY(rates.losses.empty());
        const auto dots = dotsOf(stage.here());
        QVERIFY(std::ranges::count(dots, false, &diagram::VisitDot::call) >= 8);
        QVERIFY(std::ranges::count(dots, true, &diagram::VisitDot::call) >= 4);
        for (const diagram::VisitDot& dot : dots) {
            QVERIFY(!dot.lost);
            QCOMPARE(picture.pods[std::size_t(dot.pod)].workload,
                     std::string(dot.call ? "api" : "web"));
        }
        const QStringList words = drawn(stage.here()).words;
        QVERIFY(drawn(under(cluster::Subject::Workloads, stage.here()))
                    .words.contains("Visitors 40/s · 100 % answered"));
        QVERIFY(words.join(' ').contains("1 dot = 5 visits"));
    }

    void tenTimesTheVisitsHaveTwiceTheDots() {
        tests::Stage stage;
        open(stage);
        const auto dots = [&] {
            return std::ranges::count(dotsOf(stage.here()), false, &diagram::VisitDot::call);
        };
        const auto few = dots();

        stage.act(cluster::SetVisitors{.to = "service/default/web", .perSecond = 400});
        stage.run(sim::seconds(60));
        QVERIFY2(dots() >= 2 * few, qPrintable(QString("%1, then %2").arg(few).arg(dots())));
    }

    void onlyThePodsOfADeadNodeAreBlamedUntilKubernetesNotices() {
        tests::Stage stage;
        open(stage);
        const cluster::Picture before = stage.story().picture();
        const std::int32_t dead = podOf(before, "api").machine;
        stage.act(cluster::PowerOff{before.machines[std::size_t(dead)].spec.name});
        stage.run(sim::seconds(20));
        const views::Frame frame = stage.here();
        const diagram::VisitRates rates = diagram::visitRatesOf(*frame.picture);
        QStringList blamed;
        for (const diagram::VisitLoss& loss : rates.losses) {
            QVERIFY(loss.pod >= 0);
            const cluster::PodPicture& pod = frame.picture->pods[std::size_t(loss.pod)];
            QCOMPARE(pod.machine, dead); // The pods of web that wait for this api are sound.
            blamed << QString::fromStdString(pod.workload);
        }
        QVERIFY(blamed.contains("api"));
        QCOMPARE(drawn(frame).words.filter("lost").size(), 1);
        const diagram::Box card =
            diagram::layoutOf(*frame.picture, frame.options()).boxOf(std::uint32_t(dead));
        int lost = 0;
        for (const double earlier : {0, 800, 1600})
            for (const diagram::VisitDot& dot : dotsOf(frame, -earlier))
                if (dot.lost) {
                    QVERIFY(card.contains(dot.at));
                    ++lost;
                }
        QVERIFY(lost > 0);
        stage.run(sim::seconds(50));
        const cluster::Picture after = stage.story().picture();
        QVERIFY(diagram::visitRatesOf(after).losses.empty());
        QVERIFY(drawn(stage.here()).words.filter("lost").isEmpty());
    }

    void trafficDrawsTheStreamsOfTheOpenService() {
        using Kind = diagram::DrawnLine::Kind;
        tests::Stage stage;
        open(stage);
        const auto now = [&] { return under(cluster::Subject::Traffic, stage.here()); };
        const auto lines = [&](Kind kind) {
            const views::Frame frame = now();
            return std::ranges::count(
                diagram::layoutOf(*frame.picture, frame.options()).shapes.lines, kind,
                &diagram::DrawnLine::kind);
        };
        // To the way in, to four nodes, and to four pods.
        QCOMPARE(lines(Kind::Stream), 9);
        QCOMPARE(drawn(now()).words.filter(QRegularExpression("^\\d+/s$")).size(), 4);

        stage.act(cluster::PowerOff{"worker-2"});
        stage.run(sim::seconds(20));
        QCOMPARE(lines(Kind::Loss), 3);
        QCOMPARE(drawn(now()).words.filter("is still listed, until worker-2").size(), 1);

        stage.run(sim::seconds(50));
        QCOMPARE(lines(Kind::Loss), 0);
        QCOMPARE(lines(Kind::Stream), 7);
    }

    void theRoadSaysWhyVisitsAreRefused() {
        tests::Stage stage;
        open(stage, "db");
        const auto says = [&](const char* pattern) {
            const QStringList words = drawn(stage.here()).words;
            return words.filter(QRegularExpression(pattern)).size() == 1;
        };
        QVERIFY(says("lost in 10 s · db is not found"));
        stage.act(served("db", 0));
        stage.run(sim::seconds(5));
        QVERIFY(says("lost in [1-5] s · the Service db has no pod"));
        const cluster::Picture picture = stage.story().picture();
        QCOMPARE(diagram::visitRatesOf(picture).losses.at(0).pod, -1);
    }

    void aMomentLooksTheSameWhenTimeHasGoneBackToIt() {
        tests::Stage stage;
        open(stage);
        stage.run(sim::seconds(5));
        const double moment = stage.now() - 2000;
        const auto dotsAt = [&](double movie) {
            std::vector<diagram::Point> places;
            for (const auto& dot : dotsOf(stage.frameAt(movie))) places.push_back(dot.at);
            return places;
        };
        const std::vector<diagram::Point> first = dotsAt(moment);
        QVERIFY(!first.empty());
        // A frame later nearly every dot is a few units further on its way.
        const std::vector<diagram::Point> next = dotsAt(moment + 16);
        QVERIFY(next != first);
        const auto jumped = std::ranges::count_if(next, [&](diagram::Point at) {
            return std::ranges::none_of(first, [&](auto was) { return distance(at, was) < 8; });
        });
        QVERIFY(jumped <= 2);
        QVERIFY(dotsAt(moment) == first);
    }

    void withReducedMotionTheFiguresStayAndNothingTravels() {
        tests::Stage stage;
        open(stage);
        views::Frame frame = stage.here(), earlier = frame;
        frame.transits = earlier.transits = nullptr;
        earlier.movieMs -= 100;
        QVERIFY(drawn(frame).image != drawn(earlier).image);
        frame.reducedMotion = earlier.reducedMotion = true;
        QCOMPARE(drawn(frame).image, drawn(earlier).image);
        QCOMPARE(drawn(frame).words.filter("Visitors 40/s").size(), 1);
    }

    void theLogStaysSmallAndKeepsWhatADotNeeds() {
        cluster::FlowLog log;
        const sim::Time setsOut = sim::Time{} + sim::seconds(5000);
        const cluster::FlowSecond* chosen = nullptr;
        for (sim::Time now; now < sim::Time{} + sim::minutes(600); now = now + sim::seconds(1)) {
            log.add({.ended = now, .names = {}, .flows = {}});
            if (now == setsOut) chosen = log.before(setsOut, sim::minutes(10));
            if (now == setsOut + sim::minutes(10))
                QCOMPARE(log.before(setsOut, sim::minutes(10)), chosen);
        }
        QVERIFY(chosen);
        QVERIFY(log.seconds.size() < 200);
    }
};

MAQUETA_TEST(VisitsTest)
#include "visits_test.moc"
