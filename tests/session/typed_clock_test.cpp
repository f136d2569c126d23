// From a typed command until the next action by pointer, kubectl sees the time that has passed.
#include "session/terminal_stage.h"
#include "test_program.h"

#include <QRegularExpression>

using namespace maqueta;

class TypedClockTest : public QObject {
    Q_OBJECT

    std::unique_ptr<tests::TerminalStage> stage_;

    app::Player& player() { return stage_->player(); }
    double simulated() { return player().history().now().seconds(); }

    // Compares the AGE of the youngest pod with the wall time since `created`.
    void checkAge(double created) {
        const QString pods = stage_->run("kubectl get pods --sort-by .metadata.creationTimestamp");
        const QString age = QRegularExpression(R"( (\d+)s$)").match(pods).captured(1);
        const double passed = stage_->wallSeconds() - created;
        QVERIFY2(!age.isEmpty() && std::abs(age.toInt() - passed) <= 2,
                 qPrintable(QString("after %1 s:\n%2").arg(passed).arg(pods)));
    }
    void deployWeb() {
        stage_->run("kubectl create deployment web --image nginx:1.27");
        stage_->passSeconds(30);
    }

private Q_SLOTS:
    void initTestCase() {
        if (!tests::hasKubectl()) QSKIP("there is no kubectl");
    }
    void init() {
        stage_ = std::make_unique<tests::TerminalStage>(tests::TerminalStage::playerOf());
        player().play();
    }

    void theAgeIsTheTimeThatHasPassed_data() {
        QTest::addColumn<cluster::Subject>("view");
        using enum cluster::Subject;
        for (const auto view : {ControlPlane, Workloads, Traffic, Application, Store})
            QTest::addRow("view %d", int(view)) << view;
    }
    void theAgeIsTheTimeThatHasPassed() {
        QFETCH(cluster::Subject, view);
        player().setBuilding(view == cluster::Subject::Application);
        player().moments().setSubject(view);

        stage_->run("kubectl create deployment web --image nginx:1.27");
        double created = stage_->wallSeconds();
        for (const int seconds : {4, 6, 30}) {
            stage_->passSeconds(seconds);
            checkAge(created);
        }

        // Auto would skip the ten minutes until this update's deadline.
        stage_->run("kubectl set image deployment/web nginx=nginx:1.91");
        created = stage_->wallSeconds();
        stage_->passSeconds(40);
        checkAge(created);
    }

    void theStoryIsSlowEnoughToReadAndItsOvertakenStepsStay() {
        stage_->run("kubectl create deployment web --image nginx:1.27");
        stage_->passSeconds(2);
        QCOMPARE(player().moment()->frame.caption.beat, 1);

        stage_->passSeconds(6);
        QVERIFY(stage_->run("kubectl get pods").contains("Running"));
        QCOMPARE(player().moment()->story->steps.size(), 4U);
    }

    void theClusterKeepsUpDuringAWatchAndALoop_data() {
        QTest::addColumn<QString>("line");
        QTest::newRow("watch") << "kubectl get pods -w";
        QTest::newRow("loop") << "while true; do echo web-; sleep 1; done";
    }
    void theClusterKeepsUpDuringAWatchAndALoop() {
        QFETCH(QString, line);
        deployWeb();
        stage_->press("kubectl scale deployment web --replicas 3; " + line + '\r');
        stage_->untilPrinted("web-");
        stage_->idle();

        const double offset = stage_->wallSeconds() - simulated();
        stage_->passSeconds(10);
        QVERIFY(std::abs(stage_->wallSeconds() - simulated() - offset) < 2);
    }

    void aWaitIsSkippedOnlyOnRequest() {
        deployWeb();
        stage_->run("kubectl set image deployment/web nginx=nginx:1.91");
        const double before = simulated();
        stage_->passSeconds(40);
        QVERIFY(simulated() < before + 42 && player().moment()->maySkipWait);

        player().skipWait();
        QVERIFY(simulated() > before + 500 && player().playing());
    }

    void anActionByPointerBringsAutoBack() {
        deployWeb();
        QVERIFY(player().actions().act(cluster::PowerOff{"node01"}, player().displayed()).ok);
        const double before = simulated();
        stage_->passSeconds(40);
        QVERIFY(!player().followsClock() && simulated() > before + 100);
    }

    void aPauseAndAChosenSpeedKeepTheirOwnTime() {
        deployWeb();
        player().pause();
        const double paused = simulated();
        stage_->passSeconds(20);
        stage_->run("kubectl get pods");
        QVERIFY(simulated() < paused + 2);

        player().setSpeed(diagram::Pacing::Clock, 10);
        player().play();
        stage_->passSeconds(10);
        QVERIFY(simulated() > paused + 90);
    }
};

MAQUETA_TEST(TypedClockTest)
#include "typed_clock_test.moc"
