// Pods that fit nowhere bring workers, and empty workers go again.
#include "api/kinds/event.h"
#include "api/system_objects.h"
#include "api/walk.h"
#include "stories/story.h"
#include "test_program.h"
#include "yaml/yaml.h"

#include <set>

using namespace maqueta;
using tests::Story;

namespace {

int workers(const Story& story) {
    const cluster::Topology now = story.world().topology();
    return static_cast<int>(now.count(cluster::Role::Worker));
}

void turnOn(Story& story, int most) {
    story.act(cluster::ApplyObjects{.objects = {api::clusterAutoscaler(most)},
                                    .title = "cluster-autoscaler"});
    story.run(sim::seconds(20));
}

std::string events(const Story& story, std::string_view reason) {
    std::string out;
    api::forEachObject(story.world().storeRoot().table, api::Kind::Event, {},
                       [&](const api::Object& object) {
                           const auto& event = static_cast<const api::Event&>(object);
                           if (event.reason == reason) out += event.message.str() + "\n";
                       });
    return out;
}

base::Json treeOfYaml(const std::string& text) {
    return manifest::parseYaml(text, "story")->front().json;
}

// The volume and its claim are named after the zone.
void addVolumeIn(Story& story, const std::string& zone) {
    auto volume = treeOfYaml("{apiVersion: v1, kind: PersistentVolume, spec: { "
                             "accessModes: [ReadWriteMany], capacity: {storage: 1Gi}, "
                             "nfs: {server: files, path: /}}}");
    auto claim = treeOfYaml("{apiVersion: v1, kind: PersistentVolumeClaim, "
                            "spec: {accessModes: [ReadWriteMany], storageClassName: '', "
                            "resources: {requests: {storage: 1Gi}}}}");
    volume["metadata"] = {{"name", zone}, {"labels", {{"topology.kubernetes.io/zone", zone}}}};
    claim["metadata"]["name"] = claim["spec"]["volumeName"] = zone;
    story.act(cluster::ApplyObjects{.objects = {volume, claim}, .title = "volume"});
}

} // namespace

class ClusterAutoscaler : public QObject {
    Q_OBJECT
private Q_SLOTS:
    // Four workers have 4 cores each, so that four pods of 3 cores run, and three do not.
    void podsThatFitNowhereBringWorkers() {
        Story story;
        story.boot();
        turnOn(story, 5);
        story.deploy("big", 7, "3");
        story.run(sim::seconds(40));
        QCOMPARE(workers(story), 4); // machines take a minute to come
        QVERIFY(story.runUntilAvailable("big", 7));
        QCOMPARE(workers(story), 7);
        QVERIFY(events(story, "TriggeredScaleUp").find("[{extra 0->1 (max: 5)}]") !=
                std::string::npos);
    }

    void noMoreThanTheGroupMayHave() {
        Story story;
        story.boot();
        turnOn(story, 1);
        story.deploy("big", 7, "3");
        story.run(sim::minutes(5));
        QCOMPARE(workers(story), 5);
        QCOMPARE(story.available("big"), 5);
        QVERIFY(events(story, "NotTriggerScaleUp").find("1 max node group size reached") !=
                std::string::npos);
    }

    void aPodThatNoMachineCouldHoldBringsNone() {
        Story story;
        story.boot();
        turnOn(story, 5);
        story.deploy("huge", 1, "64");
        story.run(sim::minutes(3));
        QCOMPARE(workers(story), 4);
        QVERIFY(events(story, "NotTriggerScaleUp").find("1 Insufficient cpu") != std::string::npos);
    }

