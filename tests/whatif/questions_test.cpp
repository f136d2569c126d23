// An engineer asks questions of a small imported cluster, and reads the answers.
#include "api/kinds/event.h"
#include "api/view/cluster_view.h"
#include "api/walk.h"
#include "asked_cluster.h"
#include "base/strings.h"
#include "test_program.h"
#include "whatif/run.h"
#include "whatif/weak_spots/search.h"

#include <QTest>

using namespace maqueta;

namespace {

using base::Json;
using tests::AskedCluster;
using whatif::Question;

const char* const starved = R"({"replicas": 2, "selector": {"matchLabels": {"app": "starved"}},
        "template": {"metadata": {"labels": {"app": "starved"}},
            "spec": {"containers": [{"name": "c", "image": "registry.example/app:1"}]}}})";
const whatif::Lose losingB{{"zone", "b"}};
const whatif::Lose losingB1{{"node", "b1"}};
const whatif::Drain drainingB1{{"node", "b1"}};
const whatif::Workload theWeb{"ReplicaSet", "default", "web"};

// It has the sentences of the answer, with one line for each finding. "^" marks the beginning.
QString toldBy(const base::Result<whatif::Answer>& answer) {
    if (!answer) return QString::fromStdString(answer.error().message);
    std::string all = "^" + answer->headline.text() + " " + answer->rest.text();
    for (const whatif::Outage& outage : answer->down) all += "\n" + outage.reason.text();
    for (const whatif::Blocked& blocked : answer->blocked) all += "\n" + blocked.reason.text();
    for (const whatif::FateCount& count : answer->fates)
        all += "\n" + std::to_string(count.pods) + " " + count.says.text();
    for (const whatif::Shortage& shortage : answer->shortages) all += "\n" + shortage.rest.text();
    for (const base::Sentence& assumed : answer->assumed) all += "\n" + assumed.text();
    if (answer->fit) all += "\nlimit " + answer->fit->today.limit;
    return QString::fromStdString(all);
}

struct AskedRow {
    const char* story;
    AskedCluster cluster;
    Question question;
    std::vector<const char*> told;
};

