// What is concluded after certain actions, in the words that a class reads.
#include "stories/demonstration.h"
#include "test_program.h"

#include <QRegularExpression>

using namespace maqueta;

class ConclusionsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    // kubeadm starts both pods of CoreDNS on one control plane.
    void theLossOfCoreDnsIsToldUntilItRunsElsewhere() {
        conclusions::Demonstration told(3, 2);
        const cluster::Picture before = told.picture();
        const auto host = std::ranges::find(before.machines, 2, &cluster::MachinePicture::dnsPods);
        QVERIFY(host != before.machines.end());

        const QString said = told.after(cluster::PowerOff{host->spec.name}, 120);
        QVERIFY(said.startsWith("No name resolves: CoreDNS was on control-plane-"));
        QVERIFY(told.firstStep().endsWith("CoreDNS ran there."));
        QCOMPARE(told.outcomeAfter({}), story::Outcome::Open);
        QCOMPARE(told.outcomeAfter(sim::minutes(5)), story::Outcome::Met);
        QVERIFY(told.said().contains("CoreDNS ran there. It answers elsewhere now."));
        QVERIFY(!told.said().contains("No pod stopped"));
    }

    void noTimerIsNamedWhileEvictionsAreHeldBack() {
        conclusions::Demonstration told(1, 8);
        told.apply(tests::Story::deployment("web", 8, "500m", "64Mi"));
        // Three of the four workers of zone a.
        QVERIFY(told.after(cluster::CutNetwork{{"worker-1", "worker-3", "worker-5"},
                                               {"load-balancer", "control-plane-1"}},
                           900)
                    .contains("too many nodes are silent."));
    }

    void aPodWithALocalVolumeIsHelpedOnlyByItsNode() {
        conclusions::Demonstration told(1, 1);
        base::Json set = tests::Story::deployment("kv", 1, "100m", "64Mi");
        set["kind"] = "StatefulSet";
        set["spec"]["serviceName"] = "kv";
        set["spec"]["volumeClaimTemplates"] = base::Json::parse(R"([{"metadata": {"name": "d"},
            "spec": {"accessModes": ["ReadWriteOnce"],
                     "resources": {"requests": {"storage": "1Gi"}}}}])");
        told.apply(set);
        QVERIFY(told.after(cluster::Drain{"worker-1", 60}, 90).endsWith("Uncordon that node."));
        const QString added =
            told.after(cluster::AddMachine{told.picture().another(cluster::Role::Worker)}, 90);
        QVERIFY(added.contains("does not help") && added.endsWith("Uncordon that node."));
    }

    void aPodIsNotDeletedForItsTemplateWhileItsNodeIsAway() {
        conclusions::Demonstration told(1, 1);
        base::Json db = tests::Story::deployment("db", 2, "100m", "64Mi");
        db["kind"] = "StatefulSet";
        told.apply(db, 60);
        told.after(cluster::Cordon{"worker-1"}, 1);
        told.after(cluster::DeleteObject{"Pod", "default", "db-0", {}}, 60);
        QVERIFY(told.after(cluster::SetImage{"StatefulSet", "default", "db", "", "nginx:1.28"}, 60)
                    .contains("Uncordon a worker"));
    }

    void aSplitWithoutAMajorityAsksForTheNetwork() {
        conclusions::Demonstration told(3, 1);
        told.after(cluster::PowerOff{"control-plane-3"}, 60);
        QVERIFY(told.after(cluster::CutNetwork{{"control-plane-1"}, {"control-plane-2"}}, 60)
                    .startsWith("No side of the split has a majority"));
    }

    void aRepairIsOverWhenTheEvictedPodsHaveStopped() {
        conclusions::Demonstration told(1, 2);
        told.apply(tests::Story::deployment("web", 4, "100m", "64Mi"));
        told.after(cluster::PullCable{"worker-2"}, 500);
        told.after(cluster::HealEverything{}, 0);
        int looks = 0;
        while (told.outcomeAfter(sim::milliseconds(50)) != story::Outcome::Met)
            QVERIFY(++looks < 4000);
        const cluster::Picture end = told.picture();
        QCOMPARE(std::count_if(end.pods.begin(), end.pods.end(),
                               [](const auto& pod) { return pod.running; }),
                 4);
    }

    void aWorkloadDoesNotTakeTheCaptionFromANewerAction() {
        conclusions::Demonstration told(3, 2);
        told.apply(tests::Story::deployment("web", 1, "100m", "64Mi"), 0);
        QVERIFY(told.after(cluster::AddMachine{told.picture().another(cluster::Role::Worker)}, 90)
                    .startsWith("worker-3"));
    }

    void aSplitThatSparesEtcdNamesNoSide() {
        conclusions::Demonstration told(3, 2);
        const cluster::CutNetwork cut{{"load-balancer"}, {"control-plane-2", "control-plane-3"}};
        QVERIFY(told.after(cut, 180).startsWith("No name resolves: CoreDNS was on control-plane-"));
        QCOMPARE(told.outcomeAfter(sim::minutes(5)), story::Outcome::Met);
        QVERIFY(told.said().contains(
            QRegularExpression("^The control plane goes on .* made 2 nodes NotReady")));
    }

    // The worker has room for one more pod than the Deployment needs, and the update wants two.
    void anUpdateThatAwaitsMinReadySecondsIsNotStuck() {
        conclusions::Demonstration told(1, 1);
        base::Json web = tests::Story::deployment("web", 3, "900m", "64Mi");
        web["spec"]["minReadySeconds"] = 40;
        web["spec"]["strategy"]["rollingUpdate"] = {{"maxSurge", 2}, {"maxUnavailable", 0}};
        told.apply(web, 60);

        told.after(cluster::SetImage{.name = "web", .container = {}, .image = "web:v2"}, 25);
        QCOMPARE(told.outcomeAfter({}), story::Outcome::Open);
        QCOMPARE(told.outcomeAfter(sim::minutes(5)), story::Outcome::Met);
    }

    void aStoppedKubeletIsNeitherAwaitedNorBlamedOnACut() {
        conclusions::Demonstration told(1, 3);
        told.after(cluster::CrashProcess{"worker-1", cluster::ProcessKind::Kubelet, true}, 20);
        QVERIFY(told.after(cluster::CutNetwork{{"worker-1", "worker-2"}, {"load-balancer"}}, 180)
                    .contains("made 1 node NotReady"));
        told.after(cluster::HealNetwork{}, 90);
        QCOMPARE(told.outcomeAfter(sim::seconds(30)), story::Outcome::Partly);
    }

    void withoutALoadBalancerKubectlNeedsTheFirstControlPlane() {
        cluster::Topology direct = cluster::makeTopology(3, 1);
        std::erase_if(direct.machines, [](const cluster::MachineSpec& machine) {
            return machine.role == cluster::Role::LoadBalancer;
        });
        conclusions::Demonstration told(direct);
        const cluster::CutNetwork cut{{"control-plane-1"}, {"control-plane-2", "control-plane-3"}};
        QVERIFY(told.after(cut, 150).contains("your kubectl is cut off"));
    }

    void nobodyWaitsForANodeThatIsStillBehindACut() {
        conclusions::Demonstration told(1, 2);
        told.after(cluster::CutNetwork{{"worker-1"}, {"load-balancer"}}, 2);
        told.after(cluster::PullCable{"worker-1"}, 90);
        told.after(cluster::PlugCable{"worker-1"}, 30);
        QCOMPARE(told.outcomeAfter(sim::seconds(30)), story::Outcome::Partly);
    }

    void aSplitNamesTheSideThatGoesOn() {
        conclusions::Demonstration told(3, 2);
        QVERIFY(told.after(cluster::CutNetwork{{"control-plane-1"},
                                               {"control-plane-2", "control-plane-3"}},
                           90)
                    .contains(QRegularExpression("^The side of control-plane-[23] goes on")));
        told.after(cluster::HealEverything{}, 60);
        told.apply(tests::Story::deployment("web", 2, "100m", "64Mi"));
        const cluster::CutNetwork withWorker{
            {"control-plane-1", "worker-1"},
            {"control-plane-2", "control-plane-3", "load-balancer", "worker-2"}};
        QVERIFY(told.after(withWorker, 500)
                    .contains(QRegularExpression("^The side of .* 1 pod was replaced")));
    }

    void aTaintIsNamedAndSoIsItsRemoval() {
        conclusions::Demonstration told(1, 1);
        told.apply(tests::Story::deployment("web", 2, "100m", "64Mi"));
        const auto taint = [&](const char* effect) {
            base::Json node = base::Json::parse(R"({"apiVersion": "v1", "kind": "Node",
                "metadata": {"name": "worker-1"},
                "spec": {"taints": [{"key": "a", "value": "b"}]}})");
            node["spec"]["taints"][0]["effect"] = effect;
            return told.after(cluster::ApplyObjects{{node}, "node"}, 90);
        };
        QVERIFY(taint("NoSchedule").endsWith("No pod has been evicted."));
        const QString evicted = taint("NoExecute");
        QVERIFY(evicted.contains("a=b:NoExecute") && evicted.contains("Remove the taint"));
    }

    void aLabelIsTheCauseOfWhatItLetsRun() {
        for (const std::string kind : {"DaemonSet", "Deployment"}) {
            conclusions::Demonstration told(1, 2);
            base::Json agent = tests::Story::deployment("agent", 1, "100m", "64Mi");
            agent["kind"] = kind;
            agent["spec"].erase("replicas");
            agent["spec"]["template"]["spec"]["nodeSelector"]["disk"] = "ssd";
            told.apply(agent);
            const base::Json node = base::Json::parse(R"({"apiVersion": "v1", "kind": "Node",
                "metadata": {"name": "worker-2", "labels": {"disk": "ssd"}}})");
            const QString said = told.after(cluster::ApplyObjects{{node}, "node"}, 60);
            QVERIFY(said.startsWith("The record of worker-2 is changed."));
            QVERIFY(said.contains(kind == "DaemonSet" ? "agent has got 1 pod"
                                                      : "waited has a node now"));
        }
    }

    void aSplitThatCutsOffTheLoadBalancerIsNamed() {
        conclusions::Demonstration told(3, 1);
        QVERIFY(told.after(cluster::CutNetwork{{"control-plane-1", "load-balancer"},
                                               {"control-plane-2", "control-plane-3"}},
                           90)
                    .startsWith("The load balancer reaches no working API server."));
    }

    void aWrongPortIsNoSuccessWhileVisitsFail() {
        conclusions::Demonstration told(1, 1);
        base::Json web = tests::Story::deployment("web", 2, "100m", "64Mi");
        web["spec"]["template"]["spec"]["containers"][0]["ports"][0]["containerPort"] = 80;
        told.apply(web);
        base::Json service = base::Json::parse(R"({"apiVersion": "v1", "kind": "Service",
            "metadata": {"name": "web"},
            "spec": {"selector": {"app": "web"}, "ports": [{"port": 80, "targetPort": 80}]}})");
        told.apply(service);
        QVERIFY(told.after(cluster::SetVisitors{.to = "service/default/web", .perSecond = 10}, 30)
                    .startsWith("All visitors"));
        service["spec"]["ports"][0]["targetPort"] = 8081;
        told.after(cluster::ApplyObjects{{service}, "web"}, 0);
        for (int i = 0; i < 100; ++i)
            QVERIFY(told.outcomeAfter(sim::milliseconds(100)) != story::Outcome::Met);
        service["metadata"]["labels"]["again"] = "yes";
        const QString said = told.after(cluster::ApplyObjects{{service}, "web"}, 30);
        QVERIFY(said.contains("targetPort") && said.endsWith("where nothing listens."));
        service["spec"]["ports"][0]["targetPort"] = 80;
        QVERIFY(told.after(cluster::ApplyObjects{{service}, "web"}, 30)
                    .endsWith("All visitors get an answer."));
        QVERIFY(told.after(cluster::ScaleObject{"Deployment", "default", "web", 0}, 60)
                    .endsWith("the Service web has no pod for them."));
    }

    void aWriteThatChangesNothingIsNotTold() {
        conclusions::Demonstration told(1, 1);
        const base::Json web = tests::Story::deployment("web", 2, "100m", "64Mi");
        told.apply(web);
        QVERIFY(told.after(cluster::ScaleObject{"Deployment", "default", "web", 2}, 5)
                    .startsWith("Deployment web was already as you ask."));
        const base::Json api = tests::Story::deployment("api", 1, "100m", "64Mi");
        QVERIFY(told.after(cluster::ApplyObjects{{web, api}, "both"}, 30).startsWith("api runs 1"));
    }

    void aDeploymentPutsItsReplicaSetBack() {
        conclusions::Demonstration told(1, 1);
        told.apply(tests::Story::deployment("web", 2, "100m", "64Mi"));
        const std::string pod = told.picture().pods[0].name, set = pod.substr(0, pod.rfind('-'));
        const QString back = "web runs 2 of 2 pods. The Deployment decides";
        QVERIFY(told.after(cluster::DeleteObject{"ReplicaSet", "default", set, {}}, 60)
                    .startsWith(back));
        QVERIFY(
            told.after(cluster::ScaleObject{"ReplicaSet", "default", set, 5}, 60).startsWith(back));
    }

    void aDeletionIsOverWhenTheRecordHasLeft() {
        conclusions::Demonstration told(1, 1);
        told.apply(base::Json::parse(R"({"apiVersion": "v1", "kind": "Namespace",
            "metadata": {"name": "team"}})"));
        QVERIFY(told.after(cluster::DeleteObject{"Namespace", "", "team", {}}, 60)
                    .startsWith("Namespace team is deleted."));
        told.apply(base::Json::parse(R"({"apiVersion": "v1", "kind": "ConfigMap",
            "metadata": {"name": "held", "finalizers": ["example.com/hold"]}})"));
        QVERIFY(told.after(cluster::DeleteObject{"ConfigMap", "default", "held", {}}, 60)
                    .contains("finalizer"));
    }

    void rightCountsAreNoSuccessWhileAnotherPodIsStuck() {
        conclusions::Demonstration told(1, 2);
        base::Json db = tests::Story::deployment("db", 2, "100m", "64Mi");
        db["kind"] = "StatefulSet";
        told.apply(db, 60);
        for (const char* node : {"worker-1", "worker-2"}) told.after(cluster::Cordon{node}, 1);
        told.after(cluster::DeleteObject{"Pod", "default", "db-0", {}}, 60);
        QVERIFY(told.after(cluster::ScaleObject{"StatefulSet", "default", "db", 1}, 60)
                    .startsWith("db removes no pod while db-0 is not Ready."));
    }

    void anUpdateOnDeleteDoesNotWaitForEver() {
        conclusions::Demonstration told(1, 2);
        base::Json db = tests::Story::deployment("db", 2, "100m", "64Mi");
        db["kind"] = "StatefulSet";
        db["spec"]["updateStrategy"]["type"] = "OnDelete";
        told.apply(db, 60);
        QVERIFY(told.after(cluster::SetImage{"StatefulSet", "default", "db", "", "nginx:1.28"}, 60)
                    .startsWith("db keeps 2 old pods."));
    }

    void aPreemptionIsTold() {
        conclusions::Demonstration told(1, 1);
        told.apply(tests::Story::deployment("web", 3, "1", "64Mi"));
        told.apply(base::Json::parse(R"({"apiVersion": "scheduling.k8s.io/v1",
            "kind": "PriorityClass", "metadata": {"name": "high"}, "value": 1000})"));
        base::Json urgent = tests::Story::deployment("urgent", 1, "1500m", "64Mi");
        urgent["spec"]["template"]["spec"]["priorityClassName"] = "high";
        QVERIFY(told.after(cluster::ApplyObjects{{urgent}, "urgent"}, 90)
                    .contains("1 pod of lower priority"));
    }

    void aDrainWaitsForASilentNode() {
        conclusions::Demonstration told(1, 2);
        told.apply(tests::Story::deployment("web", 2, "100m", "64Mi"));
        told.after(cluster::PullCable{"worker-2"}, 90);
        QVERIFY(told.after(cluster::Drain{"worker-2"}, 60).contains("still terminating"));
    }

    void aSecondRestoreHasNothingToUndo() {
        conclusions::Demonstration told(1, 1);
        told.apply(tests::Story::deployment("web", 2, "100m", "64Mi"));
        told.after(cluster::SaveSnapshot{}, 5);
        told.after(cluster::ScaleObject{"Deployment", "default", "web", 5}, 30);
        QVERIFY(told.after(cluster::RestoreSnapshot{1}, 120).contains("not 5"));
        QVERIFY(!told.after(cluster::RestoreSnapshot{1}, 120).contains("not 5"));
    }

    void morePodsWithAnotherImageAreAnUpdate() {
        conclusions::Demonstration told(1, 2);
        told.apply(tests::Story::deployment("web", 2, "100m", "64Mi"));
        base::Json web = tests::Story::deployment("web", 4, "100m", "64Mi");
        web["spec"]["template"]["spec"]["containers"][0]["image"] = "nginx:1.28";
        QVERIFY(told.after(cluster::ApplyObjects{{web}, "web"}, 90)
                    .startsWith("web is updated: 4 pods run nginx:1.28."));
    }

    void aNodeWithoutAReplicaSetStillTellsAnEviction() {
        conclusions::Demonstration told(1, 2);
        base::Json db = tests::Story::deployment("db", 2, "100m", "64Mi");
        db["kind"] = "StatefulSet";
        told.apply(db, 60);
        QVERIFY(told.after(cluster::PowerOff{"worker-1"}, 500).contains("only when worker-1"));
        QCOMPARE(told.steps(), 4U);
    }

    void aLabelOfKubectlIsNamed() {
        conclusions::Demonstration told(1, 1);
        const auto label = [&](const base::Json& value) {
            cluster::ClientRequest patch;
            patch.method = "PATCH";
            patch.path = "/api/v1/nodes/worker-1";
            patch.contentType = "application/merge-patch+json";
            base::Json body;
            body["metadata"]["labels"]["disk"] = value;
            patch.body = std::make_shared<const base::Json>(body);
            return told.after(patch, 10);
        };
        QVERIFY(label("ssd").startsWith("worker-1 has the label disk=ssd."));
        QVERIFY(label(nullptr).startsWith("worker-1 no longer has the label disk."));
    }

    void newVisitorsAvoidANodeThatIsLongGone() {
        conclusions::Demonstration told(1, 2);
        told.apply(tests::Story::deployment("web", 2, "100m", "64Mi"));
        told.apply(base::Json::parse(R"({"apiVersion": "v1", "kind": "Service",
            "metadata": {"name": "web"},
            "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}})"));
        told.after(cluster::PowerOff{"worker-2"}, 90);
        QVERIFY(told.after(cluster::SetVisitors{.to = "service/default/web", .perSecond = 10}, 30)
                    .endsWith("Visitors lost nothing."));
    }

    void aContainerThatLacksMemoryIsNotSentToItsLogs() {
        conclusions::Demonstration told(1, 1);
        base::Json web = tests::Story::deployment("web", 1, "100m", "50Mi");
        web["spec"]["template"]["spec"]["containers"][0].update(base::Json::parse(R"({
            "image": "polinux/stress", "resources": {"limits": {"memory": "50Mi"}},
            "command": ["stress", "--vm", "1", "--vm-bytes", "82M", "--vm-hang", "0"]})"));
        QVERIFY(told.after(cluster::ApplyObjects{{web}, "web"}, 90).endsWith("more memory."));
        QVERIFY(told.after(cluster::ScaleObject{"Deployment", "default", "web", 0}, 60)
                    .startsWith("web asks for no pod, and runs none."));
    }

    void aMissingConfigMapLetsItsPodsStart() {
        conclusions::Demonstration told(1, 1);
        base::Json web = tests::Story::deployment("web", 2, "100m", "64Mi");
        web["spec"]["template"]["spec"]["containers"][0]["envFrom"][0]["configMapRef"]["name"] =
            "cfg";
        const base::Json first = tests::Story::deployment("first", 1, "100m", "64Mi");
        QVERIFY(told.after(cluster::ApplyObjects{{first, web}, "both"}, 60)
                    .endsWith("Create it, or correct its name."));
        const base::Json config = base::Json::parse(R"({"apiVersion": "v1", "kind": "ConfigMap",
            "metadata": {"name": "cfg"}})");
        QVERIFY(told.after(cluster::ApplyObjects{{config}, "cfg"}, 60)
                    .endsWith("can start now. Every workload runs."));
    }

    void anUpdateThatWaitsForItsOwnPodsIsNotStuck() {
        conclusions::Demonstration told(1, 4);
        base::Json web = tests::Story::deployment("web", 4, "100m", "64Mi");
        web["spec"]["template"]["spec"]["affinity"] = base::Json::parse(R"({"podAntiAffinity": {
            "requiredDuringSchedulingIgnoredDuringExecution": [{
                "topologyKey": "kubernetes.io/hostname",
                "labelSelector": {"matchLabels": {"app": "web"}}}]}})");
        told.apply(web);
        told.after(cluster::SetImage{"Deployment", "default", "web", "", "nginx:1.28"}, 0);
        int wrong = 0;
        story::Outcome outcome = story::Outcome::Open;
        for (int i = 0; i < 15000 && outcome != story::Outcome::Met; ++i) {
            outcome = told.outcomeAfter(sim::milliseconds(10));
            wrong += outcome > story::Outcome::Met;
        }
        QCOMPARE(outcome, story::Outcome::Met);
        QCOMPARE(wrong, 0);
    }

    void aWorkerThatIsLostWithoutQuorumIsNamed() {
        conclusions::Demonstration told(1, 1);
        told.apply(tests::Story::deployment("web", 2, "100m", "64Mi"));
        told.after(cluster::PowerOff{"control-plane-1"}, 30);
        QVERIFY(told.after(cluster::PowerOff{"worker-1"}, 30).contains("2 pods stopped"));
    }

    void aRequestThatWaitedForARepairGetsTheConclusion() {
        conclusions::Demonstration told(3, 2);
        told.apply(tests::Story::deployment("web", 2, "100m", "64Mi"));
        told.after(cluster::PullCable{"control-plane-1"}, 0);
        told.after(cluster::PullCable{"control-plane-2"}, 3);
        told.after(cluster::ScaleObject{"Deployment", "default", "web", 6}, 1);
        QVERIFY(told.after(cluster::HealEverything{}, 90).startsWith("web runs 6 of 6"));
    }

    void anUpdateThatWaitsForASilentNodeIsStuck() {
        for (const std::string kind : {"DaemonSet", "Deployment"}) {
            conclusions::Demonstration told(1, 3);
            base::Json agent = tests::Story::deployment("agent", 3, "100m", "64Mi");
            agent["kind"] = kind;
            agent["spec"].erase("replicas");
            if (kind == "Deployment")
                agent["spec"].update({{"replicas", 3}, {"strategy", {{"type", "Recreate"}}}});
            told.apply(agent);
            told.after(cluster::PowerOff{"worker-2"}, 90);
            QVERIFY(told.after(cluster::SetImage{kind, "default", "agent", "", "nginx:1.28"}, 120)
                        .contains("It waits for worker-2"));
        }
    }

    void aForcedDeletionWaitsForNobody() {
        conclusions::Demonstration told(1, 1);
        told.apply(tests::Story::deployment("web", 1, "100m", "64Mi"));
        told.after(cluster::DeleteObject{"Pod", "default", told.picture().pods[0].name, 0}, 30);
        QVERIFY(told.firstStep().contains("at once"));
    }

    void aRestoreNamesOnlyAChangeThatStillHeld() {
        conclusions::Demonstration told(1, 2);
        told.apply(tests::Story::deployment("web", 2, "100m", "64Mi"));
        told.after(cluster::SaveSnapshot{}, 5);
        const cluster::SetImage update{"Deployment", "default", "web", "", "nginx:1.28"};
        told.after(cluster::ScaleObject{"Deployment", "default", "web", 5}, 30);
        told.after(update, 60);
        told.after(cluster::UndoRollout{"default", "web"}, 60);
        QVERIFY(told.after(cluster::RestoreSnapshot{1}, 120).contains("2 pods again, not 5."));
        told.after(update, 60);
        QVERIFY(told.after(cluster::RestoreSnapshot{1}, 120)
                    .contains(QRegularExpression("web asks for \\S+ again")));
    }

    void aDaemonSetThatSuitsNoNodeIsNoSuccess() {
        conclusions::Demonstration told(1, 1);
        base::Json agent = tests::Story::deployment("agent", 1, "100m", "64Mi");
        agent["kind"] = "DaemonSet";
        agent["spec"].erase("replicas");
        agent["spec"]["template"]["spec"]["nodeSelector"]["disk"] = "ssd";
        QVERIFY(told.after(cluster::ApplyObjects{{agent}, "agent"}, 30).contains("runs nowhere"));
        told.after(
            cluster::CrashProcess{"control-plane-1", cluster::ProcessKind::ControllerManager, true},
            90);
        agent["metadata"]["name"] = "other";
        agent["spec"]["template"]["spec"].erase("nodeSelector");
        QVERIFY(told.after(cluster::ApplyObjects{{agent}, "other"}, 90)
                    .startsWith("No Controller Manager"));
    }

    void lostMessagesAreNoticedByTheMissingHeartbeats() {
        conclusions::Demonstration told(3, 2);
        told.after(
            cluster::InjectFault{
                {.kind = cluster::FaultKind::Loss, .machine = "load-balancer", .amount = 99}},
            0);
        for (int second = 0; second < 120; ++second)
            QVERIFY(told.outcomeAfter(sim::seconds(1)) != story::Outcome::Met);
        QCOMPARE(told.outcomeAfter(sim::seconds(1)), story::Outcome::Failed);
    }

    void aCutBetweenTwoWorkersCutsNeitherOff() {
        conclusions::Demonstration told(1, 2);
        told.after(cluster::CutNetwork{{"worker-1"}, {"worker-2"}}, 60);
        const cluster::Picture now = told.picture();
        for (const cluster::MachinePicture& machine : now.machines) QVERIFY(!machine.health.cutOff);
    }

    void namesakesAreCountedAndNamedApart() {
        conclusions::Demonstration told(1, 2);
        told.apply(tests::Story::deployment("web", 3, "100m", "64Mi"));
        base::Json set = tests::Story::deployment("set", 1, "100m", "64Mi");
        set["kind"] = "StatefulSet";
        set["metadata"]["name"] = "web";
        QVERIFY(told.after(cluster::ApplyObjects{{set}, "set"}, 60)
                    .startsWith("StatefulSet web runs 1 of 1 pod."));
    }
};

MAQUETA_TEST(ConclusionsTest)
#include "conclusions_test.moc"
