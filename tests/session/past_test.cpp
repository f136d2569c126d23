// A long run opens as a preview. Whatever is done there, the replay leads to the document's own
// run.
#include "app/playback/open_player.h"
#include "seeded.h"
#include "session/player_stage.h"

using namespace maqueta;

class PastTest : public tests::PlayerStage {
    Q_OBJECT

    static document::Document readBack(const document::Document& document) {
        return document::fromText(document::fileText(document), "a.maqueta").value();
    }
    static void act(app::Player& player, cluster::Intervention what) {
        QVERIFY(player.actions().actTogether({std::move(what)}, player.displayed()).ok);
    }
    // Main loses a worker at 60 s. The shown branch scales at 50 s and at 90 s, and ends at 100 s.
    static document::Document saved(double cursor = 100) {
        app::Player player = running();
        player.seek(at(60));
        act(player, powerCut());
        player.seek(at(80));
        player.seek(at(50));
        act(player, scale(4));
        player.seek(at(90));
        act(player, scale(5));
        player.seek(at(100));
        player.seek(at(cursor));
        return readBack(player.documentToKeep());
    }
    static std::unique_ptr<app::Player> opened(const document::Document& document) {
        return app::openAtOnce(
            document, {}, [](auto, auto) { return true; }, sim::seconds(30));
    }
    static void finish(app::Player& player) {
        QVERIFY(player.awaitsPast());
        while (player.awaitsPast()) player.replayPast();
    }
    static std::string replayed(document::Document document) {
        const auto run = document::replay(document, {});
        return run->diverged ? "diverged" : run->history.world().fingerprint().text();
    }

private Q_SLOTS:
    void aShortRunIsReplayed() { QVERIFY(!document::Preview::of(saved())); }

    void lookingChangesNothing() {
        for (const double cursor : {100, 70}) {
            document::Document document = saved(cursor);
            const auto player = opened(document);
            QCOMPARE(player->history().journal().begin()->reason, history::BeginReason::Preview);
            QCOMPARE(player->moment()->frame.caption.bold, "Replaying the past: 0 %.");
            player->seek(at(120));
            document.cursor = now(*player);
            QCOMPARE(document::toText(player->documentToKeep()), document::toText(document));
            finish(*player);
            QVERIFY(!player->editor().changed());
            QCOMPARE(fingerprint(*player), replayed(document));
            player->seek(at(20));
            QVERIFY(now(*player) < at(21));
        }
    }

    void workInThePreviewKeepsThePastAndTheBranches_data() { tests::addSeeds(1); }
    void workInThePreviewKeepsThePastAndTheBranches() {
        sim::Rng rng = tests::rngOfRow();
        const std::array documents{saved(), saved(70)};
        for (std::size_t round = 0; round < 12; ++round) {
            const auto player = opened(documents[round % 2]);
            for (int i = 0; i < 8; ++i) switch (rng.below(6)) {
                case 0: player->seek(at(double(rng.between(60, 130)))); break;
                case 1: player->branches().switchTo(std::uint32_t(rng.below(3))); break;
                case 2: player->actions().undo(); break;
                case 3: player->actions().redo(); break;
                default: act(*player, scale(i));
                }
            const document::Document early = readBack(player->documentToKeep());
            for (const history::Branch& branch : early.journal.branches())
                QVERIFY(!branch.begin && branch.left);
            finish(*player);
            QCOMPARE(fingerprint(*player), replayed(early));
            QCOMPARE(fingerprint(*player), replayed(readBack(player->documentToKeep())));
            const auto again = opened(early);
            finish(*again);
            QCOMPARE(fingerprint(*again), fingerprint(*player));
            player->actions().undoTo(0);
            QCOMPARE(player->history().journal().pathLength(), 0U);
        }
    }

    void whatAClientLeftStaysAsABranch() {
        const auto player = opened(saved());
        cluster::ClientRequest request;
        request.method = "DELETE";
        request.path = "/apis/apps/v1/namespaces/default/deployments/web";
        player->seek(at(120));
        act(*player, request);
        player->seek(at(125));
        const document::Document early = readBack(player->documentToKeep());
        QCOMPARE(early.journal.branches().back().name, "branch 2 (preview)");
        finish(*player);
        QCOMPARE(fingerprint(*player), replayed(early));
        QCOMPARE(fingerprint(*player), replayed(readBack(player->documentToKeep())));
        QCOMPARE(player->branches().list().size(), 3U);
    }

    void aReplayThatEndsElsewhereGivesWayToTheSavedState() {
        document::Document document = saved();
        ++document.seed;
        const auto player = opened(document);
        act(*player, powerCut("worker-2"));
        finish(*player);
        QCOMPARE(player->moment()->unknownPast.reason, history::BeginReason::OtherFingerprint);
        QVERIFY(!alive(*player, "worker-2"));
    }
};

MAQUETA_TEST(PastTest)
#include "past_test.moc"
