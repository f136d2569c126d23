// What a person does to many machines at once is one step of undo.
#include "session/player_stage.h"

#include "test_program.h"

using namespace maqueta;

class ZoneTest : public tests::PlayerStage {
    Q_OBJECT

    static int withoutPower(tests::Player& player) {
        const auto picture = player.moment()->frame.picture;
        return int(std::ranges::count(picture->machines, false, &cluster::MachinePicture::on));
    }

private Q_SLOTS:
    void aZoneLosesItsPowerInOneStep() {
        tests::Player player = running();
        const std::size_t before = player.moment()->edits.size();
        QVERIFY(player.actions()
                    .actTogether({powerCut("worker-1"), powerCut("worker-2")}, player.displayed())
                    .ok);
        QCOMPARE(withoutPower(player), 2);
        QCOMPARE(player.moment()->edits.size(), before + 1);
        player.actions().undo();
        QCOMPARE(withoutPower(player), 0);
        player.actions().redo();
        QCOMPARE(withoutPower(player), 2);
    }

    void theLabelsOfColumnsAndRowsAreSavedAndUndone() {
        tests::Player player = running();
        QVERIFY(!document::toJson(player.document()).contains("nodeRows"));
        const diagram::FleetLabels chosen{"disk", "team"};
        player.editor().setFleetLabels(chosen);
        QVERIFY(player.moment()->frame.options().fleet == chosen);
        QVERIFY(document::fromJson(document::toJson(player.document()), "a")->fleet == chosen);
        QCOMPARE(player.actions().undo().text, "Undone: regroup the nodes.");
        QVERIFY(player.moment()->frame.options().fleet == diagram::FleetLabels{});
    }
};

MAQUETA_TEST(ZoneTest)
#include "zone_test.moc"
