// Applications outlive their control plane, in every cluster of File > New that has one.
#include "app/session/ready_made_clusters.h"
#include "cluster/world.h"
#include "picture/picture.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;

namespace ready_made {

using Names = std::vector<std::string>;

// Each control plane alone, and each two in both orders.
std::vector<Names> lossesIn(const cluster::Topology& topology) {
    Names planes;
    for (const cluster::MachineSpec& machine : topology.machines)
        if (machine.role == cluster::Role::ControlPlane) planes.push_back(machine.name);

    std::vector<Names> losses;
    for (const std::string& first : planes)
        for (const std::string& second : planes)
            losses.push_back(first == second ? Names{first} : Names{first, second});
    return losses;
}

// The Service that leads in from outside, or nothing.
std::string entranceOf(const app::ReadyMadeCluster& made) {
    for (const base::Json& object : made.objects)
        if (object["kind"] == "Service" && object["spec"].value("type", "") == "LoadBalancer")
            return "service/default/" + object["metadata"]["name"].get<std::string>();
    return {};
}

cluster::World calmWorldOf(const app::ReadyMadeCluster& made) {
    cluster::World world = app::playerOf(made, {})->history().world();
    cluster::BlindObserver blind;
    world.runUntil(sim::Time{} + sim::seconds(60), blind);
    return world;
}

// Long enough for the pods of a lost node to be evicted.
cluster::VisitorsPicture visitorsDuring(const Names& lost, cluster::World world,
                                        const std::string& entrance) {
    cluster::BlindObserver blind;
    std::uint64_t acts = 100;
    MAQUETA_CHECK(
        world.apply(cluster::SetVisitors{.to = entrance, .perSecond = 5}, ++acts, blind).ok());
    for (const std::string& machine : lost) {
        world.runUntil(world.now() + sim::seconds(20), blind);
        MAQUETA_CHECK(world.apply(cluster::PowerOff{machine}, ++acts, blind).ok());
    }

    world.runUntil(world.now() + sim::minutes(7), blind);
    return cluster::pictureOf(world).visitors.at(0);
}

} // namespace ready_made

class ReadyMadeClustersTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void visitorsAreAnsweredWithoutAnyOneOrTwoControlPlanes() {
        int clusters = 0;
        for (const app::ReadyMadeCluster& made : app::readyMadeClusters()) {
            const std::string entrance = ready_made::entranceOf(made);
            if (entrance.empty()) continue;
            ++clusters;

            const cluster::World calm = ready_made::calmWorldOf(made);
            for (const ready_made::Names& lost : ready_made::lossesIn(made.topology)) {
                const auto seen = ready_made::visitorsDuring(lost, calm, entrance);
                const std::string story =
                    std::string(made.id) + " without " + lost.front() + " and " + lost.back();
                QVERIFY2(seen.answered > 2000, story.c_str());
                QVERIFY2(seen.timedOut + seen.refused == 0, story.c_str());
            }
        }
        QCOMPARE(clusters, 4);
    }

    void coreDnsRunsOnTwoWorkersWhereThereAreSeveralOfEach() {
        for (const app::ReadyMadeCluster& made : app::readyMadeClusters()) {
            const bool hasSeveral = made.topology.count(cluster::Role::ControlPlane) > 1;
            int workersWithDns = 0;
            const cluster::Picture now = cluster::pictureOf(ready_made::calmWorldOf(made));
            for (const cluster::MachinePicture& node : now.machines)
                workersWithDns += node.spec.role == cluster::Role::Worker && node.readyDnsPods == 1;
            if (hasSeveral) QVERIFY2(workersWithDns == 2, made.id);

            const auto settings = app::playerOf(made, {})->document().settings.values;
            QCOMPARE(settings.at("cluster.dnsOnWorkers") == 1, hasSeveral);
        }
    }
};

MAQUETA_TEST(ReadyMadeClustersTest)
#include "ready_made_clusters_test.moc"
