// Every lesson as a class sees it at 1366x768: at each beat, at each question and in between, no
// word is cut or covered, and each picture shows what its sentence says. MAQUETA_LESSON_PICTURES
// names a folder for a picture of each step.
#include "app/course/course.h"
#include "app/picture/lesson_picture_check.h"
#include "app/playback/player.h"
#include "app/window/course/code_panels.h"
#include "app/window/frame/view_commands.h"
#include "test_program.h"
#include "tests/lessons/performed_lesson.h"
#include "views/canvas/canvas_scene.h"
#include "views/lessons/lesson_offers.h"
#include "views/lessons/sentence_check.h"
#include "window/shape/painting_judge.h"
#include "window/word_checks.h"

using namespace maqueta;

class PresentedLessonsTest : public tests::WordChecks {
    Q_OBJECT

    std::map<std::tuple<cluster::Subject, int, std::size_t>, diagram::Fit> fits_;

    // The window's own session rests. This player goes through a lesson without waiting for it.
    void present(const app::Moment& moment) {
        app::MainWindow& window = stage_.window();
        window.findChild<views::QuestionBar*>()->setAnswers(moment.lesson.answers);
        window.findChild<views::LessonOffers*>()->setState(moment.lesson);
        window.captionStrip()->notify({}, false);
        window.captionStrip()->setCaption(moment.frame.caption);
        if (moment.lesson.subject) stage_.canvas()->setSubject(*moment.lesson.subject);
        stage_.canvas()->setFrame(moment.frame);
        window.findChild<app::CodePanels*>()->setMoment(moment);
        for (int depth = 0; depth < 3; ++depth)
            QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        window.captionStrip()->grab();
    }
    void check(app::Moment moment) {
        // A cargo passes over words on its way, so all but the cargo is judged.
        moment.frame.reducedMotion = moment.frame.leadsIn();
        present(moment);
        checkPanels();
        // The first lessons have up to three workers, and some show a single card.
        checkCanvas(moment.frame.picture->machines.size() <= 6 ? 3 : 12);
        checkOneThingMoves(moment.frame);
        checkOneLayout(moment.frame);
        for (const views::Part& part : stage_.canvas()->parts())
            if (part.kind == views::Part::Kind::Pod &&
                moment.frame.picture->podIndex(part.object.ns.toStdString(),
                                               part.object.name.toStdString()) < 0)
                complain("a pod has its name from the cluster before: " + part.object.name);
    }
    // A question's bar changes the room, and a new machine may need more of it.
    void checkOneLayout(const views::Frame& frame) {
        const views::CanvasView& canvas = *stage_.canvas();
        const diagram::Fit fit = static_cast<views::CanvasScene*>(canvas.scene())->layout().fit;
        const auto first =
            fits_
                .try_emplace({canvas.subject(), canvas.height(), frame.picture->machines.size()},
                             fit)
                .first;
        if (first->second != fit) complain("the layout changes at: " + frame.caption.bold);
    }
    void checkOneThingMoves(const views::Frame& frame) {
        const auto& tokens =
            static_cast<views::CanvasScene*>(stage_.canvas()->scene())->pose().tokens;
        const auto loud = std::count_if(tokens.begin(), tokens.end(),
                                        [](const diagram::Token& t) { return !t.quiet; });
        if (!frame.focus.isEmpty() && loud > 1)
            complain("several things move: " + frame.caption.bold);
    }

    static void addCourse(bool withExercises, const QStringList& languages) {
        QTest::addColumn<QString>("id");
        QTest::addColumn<QString>("language");
        for (const QString& language : languages)
            for (const app::Chapter& chapter : app::builtInCourse().chapters)
                for (const app::CourseEntry& entry : chapter.entries)
                    if (withExercises || !entry.exercise)
                        QTest::addRow("%s %s", entry.name.c_str(), qPrintable(language))
                            << QString::fromStdString(entry.name) << language;
    }

    static QStringList notesOn(const lessons::Lesson& lesson) {
        const lessons::Performance performance = *lessons::perform(lesson);
        return textsOf(app::checkPictures(lesson, performance, *app::stopsOf(lesson, performance)));
    }
    static QStringList textsOf(const std::vector<lessons::Finding>& findings) {
        QStringList texts;
        for (const lessons::Finding& finding : findings)
            texts << QString::fromStdString(finding.says.text());
        return texts;
    }

private Q_SLOTS:
    void initTestCase() {
        QApplication::setStyle("Fusion");
        stage_.open();
        stage_.key(Qt::Key_F11);
        stage_.window().showNormal(); // the screen of a test has another size
        stage_.window().resize(1366, 768);
    }
    void cleanupTestCase() { stage_.close(); }

    // Spanish has the longer words.
    void everyWordCanBeRead_data() {
        addCourse(false, tests::quickOrLong<QStringList>({"es"}, {"en", "es"}));
    }
    void everyWordCanBeRead() {
        QFETCH(QString, id);
        QFETCH(QString, language);
        wrong_.clear();
        fits_.clear();
        stage_.preferences().setLanguage(language);
        stage_.settle();
        const auto& [lesson, performance] = tests::performedLesson(id.toStdString());
        app::Player player(lessons::documentOf(lesson, performance),
                           *lesson.stage.cluster.settings.configuration());
        player.lesson().start(lesson, performance);
        for (int steps = 0; steps < 40 && !player.moment()->lesson.finished; ++steps) {
            player.stepForward();
            for (int ticks = 1; ticks < 5000 && !player.moment()->rests; ++ticks) {
                player.tick(50);
                if (ticks % 20 == 0) check(*player.moment());
            }
            check(*player.moment());
        }
        QCOMPARE(std::size_t(player.moment()->frame.caption.beat), performance.beats.size());
        QVERIFY2(wrong_.isEmpty(), qPrintable("\n  " + wrong_.join("\n  ")));
    }

