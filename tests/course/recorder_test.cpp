// A teacher records on a session without a window: the draft follows the run and outlasts it.
#include "app/course/lesson_file.h"
#include "app/session/lessons/recorder.h"
#include "app/session/session.h"
#include "test_program.h"
#include "waiting.h"

#include <QTemporaryDir>
#include <QTest>

using namespace maqueta;

class RecorderTest : public QObject {
    Q_OBJECT

    static bool soon(const std::function<bool()>& holds) { return tests::waitWhileWorking(holds); }
    static bool goTo(app::Session& session, int second) {
        const sim::Time at = sim::Time{} + sim::seconds(second);
        session.pause();
        session.seek(at);
        return soon(
            [&] { return std::abs((session.latest()->frame.picture->now - at).seconds()) < 0.01; });
    }

private Q_SLOTS:
    void aDraftFollowsTheRunAndOutlastsIt() {
        using lessons::Pin;
        app::Session session;
        app::Recorder recorder(session);
        int opened = 0;
        connect(&session, &app::Session::opened, &recorder, [&] { ++opened; });
        session.openNew(cluster::makeTopology(1, 2));
        QVERIFY(soon([&] { return opened == 1; }));
        QVERIFY(goTo(session, 30));
        recorder.start(cluster::Subject::Workloads);
        session.act(cluster::PowerOff{"worker-1"});
        QVERIFY(goTo(session, 32));
        QVERIFY(soon([&] { return recorder.outline().steps.size() == 1; }));

        const std::string id =
            recorder.addPin(Pin::Kind::Sentence, session.latest()->frame.movieMs);
        QVERIFY(soon([&] { return !recorder.draft().pin(id)->bold.empty(); }));
        const lessons::Words caption = recorder.draft().pin(id)->bold;
        QVERIFY(caption.en != caption.es);

        QVERIFY(goTo(session, 40));
        session.act(cluster::Cordon{"worker-2"});
        QVERIFY(goTo(session, 50));
        QVERIFY(soon([&] { return recorder.outline().steps.size() == 2; }));
        lessons::Offers offers;
        connect(&recorder, &app::Recorder::offered, &recorder,
                [&](const views::Part&, const lessons::Offers& given) { offers = given; });
        recorder.askOffers({.kind = views::Part::Kind::Machine, .machine = "worker-2"});
        QVERIFY(soon([&] { return !offers.list.empty(); }));
        QVERIFY(recorder.addGoal(offers.list[0], {}).ok());
        QCOMPARE(recorder.draft().goals[0].text.en, std::string("worker-2 is cordoned"));
        QVERIFY(recorder.outline().steps[0].role == lessons::ActRole::Watched);
        QVERIFY(recorder.outline().steps[1].role == lessons::ActRole::Solution);
        QVERIFY(soon([&] { return !recorder.check().running; }));
        QVERIFY(!recorder.check().passed());

        // Words alone start no run.
        lessons::Draft draft = recorder.draft();
        draft.title = draft.task = {"Close a worker", ""};
        recorder.setDraft(draft);
        QVERIFY(recorder.check().passed());

        // A file that was saved fixes the id, whatever draft an undo brings back.
        recorder.noteSaved(*recorder.lesson(), true);
        draft.title = {"Cordon a worker", ""};
        draft.tools = {.faults = true};
        recorder.setDraft(draft);
        QCOMPARE(recorder.lesson()->id, std::string("close-a-worker"));
        QVERIFY(recorder.outdatesHandIns(*recorder.lesson()));
        draft.tools.reset();
        recorder.setDraft(draft);
        QVERIFY(!recorder.outdatesHandIns(*recorder.lesson()));

        recorder.tryAsStudent();
        QVERIFY(soon([&] { return !session.latest()->recording; }));
        recorder.backToRecording();
        QVERIFY(soon([&] { return session.latest()->recording && session.latest()->changed; }));
        QCOMPARE(opened, 1);

        const QTemporaryDir folder;
        const base::Json made = lessons::toJson(*recorder.lesson());
        QVERIFY(goTo(session, 31));
        session.save(folder.filePath("draft.maqueta"));
        session.openEmpty();
        QVERIFY(soon([&] { return opened == 2; }));
        QVERIFY(!recorder.active());
        session.open(folder.filePath("draft.maqueta"));
        QVERIFY(soon([&] { return recorder.lesson().ok(); }));
        QCOMPARE(lessons::toJson(*recorder.lesson()).dump(), made.dump());

        lessons::Lesson mistaken = *recorder.lesson();
        mistaken.exercise->mistakes = {*mistaken.exercise->solution};
        recorder.edit(mistaken);
        QVERIFY(soon([&] { return opened == 4 && recorder.check().passed(); }));
        QVERIFY(recorder.lesson()->exercise->mistakes.empty());

        recorder.edit(*app::loadLesson("scheduling"));
        QVERIFY(soon([&] { return opened == 5 && recorder.lesson().ok(); }));
        QCOMPARE(recorder.lesson()->id, std::string("scheduling"));
    }
};

MAQUETA_TEST(RecorderTest)
#include "recorder_test.moc"
