// The dock: one page at a time, opened by its buttons, the menu and by keys; the terminal's
// acts are acts like any other; the charts show what the picture shows.
#include "test_program.h"
#include "views/charts/chart.h"
#include "views/events/cause_chain.h"
#include "views/style/drawing.h"
#include "views/style/system_keys.h"
#include "window/window_stage.h"

#include <algorithm>

using namespace maqueta;
using tests::waitMs;

class DockTest : public QObject {
    Q_OBJECT

    tests::WindowStage stage_;

    template <class W>
    W* child() const {
        return stage_.window().findChild<W*>();
    }
    QToolButton* opener(const QString& name) const {
        for (QToolButton* button : stage_.window().findChildren<QToolButton*>("opener"))
            if (button->text().endsWith(name)) return button;
        return nullptr;
    }
    void type(const QString& line) {
        QTest::keyClicks(child<views::TerminalPage>(), line);
        QTest::keyClick(child<views::TerminalPage>(), Qt::Key_Return);
    }
    const app::Moment& now() const { return stage_.now(); }
    QString output() const { return child<views::TerminalPage>()->output(); }
    std::size_t readyPods() const {
        const auto& pods = stage_.session().latest()->frame.picture->pods;
        return static_cast<std::size_t>(std::count_if(pods.begin(), pods.end(), [](const auto& p) {
            return p.look == cluster::PodLook::Ready;
        }));
    }

private Q_SLOTS:
    void initTestCase() {
        // Where no kubectl is found, the terminal has words of its own.
        qputenv("PATH", "/nonexistent");
        stage_.open();
    }
    void cleanupTestCase() { stage_.close(); }

    void oneAtATimeAndNoneAtFirst() {
        QVERIFY(!stage_.window().dock()->openPage());
        for (const char* name : {"Events", "Lesson", "Charts", "Terminal"}) {
            QToolButton* button = opener(QString::fromLatin1(name));
            QVERIFY2(button, name);
            button->click();
            QVERIFY(stage_.window().dock()->isVisible());
            QVERIFY(button->isChecked());
            int open = 0;
            for (QToolButton* other : stage_.window().findChildren<QToolButton*>("opener"))
                open += other->isChecked();
            QCOMPARE(open, 1);
        }
        opener("Terminal")->click();
        QVERIFY(!stage_.window().dock()->isVisible());
        QTest::keyClick(stage_.canvas(), Qt::Key_E, Qt::ControlModifier | Qt::ShiftModifier);
        QCOMPARE(stage_.window().dock()->openPage(), child<views::EventList>());
        QTest::keyClick(stage_.canvas(), Qt::Key_QuoteLeft, views::controlKey);
        QCOMPARE(stage_.window().dock()->openPage(), child<views::TerminalPage>());
        QCOMPARE(QApplication::focusWidget(), child<views::TerminalPage>());
    }

    // 200 % of a full HD screen: the window stays as large as it is, all of it in sight, and chips
    // keep their names.
    void aLowScreenHasRoomForIt() {
        auto& window = stage_.window();
        const QSize before = window.size();
        const QSize low(960, 522);
        window.dock()->close();
        window.resize(low);
        QTRY_COMPARE_WITH_TIMEOUT(window.size(), low, waitMs);
        QTRY_VERIFY_WITH_TIMEOUT(stage_.canvas()->height() >= 310, waitMs);
        std::vector<views::Written> words;
        stage_.canvas()->recordWords(&words);
        stage_.canvas()->grab();
        stage_.canvas()->recordWords(nullptr);
        QStringList shown;
        for (const views::Written& word : words) shown << word.shown;
        for (const char* chip : {"etcd", "API server", "Scheduler", "Controller"})
            QVERIFY2(!shown.filter(chip).isEmpty(), qPrintable(shown.join('|')));
        window.dock()->open(child<views::EventList>());
        QCoreApplication::processEvents();
        QCOMPARE(window.size(), low);
        QVERIFY(window.minimumSizeHint().height() <= low.height());
        QVERIFY(window.rect().contains(
            window.dock()->mapTo(&window, window.dock()->rect().bottomLeft())));
        QVERIFY(stage_.canvas()->height() >= 150);
        window.resize(before);
        QTRY_COMPARE_WITH_TIMEOUT(window.size(), before, waitMs);
    }