    void everyStepShowsWhatItSays_data() { addCourse(true, {"en", "es"}); }
    void everyStepShowsWhatItSays() {
        QFETCH(QString, id);
        QFETCH(QString, language);
        stage_.preferences().setLanguage(language);
        stage_.settle();
        const auto& [lesson, performance] = tests::performedLesson(id.toStdString());
        const std::vector<app::LessonStop> stops = *app::stopsOf(lesson, performance);

        QStringList flaws = textsOf(app::checkPictures(lesson, performance, stops));
        for (const app::LessonStop& stop : stops) {
            using enum app::LessonStop::Kind;
            const views::Frame& frame = stop.moment->frame;
            const QString place = QString("%1%2")
                                      .arg(stop.beat + 1, 2, 10, QChar('0'))
                                      .arg(QChar("0qast"[int(stop.kind)]));
            if (stop.kind == Step) QCOMPARE(std::size_t(frame.caption.beat), stop.beat + 1);
            if (stop.kind == Answer)
                QCOMPARE(frame.picture->now, (&stop)[1].moment->frame.picture->now);
            QCOMPARE(frame.asks, stop.kind == Question);
            QCOMPARE(frame.caption.outcome.has_value(), stop.kind == Answer);

            if (stage_.canvas()->subject() != stop.subject) {
                stage_.window().findChild<app::ViewCommands*>()->setSubject(stop.subject);
                stage_.settle();
            }
            present(*stop.moment);
            for (const QString& flaw :
                 tests::PaintingJudge(tests::paintingOf(*stage_.canvas()), {}).flaws())
                flaws << place + ": " + flaw;
            if (const QString folder = qEnvironmentVariable("MAQUETA_LESSON_PICTURES");
                !folder.isEmpty())
                QVERIFY(stage_.window().grab().save(
                    QString("%1/%2-%3-%4.png").arg(folder, id, language, place)));
        }
        QVERIFY2(flaws.isEmpty(), qPrintable("\n  " + flaws.join("\n  ")));
    }

    void aPlantedMistakeIsFound() {
        stage_.preferences().setLanguage("en");
        stage_.settle();
        const lessons::Lesson right = tests::performedLesson("deployment-replicaset-pod").lesson;
        const auto notesWith = [&](const char* sentence, const char* part = "") {
            lessons::Lesson lesson = right;
            lesson.beats[3].bold.en = sentence;
            if (*part) lesson.beats[3].eye.emplace_back(part);
            return notesOn(lesson).join("; ");
        };

        QCOMPARE(notesWith("3 of 3 pods run. Three pods are enough."), QString());
        QVERIFY(notesWith("2 of 3 pods run.").contains("Sentence 4 says \"2 of 3\""));
        QVERIFY(notesWith("Four pods run.").contains("\"Four pods\""));
        QVERIFY(notesWith("It took 47 s.").contains("\"47\""));
        QVERIFY(notesWith("A pod is Pending.").contains("\"Pending\""));
        QVERIFY(notesWith("worker-1 has no power.").contains("\"worker-1 has no power\""));
        QVERIFY(notesWith("Look.", "machine worker-9").contains("\"machine worker-9\""));

        lessons::Lesson lesson = right;
        lesson.beats[3].bold.es = "Hay 7 pods.";
        lesson.beats[5].question.value().why.en = "1 of 3 is left.";
        const QString notes = notesOn(lesson).join("; ");
        QVERIFY2(notes.contains("7 pods") && notes.contains("1 of 3"), qPrintable(notes));
    }

    void aPictureThatSaysTheOppositeIsFound_data() {
        QTest::addColumn<QString>("sentence");
        QTest::addColumn<QString>("painted");
        QTest::newRow("direction") << "Baja a 3 pods."
                                   << "sube a 3";
        QTest::newRow("record") << "web has a record."
                                << "/registry/deployments/default/web deleted";
        QTest::newRow("ready") << "The container is killed in web."
                               << "3 of 3 Ready";
        QTest::newRow("power") << "worker-1 has no power."
                               << "10/s";
    }
    void aPictureThatSaysTheOppositeIsFound() {
        QFETCH(QString, sentence);
        QFETCH(QString, painted);
        const auto& [lesson, performance] = tests::performedLesson("deployment-replicaset-pod");
        const std::vector<app::LessonStop> stops = *app::stopsOf(lesson, performance);
        views::Frame frame = std::ranges::find(stops, 3u, &app::LessonStop::beat)->moment->frame;
        auto picture = std::make_shared<cluster::Picture>(*frame.picture);
        for (cluster::MachinePicture& machine : picture->machines) machine.on = false;
        frame.picture = picture;

        QCOMPARE(views::unprovenIn(sentence, {frame, {}, {}}), QStringList());
        QCOMPARE(
            views::unprovenIn(sentence, {frame, {painted}, {}, {{"worker-1", {painted}}}}).size(),
            1);
    }
};

MAQUETA_TEST(PresentedLessonsTest)
#include "presented_lessons_test.moc"
#include "views/lessons/sentence_check.h"
