// An engineer asks questions of a small imported cluster, and reads the answers.
#include "api/kinds/event.h"
#include "api/walk.h"
#include "cluster/defaults.h"
#include "document/replay.h"
#include "dump/import.h"
#include "test_program.h"
#include "whatif/run.h"

#include <QTest>

using namespace maqueta;

namespace {

using base::Json;
using whatif::Question;

// The nodes a1, a2, b1 and b2 have 2 CPUs each, and stand in the zone of their letter.
class AskedCluster {
public:
    explicit AskedCluster(const std::string& region = {}) {
        for (const std::string name : {"a1", "a2", "b1", "b2"}) {
            Json node = Json::parse(R"({"apiVersion": "v1", "kind": "Node", "status": {
                "capacity": {"cpu": "2", "memory": "8Gi", "pods": "10"},
                "allocatable": {"cpu": "2", "memory": "8Gi", "pods": "10"},
                "conditions": [{"type": "Ready", "status": "True"}]}})");
            node["metadata"] = {
                {"name", name},
                {"labels",
                 {{"kubernetes.io/hostname", name},
                  {"failure-domain.beta.kubernetes.io/zone", region + name.substr(0, 1)},
                  {"agentpool", "main"}}}};
            dump_.objects.push_back(std::move(node));
        }
    }

    // b2 becomes a pool with two GPUs, and web uses one. It must be called first.
    AskedCluster& infers() {
        const Json two = {{"nvidia.com/gpu", "2"}};
        patch({{"metadata", {{"labels", {{"agentpool", "gpu"}}}}},
               {"status", {{"capacity", two}, {"allocatable", two}}}});
        return web({"b2"}, "100m", R"({"containers": [{"name": "c", "image": "infer:1",
            "resources": {"requests": {"nvidia.com/gpu": 1}, "limits": {"nvidia.com/gpu": 1}}}]})");
    }

    // b2 becomes the only node of the control plane. It must be called first.
    AskedCluster& ruledFromB2() {
        patch({{"metadata", {{"labels", {{"node-role.kubernetes.io/control-plane", ""}}}}}});
        for (const char* part :
             {"etcd", "kube-apiserver", "kube-scheduler", "kube-controller-manager"})
            runs("Pod", part, {"b2"})
                .patch({{"metadata",
                         {{"name", std::string(part) + "-b2"},
                          {"namespace", "kube-system"},
                          {"labels", {{"component", part}}},
                          {"annotations", {{"kubernetes.io/config.mirror", "1"}}}}}});
        return *this;
    }

    // The workload has a pod on each of the nodes. The import makes its object from them.
    AskedCluster& runs(const std::string& kind, const std::string& name,
                       const std::vector<std::string>& nodes, const char* cpu = "100m",
                       const char* spec = "{}") {
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            Json pod = Json::parse(R"({"apiVersion": "v1", "kind": "Pod",
                "spec": {"containers": [{"name": "c", "image": "registry.example/app:1"}],
                    "tolerations": [{"key": "node.kubernetes.io/unreachable", "operator": "Exists",
                        "effect": "NoExecute", "tolerationSeconds": 20}]},
                "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}],
                    "containerStatuses": [{"name": "c", "ready": true, "started": true,
                        "state": {"running": {}}}]}})");
            pod["metadata"] = {{"name", name + "-" + std::to_string(i)},
                               {"namespace", "default"},
                               {"labels", {{"app", name}}}};
            if (kind != "Pod")
                pod["metadata"]["ownerReferences"] = {{{"apiVersion", "apps/v1"},
                                                       {"kind", kind},
                                                       {"name", name},
                                                       {"uid", name},
                                                       {"controller", true}}};
            pod["spec"]["containers"][0]["resources"]["requests"]["cpu"] = cpu;
            pod["spec"]["nodeName"] = nodes[i];
            pod["spec"].merge_patch(Json::parse(spec));
            dump_.objects.push_back(std::move(pod));
        }
        return *this;
    }
    AskedCluster& web(const std::vector<std::string>& nodes, const char* cpu = "100m",
                      const char* spec = "{}") {
        return runs("ReplicaSet", "web", nodes, cpu, spec);
    }
    AskedCluster& has(const char* version, const char* kind, const char* name, const char* spec) {
        Json object = {{"apiVersion", version}, {"kind", kind}, {"spec", Json::parse(spec)}};
        object["metadata"]["name"] = name;
        if (object["kind"] != "PersistentVolume") object["metadata"]["namespace"] = "default";
        dump_.objects.push_back(std::move(object));
        return *this;
    }
    AskedCluster& keepsOfWeb(int pods) {
        has("policy/v1", "PodDisruptionBudget", "keep",
            R"({"selector": {"matchLabels": {"app": "web"}}})");
        return patch({{"spec", {{"minAvailable", pods}}}});
    }
    AskedCluster& patch(const Json& changes) {
        dump_.objects.back().merge_patch(changes);
        return *this;
    }

    history::History opened() const {
        document::Document document = *dump::importDump(dump_, {});
        return document::replay(document, *cluster::configured(document.settings.values))->history;
    }

private:
    dump::Dump dump_;
};

const char* const starved = R"({"replicas": 2, "selector": {"matchLabels": {"app": "starved"}},
        "template": {"metadata": {"labels": {"app": "starved"}},
            "spec": {"containers": [{"name": "c", "image": "registry.example/app:1"}]}}})";
const whatif::Lose losingB{{"zone", "b"}};
const whatif::Lose losingB1{{"node", "b1"}};
const whatif::Drain drainingB1{{"node", "b1"}};
const whatif::Workload theWeb{"ReplicaSet", "default", "web"};

// It has the sentences of the answer, with one line for each finding.
QString toldBy(const base::Result<whatif::Answer>& answer) {
    if (!answer) return QString::fromStdString(answer.error().message);
    std::string all = answer->headline.text() + " " + answer->rest.text();
    for (const whatif::Outage& outage : answer->down) all += "\n" + outage.reason.text();
    for (const whatif::Blocked& blocked : answer->blocked) all += "\n" + blocked.reason.text();
    for (const whatif::FateCount& count : answer->fates)
        all += "\n" + std::to_string(count.pods) + " " + count.says.text();
    for (const whatif::Shortage& shortage : answer->shortages) all += "\n" + shortage.rest.text();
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
         {"web stays down until there is room.", "1 nvidia.com/gpu in the pool “gpu”."}},
        {"one of two does not come back",
         C().runs("StatefulSet", "db", {"b1"}).web({"b1"}),
         {{losingB1}},
         {"Of the 2, db stays down."}},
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
