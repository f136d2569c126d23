// A document of another model in the player: what was before its moment is told and cannot be run.
#include "document/shown.h"
#include "session/player_stage.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;
using app::Player;
using tests::PlayerStage;

class RecordedStory : public PlayerStage {
    Q_OBJECT

    // Two branches, left at 90 and at 70 seconds.
    static Player reopened() {
        Player player = running();
        player.seek(at(90));
        player.actions().act(powerCut(), player.displayed());
        player.seek(at(95));
        player.scrub(player.history().journal().path().empty() ? 0 : player.displayed().movie / 2);
        player.seek(at(60));
        player.actions().act(scale(5), player.displayed());
        player.seek(at(70));
        const auto document = tests::fromOtherModel(player.documentToKeep());
        if (!document) qFatal("%s", document.error().text().c_str());
        return Player(*document, {});
    }

private Q_SLOTS:
    void theTimelineTellsWhatWas() {
        Player player = reopened();
        const auto now = player.moment();
        QVERIFY(now->runBegins == at(70));
        QVERIFY(!now->recorded);
        QVERIFY(now->undoText.isEmpty());
        QVERIFY(now->beats->size() > 30);
        QVERIFY(!now->captions->empty());
        player.scrub(now->shown / 2);
        const auto before = player.moment();
        QVERIFY(before->recorded);
        QVERIFY(!before->frame.caption.bold.isEmpty());
        QCOMPARE(before->frame.picture->now, at(70)); // the picture stays
        // It plays on into the run.
        playUntil(player, at(75));
        QVERIFY(!player.moment()->recorded);
    }

    void anActInTheRecordingHappensWhereTheRunBegins() {
        Player player = reopened();
        player.scrub(player.shown() / 2);
        QVERIFY(player.actions().act(scale(2), player.displayed()).ok);
        QCOMPARE(player.history().journal().path().back()->at, at(70));
        QVERIFY(!player.moment()->recorded);
        QVERIFY(player.actions().undo().ok);
        QCOMPARE(now(player), at(70));
        QVERIFY(player.actions().undo().text.isEmpty()); // nothing is left to undo
    }

    void theOtherBranchGoesOnFromItsEnd() {
        Player player = reopened();
        QVERIFY(!player.branches().compareWith(0).ok); // there is no picture of it at this moment
        QVERIFY(player.branches().switchTo(0).ok);
        QVERIFY(now(player) >= at(90));
        QVERIFY(!alive(player, "worker-1"));
        QVERIFY(!player.moment()->captions->empty());
        QVERIFY(player.branches().switchTo(1).ok);
        QVERIFY(alive(player, "worker-1"));
    }
};

MAQUETA_TEST(RecordedStory)
#include "recorded_test.moc"
