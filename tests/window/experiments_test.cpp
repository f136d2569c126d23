// A person turns a knob, grabs what is drawn, and tries another way.
#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/fault_items.h"
#include "views/canvas/items/network_items.h"
#include "views/gauge/amount_slider.h"
#include "views/gauge/gauge.h"
#include "window/window_stage.h"

using namespace maqueta;

class ExperimentsTest : public QObject {
    Q_OBJECT

    tests::WindowStage stage_;

    const views::CanvasScene& scene() const {
        return *static_cast<views::CanvasScene*>(stage_.canvas()->scene());
    }
    QPoint inView(QPointF at) const { return stage_.canvas()->mapFromScene(at); }
    static views::Part machine(const char* name) {
        return {.kind = views::Part::Kind::Machine, .machine = name};
    }

    void runFor(int seconds) {
        stage_.settle();
        stage_.goTo(stage_.picture().now + sim::seconds(seconds));
    }
    void drag(QWidget* surface, QPoint from, QPoint to) {
        QTest::mousePress(surface, Qt::LeftButton, {}, from);
        for (int part = 1; part <= 4; ++part) {
            const QPointF at = from + (to - from) * part / 4;
            QMouseEvent move(QEvent::MouseMove, at, surface->mapToGlobal(at), Qt::NoButton,
                             Qt::LeftButton, {});
            QApplication::sendEvent(surface, &move);
        }
        QTest::mouseRelease(surface, Qt::LeftButton, {}, to);
        stage_.settle();
    }
    bool drop(const QString& item, QPoint at) {
        const std::unique_ptr<QMimeData> mime(views::dragOf(item));
        const bool isTaken = stage_.drop(*mime, at);
        stage_.settle();
        return isTaken;
    }
    const cluster::PodPicture& mailPod() const {
        return *std::ranges::find(stage_.picture().pods, "mail", &cluster::PodPicture::workload);
    }
    QString draggedPod() const { return "asks:default/" + QString::fromStdString(mailPod().name); }
    std::int64_t lostIn(std::size_t way) const {
        return stage_.now().comparison->ways->at(way)[1].toLongLong();
    }

private Q_SLOTS:
    void init() { stage_.open({.motion = app::MotionChoice::Reduced, .isLive = true}); }
    void cleanup() { stage_.close(); }

    void theShopOpensWithVisitorsAndNoRow() {
        const auto* gauge = stage_.window().findChild<views::Gauge*>("gauge");
        QVERIFY(gauge->isVisible());
        QVERIFY2(gauge->accessibleDescription().startsWith("100"),
                 qPrintable(gauge->accessibleDescription()));
        QCOMPARE(stage_.picture().visitors.at(0).refused + stage_.picture().visitors[0].timedOut,
                 0);

        stage_.session().act(cluster::ScaleObject{"Deployment", "default", "web", 5});
        runFor(20);
        QCOMPARE(stage_.now().actions.size(), 1U);
    }

    void aDragOfTheVisitorsSliderIsOneStep() {
        auto* slider = stage_.window().findChild<views::AmountSlider*>();
        const std::size_t edits = stage_.now().edits.size();
        drag(slider, slider->rect().center(), {slider->width(), 5});
        QCOMPARE(stage_.picture().visits().perSecond, 5000);
        QCOMPARE(stage_.now().edits.size(), edits + 1);

        QTest::keyClick(slider, Qt::Key_Left);
        QTest::keyClick(slider, Qt::Key_Left);
        QTRY_COMPARE_WITH_TIMEOUT(stage_.picture().visits().perSecond, 3000, tests::waitMs);
        QCOMPARE(stage_.now().edits.size(), edits + 2);
    }

