// A newcomer adds a worker, deploys an app, watches a failover, restores a snapshot and exports the
// picture, with a real pointer and only by controls that are in sight. The cluster is the blog.
#include "views/guide/first_steps_card.h"
#include "window/real_display.h"
#include "window/window_stage.h"

#include <QFileDialog>
#include <QPushButton>

using namespace maqueta;

class FiveWishesTest : public QObject {
    Q_OBJECT

    using Step = views::FirstStepsCard::Step;

    tests::WindowStage stage_;

    static void click(const QWidget* widget) {
        QVERIFY(widget && widget->isVisible());
        tests::hand::click(widget->mapToGlobal(widget->rect().center()));
    }
    QWidget* control(const char* name) const {
        return stage_.window().findChild<QAbstractButton*>(name);
    }
    QPoint onCanvas(QPointF scene) const {
        return stage_.canvas()->viewport()->mapToGlobal(stage_.canvas()->mapFromScene(scene));
    }
    void awaitNext(Step step) {
        QTRY_COMPARE_WITH_TIMEOUT(stage_.window().findChild<views::FirstStepsCard*>()->next(), step,
                                  tests::waitMs);
    }
    void awaitCaption(const QString& words) {
        const views::CaptionStrip* caption = stage_.window().captionStrip();
        QTRY_VERIFY2_WITH_TIMEOUT(caption->text().contains(words), qPrintable(caption->text()),
                                  tests::waitMs);
    }
    int helloPods() const {
        return int(std::ranges::count_if(stage_.picture().pods, [](const cluster::PodPicture& pod) {
            return pod.workload == "hello" && pod.look == cluster::PodLook::Ready;
        }));
    }

private Q_SLOTS:
    void initTestCase() {
        if (!tests::displayRuns) return;
        stage_.open({.activate = [](const QWidget& window) {
            tests::hand::xdotool({"windowfocus", QString::number(window.winId())});
        }});
        stage_.trigger("newBlog");
        stage_.session().setSpeed(diagram::Pacing::Story, 8);
        stage_.settle();
    }
    void init() {
        if (!tests::displayRuns) QSKIP("Xvfb or xdotool is missing: the real window was not tried");
    }
    void cleanupTestCase() { stage_.close(); }

    void addsAWorker() {
        click(control("addWorkerButton"));
        awaitNext(Step::Deploy);
        QTRY_VERIFY_WITH_TIMEOUT(stage_.picture().machine("worker-5"), tests::waitMs);
    }

    void deploysWithoutAFormInTheWay() {
        views::PaletteView* palette = stage_.window().palette();
        const QSize before = stage_.canvas()->size();
        tests::hand::drag(
            palette->viewport()->mapToGlobal(palette->reveal("deployment").center()),
            onCanvas(stage_.canvas()->boxOf({.kind = views::Part::Kind::Network}).center()));
        awaitNext(Step::Failover);
        QTRY_COMPARE_WITH_TIMEOUT(helloPods(), 2, tests::waitMs);
        tests::outlastDoubleClick();
        QCOMPARE(stage_.canvas()->size(), before);
    }

    void seesAFailoverToItsConclusion() {
        const cluster::Picture& now = stage_.picture();
        const std::string leader =
            now.machines[now.processes[std::size_t(now.etcdLeader)].machine].spec.name;
        tests::hand::click(stage_.canvas()->viewport()->mapToGlobal(
            tests::powerSwitchOf(*stage_.canvas(), QString::fromStdString(leader))));
        awaitNext(Step::Restore);
        awaitCaption("No pod stopped.");
        awaitCaption("One more lost member would stop etcd.");
        stage_.trigger("repair");
    }

    void restoresWhatWasDeleted() {
        awaitCaption("No fault is left. etcd has");
        click(control("snapshotButton"));
        QTRY_VERIFY_WITH_TIMEOUT(control("restoreButton")->isVisible(), tests::waitMs);
        stage_.session().act(cluster::DeleteObject{"Deployment", "default", "hello", {}});
        // A pod that is still terminating has its record, so it would not come back.
        QTRY_VERIFY_WITH_TIMEOUT(
            std::ranges::none_of(stage_.picture().pods,
                                 [](const auto& pod) { return pod.workload == "hello"; }),
            tests::waitMs);
        click(control("restoreButton"));
        QTRY_VERIFY_WITH_TIMEOUT(QApplication::activePopupWidget(), tests::waitMs);
        const QWidget* box = QApplication::activePopupWidget();
        QString words;
        for (const QLabel* label : box->findChildren<QLabel*>())
            if (label->isVisible()) words += label->text();
        QVERIFY2(words.contains("ReturnsDeployment hello and its 2 pods.") &&
                     !words.contains("Leases"),
                 qPrintable(words));
        for (const QPushButton* button : box->findChildren<QPushButton*>())
            if (button->text() == "Restore") return click(button);
    }

    void exportsTheRestoredCluster() {
        awaitNext(Step::Export);
        QTRY_COMPARE_WITH_TIMEOUT(helloPods(), 2, tests::waitMs);
        const QString path = stage_.folder() + "/cluster.svg";
        // Each of the two boxes has a loop of its own, and takes Enter.
        QTimer hand;
        QWidget* answered = nullptr;
        hand.callOnTimeout([&] {
            QWidget* box = QApplication::activeModalWidget();
            if (!box || std::exchange(answered, box) == box) return;
            if (auto* files = qobject_cast<QFileDialog*>(box))
                files->findChild<QLineEdit*>()->setText(path);
            QTimer::singleShot(0, box, [box] { QTest::keyClick(box, Qt::Key_Return); });
        });
        hand.start(20);
        click(control("export"));
        awaitNext(Step::StepCount);
        QVERIFY(QFileInfo(path).size() > 1000);
    }
};

static int runFiveWishes(int argc, char** argv) {
    return tests::runOnADisplay<FiveWishesTest>(argc, argv);
}

MAQUETA_TEST_MAIN(runFiveWishes)
#include "five_wishes_test.moc"
