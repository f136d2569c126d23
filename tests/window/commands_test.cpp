// Commands of the window, by their keys: find any action, copy the picture, present, prefer.
#include "app/window/dialogs/find_action.h"
#include "app/window/preferences/preferences_dialog.h"
#include "test_program.h"
#include "window/window_stage.h"

#include <QApplication>
#include <QClipboard>
#include <QLabel>
#include <QPointer>
#include <QRegularExpression>
#include <QSignalSpy>
#include <QTest>
#include <QTextDocument>

#include <set>

using namespace maqueta;
using views::Part;

class CommandsTest : public QObject {
    Q_OBJECT

private:
    tests::WindowStage stage_;

    void key(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) { stage_.key(key, modifiers); }
    const cluster::Picture& picture() const { return stage_.picture(); }
    void find(const QString& letters) {
        key(Qt::Key_K, Qt::ControlModifier);
        auto* box = stage_.window().findChild<app::FindAction*>();
        QVERIFY(box);
        auto* line = box->findChild<QLineEdit*>();
        QTest::keyClicks(line, letters);
        QTest::keyClick(line, Qt::Key_Return);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }

private Q_SLOTS:
    void initTestCase() { stage_.open({.theme = app::ThemeChoice::Dark}); }
    void cleanupTestCase() { stage_.close(); }

    void lettersFitNames() {
        QVERIFY(app::fitness("snap", "Take snapshot") >= 0);
        QVERIFY(app::fitness("take snap", "Take snapshot") >= 0);
        QCOMPARE(app::fitness("cordon zz", "Cordon"), -1);
        QVERIFY(app::fitness("eleccion", "Elección de líder") <
                app::fitness("eleccion", "Seleccionar todas las máquinas"));
        QVERIFY(app::fitness("ad", "Add a worker") < app::fitness("ad", "Load of its container…"));
    }

    void findingAnActionDoesIt() {
        find("add a worker");
        QTRY_VERIFY_WITH_TIMEOUT(picture().machine("worker-5") != nullptr, tests::waitMs);
    }

    void findingAPartGoesThere() {
        find("etcd on control-plane-2");
        const Part etcd{.kind = Part::Kind::Process,
                        .machine = "control-plane-2",
                        .process = cluster::ProcessKind::Etcd};
        QCOMPARE(stage_.canvas()->selection(), QVector<Part>{etcd});
        QCOMPARE(stage_.canvas()->focusedPart(), etcd);
    }

    void thePictureAndThePartCanBeCopied() {
        QApplication::clipboard()->clear();
        key(Qt::Key_C, Qt::ControlModifier | Qt::ShiftModifier);
        QTRY_VERIFY_WITH_TIMEOUT(
            QApplication::clipboard()->image().width() >= stage_.canvas()->width(), tests::waitMs);
        stage_.canvas()->select({{.kind = Part::Kind::Machine, .machine = "worker-1"}});
        QTRY_VERIFY_WITH_TIMEOUT((key(Qt::Key_C, Qt::ControlModifier),
                                  QApplication::clipboard()->text().contains("kind: Node")),
                                 tests::waitMs);
    }

    void allMachinesAreSelectedAndArranged() {
        key(Qt::Key_A, Qt::ControlModifier);
        QVERIFY(stage_.canvas()->selection().size() >= 8);
        const Part worker{.kind = Part::Kind::Machine, .machine = "worker-2"};
        const QPointF home = stage_.canvas()->boxOf(worker).topLeft();
        find("workers by zone");
        QTRY_VERIFY_WITH_TIMEOUT(stage_.canvas()->boxOf(worker).topLeft() != home, tests::waitMs);
        key(Qt::Key_Z, Qt::ControlModifier); // one edit
        QTRY_COMPARE_WITH_TIMEOUT(stage_.canvas()->boxOf(worker).topLeft(), home, tests::waitMs);
    }

    void presentingIsLightAloneAndSteppedWithARemote() {
        QCOMPARE(stage_.canvas()->theme(), views::Theme::Dark);
        key(Qt::Key_F11);
        QCOMPARE(stage_.canvas()->theme(), views::Theme::Light);
        QVERIFY(!stage_.window().palette()->isVisible());
        key(Qt::Key_Home);
        QTRY_COMPARE_WITH_TIMEOUT(stage_.now().frame.movieMs, 0.0, tests::waitMs);
        key(Qt::Key_PageDown);
        QTRY_VERIFY_WITH_TIMEOUT(stage_.now().frame.movieMs > 0, tests::waitMs);
        QTRY_VERIFY_WITH_TIMEOUT(!stage_.now().playing, tests::waitMs);
        const double first = stage_.now().frame.movieMs;
        key(Qt::Key_Period);
        QTRY_VERIFY_WITH_TIMEOUT(stage_.now().frame.movieMs > first, tests::waitMs);
        key(Qt::Key_F11);
        QCOMPARE(stage_.canvas()->theme(), views::Theme::Dark);
        QVERIFY(stage_.window().palette()->isVisible());
    }

