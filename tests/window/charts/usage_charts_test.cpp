// The charts of CPU and memory follow the selection, and know its past.
#include "test_program.h"
#include "views/charts/chart.h"
#include "window/window_stage.h"

using namespace maqueta;

class UsageChartsTest : public QObject {
    Q_OBJECT

    tests::WindowStage stage_;

    views::ChartsPage* page() const { return stage_.window().findChild<views::ChartsPage*>(); }
    // Returns what the chart of CPU says is requested at its end, in thousandths of a core.
    qint64 requested() const {
        const views::ChartData& cpu = page()->findChildren<views::Chart*>()[0]->data();
        if (!cpu.title.startsWith("CPU") || cpu.seconds.empty()) return -1;
        return qRound64(cpu.lines[0].values.back() * (cpu.title == "CPU, cores" ? 1000 : 1));
    }

private Q_SLOTS:
    void initTestCase() { stage_.open(); }
    void cleanupTestCase() { stage_.close(); }

    void aPausedWindowChartsWhatIsSelected() {
        stage_.session().pause();
        QTRY_VERIFY_WITH_TIMEOUT(!stage_.now().playing, tests::waitMs);
        stage_.window().dock()->open(page());
        const auto picture = stage_.now().frame.picture;

        stage_.canvas()->select({{.kind = views::Part::Kind::Machine, .machine = "worker-1"}});
        QTRY_COMPARE_WITH_TIMEOUT(requested(), picture->machine("worker-1")->requestedCpuMilli,
                                  tests::waitMs);
        QVERIFY(page()->findChildren<views::Chart*>()[0]->data().seconds.front() <
                picture->now.seconds() - 10);
        QVERIFY(
            !page()->findChildren<views::Chart*>()[2]->isVisible()); // A node has no autoscaler.

        const cluster::PodPicture& pod = picture->pods[0];
        stage_.canvas()->select({views::objectPart("Pod", pod.ns, pod.name)});
        QTRY_COMPARE_WITH_TIMEOUT(requested(), pod.cpuMilli, tests::waitMs);

        qint64 all = 0;
        for (const cluster::MachinePicture& node : picture->machines) all += node.requestedCpuMilli;
        stage_.canvas()->select({});
        QTRY_COMPARE_WITH_TIMEOUT(requested(), all, tests::waitMs);
    }
};

MAQUETA_TEST(UsageChartsTest)
#include "usage_charts_test.moc"
