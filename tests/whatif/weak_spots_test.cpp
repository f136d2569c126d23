// An engineer looks for the weak spots of small imported clusters, and tries their remedies.
#include "document/replay.h"
#include "dump/import.h"
#include "machines/options.h"
#include "seeded.h"
#include "test_program.h"
#include "whatif/run.h"
#include "whatif/weak_spots/search.h"

#include <QTest>

using namespace maqueta;

class WeakSpotsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void eachWeaknessHasOneRowAndItsRemedyIsJudged();
    void ranksFollowTheCostsThatTheirQuestionsShow();
    void manyNodesShareTrialsAndTheSearchSaysSo();
    void theAdvisedNodesSufficeAndOneFewerDoesNot_data() { tests::addSeeds(6); }
    void theAdvisedNodesSufficeAndOneFewerDoesNot();
};

namespace {

// Each node has 2 CPUs, and stands in the zone of its first letter.
class FrailCluster {
public:
    using Names = std::vector<std::string>;

    explicit FrailCluster(const Names& nodes = {"a1", "a2", "b1", "b2"}) {
        for (const std::string& name : nodes) {
            base::Json& node = has("v1", "Node", name, "{}");
            node["metadata"]["labels"] = {{"kubernetes.io/hostname", name},
                                          {zoneKey, name.substr(0, 1)}};
            node["status"] = base::Json::parse(R"({
                "capacity": {"cpu": "2", "memory": "8Gi", "pods": "20"},
                "allocatable": {"cpu": "2", "memory": "8Gi", "pods": "20"},
                "conditions": [{"type": "Ready", "status": "True"}]})");
        }
    }

    // The workload has a pod on each of the nodes. The import makes its object from them.
    FrailCluster& runs(const std::string& kind, const std::string& name, const Names& nodes,
                       const char* container = "{}", const char* spec = "{}") {
        const bool deployed = kind == "Deployment";
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            const std::string owner = deployed ? name + "-5d8f7c9b6" : name;
            base::Json& pod = has("v1", "Pod", owner + "-" + std::to_string(i), R"({
                "containers": [{"name": "c", "image": "registry.example/app:1",
                    "resources": {"requests": {"cpu": "100m", "memory": "64Mi"}}}],
                "tolerations": [{"key": "node.kubernetes.io/unreachable", "operator": "Exists",
                    "effect": "NoExecute", "tolerationSeconds": 5}]})");
            pod["spec"]["containers"][0].merge_patch(base::Json::parse(container));
            pod["spec"].merge_patch(base::Json::parse(spec));
            pod["spec"]["nodeName"] = nodes[i];
            pod["metadata"]["labels"]["app"] = name;
            if (deployed) pod["metadata"]["labels"]["pod-template-hash"] = "5d8f7c9b6";
            if (kind != "Pod")
                pod["metadata"]["ownerReferences"] = {
                    {{"apiVersion", kind == "Job" ? "batch/v1" : "apps/v1"},
                     {"kind", deployed ? "ReplicaSet" : kind},
                     {"name", owner},
                     {"uid", owner},
                     {"controller", true}}};
            pod["status"] = base::Json::parse(R"({"phase": "Running",
                "conditions": [{"type": "Ready", "status": "True"}], "containerStatuses": [
                    {"name": "c", "ready": true, "started": true, "state": {"running": {}}}]})");
        }
        return *this;
    }
    FrailCluster& web(const Names& nodes, const char* container = "{}", const char* spec = "{}") {
        return runs("Deployment", "web", nodes, container, spec);
    }

    // Its one pod runs on b1, with a disk that only the nodes with this label reach.
    FrailCluster& stores(const std::string& kind, const char* key, const char* value) {
        base::Json& disks = has("storage.k8s.io/v1", "StorageClass", "disks", "{}");
        disks.erase("spec");
        disks["provisioner"] = "pd.csi.storage.gke.io";
        disks["volumeBindingMode"] = "WaitForFirstConsumer";
        const char* claim = R"({"accessModes": ["ReadWriteOnce"], "storageClassName": "disks",
            "resources": {"requests": {"storage": "1Gi"}}, "volumeName": "disk"})";
        has("v1", "PersistentVolumeClaim", "data-db-0", claim)["status"]["phase"] = "Bound";
        base::Json& volume = has("v1", "PersistentVolume", "disk", R"({
            "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"},
            "storageClassName": "disks", "claimRef": {"namespace": "default", "name": "data-db-0"},
            "csi": {"driver": "pd.csi.storage.gke.io", "volumeHandle": "1"}})");
        volume["spec"]["nodeAffinity"]["required"]["nodeSelectorTerms"][0]["matchExpressions"][0] =
            {{"key", key}, {"operator", "In"}, {"values", {value}}};
        return runs(kind, "db", {"b1"}, "{}", R"({"volumes": [{"name": "data",
            "persistentVolumeClaim": {"claimName": "data-db-0"}}]})");
    }

    FrailCluster& budget(const char* name, const char* limit) {
        has("policy/v1", "PodDisruptionBudget", name,
            limit)["spec"]["selector"]["matchLabels"] = {{"app", "web"}};
        return *this;
    }
    FrailCluster& serves(const char* name) {
        has("v1", "Service", name,
            R"({"ports": [{"port": 80}]})")["spec"]["selector"] = {{"app", name}};
        return *this;
    }

    history::History opened() const {
        document::Document document = *dump::importDump(dump_, {});
        return document::replay(document, *document.settings.configuration())->history;
    }

    static constexpr const char* zoneKey = "topology.kubernetes.io/zone";

