// The component that decides gives the reason, and caption and record tell the same one. No menu
// leads to these cases.
#include "diagram/workloads/owners.h"
#include "picture/words/workload_trouble.h"
#include "stories/demonstration.h"
#include "test_program.h"

using namespace maqueta;

namespace told_reasons_test {

using conclusions::Demonstration;

// `container` and `pod` are further members of a YAML flow mapping, each after a comma.
std::string workload(const std::string& name, const std::string& spec = "replicas: 2",
                     const std::string& container = {}, const std::string& pod = {},
                     const std::string& kind = "Deployment") {
    const std::string labels = "{app: " + name + '}';
    return "{apiVersion: apps/v1, kind: " + kind + ", metadata: {name: " + name + "}, spec: {" +
           spec + ", selector: {matchLabels: " + labels +
           "}, template: {metadata: {labels: " + labels +
           "}, spec: {containers: [{name: c, image: 'nginx:1.27'" + container + "}]" + pod +
           "}}}}\n---\n";
}

std::string service(const std::string& name, const std::string& spec) {
    return "{apiVersion: v1, kind: Service, metadata: {name: " + name + "}, spec: {" + spec +
           "}}\n---\n";
}

std::string autoscaler(std::initializer_list<const char*> resources) {
    std::string metrics;
    for (const std::string resource : resources)
        metrics += "{type: Resource, resource: {name: " + resource +
                   ", target: {type: Utilization, averageUtilization: 50}}}, ";
    return "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, "
           "spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, "
           "minReplicas: 2, maxReplicas: 5, metrics: [" +
           metrics + "]}}\n---\n";
}

cluster::SendRequest requestTo(const char* address) {
    return {.pod = {}, .workload = "client", .to = address};
}

cluster::SetUsage load(std::int64_t cpuMilli, std::int64_t mebibytes = 0) {
    return {"default", {}, {}, cpuMilli, mebibytes << 20, "web"};
}

std::string troubleOnRecord(const Demonstration& told, const std::string& name) {
    const cluster::Picture now = told.picture();
    for (const diagram::PodOwner& owner : diagram::ownersOf(now))
        if (owner.id.name == name) return owner.trouble(now).plain.text();
    return "no record";
}

const std::string requests = ", resources: {requests: {cpu: 200m, memory: 200Mi}}";
const std::string web80 = "selector: {app: web}, ports: [{port: 80}]";

} // namespace told_reasons_test

class ToldReasonsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aWrongTargetPortIsNamedWithTheRightOne() {
        using namespace told_reasons_test;
        Demonstration told(1, 2);
        told.applyYaml(workload("web"));