std::vector<AskedRow> rowsOfLosses() {
    using C = AskedCluster;
    const char* onDisk =
        R"({"volumes": [{"name": "d", "persistentVolumeClaim": {"claimName": "data"}}]})";
    return {
        {"pods in both zones survive",
         C().web({"a1", "b1"}).runs("DaemonSet", "agent", {"a1", "a2", "b1", "b2"}),
         {{losingB}},
         {"Without zone b, nothing goes down. 1 pod runs again in zone a.",
          "2 belong to DaemonSets and are not needed"}},
        {"a disk ties its pod",
         C().web({"b1"}, "100m", onDisk)
             .has("v1", "PersistentVolumeClaim", "data",
                  R"({"volumeName": "disk", "accessModes": ["ReadWriteOnce"],
                      "resources": {"requests": {"storage": "1Gi"}}})")
             .has("v1", "PersistentVolume", "disk",
                  R"({"capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"],
                      "csi": {"driver": "disk.example", "volumeHandle": "1"},
                      "claimRef": {"namespace": "default", "name": "data"},
                      "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [
                          {"key": "failure-domain.beta.kubernetes.io/zone", "operator": "In",
                           "values": ["b"]}]}]}}})"),
         {{losingB}},
         {"web goes down. It stays down until the zone is back.", "Its disk is in zone b.",
          "1 is tied by a disk in zone b"}},
        {"nothing replaces a StatefulSet's pod or a bare one",
         C().runs("StatefulSet", "db", {"b1"}).runs("Pod", "bare", {"b1"}).web({"b1"}),
         {{losingB1}},
         {"Without b1, 3 workloads go down. 2 of the 3 stay down.", "stays Terminating",
          "has no controller", "Its only pod is replaced on", "2 are not replaced"}},
        {"a DaemonSet is missed when its Service has no pod left",
         C().runs("DaemonSet", "edge", {"b1", "b2"})
             .runs("DaemonSet", "agent", {"b1", "b2"})
             .has("v1", "Service", "edge",
                  R"({"selector": {"app": "edge"}, "ports": [{"port": 80}]})"),
         {{losingB}},
         {"Without zone b, edge goes down.", "Its Service has no pod left", "2 are not replaced",
          "2 belong to DaemonSets and are not needed"}},

        // Quotas
        {"a long outage names the quota that causes it",
         C().web({"b1"})
             .has("v1", "ResourceQuota", "q", R"({"hard": {"pods": "1"}})")
             .patch(Json::parse(R"({"status": {"hard": {"pods": "1"}, "used": {"pods": "1"}}})")),
         {{losingB1}},
         {"A quota refuses the replacement at first"}},
        {"scaling counts the pods that were missing before, too",
         C().has("apps/v1", "ReplicaSet", "starved", starved)
             .has("v1", "ResourceQuota", "q", R"({"hard": {"pods": "0"}})")
             .patch(Json::parse(R"({"status": {"hard": {"pods": "0"}, "used": {"pods": "0"}}})")),
         {{whatif::Scale{{"ReplicaSet", "default", "starved"}, 3}}},
         {"3 pods find no room"}},

        // Pods that do not move
        {"a drain leaves the pods of DaemonSets where they are",
         C().runs("DaemonSet", "agent", {"a1", "b1"}).web({"b1"}),
         {{drainingB1}},
         {"1 belongs to a DaemonSet and stays on its node"}},
        {"what was down before is not blamed",
         C().web({"b1"}).patch(Json::parse(R"({"status": {
             "conditions": [{"type": "Ready", "status": "False"}],
             "containerStatuses": [{"name": "c", "ready": false, "state": {"running": {}}}]}})")),
         {{losingB1}},
         {"Without b1, nothing goes down."}},
        {"a pod that tolerates everything stays",
         C().web({"b1"}, "100m", R"({"tolerations": [{"operator": "Exists"}]})"),
         {{losingB1}},
         {"tolerates a dead node for ever"}},

        // Room on the other nodes
        {"no room is left",
         C().web({"a1", "a2", "b1", "b2"}, "1500m"),
         {{losingB}},
         {"Without zone b, 2 pods find no room. Nothing goes down.",
          "Each asks for 1500m CPU. 2 more nodes would hold them."}},
        {"and those two nodes do hold them",
         C().web({"a1", "a2", "b1", "b2"}, "1500m"),
         {{losingB, whatif::AddNodes{{"pool", "main"}, 2}}},
         {"If you lose zone b and add 2 nodes, nothing goes down."}},
        {"two nodes do not when each zone gets one, as from a remedy",
         C().web({"a1", "a2", "b1", "b2"}, "1500m"),
         {{losingB, whatif::AddNodes{{"pool", "main"}, 2, true}}},
         {"1 pod finds no room."}},
        {"an urgent pod takes the place of another",
         C().runs("ReplicaSet", "batch", {"a1", "a2", "b2"}, "1500m")
             .web({"b1"}, "1500m",
                  R"({"priorityClassName": "system-cluster-critical", "priority": 2000000000})"),
         {{losingB1}},
         {"web goes down and 1 pod finds no room. web is back after"}},
        {"the only pool with GPUs is lost",
         C().infers(),
         {{losingB}},
         {"web stays down until there is room.", "1 nvidia.com/gpu in the pool “gpu”.",
          "The pool “gpu” needs nodes in another zone."}},
        {"one of two does not come back",
         C().runs("StatefulSet", "db", {"b1"}).web({"b1"}),
         {{losingB1}},
         {"Of the 2, db stays down."}},

        // Which machines are lost
        {"a letter names a zone of GKE",
         C("europe-west1-"),
         {{losingB}},
         {"Without zone europe-west1-b,"}},
        {"a letter names a zone of EKS", C("us-east-1"), {{losingB}}, {"Without zone us-east-1b,"}},
        {"the end of a word names no zone", C("la"), {{losingB}}, {"there is no zone b"}},
        {"the only control plane is lost",
         C().ruledFromB2().web({"a1"}),
         {{losingB}, theWeb},
         {"the control plane stops. Nothing can be changed or replaced any more.",
          "Then 0 more pods", "4 are not replaced"}},
        {"a name is misspelt", C(), {{whatif::Lose{{"pool", "mian"}}}}, {"did you mean main?"}}};
}