private:
    base::Json& has(const char* version, const std::string& kind, const std::string& name,
                    const char* spec) {
        base::Json object = {
            {"apiVersion", version}, {"kind", kind}, {"spec", base::Json::parse(spec)}};
        object["metadata"]["name"] = name;
        if (kind != "Node" && kind != "PersistentVolume" && kind != "StorageClass")
            object["metadata"]["namespace"] = "default";
        return dump_.objects.emplace_back(std::move(object));
    }

    dump::Dump dump_;
};

struct FrailStory {
    FrailCluster cluster;
    const char* row;
    const char* verdict;
};

whatif::WeakSpots weakSpotsOf(const cluster::World& world) {
    whatif::WeakSpotSearch search(world);
    while (!search.work(5'000)) {
    }
    return search.found();
}

} // namespace

void WeakSpotsTest::eachWeaknessHasOneRowAndItsRemedyIsJudged() {
    const char* helps = "The fix helps:";
    const FrailStory stories[] = {
        {FrailCluster().web({"b1"}), "One pod|down for|Lose its node|Run 2, in two zones", helps},
        {FrailCluster({"a1", "a2", "a3"}).web({"a1", "a1"}),
         "All 2 pods are on a1|down for|Lose its node|Spread by node", helps},
        {FrailCluster().web({"b1", "b2"}),
         "All 2 pods are in zone b|down for|Lose zone b|Spread by zone", helps},
        {FrailCluster().web({"b1", "b2"}, "{}",
                            R"({"nodeSelector": {"topology.kubernetes.io/zone": "b"}})"),
         "only zone b takes its pods|down until|Lose zone b|Spread by zone", helps},
        {FrailCluster().stores("StatefulSet", FrailCluster::zoneKey, "b"),
         "One pod, and its disk is in zone b|down until|Lose zone b|Run 2", helps},
        {FrailCluster().stores("Deployment", "kubernetes.io/hostname", "b1"),
         "its disk is on b1|down until|Lose its node|Run 2 in a StatefulSet", helps},
        {FrailCluster().runs("Pod", "tool", {"b1"}),
         "nobody replaces it|down|Lose its node|Run 2 in a Deployment", helps},
        {FrailCluster().web({"a1", "b1"}).budget("all", R"({"minAvailable": "100%"})"),
         "Its budget keeps 2 of 2|blocks the drain|Drain a node|Let it keep 1", helps},
        {FrailCluster()
             .web({"a1", "b1"})
             .budget("one", R"({"minAvailable": 1})")
             .budget("two", R"({"maxUnavailable": 1})"),
         "2 budgets cover one pod|blocks the drain|Drain a node|Leave it one budget", helps},
        {FrailCluster().web({"a1", "a2", "b1"}, R"({"resources": {"requests": {"cpu": "1500m"}}})"),
         "No room is left without zone|no node|Lose zone|Add 2 nodes", helps},
        {FrailCluster().web({"a1", "b1"}, R"({"resources": null})"),
         "2 pods request no memory|evicted from a full node|Fill a node|Set requests", helps},
        // Its second pod must stand beside the first, so no spreading can help.
        {FrailCluster().web({"b1"}, "{}", R"({"affinity": {"podAffinity": {
            "requiredDuringSchedulingIgnoredDuringExecution": [{"labelSelector": {
                "matchLabels": {"app": "web"}}, "topologyKey": "kubernetes.io/hostname"}]}}})"),
         "One pod|down|Lose|Run 2", "The fix does not help"}};

    for (const FrailStory& story : stories) {
        qInfo("%s", story.row);
        const history::History history = story.cluster.opened();
        const whatif::WeakSpots spots = weakSpotsOf(history.world());
        QVERIFY(!spots.ranked.empty());
        // A pod without a controller blocks a drain as well.
        QCOMPARE(spots.ranked.size(), spots.ranked.front().workload.kind == "Pod" ? 2U : 1U);

        const whatif::WeakSpot& spot = spots.ranked.front();
        QVERIFY(spot.remedy);
        const base::Sentence cells[] = {spot.weakness, spot.cost, spot.see, spot.remedy->title};
        const base::Sentence* cell = cells;
        for (const QString& wanted : QString::fromUtf8(story.row).split(u'|')) {
            const std::string text = (cell++)->text();
            QVERIFY2(QString::fromStdString(text).contains(wanted), text.c_str());
        }
        for (const char* trace : {"status:", "uid", "maqueta", "resourceVersion", "nodeName"})
            QVERIFY2(spot.remedy->yaml.find(trace) == std::string::npos, trace);

        whatif::RemedyTrial trial(history.world(), spot);
        while (!trial.work(5'000)) {
        }
        const std::string says = trial.tried().says.text();
        QVERIFY2(says.starts_with(story.verdict), says.c_str());
        QCOMPARE(trial.tried().helps, story.verdict == helps);
        if (!trial.tried().helps) continue;
        // The branch that shows the remedy agrees with the verdict.
        const auto shown = whatif::ask(history.world(), trial.tried().question);
        QVERIFY(shown && shown->refused.empty() && shown->blocked.empty());
        const auto isIts = [&](const auto& row) { return row.workload == spot.remedy->workload; };
        QVERIFY(std::ranges::none_of(shown->down, isIts) &&
                std::ranges::none_of(shown->unplaced, isIts));
    }
}

