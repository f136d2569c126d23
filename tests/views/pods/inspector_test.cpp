// The inspector's buttons do what the menu's entries do, its names are links, and nothing that a
// person wrote is wider than the panel.
#include "test_program.h"
#include "views/inspector/inspector.h"

#include <QSignalSpy>

using namespace maqueta;

class InspectorTest : public QObject {
    Q_OBJECT

    static views::Facts podFacts() {
        using Container = cluster::ContainerPicture;
        views::Facts facts;
        facts.part = views::objectPart("Pod", "shop", "web-1");
        facts.rows = {{"Image", QString(63, 'm')}};
        facts.containers = {{.container = {"app", Container::Role::Main, Container::State::Ready},
                             .image = "registry.example.com/" + QString(60, 'w'),
                             .log = {"app runs"}},
                            {.container = {"sync", Container::Role::Main, Container::State::Failed},
                             .log = {"sync starts"},
                             .previousLog = {"sync ended"}}};
        facts.lists = {
            {"Belongs to", {{.name = "<b>web", .part = views::objectPart("Job", "shop", "web")}}}};
        return facts;
    }

private Q_SLOTS:
    void aButtonTriggersTheEntryOfTheMenuAsItIsNow() {
        views::Inspector inspector;
        QStringList done;
        inspector.setMenuSource([&](QMenu& menu, const views::Part& part, QPoint) {
            const QIcon sign(QPixmap(8, 8));
            menu.addAction("Add a note");
            menu.addAction(sign, "Delete\tDel", [&done, part] { done << part.object.name; });
            menu.addAction(sign, "Do something that takes many words to say");
        });
        views::Facts facts = podFacts();
        inspector.setFacts(facts);
        facts.part.object.name = "web-2";
        inspector.setFacts(facts);
        const auto buttons = inspector.findChildren<QToolButton*>("offer");
        QCOMPARE(buttons.size(), 2);
        QCOMPARE(buttons[0]->text(), "Delete");
        QCOMPARE(buttons[1]->text(), "More…");
        buttons[0]->click();
        QCOMPARE(done, QStringList{"web-2"});
    }

    void namesAreLinksAndLongOnesBreak() {
        views::Inspector inspector;
        inspector.setFacts(podFacts());
        inspector.show();
        QVERIFY(QTest::qWaitForWindowExposed(&inspector, tests::waitMs));
        const auto pages = inspector.findChildren<views::FactPage*>();
        QCOMPARE(pages.size(), 2);
        QVERIFY(pages[0]->document()->size().width() <= pages[0]->viewport()->width());
        QVERIFY(pages[1]->toPlainText().contains("<b>web"));
        QSignalSpy wanted(&inspector, &views::Inspector::partWanted);
        QVERIFY(pages[1]->find("web"));
        QTest::mouseClick(pages[1]->viewport(), Qt::LeftButton, {},
                          pages[1]->cursorRect().center() - QPoint(4, 0));
        QCOMPARE(wanted.size(), 1);
        QCOMPARE(wanted[0][0].value<views::Part>(), views::objectPart("Job", "shop", "web"));
    }

    void theLogsBeginWithTheContainerThatFails() {
        views::Inspector inspector;
        inspector.setFacts(podFacts());
        const auto* lines = inspector.findChild<QPlainTextEdit*>();
        QCOMPARE(lines->toPlainText(), "sync starts");
        inspector.findChild<views::LogsPage*>()->findChild<QCheckBox*>()->click();
        inspector.setFacts(podFacts());
        QCOMPARE(lines->toPlainText(), "sync ended");
    }
};

MAQUETA_TEST(InspectorTest)
#include "inspector_test.moc"
