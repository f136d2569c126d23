// A student solves the sample exercise in the window, and the panel gives way in its order.
#include "app/course/lesson_file.h"
#include "app/storage/document_file.h"
#include "app/window/actions/acts.h"
#include "app/window/course/exercise/exercise_connections.h"
#include "lessons/exercise/grade.h"
#include "lessons/exercise/start.h"
#include "test_program.h"
#include "views/canvas/canvas_scene.h"
#include "views/lessons/exercise/exercise_panel.h"
#include "views/lessons/exercise/goal_row.h"
#include "views/lessons/lesson_words.h"
#include "views/palette/palette_view.h"
#include "views/terminal/shell_view.h"
#include "window/window_stage.h"

#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QSignalSpy>

using namespace maqueta;

class ExercisePanelTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aPartHasOneName() {
        for (const std::string name :
             {"machine worker-1", "process control-plane-1 etcd", "pod shop/web-1", "rail", "tray",
              "object Service shop/web", "object Namespace shop", "object Tea.example.com a/b",
              "visitors v1"})
            QCOMPARE(views::nameOfPart(views::partNamed(name)), name);
    }

    void thePanelGivesWayInItsOrder() {
        using GivenWay = views::ExercisePanel::GivenWay;
        const QString longText = QStringLiteral("<b>word</b> ").repeated(12);
        const views::ExerciseState::Goal met{.text = "met", .now = "so", .metAt = sim::Time{}};
        views::ExercisePanel panel;
        panel.setState({.title = "Title",
                        .task = longText,
                        .goals = {met, met, met, {.text = "open", .now = "not so"}},
                        .rules = {{.text = "rule", .now = "broken", .brokenAt = sim::Time{}}},
                        .hints = {{longText}, {"second"}},
                        .allHints = 3});
        panel.show();
        std::vector<GivenWay> order;
        for (int height = 800; height >= 300; height -= 10) {
            panel.resize(panel.width(), height);
            QTest::qWait(0);
            if (order.empty() || order.back() != panel.givenWay())
                order.push_back(panel.givenWay());
        }
        QVERIFY(order == (std::vector{GivenWay::Nothing, GivenWay::SecondLines,
                                      GivenWay::EarlierHints, GivenWay::MetGoals, GivenWay::Task}));
        QStringList shown;
        for (const auto* button : panel.findChildren<QAbstractButton*>())
            if (const auto* row = dynamic_cast<const views::GoalRow*>(button);
                row && row->isVisible())
                shown << row->content().text;
        QCOMPARE(shown, (QStringList{"3 goals are met", "open", "rule"}));
        QVERIFY(panel.rect().contains(panel.findChild<QPushButton*>("handIn")->geometry()));
    }

    void theTerminalKeepsItsColumnsWhenItBeginsToScroll() {
        views::ShellView shell;
        shell.resize(600, 200);
        shell.show();
        QVERIFY(QTest::qWaitForWindowExposed(&shell, tests::waitMs));
        const QByteArray full(shell.cells().width(), 'x');
        shell.take(QByteArray(40, '\n') + full + "y");
        QTRY_VERIFY_WITH_TIMEOUT(shell.verticalScrollBar()->isVisible(), tests::waitMs);
        QVERIFY2(shell.text().contains(full + "\ny"), qPrintable(shell.text()));
    }

    void largeLettersLeaveHandInInTheWindow() {
        tests::WindowStage stage;
        stage.open({.textSize = 200});
        stage.session().openLesson(tests::sourcePath("tests/data/lessons/format-1.maqueta-lesson"));
        stage.session().change(&app::LessonRun::skipToTurn);
        stage.session().pause();
        const auto* handIn = stage.window().findChild<QPushButton*>("handIn");
        QTRY_VERIFY_WITH_TIMEOUT(handIn->isVisible(), tests::waitMs);
        stage.settle();
        QCOMPARE(stage.window().width(), 1366);
        QVERIFY(handIn->visibleRegion() == handIn->rect());
        stage.preferences().setTextSize(100);
        stage.close();
    }

    void thePanelSaysWhetherItIsSolvedAndWhatWasHandedIn() {
        views::ExerciseState state{.goals = {{.metAt = sim::Time{}}, {.metAt = sim::Time{}}},
                                   .rules = {{.text = "rule"}},
                                   .allHints = 3};
        views::ExercisePanel panel;
        const auto part = [&](const char* name) { return panel.findChild<QWidget*>(name); };
        const auto text = [&](const char* name) { return part(name)->property("text").toString(); };
        panel.setNext("Q&A");
        panel.setState(state);
        panel.setHandedIn(views::HandedIn{.met = 1, .at = sim::Time{} + sim::seconds(72)});
        panel.show();
        QCOMPARE(part("verdict")->accessibleName(), "Solved");
        QVERIFY(part("next")->isVisible() && !part("hints")->isVisible());
        QCOMPARE(text("next"), "Next: Q&&A");
        QVERIFY(text("handedIn").startsWith("Submitted with 1 of 2 at 01:12. That is not what"));
        QVERIFY(text("tools").endsWith("Not in this exercise: machines, faults and load."));
        state.rules[0].brokenAt = sim::Time{};
        panel.setState(state);
        QCOMPARE(part("verdict")->accessibleName(), "Not solved");
        QVERIFY(!part("next")->isVisible() && part("hints")->isVisible());
        QCOMPARE(text("handIn"), "Submit unsolved…");
    }

    void aStudentSolvesItAndHandsItIn() {
        const lessons::Lesson lesson = *app::loadLesson(
            tests::sourcePath("tests/data/lessons/format-1.maqueta-lesson").toStdString());
        qInfo("seed %d", static_cast<int>(lesson.stage.cluster.seed));
        tests::WindowStage stage;
        stage.open();
        app::Session& session = stage.session();
        auto* panel = stage.window().findChild<views::ExercisePanel*>();
        auto* palette = stage.window().findChild<views::PaletteView*>();
        const QSignalSpy solved(stage.window().findChild<app::ExerciseConnections*>(),
                                &app::ExerciseConnections::solved);
        session.openLesson(lesson);
        QTRY_VERIFY_WITH_TIMEOUT(stage.now().lesson.isExercise, tests::waitMs);
        stage.settle();
        QVERIFY(panel->isHidden());
        session.change(&app::LessonRun::skipToTurn);
        session.pause();
        stage.settle();
        QVERIFY(panel->isVisible() && panel->width() == 364);
        QVERIFY(stage.canvas()->subject() == cluster::Subject::Workloads);
        QVERIFY(palette->reveal("power-cut").isNull() && !palette->reveal("service").isNull());
        QMenu menu;
        stage.window().findChild<app::Acts*>()->fillMenu(menu, views::partNamed("machine worker-1"),
                                                         {});
        QStringList offered;
        for (const QAction* entry : menu.actions())
            if (entry->isEnabled()) offered << entry->text();
        QVERIFY(offered.contains("Drain") && !offered.contains("Cut the power"));
        QVERIFY(!stage.window().findChild<QAction*>("takeSnapshot")->isEnabled());
        QVERIFY(!stage.now().frame.switches);

        stage.key(Qt::Key_H);
        session.act(cluster::ScaleObject{.name = "web", .replicas = 3});
        stage.settle();
        session.pause();
        stage.goTo(stage.picture().now + sim::seconds(50));
        QCOMPARE(panel->findChild<QLabel*>("hint")->text(), "Look at its replicas.");
        QCOMPARE(solved.size(), 1);
        auto* marks = stage.canvas()->findChild<views::GoalMarks*>();
        stage.canvas()->viewport()->repaint();
        for (const diagram::Box& words :
             static_cast<views::CanvasScene*>(stage.canvas()->QGraphicsView::scene())
                 ->placer()
                 .words())
            QVERIFY(!stage.canvas()
                         ->viewportTransform()
                         .mapRect(views::toQt(words))
                         .intersects(marks->boxOf(0)));
        QTest::mouseClick(stage.canvas()->viewport(), Qt::LeftButton, {},
                          marks->boxOf(0).center().toPoint());
        QVERIFY(marks->marks().front().chosen);

        auto* handIn = panel->findChild<QPushButton*>("handIn");
        QCOMPARE(handIn->text(), "Submit with 2 of 2…");
        const QString path = stage.folder() + "/work.maqueta";
        QTimer answers;
        connect(&answers, &QTimer::timeout, this, [&] {
            auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
            if (!dialog) return;
            const bool asksWhere = qobject_cast<QFileDialog*>(dialog) != nullptr;
            dialog->findChild<QLineEdit*>(asksWhere ? "fileNameEdit" : QString())
                ->setText(asksWhere ? path : "Ana & Bo");
            dialog->accept();
        });
        answers.start(20);
        handIn->click();
        answers.stop();
        stage.settle();
        const auto file = app::loadDocument(path.toStdString());
        QVERIFY(file.ok() && !stage.now().changed);
        const lessons::Grade grade = lessons::grade(lesson, *lessons::startOf(lesson), *file);
        QVERIFY(grade.solved && grade.name == "Ana & Bo" && grade.hints.size() == 1);
        // Ctrl+S asks for another file, also after the hand-in was opened again.
        const auto* files = stage.window().findChild<app::DocumentFiles*>();
        QCOMPARE(files->path(), QString());
        QVERIFY(panel->findChild<QLabel*>("handedIn")->text().startsWith("Submitted with 2 of 2"));

        session.openEmpty();
        stage.settle();
        QVERIFY(panel->isHidden() && !palette->reveal("power-cut").isNull());
        session.open(path);
        QTRY_VERIFY_WITH_TIMEOUT(panel->isVisible(), tests::waitMs);
        stage.settle();
        QCOMPARE(files->path(), QString());
        stage.close();
    }
};

MAQUETA_TEST(ExercisePanelTest)
#include "exercise_panel_test.moc"
