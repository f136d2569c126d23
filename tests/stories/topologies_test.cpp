// Clusters that only a file can describe.
#include "stories/story.h"
#include "test_program.h"

using namespace maqueta;

class TopologiesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void withoutALoadBalancerAWorkerIsLostAndComesBack() {
        cluster::Topology topology = cluster::makeTopology(1, 2);
        std::erase_if(topology.machines, [](const cluster::MachineSpec& machine) {
            return machine.role == cluster::Role::LoadBalancer;
        });
        tests::Story story(topology);
        story.boot();
        for (const cluster::Intervention& harm :
             {cluster::Intervention(cluster::PullCable{"worker-1"}),
              cluster::Intervention(cluster::PowerOff{"control-plane-1"})}) {
            story.act(harm);
            story.run(sim::minutes(3));
            QVERIFY(story.beatAt(cluster::BeatKind::NodeNotReady, "Node worker-1") > 0);
            story.act(cluster::HealEverything{});
            story.run(sim::minutes(1));
            QVERIFY(story.allReady());
        }
    }
};

MAQUETA_TEST(TopologiesTest)
#include "topologies_test.moc"