    // Each link of the chain beside the list moves the time cursor.
    void theListTellsWhatLedToABeat() {
        auto* events = child<views::EventList>();
        stage_.window().dock()->open(events);
        const auto at = [&] { return stage_.window().session().latest()->frame.picture->now; };
        const auto links = [&] { return events->findChild<views::CauseChain*>(); };
        auto* table = events->findChild<QTableView*>();
        QTRY_VERIFY_WITH_TIMEOUT(table->model()->rowCount() > 20, waitMs);
        // The newest pod that became Ready: the act that asked for it is far behind.
        int row = 0;
        while (row < table->model()->rowCount() &&
               !table->model()->index(row, 3).data().toString().contains("Ready"))
            ++row;
        const QModelIndex ready = table->model()->index(row, 3);
        table->scrollTo(ready);
        const maqueta::sim::Time now = at();
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(ready).center());
        QTRY_VERIFY_WITH_TIMEOUT(links() && links()->findChildren<QLabel*>().size() > 2, waitMs);
        const maqueta::sim::Time before = at();
        QLabel* first = links()->findChildren<QLabel*>().first();
        Q_EMIT first->linkActivated(first->text().section("href=\"", 1).section('"', 0, 0));
        QTRY_VERIFY_WITH_TIMEOUT(at() < before, waitMs);
        stage_.window().session().seek(now);
        QTRY_COMPARE_WITH_TIMEOUT(at(), now, waitMs);
    }

    void thePromptReadsAtOnce() {
        stage_.window().dock()->open(child<views::TerminalPage>());
        QVERIFY(output().startsWith("This prompt stands in for kubectl."));
        type("kubectl get nodes");
        QTRY_VERIFY_WITH_TIMEOUT(output().contains("control-plane-3   Ready"), waitMs);
        type("clear");
        QVERIFY(output().isEmpty());
        auto* terminal = child<views::TerminalPage>();
        QTest::keyClick(terminal, Qt::Key_Up);
        QTest::keyClick(terminal, Qt::Key_Up);
        QCOMPARE(terminal->typed(), QString("kubectl get nodes"));
        // What stands there already cannot be altered.
        QTest::keyClick(terminal, Qt::Key_Home);
        QTest::keyClick(terminal, Qt::Key_Backspace);
        QCOMPARE(terminal->typed(), QString("kubectl get nodes"));
        QTest::keyClick(terminal, Qt::Key_Down);
        QTest::keyClick(terminal, Qt::Key_Down);
        QCOMPARE(terminal->typed(), QString());
    }

    // Space and brackets are letters there.
    void aRequestIsAnActAndIsAnsweredAtOnce() {
        const std::size_t before = stage_.session().latest()->edits.size();
        type("kubectl scale deployment/web --replicas=5");
        type("kubectl scale deployment/nobody --replicas=5");
        QTRY_COMPARE_WITH_TIMEOUT(stage_.session().latest()->edits.size(), before + 2, waitMs);
        QTRY_VERIFY_WITH_TIMEOUT(output().contains("deployment.apps/web scaled"), waitMs);
        QTRY_VERIFY_WITH_TIMEOUT(
            output().contains(
                "Error from server (NotFound): deployments.apps \"nobody\" not found"),
            waitMs);
        stage_.session().pause();
        stage_.session().undoTo(before);
        QTRY_COMPARE_WITH_TIMEOUT(std::count_if(stage_.session().latest()->edits.begin(),
                                                stage_.session().latest()->edits.end(),
                                                [](const auto& e) { return !e.undone; }),
                                  std::ptrdiff_t(before), waitMs);
    }

    void tabCompletesKindsNamesAndFlags() {
        auto* terminal = child<views::TerminalPage>();
        for (const auto& [keys, line] :
             {std::pair{"ku\tg\tdeploym\tw\t", "kubectl get deployments web "},
              {"rollout s\tdeploy/c\t--t\t", "rollout status deploy/cart --timeout "},
              {"get pods -n kube-s\t-o w\t", "get pods -n kube-system -o wide "},
              {"drain w\t\t", "drain worker-"}}) {
            QTest::keyClicks(terminal, keys);
            QCOMPARE(terminal->typed(), QString(line));
            QTest::keyClick(terminal, Qt::Key_Down); // It empties the line.
        }
        QVERIFY(output().contains("worker-1  worker-2  worker-3  worker-4"));
    }

    void tabCompletesACommandAndCtrlCEndsIt() {
        auto* terminal = child<views::TerminalPage>();
        QTest::keyClicks(terminal, "kubectl lo\t");
        QCOMPARE(terminal->typed(), QString("kubectl logs "));
        type("-f deploy/web");
        QTRY_VERIFY_WITH_TIMEOUT(output().contains("Ctrl+C ends it"), waitMs);
        QTest::keyClick(terminal, Qt::Key_C, views::controlKey);
        type("get deploy web -o name");
        QTRY_VERIFY_WITH_TIMEOUT(output().endsWith("\ndeployment.apps/web\n"), waitMs);
    }

    void ctrlZAtThePromptTakesTheLastCommandBack() {
        const auto steps = [&] {
            stage_.settle();
            return std::count_if(now().edits.begin(), now().edits.end(),
                                 [](const auto& edit) { return !edit.undone; });
        };
        const auto before = steps();
        type(QStringLiteral("label node worker-1 disk=ssd"));
        QTRY_VERIFY_WITH_TIMEOUT(output().contains("node/worker-1 labeled"), waitMs);
        QCOMPARE(steps(), before + 1);
        child<views::TerminalPage>()->setFocus();
        QTest::keyClick(child<views::TerminalPage>(), Qt::Key_Z, Qt::ControlModifier);
        QCOMPARE(steps(), before);
        type(QStringLiteral("logs --help"));
        QTRY_VERIFY_WITH_TIMEOUT(output().contains("has these of its commands"), waitMs);
    }

    void chartsShowWhatThePictureShows() {
        stage_.session().seek(stage_.session().latest()->frame.picture->now + sim::seconds(20));
        stage_.window().dock()->open(child<views::ChartsPage>());
        const views::Chart* pods = child<views::ChartsPage>()->findChildren<views::Chart*>()[0];
        QTRY_VERIFY_WITH_TIMEOUT(pods->data().seconds.size() >= 60, waitMs);
        QTRY_COMPARE_WITH_TIMEOUT(std::size_t(pods->data().lines[0].values.back()), readyPods(),
                                  waitMs);
        const views::Chart* api = child<views::ChartsPage>()->findChildren<views::Chart*>()[1];
        const auto& requests = api->data().lines[0].values;
        QVERIFY(*std::max_element(requests.begin(), requests.end()) > 5);
        QVERIFY(!pods->accessibleDescription().isEmpty());
    }

    void aClickInAChartGoesToThatMoment() {
        views::Chart* pods = child<views::ChartsPage>()->findChildren<views::Chart*>()[0];
        const QPoint at(int(pods->xOf(40)), pods->height() / 2);
        QTest::mouseClick(pods->viewport(), Qt::LeftButton, {}, at);
        QTRY_VERIFY_WITH_TIMEOUT(
            std::abs(stage_.session().latest()->frame.picture->now.seconds() - 40) < 1, waitMs);
    }

    void theLessonPageHasTheCourseAndThenTheSentences() {
        auto* page = child<views::LessonPage>();
        stage_.window().dock()->open(page);
        QTRY_VERIFY_WITH_TIMEOUT(page->toPlainText().contains("of the course"), waitMs);
        stage_.session().openLesson("node-failure");
        QTRY_VERIFY_WITH_TIMEOUT(stage_.session().latest()->lesson.id == "node-failure", waitMs);
        stage_.session().play();
        QTRY_VERIFY_WITH_TIMEOUT(page->toPlainText().contains("web runs"), waitMs);
        stage_.session().pause();
    }
};

MAQUETA_TEST(DockTest)
#include "dock_test.moc"
