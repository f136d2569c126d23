// The dock: one page at a time, opened by its buttons, the menu and by keys; the terminal's
// acts are acts like any other; the charts show what the picture shows.
#include "test_program.h"
#include "views/charts/chart.h"
#include "views/events/cause_chain.h"
#include "views/files/file_editor.h"
#include "views/style/drawing.h"
#include "views/style/system_keys.h"
#include "views/terminal/shell_view.h"
#include "window/window_stage.h"

#include <QClipboard>
#include <QComboBox>
#include <QMenu>
#include <QMimeData>
#include <QPlainTextEdit>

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
    QWidget* terminal() const { return stage_.window().findChild<QWidget*>("terminal"); }
    views::ShellView* screen() const { return terminal()->findChild<views::ShellView*>(); }
    void type(const QString& line) {
        QTest::keyClicks(screen(), line);
        QTest::keyClick(screen(), Qt::Key_Return);
    }
    const app::Moment& now() const { return stage_.now(); }
    QString output() const { return screen()->text(); }
    std::size_t readyPods() const {
        const auto& pods = stage_.session().latest()->frame.picture->pods;
        return static_cast<std::size_t>(std::count_if(pods.begin(), pods.end(), [](const auto& p) {
            return p.look == cluster::PodLook::Ready;
        }));
    }

private Q_SLOTS:
    void initTestCase() { stage_.open(); }
    void cleanupTestCase() { stage_.close(); }

    void aTabWithoutAButtonComesWhenItsPageOpens() {
        const auto* tabs =
            stage_.window().dock()->findChild<QTabBar*>(QString(), Qt::FindDirectChildrenOnly);
        const auto shown = [&] {
            QStringList names;
            for (int i = 0; i < tabs->count(); ++i)
                if (tabs->isTabVisible(i)) names << tabs->tabText(i);
            return names.join(' ');
        };
        QCOMPARE(shown(), "Events Charts Terminal");

        stage_.window().findChild<QAction*>("queue")->trigger();
        stage_.window().dock()->close();
        QCOMPARE(shown(), "Events Queue Charts Terminal");
    }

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
        QCOMPARE(stage_.window().dock()->openPage(), terminal());
        QCOMPARE(QApplication::focusWidget(), screen());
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

    void theTerminalChangesNothingUntilALineIsTyped() {
        stage_.session().pause();
        stage_.window().dock()->open(terminal());
        QTRY_VERIFY_WITH_TIMEOUT(output().trimmed().endsWith("root@you:~#"), waitMs);
        stage_.settle();
        const std::size_t before = now().edits.size();
        type("echo one > file; cat file file");
        QTRY_VERIFY_WITH_TIMEOUT(output().contains("one\none"), waitMs);
        stage_.settle();
        QCOMPARE(now().edits.size(), before + 1);
    }

    void viOpensTheFileUnderFilesUntilItIsSaved() {
        type("vi file; cat file");
        QTRY_VERIFY_WITH_TIMEOUT(child<views::FileEditor>(), waitMs);
        auto* text = child<views::FileEditor>()->findChild<QPlainTextEdit*>();
        QTRY_VERIFY_WITH_TIMEOUT(text->isVisible() && text->toPlainText() == "one\n", waitMs);
        QTest::keyClicks(text, "any");
        QTest::keyClick(text, Qt::Key_Escape);
        QTest::keyClicks(text, ":wq");
        QTest::keyClick(text, Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(output().contains("\nanyone\n"), waitMs);
        QCOMPARE(stage_.window().dock()->openPage(), terminal());
    }

    void ctrlZTakesTheLastLineBack() {
        QTest::keyClick(screen(), Qt::Key_Z, views::controlKey);
        QTRY_VERIFY_WITH_TIMEOUT(!output().contains("vi file"), waitMs);
        QVERIFY(output().contains("one\none"));
    }

    void aDroppedFileIsCopiedIn() {
        QFile file(stage_.folder() + "/pod.yaml");
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("from outside\n") > 0);
        file.close();
        QMimeData data;
        data.setUrls({QUrl::fromLocalFile(file.fileName())});
        QDragEnterEvent enter({20, 20}, Qt::CopyAction, &data, Qt::LeftButton, {});
        QDropEvent drop({20, 20}, Qt::CopyAction, &data, Qt::LeftButton, {});
        QApplication::sendEvent(terminal(), &enter);
        QApplication::sendEvent(terminal(), &drop);
        QTRY_VERIFY_WITH_TIMEOUT(now().undoText.contains("copy a file"), waitMs);
        type("cat pod.yaml");
        QTRY_VERIFY_WITH_TIMEOUT(output().contains("from outside"), waitMs);
        QVERIFY(std::ranges::any_of(stage_.now().edits, [](const app::EditInfo& edit) {
            return edit.text.contains("copy a file");
        }));
    }

    void chartsShowWhatThePictureShows() {
        stage_.session().seek(stage_.session().latest()->frame.picture->now + sim::seconds(20));
        stage_.window().dock()->open(child<views::ChartsPage>());
        child<views::ChartsPage>()->findChild<QComboBox*>()->setCurrentText("Whole run");
        const views::Chart* pods = child<views::Chart>();
        QTRY_VERIFY_WITH_TIMEOUT(pods->content().to >= 60, waitMs);
        QTRY_COMPARE_WITH_TIMEOUT(std::size_t(pods->content().lanes[0].lines[0].curve.back().value),
                                  readyPods(), waitMs);
        QVERIFY(!pods->accessibleDescription().isEmpty());
    }

    void aClickInAChartGoesToThatMoment() {
        views::Chart* pods = child<views::ChartsPage>()->findChildren<views::Chart*>()[0];
        const QPoint at(int(pods->xOf(40)), pods->height() / 2);
        QTest::mouseClick(pods, Qt::LeftButton, {}, at);
        QTRY_VERIFY_WITH_TIMEOUT(
            std::abs(stage_.session().latest()->frame.picture->now.seconds() - 40) < 1, waitMs);
    }

    void aChartIsCopiedAsBitmapAndAsSvg() {
        child<views::ChartsPage>()->findChild<QMenu*>()->actions().first()->trigger();
        const QMimeData* copied = QApplication::clipboard()->mimeData();
        QVERIFY(copied->hasImage() && copied->data("image/svg+xml").contains("Whole run"));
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
