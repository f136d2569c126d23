// The window for people who do not see it or use no mouse: every part has a name, a role and a
// description; the keyboard reaches everything, and shows where it is.

#include "test_program.h"
#include "views/terminal/shell_access.h"
#include "views/terminal/shell_view.h"
#include "window/window_stage.h"

#include <QAbstractButton>
#include <QAbstractScrollArea>
#include <QAccessible>
#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QTest>

#include <set>

using namespace maqueta;
using views::Part;

class AccessTest : public QObject {
    Q_OBJECT

private:
    tests::WindowStage stage_;

    QAccessibleInterface* canvas() const {
        return QAccessible::queryAccessibleInterface(stage_.canvas());
    }
    QAccessibleInterface* part(const QString& name) const {
        for (int i = 0; i < canvas()->childCount(); ++i)
            if (canvas()->child(i)->text(QAccessible::Name) == name) return canvas()->child(i);
        return nullptr;
    }

private Q_SLOTS:
    void initTestCase() {
        QAccessible::setActive(true);
        stage_.open({.size = {1600, 1000}});
    }
    void cleanupTestCase() { stage_.close(); }

    void everyPartOfThePictureHasANameARoleAndADescription() {
        QCOMPARE(canvas()->role(), QAccessible::Canvas);
        QCOMPARE(canvas()->text(QAccessible::Name), "The cluster");
        QVERIFY(canvas()->childCount() > 30);
        std::set<QString> names;
        for (int i = 0; i < canvas()->childCount(); ++i) {
            QAccessibleInterface* child = canvas()->child(i);
            QVERIFY(child && child->isValid());
            const QString name = child->text(QAccessible::Name);
            QVERIFY(!name.isEmpty());
            QVERIFY2(names.insert(name).second, qPrintable(name + " is there twice"));
            QVERIFY2(!child->text(QAccessible::Description).isEmpty(), qPrintable(name));
            QVERIFY(child->role() != QAccessible::NoRole);
            // The keyboard scales a workload by the menu of its card.
            QVERIFY2(child->state().focusable || name.startsWith("One "), qPrintable(name));
            QCOMPARE(child->parent(), canvas());
            QCOMPARE(canvas()->indexOfChild(child), i);
            QVERIFY2(canvas()->rect().contains(child->rect().center()), qPrintable(name));
        }
        for (const char* name : {"control-plane-1", "worker-4", "etcd on control-plane-2",
                                 "Virtual network", "Waiting for a node", "Snapshots"})
            QVERIFY2(names.contains(name), name);
    }

    void aPartIsFoundWhereItIsAndCanBeUsed() {
        QAccessibleInterface* worker = part("worker-2");
        QVERIFY(worker);
        const QPoint corner = worker->rect().bottomRight() - QPoint(24, 10);
        QCOMPARE(canvas()->childAt(corner.x(), corner.y()), worker);
        QVERIFY(worker->text(QAccessible::Description).contains("Ready"));
        worker->actionInterface()->doAction(QAccessibleActionInterface::pressAction());
        QVERIFY(worker->state().selected);
        QCOMPARE(stage_.canvas()->selection().constFirst().machine, "worker-2");
    }

    void tabTellsWhereItIs() {
        stage_.canvas()->setFocus();
        stage_.canvas()->setFocusedPart({});
        QTest::keyClick(stage_.canvas(), Qt::Key_Tab);
        QAccessibleInterface* first = canvas()->focusChild();
        QVERIFY(first);
        QCOMPARE(first, canvas()->child(0));
        QVERIFY(first->state().focused);
        QTest::keyClick(stage_.canvas(), Qt::Key_Tab);
        QCOMPARE(canvas()->focusChild(), canvas()->child(1));
        QVERIFY(!first->state().focused);
    }

    void focusIsSeen() {
        views::CanvasView* view = stage_.canvas();
        view->setFocusedPart({});

        // The panel of the last selection may have begun a transition. A jump in time cuts it.
        stage_.settle();
        view->grab();
        stage_.goTo(stage_.picture().now + sim::seconds(5));
        const QImage before = view->grab().toImage();

        for (const Part& part : view->parts()) {
            view->setFocusedPart(part);
            QVERIFY2(view->grab().toImage() != before,
                     qPrintable(QStringLiteral("%1 %2%3")
                                    .arg(int(part.kind))
                                    .arg(part.machine, part.object.name)));
        }
        view->setFocusedPart({});
        QCOMPARE(view->grab().toImage(), before);
    }