    void aPreferenceTakesEffectAtOnceAndIsRemembered() {
        key(Qt::Key_Comma, Qt::ControlModifier);
        auto* dialog = stage_.window().findChild<app::PreferencesDialog*>();
        QVERIFY(dialog);
        QComboBox* theme = nullptr;
        for (QComboBox* box : dialog->findChildren<QComboBox*>())
            if (box->accessibleName() == "Theme") theme = box;
        QVERIFY(theme);
        QTest::keyClick(theme, Qt::Key_Up); // from Dark to Light
        Q_EMIT theme->activated(theme->currentIndex());
        QCOMPARE(stage_.canvas()->theme(), views::Theme::Light);
        QCOMPARE(app::Preferences().theme(), app::ThemeChoice::Light);
        dialog->close();
    }

    // Qt runs neither of two actions that have the same key.
    void noTwoActionsShareAKeyOrAnId() {
        std::set<std::string_view> ids;
        for (const app::Action& row : stage_.window().registry().table())
            if (row.run || row.kind == app::Action::Kind::Menu)
                QVERIFY2(!row.id.empty() && ids.insert(row.id).second, qPrintable(row.text));
        std::set<QKeySequence> keys;
        for (const QAction* action : stage_.window().findChildren<QAction*>())
            for (const QKeySequence& one : action->shortcuts())
                QVERIFY2(one.isEmpty() || keys.insert(one).second, qPrintable(one.toString()));
        QVERIFY(keys.size() > 40);
    }

    void f1TellsEveryKey_data() {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QStringList>("some");
        QTest::newRow("es") << "es" << QStringList{"3 Tráfico", "Espacio Reproducir"};
        QTest::newRow("en") << "en" << QStringList{"1 Control plane", "2 Workloads",
                                                   "3 Traffic",       "Space Play or pause",
                                                   "F2 Rename",       "+, -, 0 Timeline"};
    }
    void f1TellsEveryKey() {
        QFETCH(QString, language);
        QFETCH(QStringList, some);
        stage_.preferences().setLanguage(language);
        QTRY_COMPARE_WITH_TIMEOUT(stage_.canvas()->accessibleName() == "The cluster",
                                  language == "en", tests::waitMs);
        key(Qt::Key_F1);
        auto* sheet = stage_.window().findChild<QDialog*>("keys");
        QVERIFY(sheet && sheet->isVisible());
        const auto* text = sheet->findChild<QLabel*>();
        QTextDocument page;
        page.setHtml(text->text());
        const QString shown = page.toPlainText().simplified();
        for (const QString& line : some) QVERIFY2(shown.contains(line), qPrintable(line));
        // The window is asked and not the table, so a key that bypasses the table fails here.
        for (const QAction* action : stage_.window().findChildren<QAction*>()) {
            if (action->shortcut().isEmpty()) continue;
            QStringList keys;
            for (const QKeySequence& one : action->shortcuts())
                keys << one.toString(QKeySequence::NativeText);
            const QRegularExpression line(" " + QRegularExpression::escape(keys.join(", ")) +
                                          " (\\w+ › )?" +
                                          QRegularExpression::escape(action->text()));
            QVERIFY2(shown.contains(line), qPrintable(action->text()));
        }
        // All of it is seen, on a small screen too.
        QVERIFY(text->width() >= text->sizeHint().width());
        QVERIFY2(sheet->width() <= 1366 && sheet->height() <= 728,
                 qPrintable(QString("%1x%2").arg(sheet->width()).arg(sheet->height())));
        sheet->close();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }

    void everyActionIsFound_data() {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QStringList>("some"); // The last two come from providers.
        QTest::newRow("es") << "es" << QStringList{"Tráfico", "Fallo de un nodo", "default"};
        QTest::newRow("en") << "en" << QStringList{"Traffic", "Node failure", "default"};
    }
    void everyActionIsFound() {
        QFETCH(QString, language);
        QFETCH(QStringList, some);
        const app::ActionRegistry& registry = stage_.window().registry();
        const QPointer<QMenu> view = registry.action("view")->menu();
        const QSignalSpy opened(view.data(), &QMenu::aboutToShow);
        stage_.preferences().setLanguage(language);
        QTRY_COMPARE_WITH_TIMEOUT(registry.action("traffic")->text(), some.constFirst(),
                                  tests::waitMs);
        key(Qt::Key_End); // The cluster has no namespaces at its beginning.
        QTRY_VERIFY_WITH_TIMEOUT(picture().namespaces.size() >= 4, tests::waitMs);
        // The search offers Undo and Redo because the tests above left an edit for each.
        key(Qt::Key_K, Qt::ControlModifier);
        auto* box = stage_.window().findChild<app::FindAction*>();
        QVERIFY(box);
        for (const app::Action& row : registry.table())
            if (row.run && registry.action(row.id)->isEnabled())
                some << registry.action(row.id)->text().section('\t', 0, 0);
        QVERIFY(some.size() > 70);
        for (const QString& name : some) {
            box->findChild<QLineEdit*>()->setText(name);
            const QString first = box->findChild<QListWidget*>()->item(0)->text();
            QCOMPARE(first.section("    ", 0, 0), name);
        }
        box->close();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        QVERIFY(view && opened.isEmpty()); // The menus were neither made again nor opened.
    }

    void noMenuIsLongOrWordy() {
        int seen = 0;
        const std::function<void(const QMenu&)> check = [&](const QMenu& menu) {
            QStringList texts;
            for (const QAction* entry : menu.actions()) {
                if (entry->isSeparator() || !entry->isVisible()) continue;
                texts << entry->text().section('\t', 0, 0);
                ++seen;
                // The list of what was done quotes the actions, and "Run until" asks in sentences.
                if (entry->menu() &&
                    !QStringList{"history", "runUntil"}.contains(entry->menu()->objectName()))
                    check(*entry->menu());
            }
            QVERIFY2(texts.size() <= 14, qPrintable(texts.join(" | ")));
            for (const QString& text : texts)
                QVERIFY2(text.startsWith("Next: ") || text.section(" (", 0, 0).count(' ') < 5,
                         qPrintable(text));
        };
        for (const char* id : {"file", "edit", "view", "cluster", "lessons", "help"}) {
            QMenu* menu = stage_.window().registry().action(id)->menu();
            Q_EMIT menu->aboutToShow();
            check(*menu);
        }
        QVector<Part> parts = stage_.canvas()->parts();
        parts << views::objectPart("Deployment", "default", "web");
        for (const Part& part : parts) {
            QMenu menu;
            menu.addAction("Details");
            stage_.window().findChild<app::Acts*>()->fillMenu(menu, part, {});
            check(menu);
        }
        QVERIFY(seen > 500);
    }

    // A provider's entries stand between the fixed ones, once, however often the menu opens.
    void aMenuShowsTheStateOfTheMoment() {
        const auto entries = [this](const char* id) {
            auto* menu = stage_.window().findChild<QMenu*>(id);
            menu->popup({});
            menu->close();
            QStringList texts;
            for (const QAction* entry : menu->actions())
                if (entry->isEnabled()) texts << (entry->isChecked() ? "✓" : "") + entry->text();
            return texts;
        };
        stage_.canvas()->select({});
        QVERIFY(!entries("cluster").contains("Selected"));
        stage_.canvas()->select({{.kind = Part::Kind::Machine, .machine = "worker-2"}});
        QVERIFY(entries("cluster").contains("Selected"));
        const QStringList once = entries("selected");
        QCOMPARE(once.count("Drain"), 1);
        QCOMPARE(entries("selected"), once);
        QVERIFY(!entries("file").contains("Open recent"));
        stage_.preferences().addRecentFile("shop.maqueta");
        QVERIFY(entries("file").contains("Open recent"));

        QVERIFY(!entries("arrange").contains("Align"));
        stage_.canvas()->selectAll();
        QVERIFY(entries("arrange").contains("Align"));

        QVERIFY(!entries("view").contains("Theme"));
        stage_.preferences().setTheme(app::ThemeChoice::Dark);
        QCOMPARE(entries("theme"), QStringList({"System default", "Light", "✓Dark"}));
    }
};

MAQUETA_TEST(CommandsTest)
#include "commands_test.moc"
