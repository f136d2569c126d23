// A pod gets other requests and limits while it runs.
#include "api/codec/codec.h"
#include "api/view/cluster_view.h"
#include "stories/pods/street.h"
#include "story/conclusion.h"
#include "story/teller.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;

class ResizeTest : public QObject {
    Q_OBJECT

    // A worker has 4 CPUs.
    static std::string pod(const std::string& name, const std::string& cpu,
                           const std::string& more = "") {
        return "{apiVersion: v1, kind: Pod, metadata: {name: " + name +
               "}, spec: {nodeSelector: {kubernetes.io/hostname: worker-1}, containers: [{name: c, "
               "image: nginx, resources: {requests: {cpu: " +
               cpu + ", memory: 64Mi}, limits: {memory: 128Mi}}, " + more + "}]}}\n---\n";
    }
    static cluster::ResizePod toCpu(const char* name, const char* cpu) {
        return {.name = name, .container = {}, .cpu = cpu};
    }
    // The size that its status shows, its restarts, and why a resize waits.
    static std::string stateOf(const tests::Street& story, const char* name) {
        const auto& pod = api::objectAs<api::Pod>(
            *api::ClusterView(story.world().storeRoot()).get(api::Kind::Pod, "default", name));
        if (pod.nodeName.empty()) return "Pending";
        const base::Json status = api::encode(pod, 0)["status"]["containerStatuses"][0];
        const api::Condition* waits = api::findCondition(pod.status.conditions, "PodResizePending");
        return status["resources"]["requests"].value("cpu", "") + " " +
               status["restartCount"].dump() + (waits ? " " + waits->reason : "");
    }
    static std::string markOf(tests::Street& story, const char* name) {
        const cluster::Picture now = story.picture();
        return now.troubleOf(*now.pod("default", name)).word;
    }
    // Gives the titles of the story's steps, and its conclusion.
    static std::string after(tests::Street& story, const cluster::Intervention& act) {
        story.act(act);
        story.run(sim::seconds(10));
        story::Teller teller;
        for (const cluster::Beat& beat : story.beats()) teller.see(beat);
        std::string told;
        for (const auto& step : teller.story()->steps) told += step->title.text() + ". ";
        const story::Conclusion end = story::conclusionOf(*teller.story(), story.picture());
        return told + end.says.text() + ' ' + end.why.text();
    }

private Q_SLOTS:
    void aWaitingPodGetsTheRoomOnlyAfterTheShrink() {
        tests::Street story(pod("big", "3") + pod("next", "2"), {34});
        QCOMPARE(stateOf(story, "next"), "Pending");
        story.act(toCpu("big", "500m"));
        story.run(sim::seconds(30));
        QCOMPARE(stateOf(story, "next"), "2 0");
    }

    void theContainerRunsOn() {
        tests::Street story(pod("web", "100m"), {33});
        QCOMPARE(after(story, toCpu("web", "2")),
                 "You resize a pod. The kubelet resizes it. The web pod has the size that you "
                 "asked for. It requests 2 CPU and 64Mi of memory.");
        QCOMPARE(stateOf(story, "web"), "2 0");
    }

    void aPolicyMayAskForARestart() {
        tests::Street story(
            pod("web", "100m",
                "resizePolicy: [{resourceName: memory, restartPolicy: RestartContainer}]"),
            {36});
        after(story, toCpu("web", "1"));
        QCOMPARE(stateOf(story, "web"), "1 0");
        QVERIFY(base::contains(
            after(story, cluster::ResizePod{.name = "web", .container = "c", .memory = "100Mi"}),
            "A container restarts"));
        story.run(sim::minutes(2));
        QCOMPARE(stateOf(story, "web"), "1 1");
    }