std::vector<AskedRow> rowsOfDrains() {
    using C = AskedCluster;
    return {{"a budget lets one pod go after the other",
             C().web({"b1", "b1"}).keepsOfWeb(1),
             {{drainingB1}},
             {"If you drain b1, nothing goes down. 2 pods run again"}},
            {"without a budget both go at once",
             C().web({"b1", "b1"}),
             {{drainingB1}},
             {"web goes down", "Both pods were on b1."}},
            {"a bare pod does not hide a budget",
             C().web({"a1", "b1"}).keepsOfWeb(2).runs("Pod", "bare", {"b1"}),
             {{drainingB1}},
             {"2 pods block the drain", "--force", "keep needs 2 healthy pods and has 2"}},
            {"an upgrade passes all nodes",
             C().web({"a1", "b2"}).keepsOfWeb(1),
             {{whatif::Upgrade{}}},
             {"If you upgrade all nodes, nothing goes down. 2 pods run again"}},
            {"an upgrade moves a pod more than once",
             C().web({"a1"}),
             {{whatif::Upgrade{}}},
             {"Its only pod moves"}},
            {"a budget ends an upgrade",
             C().web({"a2"}).keepsOfWeb(1),
             {{whatif::Upgrade{}}},
             {"1 pod blocks the drain"}}};
}

std::vector<AskedRow> rowsOfRoom() {
    using C = AskedCluster;
    const char* apart = R"({"affinity": {"podAntiAffinity": {
        "requiredDuringSchedulingIgnoredDuringExecution": [{"topologyKey": "kubernetes.io/hostname",
            "labelSelector": {"matchLabels": {"app": "web"}}}]}}})";
    const Json fivePods = {{"status", {{"hard", {{"pods", "5"}}}, {"used", {{"pods", "1"}}}}}};
    return {
        {"the processors run out",
         C().web({"a1"}, "600m"),
         {{}, theWeb},
         {"11 more pods of web fit. CPU runs out first.", "limit cpu"}},
        {"the nodes take no more pods", C().web({"a1"}), {{}, theWeb}, {"39 more", "limit pods"}},
        {"only a pool that could hold the pod is named",
         C().infers(),
         {{}, theWeb},
         {"1 more pod of web fits. nvidia.com/gpu in the pool “gpu” runs out first."}},
        {"each node takes one",
         C().web({"a1"}, "100m", apart),
         {{}, theWeb},
         {"3 more", "limit anti-affinity"}},
        {"a quota comes first",
         C().web({"a1"})
             .has("v1", "ResourceQuota", "q", R"({"hard": {"pods": "5"}})")
             .patch(fivePods),
         {{}, theWeb},
         {"4 more", "limit quota"}},
        {"fewer fit after a loss",
         C().web({"a1", "b1"}, "600m"),
         {{losingB}, theWeb},
         {"Then 4 more pods of web fit, and today 10."}},
        {"further pods are as ill as the first",
         C().web({"a1"}).patch(Json::parse(R"({"status": {
             "conditions": [{"type": "Ready", "status": "False"}],
             "containerStatuses": [{"name": "c", "ready": false, "state": {"running": {}}}]}})")),
         {{whatif::Scale{theWeb, 3}}},
         {"If you scale web to 3, 2 pods do not get ready."}},
        {"a workload grows too far",
         C().web({"a1"}, "600m"),
         {{whatif::Scale{theWeb, 13}}},
         {"If you scale web to 13, 1 pod finds no room."}}};
}