        const QString said = told.applyYaml(
            service("web", "selector: {app: web}, ports: [{port: 80, targetPort: 8080}]"));
        QCOMPARE(said, "Calls to the Service web fail: it leads to port 8080, where nothing "
                       "listens. Its pods listen "
                       "on 80. Correct its targetPort.");
        told.applyYaml(service("web", web80));
        QCOMPARE(told.outcomeAfter({}), story::Outcome::Met);
    }

    void aFailedRequestIsPastOnceItsCauseIsGone() {
        using namespace told_reasons_test;
        Demonstration told(1, 2);
        told.applyYaml(workload("client") + workload("web", "replicas: 0") + service("web", web80));
        told.after(cluster::ScaleObject{.name = "web", .replicas = 2}, 0);
        told.after(requestTo("http://web"), 0);
        QCOMPARE(told.rows().last(), "The request has failed");

        told.outcomeAfter(sim::seconds(60));
        QCOMPARE(told.rows().last(), "It failed then");
        QVERIFY(told.picture().request.empty());
    }

    void theResolverSaysWhyANameIsUnknown() {
        using namespace told_reasons_test;
        Demonstration host(1, 2);
        host.applyYaml(workload("web") + service("web", web80) +
                       workload("client", "replicas: 1", {}, ", hostNetwork: true"));
        QVERIFY(host.after(requestTo("http://web"), 30).contains("ClusterFirstWithHostNet"));

        Demonstration set(1, 2);
        set.applyYaml(workload("web", "replicas: 2, serviceName: other", {}, {}, "StatefulSet") +
                      service("web", web80 + ", clusterIP: None") + workload("client"));
        QVERIFY(set.after(requestTo("http://web-0.web"), 30).contains("its serviceName is web"));
    }

    void anOldPodThatHoldsTheRoomIsNamed() {
        using namespace told_reasons_test;
        Demonstration told(1, 1);
        told.applyYaml(workload("web", "replicas: 1", ", resources: {requests: {cpu: 2500m}}"));

        const cluster::SetImage update{.name = "web", .container = {}, .image = "nginx:1.28"};
        QVERIFY(told.after(update, 120).contains("Set maxUnavailable to 1"));
    }

    void anUpdateThatWaitsForMinReadySecondsIsNeverStuck() {
        using namespace told_reasons_test;
        Demonstration told(1, 4);
        told.applyYaml(workload("web", "replicas: 4, minReadySeconds: 60",
                                ", resources: {requests: {cpu: 2500m}}"),
                       150);

        told.after(cluster::SetImage{.name = "web", .container = {}, .image = "nginx:1.28"}, 1);
        for (int i = 0; i < 60; ++i) {
            const story::Outcome outcome = told.outcomeAfter(sim::seconds(10));
            QVERIFY(outcome == story::Outcome::Open || outcome == story::Outcome::Met);
        }
        QCOMPARE(told.outcomeAfter({}), story::Outcome::Met);
    }

    void aLivenessProbeStaysTheReasonWhenEventsAreThrottled() {
        using namespace told_reasons_test;
        Demonstration told(1, 1);
        told.applyYaml(
            workload("web", "replicas: 1",
                     ", livenessProbe: {httpGet: {path: /healthz, port: 80}, periodSeconds: 5}"),
            90);

        for (int minute = 0; minute < 12; ++minute) {
            told.outcomeAfter(sim::minutes(1));
            QVERIFY(!base::contains(troubleOnRecord(told, "web"), "keeps ending"));
        }
        QVERIFY(told.said().contains("liveness probe"));
    }

    void theAutoscalerNamesTheMetricThatDecides() {
        using namespace told_reasons_test;
        Demonstration told(1, 2);
        told.applyYaml(workload("web", "replicas: 2", requests) + autoscaler({"cpu", "memory"}));
        told.after(load(290, 80), 420);
        QVERIFY(told.allSteps().contains("% cpu ÷ 50 % target"));
        QVERIFY(told.allSteps().contains("The load is near its target"));

        QVERIFY(told.after(load(3, 80), 420).contains("40 % memory"));
    }

    void anAutoscalerThatWaitsToShrinkDoesNotNeedMorePods() {
        using namespace told_reasons_test;
        Demonstration told(1, 2);
        told.applyYaml(workload("web", "replicas: 2", requests) + autoscaler({"cpu"}));
        told.after(load(2000), 300);
        QCOMPARE(troubleOnRecord(told, "web"),
                 "the autoscaler needs more pods, but may make only 5");

        told.after(load(100), 90);
        QCOMPARE(troubleOnRecord(told, "web"), "");
    }

    void aLostNodeMarksAStatefulSetButNoDaemonSet() {
        using namespace told_reasons_test;
        Demonstration told(1, 2);
        told.applyYaml(workload("db", "replicas: 2", {}, {}, "StatefulSet") +
                       workload("agent", "minReadySeconds: 0", {}, {}, "DaemonSet"));

        told.after(cluster::PowerOff{"worker-1"}, 480);
        QCOMPARE(troubleOnRecord(told, "db"), "its node does not confirm its end");
        QCOMPARE(troubleOnRecord(told, "agent"), "");
    }

    void aRestoreIntoAFolderWithoutAVolumeLosesEveryRecord() {
        using namespace told_reasons_test;
        Demonstration told(1, 1);
        const std::string script =
            "etcdctl snapshot save /opt/b.db; etcdutl snapshot restore /opt/b.db --data-dir "
            "/var/lib/new; sed -i -e 's,data-dir=/var/lib/etcd,data-dir=/var/lib/new,' -e "
            "'s,path: /var/lib/etcd,path: /var/lib/new,' /etc/kubernetes/manifests/etcd.yaml";

        const QString said = told.after(cluster::ExecInContainer{.pod = "node/control-plane-1",
                                                                 .command = {"sh", "-c", script}},
                                        240);
        QVERIFY(said.contains("every record is lost") && said.contains("mountPath"));
    }

    void aClusterWithoutCoreDnsIsNotSaidToWork() {
        using namespace told_reasons_test;
        Demonstration told(3, 2);
        const QString scaled =
            told.after(cluster::ScaleObject{"Deployment", "kube-system", "coredns", 0}, 120);
        QVERIFY(scaled.startsWith("No name resolves"));
        QVERIFY(
            told.after(cluster::PowerOff{"control-plane-3"}, 120).startsWith("No name resolves"));
    }

    void aClusterWhoseWorkersAreTaintedIsNotSaidToWork() {
        using namespace told_reasons_test;
        Demonstration told(3, 1);
        told.applyYaml("{apiVersion: v1, kind: Node, metadata: {name: worker-1}, spec: {taints: "
                       "[{key: gpu, effect: NoSchedule}]}}");

        const QString said = told.after(
            cluster::CrashProcess{"control-plane-3", cluster::ProcessKind::Scheduler, true}, 120);
        QVERIFY(said.startsWith("No node takes new pods: worker-1 has a taint."));
    }

    void aCutBetweenPodsAndCoreDnsAsksForTheNetwork() {
        using namespace told_reasons_test;
        Demonstration told(3, 2);
        const cluster::Picture before = told.picture();
        const auto host = std::ranges::find(before.machines, 2, &cluster::MachinePicture::dnsPods);
        QVERIFY(host != before.machines.end());

        const QString said =
            told.after(cluster::CutNetwork{{host->spec.name}, {"worker-1", "worker-2"}}, 120);
        QVERIFY(said.contains("pods cannot reach CoreDNS") && said.contains("Repair the network"));
    }

    void anAutoscalerThatCannotScaleSaysWhy() {
        using namespace told_reasons_test;
        Demonstration told(1, 2);
        QVERIFY(told.applyYaml(autoscaler({"cpu"})).contains("finds no Deployment web"));

        Demonstration other(1, 2);
        other.applyYaml(workload("web"));
        QVERIFY(other.applyYaml(autoscaler({"memory"})).contains("needs pods that request memory"));
    }

    void aRolloutThatIsOnlyLateIsNotStuck() {
        using namespace told_reasons_test;
        Demonstration told(1, 2);
        told.applyYaml(workload("web", "replicas: 1"));
        told.applyYaml(
            workload("web", "replicas: 1",
                     ", readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 700}"),
            650);

        QCOMPARE(told.outcomeAfter({}), story::Outcome::Open);
        QCOMPARE(told.outcomeAfter(sim::minutes(3)), story::Outcome::Met);
    }

    void aStartupProbeThatHasEndedAContainerStaysTheReason() {
        using namespace told_reasons_test;
        Demonstration told(1, 1);
        const std::string probe = ", startupProbe: {tcpSocket: {port: 8080}, failureThreshold: 30}";
        QVERIFY(told.applyYaml(workload("web", "replicas: 1", probe), 480)
                    .contains("its startup probe fails"));
    }

    void mostVisitsFailWhenMoreAreLostThanAnswered() {
        using enum cluster::VisitSummary::Failing;
        QCOMPARE((cluster::VisitSummary{10, 0}.failing()), None);
        QCOMPARE((cluster::VisitSummary{8, 2}.failing()), Some);
        QCOMPARE((cluster::VisitSummary{2, 8}.failing()), Most);
        QCOMPARE((cluster::VisitSummary{0, 1}.failing()), All);
    }
};

MAQUETA_TEST(ToldReasonsTest)
#include "told_reasons_test.moc"
