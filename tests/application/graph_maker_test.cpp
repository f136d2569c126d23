// The maker follows a running cluster: its graph has the state, and stays the same object while
// nothing of the application changes. Every cluster here has the seed 1.
#include "application/graph_stories.h"
#include "cluster/world.h"
#include "picture/picture.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;

namespace maqueta::tests::graphs {

class GraphMakerTest : public QObject {
    Q_OBJECT

    struct Running {
        cluster::World world{cluster::defaultTopology(), {}, 1};
        cluster::BlindObserver observer;
        application::GraphMaker maker;
        std::uint64_t acts = 0;

        Running() { run(20); }
        void run(int seconds) { world.runUntil(world.now() + sim::seconds(seconds), observer); }
        void apply(Manifests objects) {
            QVERIFY(
                world
                    .apply(cluster::ApplyObjects{.objects = std::move(objects), .title = "test"},
                           ++acts, observer)
                    .ok());
            run(30);
        }
        std::shared_ptr<const application::Graph> graph(const cluster::PictureScope& scope = {}) {
            return maker.make(world.storeRoot(), scope);
        }
    };

    static QString idsOf(const application::Graph& graph) {
        QStringList ids;
        for (const application::Node& node : graph.nodes)
            if (!node.generated) ids << QString::fromStdString(node.id.text());
        for (const application::ObjectId& id : graph.leftOut)
            ids << QString::fromStdString('(' + id.text() + ')');
        return ids.join(' ');
    }

private Q_SLOTS:
    void theGraphHasWhatPeopleWroteAndItsState() {
        using namespace application;
        Running cluster;
        QCOMPARE(idsOf(*cluster.graph()), "");
        const store::Root empty = cluster.world.storeRoot();
        cluster.apply(parsed(
            workload("db", "", "", "StatefulSet",
                     "replicas: 2, serviceName: db, volumeClaimTemplates: [{metadata: {name: "
                     "data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: "
                     "1Gi}}}}]") +
            service("db") + workload("web") + object("v1", "ServiceAccount", "robot") +
            object("v1", "Endpoints", "by-hand") + object("v1", "Namespace", "team")));
        cluster.run(30);
        const auto graph = cluster.graph();
        QCOMPARE(idsOf(*graph),
                 "Deployment/default/web Namespace/team Service/default/db StatefulSet/default/db "
                 "(Endpoints/default/by-hand) (ServiceAccount/default/robot)");
        QCOMPARE(graph->find({"Service", "default", "db"})->as<Service>()->endpoints, 2);
        const auto& claims =
            graph->find({"StatefulSet", "default", "db"})->as<Workload>()->madeClaims;
        QCOMPARE(claims.size(), 2U);
        QVERIFY(graph->find(graph->find(claims[1])->as<Claim>()->volume)->generated);

        cluster.run(15);
        QCOMPARE(cluster.graph(), graph);
        QCOMPARE(idsOf(*cluster.graph({.ns = "team"})), "Namespace/team");
        QVERIFY(cluster.graph({.system = true})->find({"Deployment", "kube-system", "coredns"}));
        // Time may go back.
        QVERIFY(cluster.maker.make(empty, {})->nodes.empty());
        QCOMPARE(idsOf(*cluster.graph()), idsOf(*graph));
    }

    void aChangedConfigMapChangesTheCalls() {
        Running cluster;
        const auto settings = [](const std::string& url) {
            return object("v1", "ConfigMap", "settings", "data: {URL: '" + url + "'}");
        };
        cluster.maker = application::GraphMaker(parsed(workload("far/api") + service("far/api")));
        cluster.apply(parsed(workload("web", "envFrom: [{configMapRef: {name: settings}}]") +
                             settings("http://api.far")));
        QCOMPARE(edgesOf(*cluster.graph(), application::EdgeType::Calls), "web>api:80");
        cluster.apply(parsed(settings("http://gone")));
        QCOMPARE(edgesOf(*cluster.graph(), application::EdgeType::Calls), "");
        QCOMPARE(messagesOf(*cluster.graph()),
                 "Deployment web names Service gone, which does not exist.");
    }

    void aQuotaThatRefusesIsRaised_data() {
        QTest::addColumn<QString>("kind");
        QTest::newRow("by its condition") << "Deployment";
        QTest::newRow("by its events") << "StatefulSet";
    }
    void aQuotaThatRefusesIsRaised() {
        QFETCH(QString, kind);
        Running cluster;
        cluster.apply(
            parsed(object("v1", "ResourceQuota", "small", "spec: {hard: {pods: '1', cpu: 250m}}")));
        cluster.graph();
        cluster.apply(parsed(workload("web", "resources: {requests: {cpu: 100m}}", "",
                                      kind.toStdString(), "replicas: 3")));
        const auto graph = cluster.graph();
        QCOMPARE(
            messagesOf(*graph),
            "A quota refuses the pods of " + kind +
                " web: exceeded quota: small, requested: pods=1, used: pods=1, limited: pods=1");
        QCOMPARE(graph->find({"ResourceQuota", "default", "small"})
                     ->as<application::Quota>()
                     ->limits[0]
                     .used,
                 "100m");
        cluster.run(20);
        QCOMPARE(cluster.graph(), graph);

        const base::Json raised = graph->problems[0].remedy->act.edits[0].after;
        QCOMPARE(raised["spec"]["hard"].dump(), R"({"cpu":"300m","pods":"3"})");
        cluster.apply({raised});
        QCOMPARE(messagesOf(*cluster.graph()), "");
    }
};

} // namespace maqueta::tests::graphs

using tests::graphs::GraphMakerTest;
MAQUETA_TEST(GraphMakerTest)
#include "graph_maker_test.moc"
