// Whose colour is which: the order of a run's workloads, through deletion, return and branches.
#include "diagram/motion/director.h"
#include "machines/options.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;
using cluster::Beat;
using cluster::BeatKind;

class CastTest : public QObject {
    Q_OBJECT

    static Beat pod(const char* workload, cluster::RecordSeq seq,
                    const std::string& ns = "default") {
        Beat beat;
        beat.object = "Pod " + ns + "/" + workload + "-x7k2p";
        beat.seq = seq;
        beat.at = sim::Time{} + sim::seconds(static_cast<std::int64_t>(seq));
        beat.kind = BeatKind::PodCreated;
        beat.fields = {{cluster::field::workload, workload}};
        return beat;
    }

private Q_SLOTS:
    void oneNameInTwoNamespacesHasTwoPlaces() {
        diagram::Cast cast;
        cast.see(pod("hello", 1, "blue"));
        cast.see(pod("hello", 2, "green"));
        QCOMPARE(cast.placeOf("blue", "hello"), std::optional(0));
        QCOMPARE(cast.placeOf("green", "hello"), std::optional(1));
        QVERIFY(!cast.placeOf("default", "hello"));
    }

    void theFirstPodGivesAWorkloadItsPlace() {
        diagram::Director director{cluster::timeoutsOf({})};
        for (const auto& [name, seq] : {std::pair{"web", 1}, {"web", 2}, {"api", 3}, {"web", 4}})
            director.watch(pod(name, static_cast<cluster::RecordSeq>(seq)), 0);
        QCOMPARE(director.cast()->placeOf("default", "web"), std::optional(0));
        QCOMPARE(director.cast()->placeOf("default", "api"),
                 std::optional(1)); // though web came again
        QVERIFY(!director.cast()->placeOf("default", "db"));
        Beat other = pod("db", 5);
        other.kind = BeatKind::PodEnded;
        director.watch(other, 0);
        QVERIFY(!director.cast()->placeOf("default", "db"));
    }

    // On another branch another one comes second; who came before the fork stays.
    void aBranchHasItsOwnFuture() {
        diagram::Director director{cluster::timeoutsOf({})};
        director.watch(pod("web", 1), 0);
        const double fork = director.film().end();
        director.watch(pod("api", 2), 0);
        const auto before = director.cast(); // a frame that is still shown
        director.cutAfter(fork);
        QCOMPARE(director.cast()->placeOf("default", "web"), std::optional(0));
        QVERIFY(!director.cast()->placeOf("default", "api"));
        director.watch(pod("db", 3), fork);
        QCOMPARE(director.cast()->placeOf("default", "db"), std::optional(1));
        QCOMPARE(before->placeOf("default", "api"), std::optional(1));
    }

    void aRunOfVeryManyKeepsTheFirst() {
        diagram::Cast cast;
        for (std::size_t i = 0; i < diagram::Cast::most + 5; ++i)
            cast.see(pod(("w" + std::to_string(i)).c_str(), i + 1));
        QCOMPARE(cast.placeOf("default", "w0"), std::optional(0));
        QCOMPARE(cast.placeOf("default", "w999"), std::optional(999));
        QVERIFY(!cast.placeOf("default", "w1000"));
    }

    void numberedPodsWithoutAnOwnerShareAColour() {
        diagram::Cast cast;
        cluster::RecordSeq seq = 0;
        for (const char* name : {"api-1", "db-1", "api-2", "reviews-v1"}) {
            Beat alone = pod(name, ++seq);
            alone.object = std::string("Pod default/") + name;
            cast.see(alone);
        }
        cast.see(pod("api-3", ++seq)); // a Deployment of that name
        QCOMPARE(cast.placeOf("default", "api-2"), std::optional(0));
        QCOMPARE(cast.placeOf("default", "reviews-v1"), std::optional(2));
        QCOMPARE(cast.placeOf("default", "api-3"), std::optional(3));
    }
};

MAQUETA_TEST(CastTest)
#include "cast_test.moc"
