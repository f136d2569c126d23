// All containers of a cluster share one budget for files, logs and the memory of their programs.
#include "document/save_point_text.h"
#include "stories/pods/street.h"

using namespace maqueta;

class BudgetTest : public QObject {
    Q_OBJECT

    static constexpr const char* fill = "dd if=/dev/zero of=/v/fill bs=1M";
    static constexpr const char* tryMiB = "dd if=/dev/zero of=/tmp/try bs=1M count=1";
    static constexpr const char* full = "No space left on device";

    static std::string pods(int count, const std::string& script,
                            const std::string& volume = "emptyDir: {}") {
        return "{apiVersion: v1, kind: Pod, metadata: {name: tool}, spec: {containers: [{name: c, "
               "image: busybox, command: [sleep, 1d]}]}}\n---\n"
               "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: w}, spec: {replicas: " +
               std::to_string(count) +
               ", serviceName: w, podManagementPolicy: Parallel, selector: {matchLabels: {a: w}}, "
               "template: {metadata: {labels: {a: w}}, spec: {terminationGracePeriodSeconds: 1, "
               "volumes: [{name: v, " +
               volume +
               "}], containers: [{name: c, image: busybox, volumeMounts: [{name: v, mountPath: "
               "/v}], command: [sh, -c, '" +
               script + "; sleep 1d; true']}]}}}}";
    }
    static shell::Budget budgetOf(const tests::Story& story) {
        return story.world().containerBudget();
    }

private Q_SLOTS:
    void roomEndsAndComesBack() {
        tests::Street story(pods(6, fill));
        const sim::Time filled = story.history().now();
        story.run(sim::seconds(1));
        QCOMPARE(budgetOf(story).files, shell::limits::clusterFileBytes);
        story.expect("echo small > /tmp/a", "^0$");
        story.expect(tryMiB, full);
        story.expect("touch /tmp/empty", full);
        story.expect("df /", " 0 100% /");
        story.expect("mv /tmp/a /tmp/longer; cat /tmp/longer", "^small\n0$");
        story.expect(tryMiB, full, std::string(cluster::machinePrefix) + "worker-1");
        for (const char* pod : {"w-0", "w-1", "w-2"}) story.expect("rm /v/fill", "^0$", pod);
        story.expect(tryMiB, "\n0$");

        story.history().seek(filled);
        story.expect(tryMiB, full);
        story.apply(pods(1, fill));
        story.run(sim::seconds(20));
        story.expect(tryMiB, "\n0$");
    }

    void aSavePointKeepsTheDisksFull() {
        tests::Street story(pods(6, std::string("test -e /v/fill || ") + fill));
        const auto saved = document::savePointIn(document::textOf(story.history().savePoint(0)));
        QVERIFY(saved);
        cluster::World world(saved->state, {}, 1);
        cluster::BlindObserver blind;
        while (world.step(saved->state.at + sim::seconds(30), blind)) {
        }
        QCOMPARE(world.containerBudget().files, shell::limits::clusterFileBytes);
    }

    void emptyFilesCount() {
        tests::Street story(pods(1, "cd /v; touch $(seq 1000)"));
        const std::int64_t before = budgetOf(story).files;
        story.expect("rm /v/*", "^0$", "w-0");
        QVERIFY(before - budgetOf(story).files > 900 * shell::limits::bytesPerFile);
    }

    void filesOfConfigMapsDoNotCount() {
        tests::Street story("{apiVersion: v1, kind: ConfigMap, metadata: {name: big}, data: {a: " +
                            std::string(50'000, 'x') + "}}\n---\n" +
                            pods(2, "true", "configMap: {name: big}"));
        for (const char* pod : {"w-0", "w-1"}) {
            story.expect("wc -c < /v/a", "^50000\n0$", pod);
            shell::Budget its;
            cluster::findPod(story.world(), "default", pod).sandbox->addTo(its);
            QCOMPARE(its.files, 0);
        }
    }

    void fullLogsRotateEarlier() {
        tests::Street story(pods(6, "until test -e /go; do sleep 1; done; seq 30000"));
        for (const char* pod : {"w-0", "w-1", "w-2", "w-3", "w-4"})
            story.start("dd if=/dev/zero bs=1M count=19", pod);
        story.expect("dd if=/dev/zero bs=1k count=100", full);
        story.expect("touch /go; sleep 3", "^0$", "w-5");
        const std::string log =
            cluster::findPod(story.world(), "default", "w-5").sandbox->session("c")->output.text();
        QVERIFY(log.ends_with("\n30000\n"));
        QVERIFY(log.size() < shell::limits::logBytes / 4);
    }

    void programsThatHoldTooMuchAreKilled_data() {
        QTest::addColumn<QString>("script");
        QTest::newRow("variables") << "a=x; for i in $(seq 20); do a=$a$a; done; for i in $(seq "
                                      "12); do (b=$a; sleep 1d; true) & done";
        QTest::newRow("tools") << "(dd if=/dev/zero bs=1M count=11; sleep 1d) | tail -c 15000000";
    }
    void programsThatHoldTooMuchAreKilled() {
        QFETCH(QString, script);
        tests::Street story(pods(13, script.toStdString()));
        int killed = 0;
        for (int i = 0; i < 13; ++i) {
            const auto pod = cluster::findPod(story.world(), "default", "w-" + std::to_string(i));
            killed += pod.record->find("c")->last.reason == node::ExitReason::OomKilled;
        }
        QVERIFY(killed > 0 && killed < 13);
        QVERIFY(budgetOf(story).memory <= shell::limits::clusterMemoryBytes);
        story.expect("echo alive", "^alive\n0$");
    }

    void largeMessagesHaveARate() {
        tests::Street story(pods(5, "dd if=/dev/zero of=/v/f bs=1M count=8; httpd -h /v"));
        const std::string get = "wget -qO /dev/null localhost/f";
        const std::string twice = get + " & " + get;
        for (const char* pod : {"w-0", "w-1", "w-2", "w-3"}) story.start(twice, pod);
        story.expect(get, "\n1$", "w-4");
        story.run(sim::minutes(2));
        story.expect(get, "^0$", "w-4");
    }

    void theHistoryCountsRewrittenFiles() {
        const auto memoryWith = [](const std::string& loop) {
            tests::Street story(pods(4, loop + "; do " + tryMiB + "; sleep 20; done"));
            story.run(sim::minutes(3));
            return story.history().memoryUsed();
        };
        QVERIFY(memoryWith("while true") > memoryWith("for i in 1") + (20 << 20));
    }
};

MAQUETA_TEST(BudgetTest)
#include "budget_test.moc"
