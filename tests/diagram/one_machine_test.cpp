// A control plane that takes pods is drawn once: one box, one switch and one cable.
#include "diagram/export/outline.h"
#include "diagram/layout/layout.h"
#include "diagram/motion/arrow.h"
#include "stories/story.h"
#include "story/teller.h"
#include "test_program.h"

using namespace maqueta;

class OneMachineTest : public QObject {
    Q_OBJECT

    static tests::Story withWeb(int controlPlanes, int workers) {
        cluster::Topology topology = cluster::makeTopology(controlPlanes, workers);
        for (cluster::MachineSpec& machine : topology.machines)
            machine.untainted = machine.role == cluster::Role::ControlPlane;

        tests::Story run(topology);
        run.boot();
        run.deploy("web", 6);
        run.run(sim::seconds(30));
        return run;
    }

private Q_SLOTS:
    void itsPodsLieInItsOnlyBox_data() {
        QTest::addColumn<int>("controlPlanes");
        QTest::addColumn<int>("workers");
        QTest::addColumn<double>("width");
        QTest::newRow("alone") << 1 << 0 << 0.0;
        QTest::newRow("on a page") << 1 << 0 << 760.0;
        QTest::newRow("with a worker") << 1 << 1 << 0.0;
        QTest::newRow("three") << 3 << 0 << 0.0;
    }
    void itsPodsLieInItsOnlyBox() {
        QFETCH(int, controlPlanes);
        QFETCH(int, workers);
        QFETCH(double, width);
        const cluster::Picture picture = withWeb(controlPlanes, workers).picture();
        diagram::LayoutOptions options;
        options.room = {width, 960};
        const diagram::Layout layout = diagram::layoutOf(picture, options);

        for (const diagram::ControlPlaneCard& plane : layout.controlPlanes()) {
            const diagram::WorkerCard* inside = layout.worker(plane.machine);
            if (!inside) QFAIL("The control plane has no room for pods.");

            QVERIFY(inside->power.empty() && inside->cable.points.empty());
            QVERIFY(!inside->pods.empty() && inside->podsUnseen == 0);
            for (const diagram::PodSlot& pod : inside->pods)
                QVERIFY(plane.box.contains(pod.at) && !plane.plane.contains(pod.at));
        }

        const diagram::Outline outline = diagram::outlineOf(picture, layout);
        QCOMPARE(
            std::ranges::count(outline.shapes, diagram::ShapeKind::Machine, &diagram::Shape::kind),
            controlPlanes + workers);
    }

    void aPodThatToleratesTheTaintIsDrawnOnTheControlPlane() {
        tests::Story run(cluster::makeTopology(1, 2));
        run.boot();
        const base::Json spec{{"nodeName", "control-plane-1"},
                              {"containers", {{{"name", "agent"}, {"image", "nginx:1.27"}}}}};
        run.act(cluster::ApplyObjects{.objects = {{{"apiVersion", "v1"},
                                                   {"kind", "Pod"},
                                                   {"metadata", {{"name", "agent"}}},
                                                   {"spec", spec}}},
                                      .title = "agent"});
        run.run(sim::seconds(30));
        const cluster::Picture picture = run.picture();
        const auto pod = std::uint32_t(picture.podIndex("default", "agent"));

        using enum cluster::Subject;
        for (const cluster::Subject subject : {ControlPlane, Workloads, Traffic}) {
            diagram::LayoutOptions options;
            options.subject = subject;
            const diagram::Layout layout = diagram::layoutOf(picture, options);
            const diagram::WorkerCard* card = layout.workerOrNone(picture.pods[pod].machine);
            const auto* grid =
                layout.as<diagram::WorkloadsLayout>(); // Control planes share a column.
            QVERIFY(grid || card);
            QVERIFY(
                base::findBy(grid ? grid->podsInZones : card->pods, &diagram::PodSlot::pod, pod));
        }
    }

    void theArrowOfAPodReachesItsKubelet() {
        const tests::Story run = withWeb(1, 0);
        story::Teller teller;
        for (const cluster::Beat& beat : run.beats()) teller.see(beat);
        const cluster::Picture picture = run.picture();
        const diagram::Layout layout = diagram::layoutOf(picture);

        const diagram::Arrow arrow =
            diagram::arrowOf(*teller.story()->steps.back(), picture, layout);
        const diagram::WorkerCard& card = layout.workers.at(0);
        QVERIFY(diagram::grown(card.kubelet, 1).contains(arrow.roads.at(0).points.back()));
        QVERIFY(card.box.contains(arrow.labelFrom));
    }
};

MAQUETA_TEST(OneMachineTest)
#include "base/strings.h"
#include "one_machine_test.moc"