std::vector<AskedRow> rowsOfEtcd() {
    using C = AskedCluster;
    const whatif::Lose a1{{"node", "a1"}}, a2{{"node", "a2"}}, b2{{"node", "b2"}};
    const C two = C().role("control-plane", {2, 3});
    const C mixed = C(two).role("etcd", {0, 1, 2}).web({"a1", "b1"});
    const C external =
        C().role("master", {0, 2})
            .staticPod(
                "kube-apiserver", "a1",
                "--etcd-servers=https://10.9.0.1:2379,https://[fd00::2]:2379,https://e3:2379");
    return {
        {"two of three members",
         mixed,
         {{a1, a2}},
         {"^Without a1 and a2, the control plane stops", "1 of 3 members runs, and it needs 2"}},
        {"a member with a server", mixed, {{losingB1}}, {"^Without b1, nothing goes down."}},
        {"both servers", mixed, {{losingB}}, {"No kube-apiserver is left."}},
        {"an upgrade of both", mixed, {{whatif::Upgrade{{"node", "a1"}}}}, {"nothing goes down"}},
        {"a guess that decides", two, {{b2}}, {"^Uncertain:", "whether etcd runs on b2"}},
        {"a guess that does not", two, {{a1}}, {"^Without a1, nothing"}},
        {"a static pod", C(two).staticPod("etcd", "b1"), {{b2}}, {"^Without b2, nothing"}},
        {"a snapshot", C(two).member("a1.example.com"), {{a1}}, {"^Without a1, the control plane"}},
        {"external", external, {{losingB1}}, {"^Without b1, nothing"}},
        {"external, in unknown zones", external, {{losingB}}, {"^Uncertain:", "lacks the zones"}}};
}

Question fitOfFile(const std::string& yaml) {
    return *whatif::fitQuestion(*manifest::readManifestText(yaml, "new.yaml"));
}

