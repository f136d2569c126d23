// The preview of a dragged workload is compared with what its drop then does.
#include "app/session/previews/drop_preview.h"
#include "session/player_stage.h"
#include "test_program.h"

using namespace maqueta;

class DropPreviewTest : public tests::PlayerStage {
    Q_OBJECT

private Q_SLOTS:
    void thePreviewIsWhatTheDropDoes_data() {
        QTest::addColumn<QByteArray>("kind");
        QTest::addColumn<int>("workers");
        QTest::addColumn<int>("pods");
        for (const int workers : {2, 5})
            for (const auto& [kind, pods] : {std::pair{"Pod", 1},
                                             {"Deployment", 2},
                                             {"StatefulSet", 1},
                                             {"DaemonSet", workers},
                                             {"Job", 1},
                                             {"CronJob", 1}})
                QTest::addRow("%s on %d", kind, workers) << QByteArray(kind) << workers << pods;
    }

    void thePreviewIsWhatTheDropDoes() {
        QFETCH(QByteArray, kind);
        QFETCH(int, workers);
        QFETCH(int, pods);
        document::Document document = cluster();
        document.topology = cluster::makeTopology(workers == 2 ? 3 : 1, workers);
        // The load is uneven, and a CronJob is due soon.
        app::Player player(document,
                           {tests::Story::deployment("web", workers + 1, "700m", "600Mi")}, "web",
                           at(290));
        const views::Frame frame = player.moment()->frame;
        const std::string before = fingerprint(player);
        const views::NewPods preview =
            app::previewDrop(player.history().world(), frame, {kind.constData()});
        QCOMPARE(fingerprint(player), before);
        QCOMPARE(preview.count, pods);

        struct Beats final : cluster::Observer {
            std::vector<cluster::Beat> created, decided;
            void onBeat(const cluster::Beat& beat) override {
                if (beat.kind == cluster::BeatKind::PodCreated) created.push_back(beat);
                if (beat.kind == cluster::BeatKind::NodesScored) decided.push_back(beat);
            }
        } beats;
        cluster::World world = player.history().world();
        const auto wire =
            views::wireOfDrop(kind.constData(), {}, *frame.picture, *frame.application);
        QVERIFY(world.apply(wire.act, 100, beats));
        world.runUntil(at(330), beats);
        QCOMPARE(int(beats.created.size()), preview.count);
        QCOMPARE(beats.decided.empty(), preview.choice.nodes.empty());
        QCOMPARE(beats.decided.empty(), kind == "DaemonSet");
        if (beats.decided.empty()) return;
        const cluster::Beat& first = beats.decided.front();
        const auto isBest = [&](std::string_view node) {
            return preview.choice.of(node)->rank == cluster::NodeChoice::Rank::Best;
        };
        QVERIFY(isBest(*first.field("node")));
        for (const auto& score : first.get(cluster::field::scores))
            QCOMPARE(isBest(score.node), score.points == first.get(cluster::field::points));
    }

    void aClusterThatTakesNoWritesPromisesNoPods() {
        app::Player player = running();
        cluster::World world = player.history().world();
        cluster::BlindObserver blind;
        for (const char* machine : {"control-plane-1", "control-plane-2"})
            QVERIFY(world.apply(powerCut(machine), 100, blind));
        QCOMPARE(app::previewDrop(world, player.moment()->frame, {"Deployment"}).count, 0);
    }
};

MAQUETA_TEST(DropPreviewTest)
#include "drop_preview_test.moc"
