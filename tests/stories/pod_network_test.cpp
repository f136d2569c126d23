// Every node has a part of the cluster's pod network, however many there are, unless the network
// may not grow.
#include "api/kinds/event.h"
#include "api/walk.h"
#include "cluster/defaults.h"
#include "stories/story.h"
#include "test_program.h"

#include <set>

using namespace maqueta;
using tests::Story;

class PodNetworkStory : public QObject {
    Q_OBJECT

    static std::set<std::string> networksOf(const cluster::Picture& picture) {
        std::set<std::string> networks;
        for (const cluster::MachinePicture& m : picture.machines)
            if (!m.podCidr.empty()) networks.insert(m.podCidr);
        return networks;
    }

private Q_SLOTS:
    void theClusterIsLargerThanItsRange() {
        Story story(cluster::makeTopology(3, 260));
        story.boot();
        QCOMPARE(networksOf(story.picture()).size(), std::size_t{263});
        // One more, by hand.
        story.act(cluster::AddMachine{{.name = "late", .zone = {}}});
        story.run(sim::seconds(30));
        const cluster::Picture picture = story.picture();
        QVERIFY(picture.machine("late")->ready);
        QCOMPARE(networksOf(picture).size(), std::size_t{264});
    }

    void aSmallClusterKeepsKubeadmsRange() {
        Story story;
        story.boot();
        for (const std::string& network : networksOf(story.picture()))
            QVERIFY2(network.starts_with("10.244.") && network.ends_with(".0/24"), network.c_str());
    }

    void aFixedRangeLeavesTheLastNodesWithoutANetwork() {
        const auto configuration = cluster::configured({{"podNetwork.clusterMaskSize", 20},
                                                        {"podNetwork.nodeMaskSize", 23},
                                                        {"podNetwork.grows", 0}});
        QVERIFY(configuration.ok());
        Story story(cluster::makeTopology(1, 9), 1, *configuration);
        story.run(sim::minutes(1));
        const cluster::Picture picture = story.picture();
        QCOMPARE(networksOf(picture).size(), std::size_t{8});
        int without = 0;
        for (const cluster::MachinePicture& m : picture.machines) {
            if (!m.registered || !m.podCidr.empty()) continue;
            ++without;
            QVERIFY(!m.ready);
            bool told = false;
            api::forEach(story.world().storeRoot().table, api::Kind::Event, {},
                         [&](const api::Versioned& v) {
                             const auto& event = v.as<api::Event>();
                             told = told || (event.involvedObject.name == m.spec.name &&
                                             event.reason == "CIDRNotAvailable");
                         });
            QVERIFY2(told, m.spec.name.c_str());
        }
        QCOMPARE(without, 2);
    }
};

MAQUETA_TEST(PodNetworkStory)
#include "pod_network_test.moc"