    void itWaitsForRoomThatNoOtherPodGets() {
        tests::Street story(pod("web", "1") + pod("big", "2"), {34});
        QVERIFY(after(story, toCpu("web", "3"))
                    .starts_with("You resize a pod. The resize has to wait. The pod keeps "
                                 "its old size."));
        story.apply(pod("late", "500m"));
        QCOMPARE(stateOf(story, "web"), "1 0 Deferred");
        QCOMPARE(stateOf(story, "late"), "Pending");
        QCOMPARE(markOf(story, "web"), "ResizeDeferred");
        after(story, toCpu("big", "100m"));
        QCOMPARE(markOf(story, "web"), "");
        QCOMPARE(stateOf(story, "web"), "3 0");
        QCOMPARE(stateOf(story, "late"), "500m 0");
    }

    void aStoryThatHasWaitedEndsByNamingItsPod() {
        tests::Street story(pod("web", "1") + pod("big", "2"), {34});
        after(story, toCpu("web", "3"));
        const std::string told = after(story, toCpu("big", "100m"));
        QVERIFY2(base::contains(told, "web pod has the size that you asked for. It requests 3 CPU"),
                 told.c_str());
    }

    void aKubeletThatStartsAgainGivesNoRoomThatIsTaken() {
        tests::Street story(pod("web", "1") + pod("big", "2"), {34});
        after(story, toCpu("web", "3"));
        after(story, cluster::PowerOff{"worker-1"});
        after(story, cluster::PowerOn{"worker-1"});
        story.run(sim::seconds(60));
        QCOMPARE(stateOf(story, "web"), "1 1 Deferred");
        QVERIFY(story.picture().pod("default", "big")->running);
    }

    void aResizeThatTheKubeletHasMissedTakesNoRoomEither() {
        tests::Street story(pod("web", "1") + pod("worker", "2"), {34});
        after(story, cluster::PowerOff{"worker-1"});
        QVERIFY(base::contains(after(story, toCpu("web", "3")), "No kubelet has changed"));
        after(story, cluster::PowerOn{"worker-1"});
        story.run(sim::seconds(60));
        QCOMPARE(stateOf(story, "web"), "1 1 Deferred");
        QCOMPARE(stateOf(story, "worker"), "2 1");
    }

    void aContainerWithoutRequestsWaitsForItsFirstLikeAnyOther() {
        const std::string second = "}, {name: d, image: busybox, command: [sleep, '9999']";
        tests::Street story(pod("web", "1", second) + pod("worker", "2"), {34});
        after(story, cluster::PowerOff{"worker-1"});
        after(story, cluster::ResizePod{.name = "web", .container = "d", .cpu = "2"});
        after(story, cluster::PowerOn{"worker-1"});
        story.run(sim::seconds(60));
        QCOMPARE(stateOf(story, "web"), "1 1 Deferred");
        QCOMPARE(stateOf(story, "worker"), "2 1");
    }

    void aKubeletBehindACutResizesNothingUntilItIsRepaired() {
        tests::Street story(pod("web", "1"), {36});
        story.act(cluster::CutNetwork{{"worker-1"}, {"load-balancer", "control-plane-1"}});
        QVERIFY(base::contains(after(story, toCpu("web", "2")), "No kubelet has changed"));
        QVERIFY(base::contains(after(story, toCpu("web", "2")), "has not got it"));
        story.act(cluster::HealNetwork{});
        story.run(sim::seconds(90));
        QVERIFY(base::contains(after(story, toCpu("web", "2")), "has that size already"));
    }

    void theEndIsGoodOnlyIfThePodIsWell() {
        tests::Street story(pod("web", "1") + pod("big", "2") + pod("huge", "9"), {34});
        const auto ends = [&](const cluster::ResizePod& resize, const char* words) {
            const std::string told = after(story, resize);
            QVERIFY2(base::contains(told, words), told.c_str());
        };
        ends(toCpu("web", "3"), "keeps its old size");
        ends(toCpu("web", "3"), "has not got it");
        ends(toCpu("web", "1"), "web pod has the size that you asked for. It requests 1 CPU");
        ends(toCpu("huge", "8"), "huge pod has its new size, but ");
        ends(toCpu("huge", "100m"),
             "huge pod has the size that you asked for. It requests 100m CPU");
    }

