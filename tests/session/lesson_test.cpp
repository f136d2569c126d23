// Lessons in the player: the film tells the script's beats and nothing else, holds at its
// questions, and waits while the person tries something.
#include "app/course/course.h"
#include "app/playback/lessons/lesson_stops.h"
#include "app/playback/player.h"
#include "machines/options.h"
#include "picture/picture.h"
#include "test_program.h"
#include "tests/lessons/performed_lesson.h"

#include <QFile>
#include <QTest>

using namespace maqueta;
using app::Player;

class LessonPlayed : public QObject {
    Q_OBJECT

    struct Played {
        lessons::Lesson lesson;
        lessons::Performance performance;
        std::unique_ptr<Player> player;
    };

    static Played start(const QString& id) {
        const auto& [lesson, performance] = tests::performedLesson(id.toStdString());
        Played out{lesson, performance, nullptr};
        out.player = std::make_unique<Player>(lessons::documentOf(lesson, performance),
                                              *lesson.stage.cluster.settings.configuration());
        out.player->lesson().start(lesson, performance);
        [&] { QVERIFY(!out.player->playing()); }();
        out.player->play();
        return out;
    }
    // Ticks until the condition holds, passing questions over; wall milliseconds, or -1.
    template <class F>
    static double playUntil(Player& player, F&& holds, bool skip = true) {
        for (int wall = 0; wall < 300'000; wall += 16) {
            const auto moment = player.moment();
            if (holds(*moment)) return wall;
            if (skip && moment->frame.asks) player.play();
            player.tick(16);
        }
        return -1;
    }
    static void step(Player& player) {
        player.stepForward();
        for (int ticks = 0; ticks < 200 && !player.moment()->rests; ++ticks) player.tick(16);
        QVERIFY(player.moment()->rests);
    }
    static auto beat(int number) {
        return [number](const app::Moment& m) { return m.frame.caption.beat == number; };
    }

private Q_SLOTS:
    // Each press is the next beat, or the question before it. The teacher tries
    // something at each, and comes back by the button or by Undo.
    void aRemoteRunsAllOfItDespiteExperiments_data() {
        theCaptionsAreThoseOfTheScriptInItsOrder_data();
    }
    void aRemoteRunsAllOfItDespiteExperiments() {
        QFETCH(QString, id);
        const Played played = start(id);
        Player& player = *played.player;
        const auto& beats = played.performance.beats;
        bool undoes = false;
        const auto stepTo = [&](const std::string& part) {
            step(player);
            const auto before = player.moment();
            QVERIFY2(before->frame.caption.bold.contains(QString::fromStdString(part)),
                     part.c_str());
            QVERIFY(player.actions().act(cluster::AddMachine{}, player.displayed()).ok);
            player.play();
            for (int ticks = 0; ticks < 20; ++ticks) player.tick(50);
            QVERIFY(player.moment()->lesson.isLeft);
            (undoes = !undoes) ? void(player.actions().undo()) : player.lesson().goBack();
            QCOMPARE(player.moment()->frame.caption, before->frame.caption);
            QCOMPARE(player.moment()->fingerprint, before->fingerprint);
        };
        for (const lessons::PerformedBeat& told : beats) {
            if (told.question) {
                stepTo(told.question->text.en);
                const auto& answers = told.question->answers;
                const auto right = std::ranges::find_if(answers, &lessons::Question::Answer::right);
                stepTo(std::string("It is ") + char('A' + (right - answers.begin())) + ". " +
                       told.bold.en);
            } else {
                stepTo(told.bold.en);
            }
        }
        for (std::size_t told = beats.size(); told-- > 0;) {
            player.stepBack();
            QCOMPARE(player.moment()->frame.asks, beats[told].question.has_value());
            if (beats[told].question) player.stepBack();
            QCOMPARE(player.moment()->frame.caption.beat, int(told));
            QVERIFY(player.moment()->frame.picture->now >= played.performance.begin);
        }
    }