    void aSlowLinkHasASliderAndOnlyItsCrossRepairsIt() {
        QVERIFY(drop("fault:latency",
                     inView(views::toQt(views::cableOf(scene(), "worker-3")->at(0.5)))));
        runFor(10);
        const QRectF label = stage_.canvas()->boxOf({.kind = views::Part::Kind::Fault});
        const QRectF track =
            views::FaultBadge::trackOf(stage_.picture().faults.at(0), label, scene().look());
        QWidget* surface = stage_.canvas()->viewport();

        drag(surface, inView(track.center()), inView(track.topRight()));
        QCOMPARE(stage_.picture().faults.at(0).amount, 10'000);
        runFor(1);
        const QRectF now = stage_.canvas()->boxOf({.kind = views::Part::Kind::Fault});
        QTest::mouseClick(surface, Qt::LeftButton, {}, inView({now.x() + 20, now.center().y()}));
        stage_.settle();
        QCOMPARE(stage_.picture().faults.size(), 1U);

        QTest::mouseClick(surface, Qt::LeftButton, {},
                          inView({now.right() - 14, now.center().y()}));
        stage_.settle();
        QVERIFY(stage_.picture().faults.empty());
    }

    void aCableIsPulledAndPluggedIn() {
        const auto cable = [&](double part) {
            return inView(views::toQt(views::cableOf(scene(), "worker-2")->at(part)));
        };
        drag(stage_.canvas()->viewport(), cable(0.5), cable(0.5) + QPoint(60, -10));
        QVERIFY(!stage_.picture().machine("worker-2")->plugged);

        runFor(1);
        drag(stage_.canvas()->viewport(), cable(0.8), stage_.centreOf(machine("worker-2")));
        QVERIFY(stage_.picture().machine("worker-2")->plugged);
    }

    void theCrownMovesTheLeader() {
        const auto leader = [&] {
            return stage_.picture()
                .machines
                    [stage_.picture().processes[std::size_t(stage_.picture().etcdLeader)].machine]
                .spec.name;
        };
        const char* other = leader() == "control-plane-1" ? "control-plane-2" : "control-plane-1";
        QVERIFY(!drop("crown", stage_.centreOf(machine("worker-1"))));
        QVERIFY(drop("crown", stage_.centreOf(machine(other))));
        runFor(5);
        QCOMPARE(leader(), other);
    }

    void aPodOnAnotherWorkerCanPinItsWorkload() {
        const char* other = stage_.picture().machineAt(mailPod().machine)->spec.name == "worker-1"
                                ? "worker-2"
                                : "worker-1";
        QVERIFY(stage_.withBox([&] { drop(draggedPod(), stage_.centreOf(machine(other))); },
                               [](QWidget* box) {
                                   auto* menu = qobject_cast<QMenu*>(box);
                                   QCOMPARE(menu->actions().size(), 3);
                                   tests::clickEntry(menu, menu->actions().last());
                               }));

        runFor(120);
        for (const cluster::PodPicture& pod : stage_.picture().pods)
            if (pod.workload == "mail") QCOMPARE(pod.machine, stage_.picture().machineIndex(other));
    }

    void aPodInTheBinIsDeleted() {
        const std::string name = mailPod().name;
        QVERIFY(drop(draggedPod(), {stage_.canvas()->viewport()->width() - 60,
                                    inView(views::toQt(scene().layout().network).center()).y()}));
        runFor(60);
        QVERIFY(!stage_.picture().pod("default", name));
    }

    void everyDragDoesSomethingOrSaysWhyNot() {
        QVector<views::Part> targets = stage_.canvas()->parts();
        targets.append(views::Part{});
        for (const QString& name :
             {draggedPod(), QString("crown"), QString("record:Deployment/default/web"),
              QString("cable"), QString("fault:latency")})
            for (const views::Part& target : std::as_const(targets)) {
                const views::DropVerdict verdict =
                    views::judgeDrop(views::itemNamed(name), target, stage_.picture());
                QVERIFY2(!verdict.says.isEmpty() && !verdict.says.contains("cannot be dropped"),
                         qPrintable(name));

                const bool hasPlace = !target.machine.isEmpty() ||
                                      target.object.is(api::Kind::Service) ||
                                      target.kind == views::Part::Kind::Network;
                QVERIFY2(hasPlace || !verdict.accepted, qPrintable(name + ": " + verdict.says));
            }
    }

    void anotherWayEndsBesideTheFirst() {
        stage_.session().act(cluster::PowerOff{"worker-3"});
        runFor(420);
        const sim::Time end = stage_.picture().now;
        stage_.trigger("tryAnotherWay");
        stage_.settle();
        QVERIFY(stage_.picture().machine("worker-3")->on);

        stage_.session().act(cluster::PullCable{"worker-1"});
        stage_.session().undo();
        stage_.settle();
        QVERIFY(stage_.picture().machine("worker-3")->on);
        stage_.session().change(&app::Branches::switchTo, 0);
        stage_.settle();
        stage_.goTo(end);
        stage_.trigger("tryAnotherWay");

        stage_.session().setSpeed(diagram::Pacing::Clock, 60);
        stage_.session().act(cluster::Drain{"worker-3"});
        QVERIFY(tests::waitWhileWorking(
            [&] { return stage_.now().comparison && stage_.picture().now >= end; }));
        QVERIFY(stage_.now().comparison->ways);
        QVERIFY2(lostIn(1) > 200 && lostIn(0) < 50,
                 qPrintable(QString("%1 and %2").arg(lostIn(0)).arg(lostIn(1))));
    }

    void whatWasWatchedIsKeptAfterARewindOrAnUndo() {
        const sim::Time begin = stage_.picture().now;
        stage_.session().act(cluster::PowerOff{"worker-3"});
        runFor(90);
        stage_.goTo(begin + sim::seconds(20));
        stage_.session().act(cluster::Cordon{"worker-1", true});
        stage_.settle();
        QCOMPARE(stage_.now().branches.size(), 2U);

        stage_.session().undo();
        stage_.session().undo();
        stage_.settle();
        stage_.session().act(cluster::Drain{"worker-3"});
        runFor(90);
        stage_.session().change(&app::Branches::compareWith, 0);
        stage_.settle();
        QVERIFY(lostIn(1) > 200);
    }
};

MAQUETA_TEST(ExperimentsTest)
#include "experiments_test.moc"