std::vector<AskedRow> rowsOfCauses() {
    using C = AskedCluster;
    const char* onDisk =
        R"({"volumes": [{"name": "d", "persistentVolumeClaim": {"claimName": "data"}}]})";
    const char* service = R"({"selector": {"app": "web"}, "ports": [{"port": 80}]})";
    const std::string storage = "---\napiVersion: storage.k8s.io/v1\n";
    C disks = C().with(storage +
                       "kind: StorageClass\nmetadata: {name: s}\nprovisioner: ebs.csi.aws.com\n");
    for (const char* node : {"a1", "a2", "b1", "b2"})
        disks.with(
            storage + "kind: CSINode\nmetadata: {name: " + node +
            "}\nspec: {drivers: [{name: ebs.csi.aws.com, nodeID: i, allocatable: {count: 2}}]}");
    const std::string pod = "---\napiVersion: v1\nkind: Pod\nmetadata: {name: new}\nspec:\n  "
                            "containers: [{name: c, image: nginx}]\n";
    Question added = fitOfFile(
        pod + "  volumes: [{name: d, ephemeral: {volumeClaimTemplate: {spec: {storageClassName: s, "
              "accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}]");
    added.changes = {whatif::AddNodes{{"node", "a1"}}};
    const auto guarded = [&](const std::string& operation, const std::string& resource = "pods",
                             const std::vector<std::string>& nodes = {"b1"}) {
        return C()
            .web(nodes)
            .has("v1", "Service", "web", service)
            .with(R"(
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: guard}
webhooks:
- name: guard.example.com
  clientConfig: {service: {namespace: default, name: web, port: 80}}
  rules: [{apiGroups: ["*"], apiVersions: [v1], operations: [)" +
                  operation + "], resources: [" + resource + "]}]");
    };
    const C limited =
        C().web({"a1", "a2", "b1"}, "1500m")
            .has("v1", "LimitRange", "l",
                 R"({"limits": [{"type": "Container", "defaultRequest": {"cpu": "1"}}]})");
    return {
        {"an added node has the attach limit", disks, added, {"Then 10 more", "today 8."}},
        {"a new pod gets defaults", limited, fitOfFile(pod), {"^2 more pods of new fit. CPU"}},
        {"it preempts",
         limited,
         fitOfFile(pod + "  priorityClassName: high\n---\napiVersion: scheduling.k8s.io/v1\nkind: "
                         "PriorityClass\nmetadata: {name: high}\nvalue: 9"),
         {"^2 more pods of new fit. With preemption of lower-priority pods, 8 fit."}},
        {"its class is missing",
         limited,
         fitOfFile(pod + "  priorityClassName: high"),
         {"no PriorityClass with name high"}},
        {"it asks at the pod's level",
         C().ofVersion("v1.34.1"),
         fitOfFile(pod + "  resources: {requests: {cpu: 2}}"),
         {"^4 more"}},
        {"an older cluster drops that",
         C().ofVersion("v1.32.0"),
         fitOfFile(pod + "  resources: {requests: {cpu: 500}}"),
         {"limit pods", "Kubernetes 1.32 drops resources"}},
        {"a later cluster accepts it",
         C().ofVersion("v1.32.0"),
         fitOfFile(pod + "  dnsConfig: {searches: [_sip.example.org]}"),
         {"limit admission", "--kubernetes-version 1.33"}},
        {"a dropped volume has no mounts",
         C().ofVersion("v1.32.0"),
         fitOfFile(pod + "  volumes: [{name: v, image: {reference: d}}]\n"
                         "  initContainers: [{name: i, image: busybox, volumeMounts: null}]"),
         {"limit pods", "spec.volumes[0].image: Kubernetes 1.32 drops"}},
        {"it brings a quota",
         C(),
         fitOfFile(pod + "---\napiVersion: v1\nkind: ResourceQuota\nmetadata: {name: q}\nspec: "
                         "{hard: {pods: 3}}"),
         {"^Uncertain:", "not the file's"}},
        {"the old pod holds the disk",
         C(disks)
             .web({"b1"}, "100m", onDisk)
             .has("v1", "PersistentVolumeClaim", "data",
                  R"({"storageClassName": "s", "accessModes": ["ReadWriteOnce"],
                      "resources": {"requests": {"storage": "1Gi"}}})")
             .patch({{"status", {{"phase", "Bound"}}}}),
         {{losingB1}},
         {"Multi-Attach", "out-of-service", "lacks the volumes of web"}},
        {"a race for the last room",
         C().web({"a1", "b1"}, "2").runs("ReplicaSet", "api", {"b2"}, "2"),
         {{losingB}},
         {"^Uncertain:", "compete for the last room"}},
        {"no race within a workload",
         C().web({"a1", "b1", "b2"}, "2"),
         {{losingB}},
         {"^Without zone b, 1 pod"}},
        {"a waiting pod may come first",
         C().web({"a1"}, "2")
             .has("v1", "Pod", "waits",
                  R"({"containers": [{"name": "c", "image": "nginx",
                 "resources": {"requests": {"cpu": "2"}}}]})"),
         {{}, theWeb},
         {"^Uncertain: 3 more", "Waiting pods of waits"}},
        {"a rebuilt DaemonSet",
         C().runs("DaemonSet", "logs", {"a1"}),
         {{whatif::AddNodes{}}},
         {"^Uncertain:", "only the pods of logs"}},
        {"a missing volume elsewhere", C().web({"a1"}, "100m", onDisk), {{losingB1}}, {"^Without"}},
        {"a webhook refuses its own pod",
         guarded("CREATE"),
         {{losingB1}},
         {"^Without b1, web goes down.", "failed calling webhook"}},
        {"it may do so in a drain", guarded("CREATE"), {{drainingB1}}, {"guard.example.com"}},
        {"a webhook refuses the eviction",
         guarded("DELETE"),
         {{losingB1}},
         {"cannot be evicted", "failed calling webhook"}},
        {"a webhook refuses the Leases",
         guarded("UPDATE", "leases"),
         {{losingB1}},
         {"No kube-controller-manager leads: the webhook guard.example.com"}},
        {"it may do so with one of two pods",
         guarded("UPDATE", "leases", {"a1", "b1"}),
         {{losingB1}},
         {"^Uncertain:", "may time out"}},
        {"more pods for another scheduler",
         C().web({"a1"}, "100m", R"({"schedulerName": "gang"})"),
         {{whatif::Scale{theWeb, 3}}},
         {"^Uncertain:", "in for gang"}},
        {"a namespace that chooses nodes",
         C().ofChosenKinds().with("{apiVersion: v1, kind: Namespace, metadata: {name: default, "
                                  "annotations: {openshift.io/node-selector: disk=ssd}}}"),
         fitOfFile(pod),
         {"^Uncertain:", "node selector of the namespace default"}},
        {"a misspelt field", C(), fitOfFile(pod + "  nodeSelecter: {}"), {"unknown field"}},
        {"a named node", C(), fitOfFile(pod + "  nodeName: a1"), {"^Uncertain:", "names a1"}},
        {"a named scheduler", C(), fitOfFile(pod + "  schedulerName: gang"), {"in for gang"}},
        {"a shared disk",
         C().web({"a1"}, "100m", onDisk)
             .has("v1", "PersistentVolumeClaim", "data",
                  R"({"accessModes": ["ReadWriteOnce"],
                 "resources": {"requests": {"storage": "1Gi"}}})")
             .patch({{"status", {{"phase", "Bound"}}}}),
         {{}, theWeb},
         {"pods of one node"}},
        {"requests fail for a while",
         C().web({"a1", "b1"}).has("v1", "Service", "web", service),
         {{losingB1}},
         {"nothing goes down, but 1 Service loses some requests for"}},
        {"a Service of one replica",
         C().web({"a1", "b1"})
             .patch({{"metadata", {{"labels", {{"role", "primary"}}}}}})
             .has("v1", "Service", "rw", R"({"selector": {"role": "primary"}})"),
         {{losingB1}},
         {"the Service default/rw loses all its pods"}},
        {"budgets may be left out",
         C().web({"a1", "b1"}).ofChosenKinds(),
         {{drainingB1}},
         {"^Uncertain:", "poddisruptionbudgets"}},
        {"another scheduler",
         C().web({"b1"}, "1", R"({"schedulerName": "gang"})"),
         {{drainingB1}},
         {"^Uncertain:", "stands in for gang"}}};
}

} // namespace

