// A student works on the sample exercise in a player. What the panel would say agrees with the
// grade of the file, and nothing before the turn is given away.
#include "app/course/lesson_file.h"
#include "app/playback/lessons/open_lesson.h"
#include "app/playback/narrator.h"
#include "app/session/reasons.h"
#include "application/graph.h"
#include "lessons/exercise/grade.h"
#include "lessons/exercise/start.h"
#include "picture/picture.h"
#include "test_program.h"

#include <QFile>
#include <QTest>

using namespace maqueta;

class StudentAtWork : public QObject {
    Q_OBJECT

    using Player = app::Player;

    static app::Opening patiently() {
        return {[](sim::Duration, sim::Duration) { return true; }};
    }
    static void addTrial(lessons::Lesson& lesson, const char* then) {
        if (lesson.exercise)
            lesson.exercise->goals.push_back(*lessons::goalOf({{"expect", "survives"},
                                                               {"lose", "any-worker"},
                                                               {"then", base::Json::parse(then)}}));
    }
    static std::unique_ptr<Player> atTurn(const lessons::Lesson& lesson) {
        auto player = *app::lessonPlayer(lesson, patiently());
        player->lesson().skipToTurn();
        player->pause();
        return player;
    }
    static void wait(Player& player, int seconds) {
        player.seek(player.history().now() + sim::seconds(seconds));
    }
    static app::Reply scale(Player& player, int replicas) {
        return player.actions().act(cluster::ScaleObject{.name = "web", .replicas = replicas},
                                    player.displayed());
    }
    // It waits for the trials.
    static views::ExerciseState stateOf(Player& player) {
        player.pause();
        for (int ticks = 0; ticks < 5000 && player.moment()->exercise->trying; ++ticks)
            player.tick(16);
        return *player.moment()->exercise;
    }
    static document::Document fileOf(Player& player) {
        return *document::fromText(document::fileText(player.documentToKeep()), "file");
    }
    void compareWithGrade(Player& player, const lessons::Lesson& lesson, int met, int broken) {
        const views::ExerciseState state = stateOf(player);
        QCOMPARE(state.met(), met);
        QCOMPARE(state.broken(), broken);
        const lessons::Grade grade = lessons::grade(lesson, *start_, fileOf(player));
        QVERIFY2(!grade.error, grade.error ? grade.error->message.c_str() : "");
        QCOMPARE(state.solved(), grade.solved);
        QCOMPARE(std::size_t(broken), grade.brokenRules);
        for (int i = 0; i < state.goals.size(); ++i)
            QCOMPARE(state.goals[i].metAt.has_value(), grade.goals[std::size_t(i)].met);
        if (broken > 0) QVERIFY(state.rules[0].brokenAt == grade.breaches.front().from);
    }