void WeakSpotsTest::ranksFollowTheCostsThatTheirQuestionsShow() {
    const history::History history =
        FrailCluster()
            .runs("Deployment", "alone", {"a1"})
            .runs("Deployment", "called", {"a2"}, R"({"resources": null})")
            .serves("called")
            .web({"a1", "b2"}, R"({"env": [{"name": "API", "value": "http://called:80"}]})")
            .budget("all", R"({"maxUnavailable": 0})")
            .stores("StatefulSet", FrailCluster::zoneKey, "b")
            .runs("Deployment", "sound", {"a2", "b2"})
            .runs("DaemonSet", "agent", {"a1"}, "{}",
                  R"({"nodeSelector": {"kubernetes.io/hostname": "a1"}})")
            .runs("Job", "backup", {"b2"}, "{}", R"({"restartPolicy": "Never"})")
            .opened();
    const whatif::WeakSpots spots = weakSpotsOf(history.world());
    std::string order;
    for (const whatif::WeakSpot& spot : spots.ranked) {
        order += spot.workload.name + ":" + std::string(text(spot.kind)) + " ";
        const auto answer = whatif::ask(history.world(), spot.question);
        QVERIFY(answer && !nodesHit(spot, *answer).empty());
        const auto down = std::ranges::find(answer->down, spot.workload, &whatif::Outage::workload);
        if (spot.harm > whatif::WeakSpot::Harm::DownForATime) continue;
        QVERIFY(down != answer->down.end());
        QCOMPARE(down->length.value_or(sim::Duration()), spot.length);
    }
    QCOMPARE(order.c_str(), "db:disk called:single-pod alone:single-pod web:budget "
                            "called:no-requests ");

    // Two remedies change one Deployment, and the file has it once with both changes.
    const QString yaml = QString::fromStdString(remediesAsYaml(spots.ranked));
    const QStringList called =
        yaml.split(QStringLiteral("---\n")).filter(QStringLiteral("  name: called\n"));
    QCOMPARE(called.size(), 1);
    QVERIFY(called[0].contains(u"replicas: 2") && called[0].contains(u"memory: 128Mi"));
}

void WeakSpotsTest::manyNodesShareTrialsAndTheSearchSaysSo() {
    FrailCluster::Names nodes;
    for (int i = 0; i < 24; ++i) nodes.push_back("a" + std::to_string(i));
    FrailCluster cluster(nodes);
    for (const std::string& node : nodes) cluster.runs("Deployment", "on-" + node, {node});
    const history::History history = cluster.opened();
    const whatif::WeakSpots spots = weakSpotsOf(history.world());
    QCOMPARE(spots.counts.text().c_str(), "24 single pods");
    QVERIFY(spots.assumed.back().text().starts_with("Up to"));
}

void WeakSpotsTest::theAdvisedNodesSufficeAndOneFewerDoesNot() {
    sim::Rng rng = tests::rngOfRow();
    FrailCluster::Names nodes;
    const FrailCluster::Names zones =
        rng.below(2) == 0 ? FrailCluster::Names{"a", "b"} : FrailCluster::Names{"a", "b", "c"};
    for (const std::string& zone : zones)
        for (auto i = rng.below(3) + 1; i > 0; --i) nodes.push_back(zone + std::to_string(i));
    // Each workload has a pod on every node, and together they fill it.
    FrailCluster cluster(nodes);
    const auto workloads = rng.below(3) + 2;
    const base::Json size{
        {"resources", {{"requests", {{"cpu", std::to_string(1900 / workloads) + "m"}}}}}};
    for (auto i = workloads; i > 0; --i)
        cluster.runs("Deployment", "app" + std::to_string(i), nodes, size.dump().c_str());
    const history::History history = cluster.opened();
    const whatif::WeakSpots spots = weakSpotsOf(history.world());
    QCOMPARE(spots.ranked.size(), workloads);

    const auto survives = [&](const std::vector<whatif::Change>& changes) {
        return std::ranges::all_of(zones, [&](const std::string& zone) {
            whatif::Question question{changes};
            question.changes.emplace_back(whatif::Lose{{"zone", zone}});
            return whatif::ask(history.world(), question)->unplaced.empty();
        });
    };
    const whatif::WeakSpot& spot = spots.ranked[rng.below(workloads)];
    QVERIFY(spot.remedy && survives(spot.remedy->changes));
    for (std::size_t i = 0; i < spot.remedy->changes.size(); ++i) {
        std::vector<whatif::Change> fewer = spot.remedy->changes;
        std::swap(fewer[i], fewer.back());
        if (--std::get<whatif::AddNodes>(fewer.back()).count == 0) fewer.pop_back();
        QVERIFY2(!survives(fewer), spot.remedy->caveat.text().c_str());
    }
}

MAQUETA_TEST(WeakSpotsTest)
#include "weak_spots_test.moc"
