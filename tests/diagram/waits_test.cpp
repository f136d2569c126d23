// Named waits: what opens one, how long it is, and what ends it.
#include "diagram/motion/waits.h"
#include "machines/options.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;
using cluster::Beat;
using cluster::BeatKind;

namespace {

sim::Time after(double seconds) {
    return {static_cast<std::int64_t>(seconds * 1e9)};
}

} // namespace

class WaitsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aNewControllerManagerWaitsItsOwnGrace() {
        const auto beat = [](cluster::BeatKind kind, int seconds, auto... fields) {
            cluster::Beat b;
            b.kind = kind;
            b.at = sim::Time{} + sim::seconds(seconds);
            b.fields = {fields...};
            return b;
        };
        diagram::Waits waits(cluster::timeoutsOf({}));
        waits.see(beat(cluster::BeatKind::PowerLost, 10,
                       cluster::BeatField{cluster::field::machine, "control-plane-1"},
                       cluster::BeatField{cluster::field::role, "control-plane"},
                       cluster::BeatField{cluster::field::heldLeases,
                                          cluster::Names{"kube-controller-manager"}}));
        waits.see(beat(cluster::BeatKind::LeaseTaken, 26,
                       cluster::BeatField{cluster::field::lease, "kube-scheduler"}));
        const auto due = [&] {
            for (const diagram::Wait& wait : waits.all())
                if (wait.kind == diagram::Wait::Kind::NodeGrace &&
                    wait.runs(sim::Time{} + sim::seconds(30)))
                    return wait.until().seconds();
            return -1.0;
        };
        QCOMPARE(due(), 60.0);
        waits.see(beat(cluster::BeatKind::LeaseTaken, 27,
                       cluster::BeatField{cluster::field::lease, "kube-controller-manager"}));
        QCOMPARE(due(), 77.0);
    }

    // The ring is as old as the silence: the cluster counts from the last renewal that it saw.
    void theGraceCountsFromTheLastRenewal() {
        const auto untilOf = [](BeatKind kind, cluster::Fields fields, double taken) {
            diagram::Waits waits(cluster::timeoutsOf({}));
            Beat lease;
            lease.kind = BeatKind::LeaseTaken;
            lease.at = after(taken);
            lease.fields = {{cluster::field::lease, "kube-controller-manager"}};
            waits.see(lease);
            Beat beat;
            beat.kind = kind;
            beat.at = after(100);
            beat.fields = std::move(fields);
            waits.see(beat);
            std::vector<double> until;
            for (const diagram::Wait& wait : waits.all()) until.push_back(wait.until().seconds());
            return until;
        };
        for (const BeatKind kind : {BeatKind::PowerLost, BeatKind::CablePulled})
            QCOMPARE(untilOf(kind,
                             {{cluster::field::machine, "worker-1"},
                              {cluster::field::role, "worker"},
                              {cluster::field::sinceRenewal, cluster::Ages{4000}}},
                             20),
                     std::vector<double>{146});
        QCOMPARE(untilOf(BeatKind::NetworkCut,
                         {{cluster::field::silent, cluster::Names{"worker-1", "worker-2"}},
                          {cluster::field::sinceRenewal, cluster::Ages{4000, 9500}}},
                         20),
                 (std::vector<double>{146, 140.5}));
        // One that never renewed its Lease is waited for from now on.
        QCOMPARE(untilOf(BeatKind::PowerLost,
                         {{cluster::field::machine, "worker-1"}, {cluster::field::role, "worker"}},
                         20),
                 std::vector<double>{150});
        // And nobody counts from before the controller manager took charge.
        QCOMPARE(untilOf(BeatKind::PowerLost,
                         {{cluster::field::machine, "worker-1"},
                          {cluster::field::role, "worker"},
                          {cluster::field::sinceRenewal, cluster::Ages{9000}}},
                         97),
                 std::vector<double>{147});
    }

    void aCutOpensTheWaitsOfThoseWhoFallSilent() {
        diagram::Waits waits(cluster::timeoutsOf({}));
        Beat beat;
        beat.kind = BeatKind::NetworkCut;
        beat.at = after(10);
        beat.fields = {{cluster::field::silent, cluster::Names{"cp-1", "worker-1"}},
                       {cluster::field::heldLeases, cluster::Names{"kube-scheduler"}}};
        waits.see(beat);
        QCOMPARE(waits.all().size(), std::size_t(3));
        QCOMPARE(waits.inForce(after(20)), sim::seconds(50));
        beat.kind = BeatKind::NetworkHealed;
        beat.at = after(20);
        beat.fields = {{cluster::field::silent, cluster::Names{"worker-1"}}}; // behind another cut
        waits.see(beat);
        QCOMPARE(waits.inForce(after(21)), sim::seconds(50));
        beat.at = after(21);
        beat.fields = {};
        waits.see(beat);
        QCOMPARE(waits.inForce(after(22)), sim::seconds(15)); // the Lease is not free sooner
        QCOMPARE(waits.inForce(after(26)), sim::Duration{});
    }

    // A taint that ends pods makes nobody wait where there is no pod.
    void onlyPodsThatMayStayCountTheirTime() {
        diagram::Waits waits(cluster::timeoutsOf({}));
        Beat tainted;
        tainted.kind = BeatKind::NodeTainted;
        tainted.at = after(10);
        tainted.object = "Node worker-1";
        tainted.fields = {
            {cluster::field::taints, cluster::Names{"node.kubernetes.io/unreachable:NoExecute"}}};
        waits.see(tainted);
        QVERIFY(waits.all().empty());
        Beat planned;
        planned.kind = BeatKind::EvictionPlanned;
        planned.at = after(10);
        planned.fields = {{cluster::field::node, "worker-1"},
                          {cluster::field::seconds, 60},
                          {cluster::field::cancelled, false}};
        waits.see(planned);
        QCOMPARE(waits.inForce(after(20)), sim::seconds(60));
        tainted.fields = {{cluster::field::taints, cluster::Names{}}};
        tainted.at = after(30);
        waits.see(tainted);
        QCOMPARE(waits.inForce(after(31)), sim::Duration{});
    }
};

MAQUETA_TEST(WaitsTest)
#include "waits_test.moc"