    lessons::Lesson lesson_;
    std::unique_ptr<lessons::Start> start_;

private Q_SLOTS:
    void initTestCase() {
        QFile file(tests::sourcePath("tests/data/lessons/format-1.maqueta-lesson"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        lesson_ = *lessons::readLesson(file.readAll().toStdString(), "sample");
        start_ = std::make_unique<lessons::Start>(*lessons::startOf(lesson_));
        qInfo("seed %d", static_cast<int>(lesson_.stage.cluster.seed));
    }

    void theFilmPlaysToTheTurnAndThenNothingEarlierIsShown() {
        const auto player = *app::lessonPlayer(lesson_, patiently());
        const sim::Time turn = start_->performance.turn;
        QVERIFY(player->begin() > start_->performance.acts[start_->performance.stageActs - 1].at);
        QVERIFY(scale(*player, 3).text.startsWith("Not in this exercise yet"));
        bool told = false;
        for (int ticks = 0; ticks < 5000 && !player->moment()->exercise; ++ticks) {
            player->lesson().answer(0);
            player->tick(50);
            told = told || player->moment()->frame.caption.beat == 1;
        }
        QVERIFY(told && player->history().now() == turn);
        QCOMPARE(lessons::handInOf(player->document())->answers.at("made"), 0U);

        QVERIFY(scale(*player, 3).ok);
        wait(*player, 10);
        const std::vector<std::function<void()>> waysBack{
            [&] { player->scrub(-1); }, [&] { player->seek({}); }, [&] { player->stepBack(); },
            [&] { player->stepEventBack(); }, [&] { player->actions().undoTo(0); }};
        for (const auto& back : waysBack) {
            back();
            const auto moment = player->moment();
            QCOMPARE(moment->frame.picture->now.ns, turn.ns);
            QVERIFY(moment->beats->empty() || moment->beats->front().at >= turn);
            QCOMPARE(moment->edits.size(), 1U);
            QVERIFY(moment->branches.front().acts <= 1);
        }
        QVERIFY(!player->moment()->frame.caption.bold.isEmpty());
    }

    void aCaptionTellsWhatHappensAndNotWhatToDo() {
        lessons::Lesson lesson = lesson_;
        if (lesson.exercise) lesson.exercise->tools.faults = true;
        const auto player = atTurn(lesson);
        const auto fault = document::interventionFromJson(base::Json::parse(
            R"({"act": "inject-fault", "fault": "slow-disk", "machine": "control-plane-1"})"));
        QVERIFY(player->actions().act(*fault, player->displayed()).ok);
        wait(*player, 90);
        const auto moment = player->moment();
        QVERIFY(!moment->captions->empty() && !moment->frame.picture->faults.empty());
        for (const auto& [seq, said] : *moment->captions) QVERIFY(!said.contains("Click"));
        QVERIFY(!moment->frame.caption.rest.contains("disk"));
    }

    void withoutDiagnosesATroubleHasItsSymptomAlone() {
        for (const bool diagnoses : {true, false}) {
            lessons::Lesson lesson = lesson_;
            if (lesson.exercise) lesson.exercise->tools.diagnoses = diagnoses;
            const auto player = atTurn(lesson);
            base::Json web = lesson.stage.objects.front();
            web["spec"]["template"]["spec"]["nodeSelector"] = {{"disk", "fast"}};
            base::Json service = lesson.stage.objects.back();
            service["spec"]["selector"] = {{"app", "wbe"}};
            player->actions().act(cluster::ApplyObjects{{web, service}, "faults"},
                                  player->displayed());
            wait(*player, 20);
            const views::Frame frame = player->moment()->frame;
            std::string said;
            for (const cluster::PodPicture& pod : frame.picture->pods)
                if (const cluster::Trouble trouble = frame.picture->troubleOf(pod);
                    !trouble.empty())
                    said = trouble.word + ": " + trouble.plain.text();
            QCOMPARE(said,
                     diagnoses ? "Pending: no node has disk=fast" : "Pending: it has no node");
            QCOMPARE(frame.application->problems.empty(), !diagnoses);
            for (const auto& problem : frame.application->problems) QVERIFY(!problem.remedy);
        }
    }

    void aPodThatNobodyPlacesIsNotSaidToBePlaced() {
        const auto player = atTurn(*app::loadLesson("find-waiting-pods"));
        const auto picture = player->moment()->frame.picture;
        const auto pod = std::ranges::find(picture->pods, "web", &cluster::PodPicture::workload);
        QVERIFY(pod != picture->pods.end());
        const QString said =
            app::ReasonsDesk().reasonsFor(player->history(), pod->ns, pod->name).sentence;
        QVERIFY2(said.startsWith("It has not been given a node"), qPrintable(said));
    }

    void aCaptionSaysWhenNoVisitorGetsAnAnswer() {
        const auto player = atTurn(lesson_);
        scale(*player, 0);
        wait(*player, 60);
        QCOMPARE(app::Narrator::symptomsOf(*player->moment()->frame.picture).rest,
                 "None of them gets an answer.");
    }

    void whatTheToolsDoNotAllowIsRefusedEverywhere() {
        lessons::Lesson lesson = lesson_;
        if (lesson.exercise) lesson.exercise->tools = {.workloads = false, .terminal = false};
        const auto player = atTurn(lesson);
        const std::size_t acts = player->history().journal().pathLength();
        const std::string refusal = "Not in this exercise";
        QVERIFY(scale(*player, 3).text.toStdString().starts_with(refusal));
        QVERIFY(!player->actions()
                     .actTogether({cluster::SendRequest{}, cluster::PowerOff{"worker-1"}},
                                  player->displayed())
                     .ok);
        QVERIFY(player->actions()
                    .actForClient(cluster::ExecInContainer{})
                    .error()
                    .message.starts_with(refusal));
        player->actions().edit({.edits = {{.after = lesson.stage.objects.front()}}});
        QVERIFY(
            player->actions().takeEditAnswers().at(0).message.toStdString().starts_with(refusal));
        QCOMPARE(player->history().journal().pathLength(), acts);
        QVERIFY(!player->editor().changed());
    }

    void theGoalsFollowTheCursorThroughBranchesAndUndo() {
        const auto player = atTurn(lesson_);
        wait(*player, 3);
        scale(*player, 0);
        wait(*player, 10);
        scale(*player, 3);
        wait(*player, 50);
        compareWithGrade(*player, lesson_, 2, 1);

        QVERIFY(!player->lesson().goBackBefore(0).text.isEmpty());
        QCOMPARE(player->history().now().ns, (player->begin() + sim::seconds(3)).ns);
        compareWithGrade(*player, lesson_, 0, 0);
        scale(*player, 3);
        wait(*player, 50);
        compareWithGrade(*player, lesson_, 2, 0);
        wait(*player, -35);
        compareWithGrade(*player, lesson_, 1, 0);
        QVERIFY(stateOf(*player).goals[1].sign.part > 0);
        player->actions().undo();
        wait(*player, 20);
        compareWithGrade(*player, lesson_, 0, 0);

        player->branches().switchTo(0);
        wait(*player, 45);
        compareWithGrade(*player, lesson_, 2, 1);
        player->lesson().startAgain();
        QCOMPARE(player->history().now().ns, player->begin().ns);
        wait(*player, 20);
        compareWithGrade(*player, lesson_, 0, 0);
        QCOMPARE(player->moment()->branches.size(), 3U);
        QCOMPARE(player->moment()->branches.front().acts, 2U);
    }

    void aTrialShowsTheCopyThatFailedAndLeavesTheBranchAlone() {
        lessons::Lesson lesson = lesson_;
        addTrial(lesson, R"({"expect": "leader", "of": "etcd"})");
        addTrial(lesson, R"({"expect": "ready", "node": "*", "for": "70s"})");
        const auto player = atTurn(lesson);
        compareWithGrade(*player, lesson, 1, 0);
        QVERIFY(stateOf(*player).goals[3].hasFailedCopy && !player->failedCopy(2));
        const app::FailedCopy copy = player->failedCopy(3).value_or(app::FailedCopy{});
        Player shown(copy.run, *copy.run.settings.configuration(), {}, {}, copy.begin);
        QVERIFY(!cluster::pictureOf(shown.history().world()).machine("worker-1")->on);
        QCOMPARE(player->moment()->branches.size(), 1U);
        scale(*player, 3);
        player->pause();
        QVERIFY(player->moment()->exercise->trying && !player->failedCopy(3));
    }

    void savedWorkOpensInItsExerciseAlsoFromAnotherModel() {
        const auto player = atTurn(lesson_);
        scale(*player, 3); // It has the very moment of the turn.
        player->lesson().openHint();
        player->lesson().openHint();
        player->lesson().setStudent("Seat 3");
        wait(*player, 50);
        const views::ExerciseState before = stateOf(*player);
        QVERIFY(before.solved() && before.hints.size() == 1);
        base::Json file = document::toJson(fileOf(*player));
        const auto configuration = *lesson_.stage.cluster.settings.configuration();
        for (const bool other : {false, true}) {
            if (other) file["model"] = file["model"].get<int>() + 1;
            const app::Resumed again =
                app::resumedPlayer(*document::fromJson(file, "file"), configuration, patiently());
            QCOMPARE(again.redone, other);
            QVERIFY(stateOf(*again.player) == before);
            QCOMPARE(again.player->begin().ns, player->begin().ns);
            QCOMPARE(again.player->moment()->edits.size(), 1U);
        }
        file["handIn"]["format"] = 99;
        const app::Resumed plain =
            app::resumedPlayer(*document::fromJson(file, "file"), configuration, patiently());
        QVERIFY(plain.whyPlain && !plain.player->lesson().exercise());
        QVERIFY(plain.player->document().handIn == file["handIn"]);
    }
};

MAQUETA_TEST(StudentAtWork)
#include "student_test.moc"
