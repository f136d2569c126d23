// A history knows afterwards what each part of the cluster requested and used, on every branch.
#include "history/history.h"
#include "picture/picture.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;

class UsageTest : public QObject {
    Q_OBJECT

    using Usage = history::Usage;

    static base::Json web(int replicas, const char* cpu) {
        base::Json made = base::Json::parse(R"({"apiVersion": "apps/v1", "kind": "Deployment",
            "metadata": {"name": "web"}, "spec": {"selector": {"matchLabels": {"app": "web"}},
            "template": {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [
            {"name": "c", "image": "web:v1", "resources": {"requests": {"memory": "64Mi"}}}]}}}})");
        made["spec"]["replicas"] = replicas;
        made["spec"]["template"]["spec"]["containers"][0]["resources"]["requests"]["cpu"] = cpu;
        return made;
    }
    // Two pods of web run behind a Service at second 60.
    static history::History withWeb() {
        history::History history(cluster::makeTopology(1, 2), {}, 7);
        history.advance(second(20));
        const base::Json service = base::Json::parse(R"({"apiVersion": "v1", "kind": "Service",
            "metadata": {"name": "door"},
            "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}})");
        act(history, cluster::ApplyObjects{{web(2, "200m"), service}, "web"});
        history.advance(second(60));
        return history;
    }
    static sim::Time second(int n) { return sim::Time{} + sim::seconds(n); }
    static void act(history::History& history, cluster::Intervention what) {
        QVERIFY(history.act(std::move(what)).ok());
    }
    static void load(history::History& history, std::int64_t cpuMilli) {
        act(history, cluster::SetUsage{"default", {}, {}, cpuMilli, 0, "web"});
    }
    // Returns the value at a second, or -1 where the track has not begun.
    static int at(const Usage::Points& points, int seconds, std::size_t which) {
        float value = -1;
        for (const Usage::Point& point : points)
            if (point.at <= second(seconds)) value = point.values[which];
        return static_cast<int>(value);
    }
    static Usage::Points ofWeb(const history::History& history) {
        return history.series().usage().of("Deployment", "default", "web");
    }

private Q_SLOTS:
    void everyPartHasItsPastAndAgreesWithThePicture() {
        history::History history = withWeb();
        load(history, 300);
        history.advance(second(80));
        const Usage usage = history.series().usage();
        QCOMPARE(at(ofWeb(history), 10, Usage::CpuRequested), -1);
        QCOMPARE(at(ofWeb(history), 55, Usage::CpuRequested), 400);
        QCOMPARE(at(ofWeb(history), 55, Usage::MemoryRequested), 128);
        QVERIFY(at(ofWeb(history), 55, Usage::CpuUsed) < 300);
        QCOMPARE(at(ofWeb(history), 80, Usage::CpuUsed), 300);
        QVERIFY(usage.of("Service", "default", "door").back() == ofWeb(history).back());

        const cluster::Picture picture = cluster::pictureOf(history.world());
        QCOMPARE(at(usage.of("Pod", "default", picture.pods[0].name), 80, Usage::CpuUsed), 150);
        std::int64_t used = 0;
        for (const cluster::MachinePicture& machine : picture.machines) {
            used += machine.usedCpuMilli;
            if (machine.spec.role != cluster::Role::Worker) continue;
            const Usage::Points& node = usage.of("Node", {}, machine.spec.name);
            QCOMPARE(at(node, 80, Usage::CpuRequested), machine.requestedCpuMilli);
            QCOMPARE(at(node, 80, Usage::CpuUsed), machine.usedCpuMilli);
        }
        QCOMPARE(at(usage.of("Cluster", {}, {}), 80, Usage::CpuUsed), used);

        history.advance(second(200));
        QCOMPARE(history.series().usage().points(), usage.points()); // A quiet cluster adds none.
    }

    void anotherFutureHasOtherFiguresAndTheOldOnesComeBack() {
        history::History history = withWeb();
        history.advance(second(70));
        load(history, 900);
        history.advance(second(90));
        const Usage::Points first = ofWeb(history);
        history.seek(second(65));
        QVERIFY(ofWeb(history) == first);
        load(history, 100);
        history.advance(second(90));
        QCOMPARE(at(ofWeb(history), 90, Usage::CpuUsed), 100);
        QCOMPARE(at(ofWeb(history), 55, Usage::CpuRequested), 400);
        history.switchTo(0, second(90));
        QVERIFY(ofWeb(history) == first);
        QCOMPARE(at(first, 90, Usage::CpuUsed), 900);
    }

    void anAutoscalerTellsItsReplicasItsBoundsAndItsAim() {
        history::History history = withWeb();
        act(history, cluster::ApplyObjects{{base::Json::parse(R"({"apiVersion": "autoscaling/v2",
            "kind": "HorizontalPodAutoscaler", "metadata": {"name": "web"},
            "spec": {"minReplicas": 2,
            "maxReplicas": 4, "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment",
            "name": "web"}, "metrics": [{"type": "Resource", "resource": {"name": "cpu",
            "target": {"type": "Utilization", "averageUtilization": 50}}}]}})")},
                                           "autoscaler"});
        load(history, 1200);
        history.advance(second(240));
        const Usage::Points points =
            history.series().usage().of("HorizontalPodAutoscaler", "default", "web");
        QVERIFY(!points.empty());
        QVERIFY(points.back().values == (Usage::Values{4, 4, 2, 4, 150, 50}));
        QVERIFY(std::ranges::any_of(points, [](const Usage::Point& point) {
            return point.values[Usage::Wanted] > point.values[Usage::Current];
        }));
    }

    void aLargeClusterFollowsWorkloadsInsteadOfPods() {
        history::History history = withWeb();
        const std::string pod = cluster::pictureOf(history.world()).pods[0].name;
        act(history, cluster::ScaleObject{.name = "web", .replicas = Usage::mostPods + 1});
        history.advance(second(120));
        QVERIFY(!history.series().usage().hasPods());
        QVERIFY(history.series().usage().of("Pod", "default", pod).empty());
        QCOMPARE(at(ofWeb(history), 120, Usage::CpuRequested), 501 * 200);
    }

    void aRestlessTrackIsThinnedAndKeepsItsEnds() {
        history::History history = withWeb();
        const sim::Time first = ofWeb(history).front().at;
        for (int i = 1; i <= 1900; ++i) {
            load(history, 100 + 2 * (i % 50));
            history.advance(history.now() + sim::seconds(1));
        }
        history.advance(history.now() + sim::seconds(4));
        QVERIFY(ofWeb(history).size() <= 1200);
        QVERIFY(ofWeb(history).front().at == first);
        QCOMPARE(at(ofWeb(history), 2000, Usage::CpuUsed), 100);
    }
};

MAQUETA_TEST(UsageTest)
#include "usage_test.moc"
