// An open worker shows an image as it arrives, and what each container uses. An autoscaler adds its
// pod at the rate of visits that was announced.
#include "base/strings.h"
#include "cluster/defaults.h"
#include "cluster/world.h"
#include "diagram/layout/layout.h"
#include "picture/autoscaler_load.h"
#include "picture/worker_picture.h"
#include "test_program.h"

#include <QRegularExpression>
#include <QTest>

using namespace maqueta;
using base::Json;

class OpenWorkerTest : public QObject {
    Q_OBJECT

    std::optional<cluster::World> world_;
    cluster::BlindObserver nobody_;
    std::uint64_t acts_ = 0;

    void wait(sim::Duration length) { world_->runUntil(world_->now() + length, nobody_); }
    void act(const cluster::Intervention& what) {
        QVERIFY(world_->apply(what, ++acts_, nobody_).ok());
    }
    void deploy() {
        act(cluster::ApplyObjects{Json::parse(R"([
          {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "books"},
           "spec": {"selector": {"matchLabels": {"app": "books"}}, "template": {
             "metadata": {"labels": {"app": "books"}}, "spec": {"containers": [
               {"name": "shelf", "image": "nginx:1.27", "resources": {
                 "requests": {"cpu": "400m", "memory": "64Mi"},
                 "limits": {"cpu": "1", "memory": "256Mi"}}}]}}}},
          {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "books"},
           "spec": {"type": "NodePort", "selector": {"app": "books"}, "ports": [{"port": 80}]}}])"),
                                  "books"});
    }

    QString shown() const {
        cluster::Picture picture = cluster::pictureOf(*world_);
        picture.worker = cluster::workerPictureOf(*world_, picture, "worker-1");
        diagram::LayoutOptions options;
        options.subject = cluster::Subject::Worker;

        QStringList texts;
        for (const diagram::DrawnShape& shape : diagram::layoutOf(picture, options).shapes.shapes)
            for (const diagram::DrawnText& text : shape.texts)
                texts << QString::fromStdString(text.text);
        return texts.join('|');
    }

private Q_SLOTS:
    void init() {
        qInfo("seed 3");
        world_.emplace(cluster::makeTopology(1, 1), cluster::Configuration(), 3);
        wait(sim::seconds(40));
        deploy();
    }

    void anImageArrivesBeforeItsContainerStarts() {
        QSet<QString> amounts;
        for (int i = 0; i < 200 && !shown().contains("Running"); ++i, wait(sim::milliseconds(100)))
            if (const auto part = QRegularExpression(R"((\d+) of 70 MB)").match(shown());
                part.hasMatch()) {
                QVERIFY(shown().contains("waits for its image"));
                amounts << part.captured(1);
            }

        QVERIFY(amounts.size() > 3);
        QVERIFY2(shown().contains("nginx:1.27|70 MB") && shown().contains("of 256Mi"),
                 qPrintable(shown()));
    }

    void cpuIsThrottledAndMemoryKills() {
        wait(sim::seconds(20));
        act(cluster::SetUsage{"default", "", "", 3000, 250 << 20, "books"});
        wait(sim::seconds(2));
        QVERIFY2(shown().contains("throttled") && shown().contains("250Mi"), qPrintable(shown()));

        act(cluster::SetUsage{"default", "", "", 0, 300 << 20, "books"});
        for (int i = 0; i < 200 && !shown().contains("OOMKilled"); ++i) wait(sim::milliseconds(10));
        QVERIFY2(shown().contains("OOMKilled") && !shown().contains("Running"),
                 qPrintable(shown()));

        wait(sim::seconds(5));
        QVERIFY2(shown().contains("1 restart"), qPrintable(shown()));
    }

    void theAutoscalerWakesAtTheAnnouncedRate() {
        act(cluster::ApplyObjects{{Json::parse(R"({"apiVersion": "autoscaling/v1",
            "kind": "HorizontalPodAutoscaler", "metadata": {"name": "books"},
            "spec": {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment",
                                        "name": "books"},
                     "maxReplicas": 4, "targetCPUUtilizationPercentage": 70}})")},
                                  "scaler"});
        const auto podsAt = [this](std::int64_t rate) {
            act(cluster::SetVisitors{.to = "service/default/books", .perSecond = rate});
            wait(sim::minutes(2));
            return cluster::pictureOf(*world_).workloads.at(0).wanted;
        };
        QCOMPARE(podsAt(2), 1);

        const cluster::Picture now = cluster::pictureOf(*world_);
        const std::int64_t announced =
            cluster::nextGrowthOf(now, now.visitors.at(0)).value().visitors;
        QCOMPARE(podsAt(announced * 80 / 100), 1);
        QCOMPARE(podsAt(announced * 115 / 100), 2);
    }
};

MAQUETA_TEST(OpenWorkerTest)
#include "open_worker_test.moc"