class QuestionsTest : public QObject {
    Q_OBJECT

    static void askAll(const std::vector<AskedRow>& rows) {
        for (const AskedRow& row : rows) {
            const auto answer = whatif::ask(row.cluster.opened().world(), row.question);
            const QString told = toldBy(answer);
            for (const char* wanted : row.told)
                if (!told.contains(QString::fromUtf8(wanted)))
                    QTest::qFail(qPrintable(QString("%1: \"%2\" is not in:\n%3")
                                                .arg(row.story, QString::fromUtf8(wanted), told)),
                                 __FILE__, __LINE__);
            QVERIFY2(!answer || answer->settled, row.story);
        }
    }

private Q_SLOTS:
    // Otherwise it would take what a drain frees of the quota from the evicted pods' replacements.
    void aWorkloadThatAQuotaStarvesRarelyTriesAgain() {
        history::History history =
            AskedCluster()
                .has("apps/v1", "ReplicaSet", "starved", starved)
                .has("v1", "ResourceQuota", "q", R"({"hard": {"pods": "0"}})")
                .patch(Json::parse(R"({"status": {"hard": {"pods": "0"}, "used": {"pods": "0"}}})"))
                .opened();
        history.advance(history.now() + sim::minutes(5));
        std::int64_t tries = 0;
        api::forEachObject(history.world().storeRoot().table, api::Kind::Event, "default",
                           [&](const api::Object& object) {
                               const auto& event = api::objectAs<api::Event>(object);
                               if (event.reason == "FailedCreate") tries += event.count;
                           });
        QVERIFY2(tries >= 1 && tries <= 4, std::to_string(tries).c_str());
    }
    void etcdRunsWhereTheDumpSays() { askAll(rowsOfEtcd()); }
    void answersNameCausesAndDoubts() { askAll(rowsOfCauses()); }
    void aGapStandsInEveryHeadline() {
        const history::History history = AskedCluster().web({"a1"}).opened();
        const base::Sentence gap{"Pods are missing."};
        whatif::WeakSpotSearch search(history.world(), gap);
        while (!search.work(SIZE_MAX)) {
        }
        std::vector<std::string> headlines{search.found().headline.text()};
        for (const Question& question :
             {Question{{losingB}}, Question{{drainingB1}}, Question{{whatif::Upgrade{}}},
              Question{{whatif::AddNodes{}}}, Question{{}, theWeb}})
            headlines.push_back(whatif::ask(history.world(), question, gap)->headline.text());
        for (const std::string& headline : headlines)
            QVERIFY2(headline.starts_with("Uncertain:") && headline.ends_with(gap.pattern),
                     headline.c_str());
    }
    void theAutoscalersNodeGetsAttachLimits() {
        history::History history = AskedCluster()
                                       .web({"a1", "a2", "b1", "b2"}, "2")
                                       .with(R"(
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata: {name: a1}
spec: {drivers: [{name: disk.example, nodeID: i, allocatable: {count: 2}}]})")
                                       .opened();
        history.advance(history.now() + sim::seconds(20));
        const Question scaler = fitOfFile(R"(
apiVersion: apps/v1
kind: Deployment
metadata: {name: scaler, namespace: kube-system}
spec:
  selector: {matchLabels: {app: scaler}}
  template:
    metadata: {labels: {app: scaler}}
    spec:
      containers:
      - name: c
        image: registry.k8s.io/autoscaling/cluster-autoscaler:v1.32.0
        args: ["--nodes=0:1:extra"])");
        QVERIFY(history.act(cluster::ApplyObjects{scaler.fitManifests, "scaler"}).ok());
        QVERIFY(history.act(cluster::ScaleObject{"ReplicaSet", "default", "web", 5}).ok());
        history.advance(history.now() + sim::minutes(3));
        const api::ClusterView view = history.world().storeRoot();
        QVERIFY(view.node("extra-1"));
        QVERIFY(view.get(api::Kind::CSINode, {}, "extra-1"));
    }
    void aSchedulerConfigurationIsNamed() {
        const auto read =
            manifest::readManifestText("apiVersion: kubescheduler.config.k8s.io/v1\nkind: "
                                       "KubeSchedulerConfiguration\nprofiles: [{pluginConfig: "
                                       "[{args: {scoringStrategy: {type: MostAllocated}}}]}]",
                                       "file");
        QVERIFY(!read && base::contains(read.error().message, "--scoring MostAllocated"));
    }
    void nodesAreLost() { askAll(rowsOfLosses()); }
    void nodesAreDrained() { askAll(rowsOfDrains()); }
    void morePodsAreWanted() { askAll(rowsOfRoom()); }

