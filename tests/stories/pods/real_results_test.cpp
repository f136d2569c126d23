// Small things that a course's commands show, and that have to be as in a real cluster.
#include "api/kinds/event.h"
#include "api/view/cluster_view.h"
#include "node/pod/known_status.h"
#include "stories/administration/administrator.h"
#include "stories/pods/street.h"
#include "test_program.h"

using namespace maqueta;

class RealResultsTest : public QObject {
    Q_OBJECT

    static std::string podWith(const std::string& container) {
        return "{apiVersion: v1, kind: Pod, metadata: {name: one}, spec: {containers: [{name: c, " +
               container + "}]}}";
    }

private Q_SLOTS:
    void eventsAreListedInTheOrderInWhichTheyCame() {
        const tests::Street story(podWith("image: nginx"));
        const api::ClusterView view(story.world().storeRoot());

        QStringList reasons;
        for (const api::Event* event : view.all<api::Event>("default", "one."))
            reasons << QString::fromStdString(event->reason.str());
        QCOMPARE(reasons.join(' '), "Scheduled Pulling Pulled Created Started");
    }

    void theServiceKubernetesReturns() {
        tests::Street story(podWith("image: nginx"));
        const auto uid = [&] {
            const api::ClusterView view(story.world().storeRoot());
            const api::Object* service = view.get(api::Kind::Service, "default", "kubernetes");
            return service ? service->meta.uid.str() : "";
        };
        const std::string before = uid();

        story.act(cluster::DeleteObject{"Service", "default", "kubernetes", {}});
        story.run(sim::seconds(12));
        QVERIFY(!uid().empty() && uid() != before);
    }

    void aProbeThatNeedsNothingOfAnUnknownImageRuns() {
        const auto podAfter = [](const std::string& probe, const std::string& script) {
            const tests::Street story(podWith("image: 'school/greeter:1', " + probe +
                                              ": {exec: {command: [sh, -c, '" + script + "']}}"));
            return story.picture().pods[0];
        };
        QVERIFY(podAfter("readinessProbe", "exit 1").look != cluster::PodLook::Ready);
        QCOMPARE(podAfter("readinessProbe", "cat /tmp/ready").look, cluster::PodLook::Ready);
        QVERIFY(podAfter("livenessProbe", "false").restarts > 0);
    }

    void theStatusOfAScriptIsKnownOnlyWithoutItsImage() {
        const auto statusOf = [](const char* script) {
            const std::vector<base::Text> command{"/bin/sh", "-c", script};
            return node::knownStatusOf(command).value_or(-1);
        };
        QCOMPARE(statusOf("echo no; exit 3"), 3);
        QCOMPARE(statusOf("false || true"), 0);
        QCOMPARE(statusOf("false && exit 0"), 1);
        for (const char* script : {"check || exit 1", "exit $STATE", "true | false", "false &"})
            QCOMPARE(statusOf(script), -1);
    }

    // Two of three pods fit on the node, and the second comes four seconds after the first.
    void aPodThatIsNeverReadyKeepsOthersFromCountingOnlyBefore134() {
        const auto availableIn = [](int minor) {
            tests::Street story(podWith("image: nginx"), api::Version{minor});
            base::Json web = tests::Story::deployment("web", 1, "1500m", "64Mi");
            web["spec"]["minReadySeconds"] = 20;
            web["spec"]["template"]["spec"]["nodeSelector"] = {
                {"kubernetes.io/hostname", "worker-1"}};
            story.act(cluster::ApplyObjects{{web}, "web"});
            story.run(sim::seconds(8));
            story.act(cluster::ScaleObject{.name = "web", .replicas = 3});
            story.run(sim::minutes(2));
            return story.available("web");
        };
        QVERIFY(availableIn(33) < 2);
        QCOMPARE(availableIn(34), 2);
    }

    void anEtcdLeaderThatStopsCleanlyHandsOver() {
        tests::Administrator story(3);
        const std::string leader = story.etcdLeaderMachine();
        const sim::Time before = story.world().now();
        story.type(leader, "mv $M/etcd.yaml /tmp/");

        const double stopped = story.beatAt(cluster::BeatKind::Maintenance, {}, before);
        const double elected = story.beatAt(cluster::BeatKind::LeaderElected, {}, before);
        QVERIFY(story.etcdLeaderMachine() != leader);
        QVERIFY2(elected >= stopped && elected < stopped + 0.1, "an election timeout takes 1 s");
    }
};

MAQUETA_TEST(RealResultsTest)
#include "real_results_test.moc"
