// Several terminals are shells on one computer: each has its own screen, folder and variables, and
// all share the files.
#include "acts/container_acts.h"
#include "test_program.h"
#include "window/containers/terminal_window.h"

#include <QTabBar>

using namespace maqueta;
using tests::waitMs;

class TerminalTabsTest : public tests::TerminalWindowTest {
    Q_OBJECT

    views::Dock* dock() const { return stage_.window().dock(); }
    QTabBar* tabs() const { return dock()->findChild<QTabBar*>({}, Qt::FindDirectChildrenOnly); }
    QString openTab() const { return tabs()->tabText(tabs()->currentIndex()); }
    views::ShellView* openScreen() const {
        return dock()->openPage()->findChild<views::ShellView*>();
    }

    int indexOf(const QString& tab) const {
        for (int i = 0; i < tabs()->count(); ++i)
            if (tabs()->tabText(i) == tab) return i;
        return -1;
    }
    void clickTab(const QString& tab) {
        QTest::mouseClick(tabs(), Qt::LeftButton, {}, tabs()->tabRect(indexOf(tab)).center());
        QCOMPARE(openTab(), tab);
    }
    void clickPlus() {
        for (QToolButton* button : dock()->findChildren<QToolButton*>())
            if (button->isVisible() && button->accessibleName() == "New terminal")
                return QTest::mouseClick(button, Qt::LeftButton);
        QFAIL("there is no +");
    }
    void typeHere(const QString& line) {
        QTest::keyClicks(openScreen(), line);
        QTest::keyClick(openScreen(), Qt::Key_Return);
        stage_.settle();
    }
    bool showsHere(const QString& text) const {
        return QTest::qWaitFor([&] { return openScreen()->text().contains(text); }, waitMs);
    }

private Q_SLOTS:
    void init() { stage_.open(); }
    void cleanup() { stage_.close(); }

    void aSecondTerminalSharesTheFilesButNotTheShell() {
        QVERIFY(prints("colour=red; echo hello > note; cd /tmp; echo $colour", "red"));

        clickPlus();
        QCOMPARE(openTab(), "Terminal 2");
        typeHere("echo \"[$colour] $(cat note) $PWD\"");
        QVERIFY(showsHere("[] hello /root\n"));
        QVERIFY(!openScreen()->text().contains("red"));

        clickTab("Terminal");
        QVERIFY(!openScreen()->text().contains("hello"));
        QVERIFY(prints("echo $colour $PWD", "red /tmp"));
    }

    void aWaitingCommandDoesNotHoldUpAnotherTerminal() {
        type("until [ -f go ]; do sleep 1; done; echo $((6 * 7))");

        clickPlus();
        typeHere("touch go; echo $((2 + 3))");
        QVERIFY(showsHere("\n5\n"));

        clickTab("Terminal");
        stage_.session().play();
        QVERIFY(showsHere("\n42\n"));
    }

    void theLastTerminalIsRefusedUntilOneIsClosed() {
        dock()->open(terminal());
        for (int number = 2; number <= cluster::mostTerminals; ++number) {
            stage_.trigger("newTerminal");
            QCOMPARE(openTab(), QString("Terminal %1").arg(number));
        }
        stage_.trigger("newTerminal");
        QVERIFY(stage_.window().captionStrip()->text().contains("Close one first"));

        QTest::mouseClick(tabs()->tabButton(indexOf("Terminal 3"), QTabBar::RightSide),
                          Qt::LeftButton);
        QCOMPARE(indexOf("Terminal 3"), -1);
        stage_.trigger("newTerminal");
        QCOMPARE(openTab(), "Terminal 3");
    }

    void aReopenedFileShowsEachTerminal() {
        type("echo $((10 + 1))");
        clickPlus();
        typeHere("echo $((20 + 2))");
        QVERIFY(showsHere("\n22\n"));
        const QString path = stage_.folder() + "/two.maqueta";
        stage_.session().save(path);
        stage_.settle();

        stage_.close();
        stage_.open();
        stage_.session().open(path);
        stage_.settle();
        dock()->open(terminal());
        QVERIFY(showsHere("\n11\n"));
        QTRY_VERIFY_WITH_TIMEOUT(indexOf("Terminal 2") >= 0, waitMs);
        clickTab("Terminal 2");
        QVERIFY(showsHere("\n22\n"));
    }
};

MAQUETA_TEST(TerminalTabsTest)
#include "terminal_tabs_test.moc"