    // The four workers, two in zone a and two in b, are empty.
    void ordersWhatTheSchedulerWillUse_data() {
        QTest::addColumn<QByteArray>("spec");
        QTest::addColumn<int>("replicas");
        QTest::addColumn<int>("running");
        QTest::addColumn<int>("ordered");
        QTest::addColumn<QString>("refusal");
        const auto row = [](const char* name, const QByteArray& spec) -> QTestData& {
            return QTest::newRow(name) << spec;
        };
        const auto affinity = [](const QByteArray& sort, const QByteArray& app) -> QByteArray {
            return "{affinity: {" + sort +
                   ": { "
                   "requiredDuringSchedulingIgnoredDuringExecution: [{ "
                   "topologyKey: topology.kubernetes.io/zone, "
                   "labelSelector: {matchLabels: {app: " +
                   app + "}}}]}}}";
        };
        const auto claim = [](const QByteArray& name) -> QByteArray {
            return "{volumes: [{name: v, persistentVolumeClaim: {claimName: " + name + "}}]}";
        };
        const char* hostPort = "{containers: [{name: c, image: 'web:v1', "
                               "ports: [{containerPort: 80, hostPort: 80}]}]}";
        const char* spread =
            "{topologySpreadConstraints: [{maxSkew: 1, minDomains: 3, "
            "topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, "
            "labelSelector: {matchLabels: {app: web}}}]}";
        row("missing claim", claim("typo")) << 1 << 0 << 0 << "\"typo\" not found";
        row("volume in zone b", claim("b")) << 4 << 4 << 2 << "";
        row("volume in a zone without workers", claim("x")) << 1 << 0 << 0 << "volume zone";
        row("affinity", affinity("podAffinity", "db")) << 1 << 0 << 0 << "pod affinity";
        row("anti-affinity", affinity("podAntiAffinity", "web")) << 3 << 2 << 0 << "anti-affinity";
        row("spread", spread) << 3 << 2 << 0 << "topology spread";
        row("host port", hostPort) << 6 << 6 << 2 << "";
        row("label of one worker", "{nodeSelector: {node-role.kubernetes.io/db: ''}}")
            << 2 << 1 << 0 << "selector";
    }
    void ordersWhatTheSchedulerWillUse() {
        QFETCH(QByteArray, spec);
        QFETCH(int, replicas);
        QFETCH(QString, refusal);
        Story story;
        story.boot();
        addVolumeIn(story, "b");
        addVolumeIn(story, "x");
        const auto labelled =
            treeOfYaml("{apiVersion: v1, kind: Node, "
                       "metadata: {name: worker-1, labels: {node-role.kubernetes.io/db: ''}}}");
        story.act(cluster::ApplyObjects{.objects = {labelled}, .title = "label"});
        turnOn(story, 5);
        base::Json web = Story::deployment("web", replicas, "3", "64Mi");
        web["spec"]["template"]["spec"].update(treeOfYaml(spec.toStdString()));
        story.act(cluster::ApplyObjects{.objects = {web}, .title = "web"});
        story.run(sim::seconds(90)); // All machines come with the first delivery.
        QTEST(workers(story) - 4, "ordered");
        story.run(sim::minutes(2));
        QTEST(workers(story) - 4, "ordered");
        QTEST(story.available("web"), "running");
        const QString said = QString::fromStdString(events(story, "NotTriggerScaleUp"));
        QVERIFY2(said.contains(refusal), qPrintable(said));
    }

    void anEmptyWorkerGoesAfterTenMinutes() {
        Story story;
        story.boot();
        turnOn(story, 5);
        story.deploy("big", 6, "3");
        QVERIFY(story.runUntilAvailable("big", 6));
        story.act(cluster::ScaleObject{.name = "big", .replicas = 2});
        story.run(sim::minutes(9));
        QVERIFY(workers(story) == 6);
        story.run(sim::minutes(8));
        // Which pods went is the ReplicaSet's choice: each worker of the group that has none is
        // gone.
        int left = 0, nodes = 0;
        for (const auto& machine : story.picture().machines)
            left += machine.spec.name.starts_with("extra-");
        api::forEachObject(
            story.world().storeRoot().table, api::Kind::Node, {},
            [&](const api::Object& node) { nodes += node.meta.name.view().starts_with("extra-"); });
        const cluster::Picture now = story.picture();
        std::set<std::int32_t> used;
        for (const auto& pod : now.pods)
            if (pod.workload == "big" &&
                now.machines[std::size_t(pod.machine)].spec.name.starts_with("extra-"))
                used.insert(pod.machine);
        QCOMPARE(left, int(used.size()));
        QCOMPARE(nodes, int(used.size()));
    }

    void withoutItsPodNothingIsOrdered() {
        Story story;
        story.boot();
        turnOn(story, 5);
        story.act(cluster::DeleteObject{"Deployment", "kube-system", "cluster-autoscaler", {}});
        story.deploy("big", 7, "3");
        story.run(sim::minutes(5));
        QCOMPARE(workers(story), 4);
    }
};

MAQUETA_TEST(ClusterAutoscaler)
#include "cluster_autoscaler_test.moc"
