// Somebody builds an application: each edit is answered at once, and is one step of undo.
#include "session/player_stage.h"

#include "app/session/session.h"
#include "application/editing/new_object.h"
#include "application/editing/rename.h"
#include "test_program.h"

#include <QTemporaryDir>

using namespace maqueta;
using application::ObjectId;
using base::Json;
using tests::Player;

class BuildingTest : public tests::PlayerStage {
    Q_OBJECT

    static inline const ObjectId web{"Deployment", "default", "web"};

    static bool has(Player& player, const ObjectId& id) {
        return player.moment()->frame.application->find(id) != nullptr;
    }
    static cluster::EditObjects fresh(const char* kind, const std::string& name) {
        return application::newObject(kind, {}, {}, name);
    }
    static cluster::EditObjects changed(Player& player, const char* pointer, const Json& value) {
        const Json before = *player.moment()->frame.application->find(web)->manifest;
        Json after = before;
        after[Json::json_pointer(pointer)] = value;
        return {{{before, after}}};
    }
    static views::EditAnswer answerAtOnce(Player& player, const cluster::EditObjects& act) {
        player.actions().edit(act);
        const std::vector<views::EditAnswer> answers = player.actions().takeEditAnswers();
        return answers.size() == 1 ? answers.front()
                                   : views::EditAnswer{.message = "not one answer"};
    }

private Q_SLOTS:
    void anEditIsShownAtOnceAndSoAreItsUndoAndRedo() {
        Player player = running();
        const ObjectId made{"ConfigMap", "default", "a"};
        const views::EditAnswer answer = answerAtOnce(player, fresh("ConfigMap", "a"));
        QVERIFY(answer.ok && answer.created && has(player, made) && !player.playing());
        QCOMPARE(answer.object.text(), "ConfigMap default/a");
        QVERIFY(answerAtOnce(player, changed(player, "/spec/replicas", 1)).ok);
        QCOMPARE(player.moment()->undoText, "change the replicas of Deployment default/web");
        player.actions().undoTo(1);
        QVERIFY(has(player, made));
        player.actions().undo();
        QVERIFY(!has(player, made));
        player.actions().redo();
        QVERIFY(has(player, made));
        QCOMPARE(player.moment()->branches.size(), 1U);
    }

    void aRefusalNamesItsFieldAndLeavesNoStep_data() {
        QTest::addColumn<QString>("pointer");
        QTest::addColumn<QString>("value");
        QTest::newRow("invalid") << "/spec/replicas"
                                 << "-1";
        QTest::newRow("beyond the model") << "/spec/replicas"
                                          << "2000000000";
        QTest::newRow("of another type") << "/spec/template/spec/containers/0/image"
                                         << "[]";
        QTest::newRow("unknown") << "/spec/template/spec/containers/0/imago"
                                 << "1";
        QTest::newRow("in a list") << "/spec/template/spec/containers/0/name"
                                   << R"("A B")";
        QTest::newRow("the name") << "/metadata/name"
                                  << R"("other")";
    }
    void aRefusalNamesItsFieldAndLeavesNoStep() {
        QFETCH(QString, pointer);
        QFETCH(QString, value);
        Player player = running();
        const std::string before = fingerprint(player);
        cluster::EditObjects act =
            changed(player, qPrintable(pointer), Json::parse(value.toStdString()));
        act.edits.insert(act.edits.begin(), fresh("ConfigMap", "a").edits.front());
        const views::EditAnswer answer = answerAtOnce(player, act);
        QVERIFY(!answer.ok && !answer.causes.isEmpty());
        QCOMPARE(answer.object.name, "web");
        QCOMPARE(answer.causes.front().pointer, pointer);
        QVERIFY(answerAtOnce(player, changed(player, "/spec/replicas", 3)).ok); // It has 3.
        QVERIFY(player.moment()->edits.empty() && !player.editor().changed());
        QCOMPARE(fingerprint(player), before);
    }

    void withoutTheApiTheAnswersComeLaterAndInOrder() {
        Player player = running();
        for (const char* machine : {"control-plane-1", "control-plane-2", "control-plane-3"})
            player.actions().act(powerCut(machine), player.displayed());
        player.seek(now(player) + sim::seconds(30));
        player.pause();
        player.actions().edit(fresh("ConfigMap", "a"));
        player.actions().edit({});
        std::vector<views::EditAnswer> answers = player.actions().takeEditAnswers();
        QVERIFY(answers.empty());
        for (int i = 0; i < 600 && answers.empty(); ++i) {
            player.tick(100);
            answers = player.actions().takeEditAnswers();
        }
        QCOMPARE(answers.size(), 2U);
        QVERIFY(!answers[0].ok && !answers[0].message.isEmpty());
        QCOMPARE(answers[0].object.name, "a");
        QCOMPARE(player.moment()->undoText, "create ConfigMap default/a");
        QVERIFY(!player.tick(100));
    }

