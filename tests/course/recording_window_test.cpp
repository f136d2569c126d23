// A teacher makes an exercise in the window alone, with the pointer and the keys.
#include "app/course/lesson_file.h"
#include "app/session/lessons/recorder.h"
#include "test_program.h"
#include "views/lessons/lesson_words.h"
#include "views/lessons/recording/goal_popover.h"
#include "views/lessons/recording/recording_bar.h"
#include "views/lessons/recording/recording_panel.h"
#include "window/window_stage.h"

#include <QFileDialog>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>

using namespace maqueta;

class RecordingWindowTest : public QObject {
    Q_OBJECT

    static void press(Qt::Key key, Qt::KeyboardModifiers keys = {}) {
        QTest::keyClick(QApplication::focusWidget(), key, keys);
    }
    static void type(const char* text) { QTest::keyClicks(QApplication::focusWidget(), text); }
    static void click(QWidget* widget) { QTest::mouseClick(widget, Qt::LeftButton); }
    static views::WordsEdit* fieldNamed(const QWidget* parent, const QString& name) {
        for (auto* field : parent->findChildren<views::WordsEdit*>())
            if (field->accessibleName() == name) return field;
        return nullptr;
    }

private Q_SLOTS:
    void aTeacherRecordsAnExercise() {
        using Kind = lessons::Pin::Kind;
        tests::WindowStage stage;
        stage.open();
        app::MainWindow& window = stage.window();
        const auto& recorder = *window.findChild<app::Recorder*>();
        const lessons::Draft& draft = recorder.draft();
        auto* panel = window.findChild<views::RecordingPanel*>();
        auto* bar = window.findChild<views::RecordingBar*>();
        const auto next = [&] { return panel->findChild<QLabel*>("nextStep")->text(); };
        const auto record = [&] { window.findChild<QAction*>("record")->trigger(); };
        const auto pass = [&](int seconds) {
            stage.goTo(stage.picture().now + sim::seconds(seconds));
        };
        const auto clickBoard = [&](const char* name) {
            QTest::mouseClick(stage.canvas()->viewport(), Qt::LeftButton, {},
                              stage.centreOf(views::partNamed(name)));
        };

        record();
        QVERIFY(panel->isVisible() && bar->isVisible());
        QVERIFY2(next().contains("press T"), qPrintable(next()));
        stage.settle();
        QVERIFY2(stage.canvas()->height() >= 340,
                 qPrintable(QString::number(stage.canvas()->height())));

        // A sentence is typed over, gets its bold half, and points at a worker.
        stage.key(Qt::Key_N);
        type("A <b>worker</b> is off, and nobody knows");
        QCOMPARE(draft.pins.at(0).bold.en, "A <b>worker</b> is off,");
        press(Qt::Key_Home, Qt::ControlModifier);
        press(Qt::Key_Right);
        press(Qt::Key_B, Qt::ControlModifier);
        QCOMPARE(draft.pins.at(0).bold.en, "A");
        press(Qt::Key_Return);
        stage.settle();
        clickBoard("machine worker-2");
        QCOMPARE(draft.pins.at(0).eye, std::vector<std::string>{"machine worker-2"});

        // A question that is removed comes back with its answers.
        pass(1);
        Q_EMIT stage.canvas()->powerToggled("worker-2", false);
        stage.settle();
        pass(60);
        stage.key(Qt::Key_Q);
        for (const char* text : {"Is it Ready?", "No"}) {
            type(text);
            press(Qt::Key_Tab);
        }
        for (const char* text : {"Yes", "It is silent.", "It is not."}) {
            type(text);
            press(Qt::Key_Return);
        }
        press(Qt::Key_Delete);
        QVERIFY(!draft.first(Kind::Question));
        stage.settle();
        stage.key(Qt::Key_Z, Qt::ControlModifier);
        QVERIFY(draft.first(Kind::Question));
        QCOMPARE(draft.first(Kind::Question)->question.answers.at(1).text.en, "Yes");

        // The keyboard moves its pin by a beat, and the pointer drags it further.
        const std::string question = draft.first(Kind::Question)->id;
        const QString id = "pin " + QString::fromStdString(question);
        const auto spot = [&] { return recorder.outline().placeOf(question)->spot; };
        QTRY_VERIFY_WITH_TIMEOUT(spot().at - recorder.stops().back().at < sim::seconds(30),
                                 tests::waitMs); // The recorder follows the run in the background.
        const double was = recorder.movieOf(spot());
        click(bar->card(id));
        press(Qt::Key_Left, Qt::ControlModifier);
        const double stepped = recorder.movieOf(spot());
        QVERIFY(stepped < was);
        const QString sentence = "pin " + QString::fromStdString(draft.pins.at(0).id);
        const QPoint pin = bar->lane()->placeOf(id)->toPoint(),
                     left = bar->lane()->placeOf(sentence)->toPoint() + QPoint(60, 0);
        QTest::mousePress(bar->lane(), Qt::LeftButton, {}, pin);
        QTest::mouseMove(bar->lane(), left);
        QTest::mouseRelease(bar->lane(), Qt::LeftButton, {}, left);
        QVERIFY(recorder.movieOf(spot()) < stepped);
        QVERIFY(recorder.outline().placeOf(question)->beat);

        // The teacher solves it after the student's turn, and chooses a goal on the board.
        stage.key(Qt::Key_End);
        stage.settle();
        stage.key(Qt::Key_T);
        QVERIFY2(next().contains("solve it"), qPrintable(next()));
        pass(2);
        Q_EMIT stage.canvas()->powerToggled("worker-2", true);
        stage.settle();
        pass(60);
        QTRY_VERIFY_WITH_TIMEOUT(next().contains("press G"), tests::waitMs);
        stage.key(Qt::Key_G);
        stage.settle();
        clickBoard("machine worker-2");
        QTRY_VERIFY_WITH_TIMEOUT(window.findChild<views::GoalPopover*>(), tests::waitMs);
        QTest::keyClick(window.findChild<views::GoalPopover*>(), Qt::Key_Return);
        QCOMPARE(draft.goals.size(), 1);
        stage.key(Qt::Key_Escape);
        stage.key(Qt::Key_H);
        type("Look at the switch.");

        // What is unfinished is refused for the class, with the reason.
        auto* save = panel->findChild<QPushButton*>("saveForClass");
        click(save);
        QVERIFY(window.captionStrip()->text().contains("not ready for a class"));
        for (const char* name : {"Title", "Task"}) {
            click(fieldNamed(panel, name)->viewport());
            type("Wake the worker");
        }
        QTRY_VERIFY_WITH_TIMEOUT(!recorder.check().running, 4 * tests::waitMs);
        QVERIFY2(recorder.check().passed(), qPrintable(next()));

        QVERIFY(std::ranges::any_of(panel->findChildren<QToolButton*>(), [](QToolButton* line) {
            return line->text().contains("Check: passed") && !line->visibleRegion().isEmpty();
        }));

        // A try as a student loses nothing.
        const base::Json before = toJson(draft);
        click(panel->findChild<QPushButton*>("tryAsStudent"));
        QTRY_VERIFY_WITH_TIMEOUT(stage.now().lesson.isExercise, tests::waitMs);
        stage.settle(); // The session has a moment before the window shows it.
        QVERIFY(!panel->isVisible());
        click(window.findChild<QToolButton*>("recordingSign"));
        QTRY_VERIFY_WITH_TIMEOUT(stage.now().recording, tests::waitMs);
        stage.settle();
        QVERIFY(panel->isVisible() && stage.now().changed && toJson(draft) == before);
        QTRY_VERIFY_WITH_TIMEOUT(recorder.check().passed(), 4 * tests::waitMs);

        // A projector does not show the solution.
        for (const bool presenting : {true, false}) {
            window.findChild<QAction*>("present")->trigger();
            stage.settle();
            QCOMPARE(bar->isVisible(), !presenting);
        }

        const QString path = stage.folder() + "/wake.maqueta-lesson";
        const auto accept = [&](QWidget* box) {
            box->findChild<QLineEdit*>("fileNameEdit")->setText(path);
            static_cast<QDialog*>(box)->accept();
        };
        QVERIFY(stage.withBox([&] { click(save); }, accept));
        const auto lesson = app::loadLesson(path.toStdString());
        QVERIFY(lesson && lesson->exercise && !lesson->exercise->solution);
        qInfo("seed %d", static_cast<int>(lesson->stage.cluster.seed));
        QCOMPARE(lesson->beats.size(), 2);
        QCOMPARE(lesson->exercise->hints.at(0).text.en, "Look at the switch.");
        QVERIFY(lesson->exercise->tools.machines);

        // Leaving says what the class's file does not keep.
        QString warning;
        QVERIFY(
            stage.withBox([&] { window.close(); },
                          [&](QWidget* box) {
                              warning = static_cast<QMessageBox*>(box)->informativeText();
                              static_cast<QMessageBox*>(box)->button(QMessageBox::Cancel)->click();
                          }));
        QVERIFY(warning.contains("does not hold your solution"));

        // A student who has that file cannot record its past.
        stage.session().openLesson(*lesson);
        QTRY_VERIFY_WITH_TIMEOUT(!panel->isVisible(), tests::waitMs);
        record();
        QVERIFY(!recorder.active());
        QVERIFY(window.captionStrip()->text().startsWith("Not in this exercise"));
        stage.close();
    }
};

MAQUETA_TEST(RecordingWindowTest)
#include "recording_window_test.moc"
