// A sentence that is added in a pause plays the picture that the teacher saw. MAQUETA_SEED chooses
// the moments and the views.
#include "app/playback/lessons/lesson_stops.h"
#include "app/session/lessons/recorder.h"
#include "test_program.h"
#include "views/canvas/canvas_scene.h"
#include "window/window_stage.h"

#include <QRandomGenerator>

using namespace maqueta;

class RecordedPicturesTest : public QObject {
    Q_OBJECT

    tests::WindowStage stage_;

    static QStringList factsOf(const views::CanvasView& canvas) {
        const auto& scene = *static_cast<const views::CanvasScene*>(canvas.scene());
        const cluster::Picture& picture = scene.picture();
        const auto text = [](const std::string& name, auto... numbers) {
            return QString::fromStdString((name + ... + (' ' + std::to_string(numbers))));
        };

        QStringList facts{text("view", int(scene.frame().options().subject))};
        if (const auto& step = scene.frame().step) facts << text(step->beat->text);
        for (const cluster::MachinePicture& machine : picture.machines)
            facts << text(machine.spec.name, machine.on, machine.ready);
        for (const cluster::WorkloadPicture& workload : picture.workloads)
            facts << text(workload.name, workload.wanted, workload.ready);
        for (const cluster::PodPicture& pod : picture.pods)
            facts << text(pod.name, int(pod.look), pod.machine);
        if (const auto* grid = scene.layout().grid())
            for (const diagram::GridHandle& handle : grid->handles)
                if (handle.isOpen) facts << "open " + text(handle.key);
        return facts;
    }

    static QString onlyIn(QStringList facts, const QStringList& others) {
        facts.removeIf([&](const QString& fact) { return others.contains(fact); });
        return facts.join("; ");
    }

    // The teacher presses the arrow key a few times, and may let a little more time pass.
    void goToSomeMoment(QRandomGenerator& chance) {
        for (int steps = chance.bounded(1, 4); steps > 0; --steps) {
            stage_.session().stepForward();
            stage_.settle();
            QTRY_VERIFY_WITH_TIMEOUT(stage_.now().rests, tests::waitMs);
        }
        if (chance.bounded(2) == 0)
            stage_.goTo(stage_.picture().now + sim::milliseconds(chance.bounded(200, 9000)));
    }

    void chooseView(QRandomGenerator& chance) {
        constexpr std::array keys{Qt::Key_1, Qt::Key_2, Qt::Key_2, Qt::Key_3, Qt::Key_5};
        stage_.key(keys.at(chance.bounded(quint32(keys.size()))));
        stage_.settle();
        if (stage_.canvas()->subject() != cluster::Subject::Workloads) return;

        QTest::mouseClick(stage_.canvas()->viewport(), Qt::LeftButton, {},
                          stage_.centreOf(views::objectPart("Deployment", "default", "web")));
        stage_.key(Qt::Key_O);
        stage_.settle();
    }

private Q_SLOTS:
    void cleanup() { stage_.close(); }

    void playbackHasTheRecordedFacts() {
        const int seed = std::max(1, qEnvironmentVariableIntValue("MAQUETA_SEED"));
        qInfo("seed %d", seed);
        QRandomGenerator chance{quint32(seed)};
        stage_.open();
        auto& recorder = *stage_.window().findChild<app::Recorder*>();
        stage_.window().findChild<QAction*>("record")->trigger();

        const std::vector<cluster::Intervention> actions{
            cluster::ScaleObject{.name = "web", .replicas = 6},
            cluster::SetImage{.name = "web", .container = {}, .image = "nginx:1.28"},
            cluster::PowerOff{"control-plane-3"}, cluster::PowerOff{"worker-2"}};
        QList<QStringList> seen;
        for (const cluster::Intervention& action : actions) {
            stage_.session().act(action);
            stage_.session().pause();
            for (int sentence = 0; sentence < 2; ++sentence) {
                goToSomeMoment(chance);
                chooseView(chance);
                seen << factsOf(*stage_.canvas());

                stage_.key(Qt::Key_N);
                QTest::keyClicks(QApplication::focusWidget(), "Look");
                QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
                QTRY_VERIFY_WITH_TIMEOUT(recorder.draft().pins.back().anchor.beat, tests::waitMs);
                QTest::keyClick(QApplication::focusWidget(), Qt::Key_Escape);
            }
            // The next action may come in the pause of the last sentence.
            if (chance.bounded(3) == 0) stage_.goTo(stage_.picture().now + sim::seconds(20));
        }

        lessons::Draft draft = recorder.draft();
        draft.title = {"Four actions", ""};
        recorder.setDraft(draft);
        QTRY_VERIFY_WITH_TIMEOUT(recorder.lesson().ok(), tests::waitMs);
        const lessons::Lesson lesson = *recorder.lesson();
        const auto stops = *app::stopsOf(lesson, *lessons::perform(lesson));

        QCOMPARE(std::ssize(stops), 1 + seen.size());
        for (qsizetype i = 0; i < seen.size(); ++i) {
            const app::LessonStop& stop = stops[std::size_t(i) + 1];
            views::CanvasView played;
            played.resize(stage_.canvas()->size());
            played.show();
            played.setSubject(stop.subject);
            played.setFrame(stop.moment->frame);

            const QStringList facts = factsOf(played);
            QVERIFY2(
                facts == seen[i],
                qPrintable(QString("sentence %1 adds [%2], and lacks [%3]: %4")
                               .arg(i + 1)
                               .arg(onlyIn(facts, seen[i]), onlyIn(seen[i], facts),
                                    QString::fromStdString(
                                        lessons::toJson(lesson)["beats"][std::size_t(i)].dump()))));
        }
    }
};

MAQUETA_TEST(RecordedPicturesTest)
#include "recorded_pictures_test.moc"
