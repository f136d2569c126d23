// The architecture of every cluster that a storm can draw has the connections that its processes
// use.
#include "diagram/figure/architecture.h"
#include "diagram/layout/layout.h"
#include "stories/story.h"
#include "storm/weather.h"
#include "test_program.h"

using namespace maqueta;

class ArchitectureTest : public QObject {
    Q_OBJECT

    using Element = diagram::Element;

    static diagram::Board figureOf(const tests::Story& story) {
        diagram::LayoutOptions options;
        options.pageWidth = 740;
        return diagram::architectureOf(story.picture(), options);
    }
    static bool leadsTo(const diagram::Board& board, std::size_t from, const std::string& name) {
        return std::ranges::any_of(board.connectors, [&](const diagram::Connector& arrow) {
            return arrow.from == from &&
                   (board.elements[arrow.to].name == name || leadsTo(board, arrow.to, name));
        });
    }
    static bool clientReachesApi(const diagram::Board& board) {
        const auto client = std::ranges::find(board.elements, "kubectl", &Element::name);
        return leadsTo(board, std::size_t(client - board.elements.begin()), "API server");
    }
    static void checkNoBoxesOverlap(const diagram::Board& board) {
        const auto isPart = [](const Element& one) {
            return one.form == Element::Form::Card || one.form == Element::Form::Store;
        };
        for (const Element& one : board.elements)
            for (const Element& other : board.elements)
                if (&one < &other && isPart(one) && isPart(other))
                    QVERIFY2(!one.box.intersects(other.box),
                             (one.name + " on " + other.name).c_str());
    }

private Q_SLOTS:
    void everybodyReachesTheApiServer_data() {
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= 60; ++seed) QTest::addRow("seed %d", seed) << seed;
    }
    void everybodyReachesTheApiServer() {
        QFETCH(int, seed);
        const cluster::Topology topology = storm::Weather(std::uint64_t(seed), false).topology();
        tests::Story story(topology);
        story.run(sim::seconds(40));
        const diagram::Board board = figureOf(story);

        std::map<std::string, int> drawn;
        for (std::size_t i = 0; i < board.elements.size(); ++i) {
            const std::string& name = board.elements[i].name;
            ++drawn[name];
            if (name == "kubelet" || name == "kube-proxy" || name == "Scheduler")
                QVERIFY2(leadsTo(board, i, "API server") && leadsTo(board, i, "etcd"),
                         name.c_str());
        }
        QVERIFY(clientReachesApi(board));
        QCOMPARE(drawn["kubelet"] > 0, topology.count(cluster::Role::Worker) > 0);
        QCOMPARE(drawn["kube-proxy"], drawn["kubelet"]);
        QCOMPARE(drawn["container runtime"], drawn["kubelet"]);
        checkNoBoxesOverlap(board);

        // Only a load balancer finds another API server.
        const cluster::World& world = story.world();
        story.act(cluster::PowerOff{world.hostOf(world.anyApiServer()).spec.name});
        QCOMPARE(clientReachesApi(figureOf(story)),
                 world.balancerProcess().valid() &&
                     topology.count(cluster::Role::ControlPlane) > 1);
    }

    void aLostMajorityIsSaid() {
        tests::Story story(cluster::makeTopology(3, 1));
        story.boot();
        const auto saysSo = [&] {
            return std::ranges::any_of(figureOf(story).elements, [](const Element& one) {
                return one.name.starts_with("etcd has no majority");
            });
        };

        story.act(cluster::PowerOff{"control-plane-1"});
        story.run(sim::seconds(10));
        QVERIFY(!saysSo());
        story.act(cluster::PowerOff{"control-plane-2"});
        story.run(sim::seconds(10));
        QVERIFY(saysSo());
    }
};

MAQUETA_TEST(ArchitectureTest)
#include "architecture_test.moc"