    void theActsOfAnAnswerGiveTheSameRunInAHistory() {
        history::History history =
            AskedCluster()
                .web({"a1", "b1"})
                .has("v1", "Service", "web",
                     R"({"selector": {"app": "web"}, "ports": [{"port": 80}]})")
                .runs("ReplicaSet", "mail", {"b2"})
                .opened();
        auto run = whatif::Run::start(
            history.world(), {{losingB, whatif::Drain{{"node", "a1"}}, whatif::Scale{theWeb, 3}}});
        for (double before = 0; !run->work(37); before = run->progress())
            QVERIFY(run->progress() >= before && run->progress() < 1);
        const whatif::Answer& answer = run->answer();

        // The API calls mail ready for 50 s more, and its pod tolerates 20 s after that.
        const auto mail = std::ranges::find(
            answer.down, "mail", [](const whatif::Outage& outage) { return outage.workload.name; });
        QVERIFY(mail != answer.down.end() && mail->from == answer.struck);
        QVERIFY(mail->length > sim::seconds(60) && mail->length < sim::seconds(120));
        QCOMPARE(answer.hiccup.services, std::vector<std::string>{"default/web"});

        for (const whatif::TimedAct& timed : answer.acts) {
            history.advance(timed.at);
            QVERIFY(history.act(timed.act).ok());
        }
        history.advance(answer.ended);
        QVERIFY(history.world().fingerprint() == run->afterwards().fingerprint());
    }
};

MAQUETA_TEST(QuestionsTest)
#include "questions_test.moc"