    void aResizeThatWaitsHidesNoOtherProblem() {
        tests::Street story(
            "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 2, "
            "selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: "
            "{nodeSelector: {kubernetes.io/hostname: worker-1}, containers: [{name: c, image: "
            "nginx, resources: {requests: {cpu: 1500m}}}]}}}}",
            {34});
        after(story, toCpu("db-0", "3"));
        const std::string scaled =
            after(story, cluster::ScaleObject{"StatefulSet", "default", "db", 3});
        QVERIFY2(base::contains(scaled, "You asked for 3"), scaled.c_str());
        // The pod that leaves makes room, but the newer change is what the person is after.
        const std::string shrunk =
            after(story, cluster::ScaleObject{"StatefulSet", "default", "db", 1});
        QVERIFY2(!base::contains(shrunk, "size"), shrunk.c_str());
    }

    void theDownwardApiFollowsInFilesOnly() {
        tests::Street story(
            "{apiVersion: v1, kind: Pod, metadata: {name: tool}, spec: {containers: [{name: c, "
            "image: busybox, command: [sleep, '9999'], resources: {requests: {cpu: 1}}, env: "
            "[{name: "
            "CPU, valueFrom: {resourceFieldRef: {resource: requests.cpu}}}], volumeMounts: [{name: "
            "v, mountPath: /v}]}], volumes: [{name: v, downwardAPI: {items: [{path: cpu, "
            "resourceFieldRef: {containerName: c, resource: requests.cpu}}]}}]}}",
            {34});
        after(story, toCpu("tool", "2"));
        story.expect("echo $CPU $(cat /v/cpu)", "1 2\n0");
    }

    void aSizeThatNeverFitsTakesNoRoom() {
        tests::Street story(pod("web", "1"), {35});
        QVERIFY(base::contains(after(story, toCpu("web", "50")), "The new size never fits"));
        story.act(cluster::CrashProcess{"worker-1", cluster::ProcessKind::Kubelet});
        story.run(sim::seconds(30));
        story.apply(pod("late", "2"));
        story.run(sim::seconds(10));
        QCOMPARE(stateOf(story, "web"), "1 0 Infeasible");
        QCOMPARE(stateOf(story, "late"), "2 0");
        after(story, toCpu("web", "1"));
        QCOMPARE(stateOf(story, "web"), "1 0");
    }

    void aHigherLimitSavesAContainer() {
        tests::Street story(pod("web", "100m"), {36});
        after(story, cluster::ResizePod{.name = "web", .container = {}, .memoryLimit = "1Gi"});
        after(story, cluster::SetUsage{"default", "web", "", 0, 500 << 20});
        QVERIFY(base::contains(
            after(story,
                  cluster::ResizePod{.name = "web", .container = {}, .memoryLimit = "200Mi"}),
            "The limit is below the use"));
        QCOMPARE(markOf(story, "web"), "ResizeError");
        QCOMPARE(stateOf(story, "web"), "100m 0");
    }

    void theApiServerRefusesSome() {
        const std::string quota = "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, "
                                  "spec: {hard: {requests.cpu: 2}}}";
        for (const auto& [minor, act, why] :
             std::vector<std::tuple<int, cluster::ResizePod, std::string>>{
                 {32, toCpu("web", "1"), "--kubernetes-version 1.33"},
                 {33,
                  {.name = "web", .container = {}, .memoryLimit = "100Mi"},
                  "cannot be decreased"},
                 {34,
                  {"default", "web", "", "1", "128Mi", "1", "128Mi"},
                  "QOS Class may not change"},
                 {34, toCpu("web", "3"), "exceeded quota"},
                 {36, toCpu("web", "50"), "enough allocatable resources: cpu"}}) {
            tests::Street story(pod("web", "100m") + quota, {minor});
            const std::string told = after(story, act);
            QVERIFY2(base::contains(told, why), told.c_str());
        }
    }
};

MAQUETA_TEST(ResizeTest)
#include "resize_test.moc"
