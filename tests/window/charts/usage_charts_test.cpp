// The charts of CPU and memory follow the selection, and know its past.
#include "test_program.h"
#include "views/charts/chart.h"
#include "window/window_stage.h"

#include <QComboBox>

using namespace maqueta;

class UsageChartsTest : public QObject {
    Q_OBJECT

    tests::WindowStage stage_;

    views::ChartsPage* page() const { return stage_.window().findChild<views::ChartsPage*>(); }
    // Returns what the chart of CPU says is requested at its end, in thousandths of a core.
    qint64 requested() const {
        for (const views::ChartLane& lane : page()->chart()->content().lanes)
            if (lane.title.startsWith("CPU") && !lane.lines[1].curve.empty())
                return qRound64(lane.lines[1].curve.back().value);
        return -1;
    }

private Q_SLOTS:
    void initTestCase() { stage_.open(); }
    void cleanupTestCase() { stage_.close(); }

    void aPausedWindowChartsWhatIsSelected() {
        stage_.session().pause();
        QTRY_VERIFY_WITH_TIMEOUT(!stage_.now().playing, tests::waitMs);
        stage_.window().dock()->open(page());
        page()->findChild<QComboBox*>()->setCurrentText("Selection");
        const auto picture = stage_.now().frame.picture;

        stage_.canvas()->select({{.kind = views::Part::Kind::Machine, .machine = "worker-1"}});
        QTRY_COMPARE_WITH_TIMEOUT(requested(), picture->machine("worker-1")->requestedCpuMilli,
                                  tests::waitMs);
        QVERIFY(page()->chart()->content().lanes[0].lines[1].curve.front().from <
                picture->now.seconds() - 10);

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
