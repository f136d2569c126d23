// The pictures of the page about teaching.
#include "app/course/lesson_file.h"
#include "app/storage/document_file.h"
#include "app/window/course/results/results_connections.h"
#include "lessons/exercise/start.h"
#include "views/lessons/results/results_page.h"
#include "window/pictures/manual_pictures.h"

using namespace maqueta;
using tests::waitMs;

class TeachingPicturesTest : public tests::ManualPictures {
    Q_OBJECT

    void waitForTheCheck() {
        const auto isChecked = [](const QAbstractButton* outcome) {
            return outcome->text().startsWith("Check: ") && outcome->text() != "Check: running";
        };
        stage_.settle();
        QVERIFY(tests::waitWhileWorking([&] {
            return std::ranges::any_of(stage_.window().findChildren<QAbstractButton*>(), isChecked);
        }));
    }

    void presentUntil(const QString& lesson, const std::function<bool()>& isReached) {
        openShop();
        present();
        stage_.session().openLesson(lesson);
        QTRY_VERIFY_WITH_TIMEOUT(stage_.now().lesson.id == lesson, waitMs);
        stage_.settle(); // A slow opening shows a modal box, which blocks the keys until it closes.
        while (!isReached() && !QTest::currentTestFailed()) {
            const int step = stage_.now().frame.caption.beat;
            stage_.key(Qt::Key_PageDown);
            stage_.settle(); // Until it has the key, the session still rests at a question.
            QTRY_VERIFY_WITH_TIMEOUT(stage_.now().rests &&
                                         (stage_.now().frame.caption.beat > step ||
                                          !stage_.now().lesson.answers.isEmpty()),
                                     waitMs);
        }
    }

private Q_SLOTS:
    void initTestCase() { prepareAll(); }
    void cleanup() { finishOne(); }

    void theCourse() {
        openShop();
        stage_.key(Qt::Key_F9);
        shoot("course");
    }

    void aQuestion() {
        presentUntil("tour-network", [this] { return !stage_.now().lesson.answers.isEmpty(); });
        shoot("lesson");
    }

    void aStepWithCode() {
        presentUntil("deployment-replicaset-pod",
                     [this] { return stage_.now().frame.caption.beat == 3; });
        shoot("lesson-code");
    }

    void aWorkerFromInside() {
        presentUntil("requests-and-limits",
                     [this] { return stage_.now().frame.caption.beat == 7; });
        shoot("worker");
    }

    void aRehearsedDemonstration() {
        openNew("newBlog");
        stage_.act(cluster::PowerOff{"worker-1"});
        stage_.wait(60);
        present();
        shoot("demonstration");
    }

    void anExercise_data() { addLanguages(); }
    void anExercise() {
        QFETCH(QString, language);
        QFETCH(QString, ending);
        openShop({.language = language});
        stage_.session().openLesson(QStringLiteral("empty-a-worker"));
        stage_.session().change(&app::LessonRun::skipToTurn);
        stage_.session().pause();
        QTRY_VERIFY_WITH_TIMEOUT(stage_.now().exercise && !stage_.now().playing, waitMs);
        stage_.goTo(sim::Time{} + sim::seconds(80));
        stage_.session().act(cluster::Drain{"worker-2"});
        stage_.session().change(&app::LessonRun::openHint);
        stage_.session().pause();
        QTRY_VERIFY_WITH_TIMEOUT(!stage_.now().edits.empty(), waitMs);
        stage_.goTo(sim::Time{} + sim::seconds(100));
        shoot("exercise" + ending);
    }

    void recordingAnExercise() {
        openShop();
        stage_.trigger("record");
        waitForTheCheck();
        stage_.key(Qt::Key_T);
        stage_.wait(2);
        stage_.act(cluster::ScaleObject{.name = "web", .replicas = 5});
        stage_.wait(60);
        waitForTheCheck();
        shoot("recording");
    }

    void recordingALesson() {
        openShop();
        stage_.trigger("record");
        waitForTheCheck();
        stage_.wait(2);
        stage_.act(cluster::PowerOff{"worker-2"});
        stage_.wait(20);
        stage_.key(Qt::Key_N);
        QTest::keyClicks(QApplication::focusWidget(),
                         "worker-2 is off, and Kubernetes does not know it yet.");
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        waitForTheCheck();
        shoot("recording-lesson");
    }

    void theResultsOfAClass() {
        openShop();
        const auto lesson = app::loadLesson("highly-available");
        const auto start = lessons::startOf(*lesson);
        const QString folder = stage_.folder() + "/class";
        for (const int seat : {1, 2, 3, 4}) {
            lessons::Solution work = lesson->exercise.value_or(lessons::Exercise{})
                                         .solution.value_or(lessons::Solution{});
            if (seat > 2) work.acts.resize(std::size_t(4 - seat));
            const QString own = folder + QString("/Seat %1_%1_assignsubmission_file").arg(seat);
            const auto made = lessons::attempt(*lesson, *start, work,
                                               "Seat " + std::to_string(seat == 2 ? 1 : seat),
                                               base::untranslated);
            QVERIFY(QDir().mkpath(own) &&
                    app::saveDocument(made->handIn, own.toStdString() + "/a.maqueta"));
        }
        stage_.window().findChild<app::ResultsConnections*>()->open({folder});
        const auto* page = stage_.window().findChild<views::ResultsPage*>();
        QTRY_VERIFY_WITH_TIMEOUT(
            page->shownGrade() && page->findChild<QWidget*>("resultsNotice")->isHidden(), waitMs);
        shoot("results");
    }
};

MAQUETA_PICTURES_TEST(TeachingPicturesTest)
#include "teaching_pictures_test.moc"