    void theCaptionsAreThoseOfTheScriptInItsOrder_data() {
        QTest::addColumn<QString>("id");
        for (const app::Chapter& chapter : app::builtInCourse().chapters)
            for (const app::CourseEntry& entry : chapter.entries)
                if (!entry.exercise)
                    QTest::newRow(entry.name.c_str()) << QString::fromStdString(entry.name);
    }
    void theCaptionsAreThoseOfTheScriptInItsOrder() {
        QFETCH(QString, id);
        const Played played = start(id);
        Player& player = *played.player;
        QCOMPARE(player.moment()->frame.caption.bold.toStdString(),
                 played.performance.introBold.en);
        int last = 0;
        double since = 0;
        const int count = static_cast<int>(played.performance.beats.size());
        const double whole = playUntil(player, [&](const app::Moment& m) {
            const views::Caption& caption = m.frame.caption;
            if (caption.outcome) return false; // An answer. Its step is then told from its start.
            if (caption.beat != last) {
                // One after another, each long enough to be read.
                [&] { QCOMPARE(caption.beat, last + 1); }();
                if (last > 0) {
                    const auto& before =
                        played.performance.beats[static_cast<std::size_t>(last - 1)];
                    const int letters =
                        lessons::characters(before.bold.en) + lessons::characters(before.rest.en);
                    [&] {
                        QVERIFY2(m.frame.movieMs - since >= std::max(1800.0, 55.0 * letters) - 40,
                                 before.bold.en.c_str());
                    }();
                }
                last = caption.beat;
                since = m.frame.movieMs;
                const auto& now = played.performance.beats[static_cast<std::size_t>(last - 1)];
                [&] { QCOMPARE(caption.bold.toStdString(), now.bold.en); }();
                [&] { QVERIFY(!m.frame.focus.isEmpty()); }();
                qInfo("%6.1f s  %s", m.frame.movieMs / 1000, now.bold.en.c_str());
            }
            return QTest::currentTestFailed() || (caption.beat == count && !m.frame.leadsIn());
        });
        QVERIFY(whole > 0);
        QVERIFY(player.moment()->lesson.finished);
        // The last one stays.
        for (int i = 0; i < 600; ++i) player.tick(16);
        QCOMPARE(player.moment()->frame.caption.beat, count);
    }

