// A window at rest, paused or hidden asks for few ticks.
#include "app/session/frame_pacer.h"

#include "app/platform/process.h"

#include "test_program.h"

#include <QEvent>

using namespace maqueta;

class FramePacerTest : public QObject {
    Q_OBJECT
    using Activity = app::Activity;
    static constexpr auto full = app::FramePacer::frameTime;

    static void send(app::FramePacer& pacer, QEvent::Type type) {
        QEvent event(type);
        pacer.eventFilter(nullptr, &event);
    }

private Q_SLOTS:
    void aPausedClusterSleepsUntilItChanges() {
        app::FramePacer pacer([] {});
        QVERIFY(!pacer.interval(Activity::None));
        pacer.noteChange();
        QVERIFY(pacer.interval(Activity::None) == full);
    }

    void aHiddenWindowIsSlowUnlessThereIsWork() {
        int wakes = 0;
        app::FramePacer pacer([&] { ++wakes; });
        send(pacer, QEvent::Hide);
        QVERIFY(pacer.interval(Activity::Lesson) > 20 * full);
        QVERIFY(pacer.interval(Activity::Work) == full);
        send(pacer, QEvent::Show);
        QCOMPARE(wakes, 1);
        QVERIFY(pacer.interval(Activity::Routine) == full);
    }

    void costlyFramesAreRareUntilThePointerMoves() {
        int wakes = 0;
        app::FramePacer pacer([&] { ++wakes; });
        const double until = platform::processSeconds() + 0.1;
        while (platform::processSeconds() < until) {
        }
        pacer.noteFrame();
        QVERIFY(pacer.interval(Activity::Routine) > 4 * full);
        QVERIFY(pacer.interval(Activity::Lesson) == full);
        send(pacer, QEvent::HoverMove);
        QCOMPARE(wakes, 1);
        QVERIFY(pacer.interval(Activity::Routine) == full);
    }
};

MAQUETA_TEST(FramePacerTest)
#include "frame_pacer_test.moc"