    void whileSomebodyBuildsPodsAreReadyWithinSeconds() {
        Player player = running();
        player.setSpeed(diagram::Pacing::Story, 2);
        player.setBuilding(true);
        for (int i = 0; i < 9; ++i) player.actions().edit(fresh("Secret", "s" + std::to_string(i)));
        player.play();
        player.actions().undo();
        QVERIFY(!player.playing() && player.actions().redo().ok && player.playing());
        player.actions().undo();
        player.actions().edit(fresh("Deployment", "hello"));
        QVERIFY(player.playing());
        play(player, 10'000, 100);
        QCOMPARE(player.moment()->frame.picture->workloads.front().available, 2);
        player.setBuilding(false);
        QVERIFY(player.moment()->pacing == diagram::Pacing::Story && player.moment()->rate == 2);
    }

    void placesNotesAndGroupsAreUndoneWithTheActs() {
        Player player = running();
        const auto layout = [&] { return *player.moment()->frame.layout; };
        player.editor().keepPlaces({{web.text(), {10, 20}}, {"Service/default/s", {1, 2}}});
        QVERIFY(player.moment()->edits.empty() && !player.editor().changed());
        player.editor().moveCards({{web.text(), std::pair{30.0, 40.0}}, {"Service/default/s", {}}});
        QCOMPARE(player.moment()->undoText, "move 2 workloads");
        QVERIFY(!player.editor().setNotes({{.text = std::string(1001, 'x')}}, "add a note").ok);
        QVERIFY(player.editor().setNotes({{.id = 1, .from = {web.text()}}}, "add a note").ok);

        const auto graph = player.moment()->frame.application;
        QCOMPARE(answerAtOnce(player, *application::rename(*graph, web, "shop")).object.name,
                 "shop");
        QCOMPARE(layout().positions.at("Deployment/default/shop").x, 30.0);
        QCOMPARE(layout().notes.front().from.thing, "Deployment/default/shop");
        player.editor().setGroupBy("app");
        QVERIFY(layout().positions.empty() && player.document().groupBy == "app");

        QCOMPARE(player.actions().undo().text, "Undone: group by app.");
        player.actions().undo();
        QCOMPARE(layout().positions.at(web.text()).x, 30.0);
        QCOMPARE(layout().notes.front().from.thing, web.text());
        QCOMPARE(player.actions().undo().text, "Undone: add a note.");
        player.actions().undo();
        QVERIFY(layout().notes.empty() && layout().positions.at(web.text()).x == 10);
        player.actions().undoTo(3);
        QVERIFY(Player(player.document(), {}).moment()->frame.layout->notes == layout().notes);
    }

    void quickEditsAllLandBeforeTheActThatFollowsThem() {
        app::Session session;
        QStringList heard;
        connect(&session, &app::Session::editAnswered, this, [&](const views::EditAnswer& answer) {
            const ObjectId id{"ConfigMap", "default", answer.object.name.toStdString()};
            if (session.latest()->frame.application->find(id)) heard << answer.object.name;
        });
        connect(&session, &app::Session::manifestsSaved, this, [&] { heard << "saved"; });
        session.openEmpty();
        QTRY_VERIFY_WITH_TIMEOUT(session.latest(), tests::waitMs);
        for (const char* name : {"c", "b", "a"}) session.edit(fresh("ConfigMap", name));
        session.act(powerCut());
        const QTemporaryDir folder;
        session.saveManifests(folder.filePath("all.yaml"));
        QTRY_COMPARE_WITH_TIMEOUT(heard, (QStringList{"c", "b", "a", "saved"}), tests::waitMs);
        QTRY_COMPARE_WITH_TIMEOUT(session.latest()->edits.size(), 4U, tests::waitMs);
        QCOMPARE(session.latest()->branches.size(), 1U);
        QFile file(folder.filePath("all.yaml"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll().count("kind: ConfigMap"), 3);
    }
};

MAQUETA_TEST(BuildingTest)
#include "building_test.moc"