    // Its seventh sentence stands at a message that leaves after the next beat.
    void aRecordedLessonWithCodePlaysToItsEnd() {
        QFile file(tests::sourcePath("tests/data/lessons/code.maqueta-lesson"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const lessons::Lesson lesson = *lessons::readLesson(file.readAll().toStdString(), "code");
        const lessons::Performance performance = *lessons::perform(lesson);

        const auto& beats = performance.beats;
        using Lines = std::vector<std::string>;
        QVERIFY(beats[1].code.command.lines == Lines{"statefulset.apps/notas env updated"});
        QCOMPARE(beats[2].code.command.lines.size(), 1U);
        QVERIFY(beats[4].code.command.lines.at(0).starts_with("Name:"));
        QCOMPARE(beats[6].code.manifest.marked.size(), 3U);
        QCOMPARE(app::stopsOf(lesson, performance)->back().moment->frame.caption.beat, 9);
    }

    void theFilmIsTheRunThatWasPerformed() {
        const Played played = start(QStringLiteral("leader-election"));
        playUntil(*played.player, beat(9));
        const sim::Time end = played.performance.beats.back().at;
        played.player->seek(end);
        const auto& acts = played.performance.acts;
        QCOMPARE(played.player->history().journal().path().size(), acts.size());
        // Every beat of the script is a record of this history, too.
        for (const auto& b : played.performance.beats)
            QVERIFY(played.player->moment()->frame.film->movieOf(b.seq).has_value());
    }

    // "From a power cut to replaced elsewhere: 60 s of movie time at most."
    void fromThePowerCutToReplacedTakesAMinuteAtMost() {
        const Played played = start(QStringLiteral("node-failure"));
        QVERIFY(playUntil(*played.player, beat(1)) >= 0);
        const double cut = played.player->moment()->frame.movieMs;
        QVERIFY(playUntil(*played.player, beat(7)) >= 0);
        const double replaced = played.player->moment()->frame.movieMs;
        qInfo("%.1f s", (replaced - cut) / 1000);
        QVERIFY2(replaced - cut <= 60'000, qPrintable(QString::number(replaced - cut)));
    }

    // 400 s of a cut network: its waits are rings, and what is quiet is shortened.
    void aPartitionDoesNotCrawlThroughItsWaits() {
        const Played played = start(QStringLiteral("network-partition"));
        QVERIFY(playUntil(*played.player, beat(1)) >= 0);
        const double cut = played.player->moment()->frame.movieMs;
        QVERIFY(playUntil(*played.player, beat(9)) >= 0);
        const double healed = played.player->moment()->frame.movieMs;
        QVERIFY2(healed - cut <= 60'000, qPrintable(QString::number(healed - cut)));
    }

    void theFilmHoldsAtAQuestionUntilItIsAnswered() {
        const Played played = start(QStringLiteral("scheduling"));
        Player& player = *played.player;
        const auto asks = [](const app::Moment& m) { return m.frame.asks; };
        QVERIFY(playUntil(player, asks, false) >= 0);
        const double held = player.moment()->frame.movieMs;
        QCOMPARE(player.moment()->frame.caption.beat, 4);
        for (int i = 0; i < 300; ++i) player.tick(16);
        QCOMPARE(player.moment()->frame.movieMs, held);
        QCOMPARE(player.moment()->lesson.answers.size(), 3);
        QCOMPARE(player.moment()->lesson.answers[1].part.machine, QStringLiteral("worker-2"));
        player.lesson().answer(0);
        QCOMPARE(player.moment()->frame.caption.bold,
                 "Not quite, it is B. worker-2 has the most free room.");
        QVERIFY(playUntil(player, beat(5), false) >= 0);
        // Whoever goes step by step keeps the pace after an answer.
        player.stepBack();
        player.lesson().answer(1);
        QVERIFY(playUntil(player, std::mem_fn(&app::Moment::rests), false) >= 0);
        QCOMPARE(player.moment()->frame.caption.outcome, story::Outcome::Met);
        // The answer has the picture of the step that it is about.
        QCOMPARE(player.moment()->frame.picture->now, played.performance.beats[4].at);
    }

    void anExperimentIsABranchOnWhichTheScriptDoesNothing() {
        const Played played = start(QStringLiteral("tour-several"));
        Player& player = *played.player;
        QVERIFY(playUntil(player, beat(1)) >= 0);
        QVERIFY(!player.actions().act(cluster::PowerOff{"nowhere"}, player.displayed()).ok);
        QVERIFY(!player.moment()->lesson.isLeft && player.moment()->undoText.isEmpty());
        QVERIFY(player.actions().act(cluster::PowerOff{"worker-2"}, player.displayed()).ok);
        QVERIFY(player.moment()->frame.focus.isEmpty());
        QCOMPARE(player.moment()->branch, "experiment 1");
        QCOMPARE(player.history().journal().pathLength(), played.performance.stageActs + 1);
        QVERIFY(player.actions().undo().ok);
        QCOMPARE(player.history().journal().pathLength(), played.performance.acts.size());
        QVERIFY(player.actions().redo().ok && player.moment()->lesson.isLeft);
        player.lesson().goBack();
        player.play();
        QVERIFY(playUntil(player, beat(int(played.performance.beats.size()))) >= 0);
    }

    void aLessonIsSavedAsItsJournal() {
        const Played played = start(QStringLiteral("node-failure"));
        QVERIFY(playUntil(*played.player, beat(3)) >= 0);
        const document::Document document = played.player->document();
        auto again = document::fromJson(document::toJson(document), "lesson.maqueta");
        QVERIFY2(again.ok(), again.ok() ? "" : again.error().text().c_str());
        const cluster::Configuration configuration = *again->settings.configuration();
        Player opened(*std::move(again), configuration);
        QCOMPARE(opened.history().world().fingerprint().text(),
                 played.player->history().world().fingerprint().text());
    }
};

MAQUETA_TEST(LessonPlayed)
#include "lesson_test.moc"