    // Whatever can be pressed or typed into has a name.
    void everyControlHasAName() {
        QStringList nameless;
        for (const QWidget* widget : stage_.window().findChildren<QWidget*>()) {
            const bool control = qobject_cast<const QAbstractButton*>(widget) ||
                                 qobject_cast<const QLineEdit*>(widget) ||
                                 widget->focusPolicy() != Qt::NoFocus;
            if (!control || !widget->isVisible()) continue;
            QAccessibleInterface* access =
                QAccessible::queryAccessibleInterface(const_cast<QWidget*>(widget));
            const auto* scroll = qobject_cast<const QAbstractScrollArea*>(widget->parentWidget());
            if (!access || qobject_cast<const QLabel*>(widget) ||
                (scroll && scroll->viewport() == widget))
                continue;
            if (access->text(QAccessible::Name).isEmpty())
                nameless << QStringLiteral("%1 in %2")
                                .arg(widget->metaObject()->className(),
                                     widget->parentWidget()->metaObject()->className());
        }
        QVERIFY2(nameless.isEmpty(), qPrintable("without a name: " + nameless.join(", ")));
    }

    // Tab alone comes to every view that can be worked with.
    void theKeyboardReachesEveryView() {
        stage_.canvas()->setFocus();
        stage_.canvas()->setFocusedPart({});
        std::set<const QWidget*> reached;
        for (int i = 0; i < 300; ++i) {
            QWidget* focus = QApplication::focusWidget();
            QVERIFY(focus);
            for (const QWidget* w = focus; w; w = w->parentWidget()) reached.insert(w);
            QTest::keyClick(focus, Qt::Key_Tab);
        }
        QVERIFY(reached.contains(stage_.canvas()));
        QVERIFY(reached.contains(stage_.window().palette()));
        QVERIFY(reached.contains(stage_.window().timeline()));
    }

    void aTerminalHasTextAndACursor() {
        views::ShellView view;
        QAccessibleInterface* access = QAccessible::queryAccessibleInterface(&view);
        QCOMPARE(access->role(), QAccessible::Terminal);
        QAccessibleTextInterface* text = access->textInterface();
        QVERIFY(text);
        view.take("$ echo 日本\r\n日本\r\n$ ");
        QCOMPARE(text->text(0, text->characterCount()), "$ echo 日本\n日本\n$ ");
        QCOMPARE(text->cursorPosition(), text->characterCount());
        view.take("\x1b[2;3H"); // behind a letter that takes two cells
        QCOMPARE(text->cursorPosition(), 11);
        int start = 0, end = 0;
        QCOMPARE(text->textAtOffset(11, QAccessible::LineBoundary, &start, &end), "日本\n");
        QCOMPARE(text->offsetAtPoint(text->characterRect(4).center()), 4);
    }

    void aFullTerminalAnnouncesOnlyItsNewOutput() {
        views::ShellView view;
        for (int line = 0; line < 60; ++line) view.take(QByteArray::number(line) + "\r\n");
        view.take("$ ls");
        views::ShellAccess access(&view); // Off the screen Qt never has an active reader.
        static QStringList spoken;
        view.take("\r\nbin\r\n$ ");
        access.reportChanges([](QAccessibleEvent* event) {
            if (event->type() == QAccessible::TextInserted)
                spoken << static_cast<QAccessibleTextInsertEvent*>(event)->textInserted();
        });
        QCOMPARE(spoken, QStringList{"\nbin\n$ "});
    }

    void theDocksTabBarKeepsItsName() {
        auto* dock = stage_.window().findChild<app::DockPages*>();
        dock->togglePage(app::DockPages::Page::Events);
        auto* tabs = dock->findChild<QTabBar*>(QString(), Qt::FindDirectChildrenOnly);
        QAccessibleInterface* bar = QAccessible::queryAccessibleInterface(tabs);
        QCOMPARE(bar->text(QAccessible::Name), "Panels");
        QAccessibleInterface* open = bar->child(tabs->currentIndex());
        QCOMPARE(open->role(), QAccessible::PageTab);
        QCOMPARE(open->text(QAccessible::Name), "Events");
        QVERIFY(open->state().selected);
        bar->child(tabs->currentIndex() + 1)
            ->actionInterface()
            ->doAction(QAccessibleActionInterface::pressAction());
        QVERIFY(!open->state().selected);
        dock->close();
    }

    void keysMoveTheDocksGrip() {
        auto* dock = stage_.window().findChild<app::DockPages*>();
        dock->togglePage(app::DockPages::Page::Events);
        auto* grip = dock->findChild<QWidget*>("grip");
        QVERIFY(grip->focusPolicy() & Qt::TabFocus);
        grip->setFocus();
        QTRY_COMPARE_WITH_TIMEOUT(dock->height(), dock->sizeHint().height(), tests::waitMs);
        const int height = dock->height();
        QTest::keyClick(grip, Qt::Key_Up);
        QTRY_VERIFY_WITH_TIMEOUT(dock->height() > height, tests::waitMs);
        QTest::keyClick(grip, Qt::Key_Right); // Elsewhere it steps through time.
        QTRY_COMPARE_WITH_TIMEOUT(dock->height(), height, tests::waitMs);
        dock->close();
    }
};

MAQUETA_TEST(AccessTest)
#include "access_test.moc"
