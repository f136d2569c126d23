// What the window shows of a story, and the gestures that begin one. The cluster is the blog.
#include "views/canvas/drag/drag_item.h"
#include "views/chrome/caption_strip.h"
#include "views/guide/what_happened_card.h"
#include "window/window_stage.h"

#include <QAbstractButton>

using namespace maqueta;
using tests::waitMs;

class StoryWindowTest : public QObject {
    Q_OBJECT

    const views::CanvasScene& scene() const {
        return *static_cast<const views::CanvasScene*>(stage_.canvas()->scene());
    }
    const diagram::RecordCard& firstCard() const {
        const auto& cards = scene().layout().as<diagram::ControlPlaneLayout>()->records.cards;
        return *std::ranges::find(cards, "Deployment", &diagram::RecordCard::kind);
    }
    views::Part firstPod() const {
        const cluster::Picture& now = stage_.picture();
        for (const cluster::PodPicture& pod : now.pods)
            if (pod.workload == firstCard().workload.name)
                return views::objectPart("Pod", pod.ns, pod.name);
        return {};
    }
    void open(const QString& language) {
        stage_.open({.language = language, .motion = app::MotionChoice::Reduced});
        stage_.trigger("newBlog");
        stage_.settle();
        stage_.session().pause();
        pass(30);
    }
    void pass(int seconds) {
        stage_.settle();
        stage_.goTo(stage_.picture().now + sim::seconds(seconds));
    }
    void click(const QString& name) {
        for (QAbstractButton* button : stage_.canvas()->findChildren<QAbstractButton*>())
            if (button->isVisible() && button->accessibleName() == name)
                return QTest::mouseClick(button, Qt::LeftButton);
        QFAIL(qPrintable("there is no button " + name));
    }
    bool drop(const char* item, const views::Part& part) {
        const std::unique_ptr<QMimeData> mime(views::dragOf(item));
        return stage_.drop(*mime, stage_.centreOf(part));
    }
    static void pressEnter(QWidget* box) { QTest::keyClick(box->windowHandle(), Qt::Key_Return); }
    void rest() {
        stage_.settle();
        QTRY_VERIFY_WITH_TIMEOUT(stage_.now().rests, waitMs);
        stage_.settle();
    }
    // Goes from step to step until the conclusion, and returns how many steps there were.
    int readStory(cluster::Intervention action) {
        stage_.session().act(std::move(action));
        int steps = 0;
        const auto isOver = [&] {
            return !stage_.now().frame.step &&
                   stage_.now().conclusion.outcome != story::Outcome::Open;
        };
        constexpr int mostPresses = 40;
        rest();
        for (int presses = 0; presses < mostPresses && !isOver(); ++presses) {
            stage_.now().frame.step ? checkStep() : checkCaption();
            steps += stage_.now().frame.step != nullptr;
            stage_.session().stepForward();
            rest();
        }
        checkCaption();
        pass(60);
        checkCaption();
        return steps;
    }
    void checkCaption() {
        views::CaptionStrip* caption = stage_.window().captionStrip();
        caption->notify({}, false);
        caption->grab();
        QVERIFY2(caption->shownWhole(), qPrintable(caption->text()));
    }
    void checkStep() {
        checkCaption();
        const QByteArray said = stage_.window().captionStrip()->text().toUtf8();
        const views::Part actor = scene().spotlight().actor;
        QVERIFY2(actor, said);
        const views::Part machine{.kind = views::Part::Kind::Machine, .machine = actor.machine};
        QVERIFY2(!stage_.canvas()->boxOf(actor).isEmpty() ||
                     !stage_.canvas()->boxOf(machine).isEmpty(), // A kubelet is on its card.
                 said);
        QVERIFY2(scene().pose().arrow.roads.size() >= stage_.now().frame.step->ways.size(), said);
    }
    QStringList pods(bool (*wanted)(const cluster::PodPicture&)) const {
        QStringList names;
        for (const cluster::PodPicture& pod : stage_.picture().pods)
            if (wanted(pod)) names << QString::fromStdString(pod.name);
        names.sort();
        return names;
    }

    tests::WindowStage stage_;

private Q_SLOTS:
    void cleanup() { stage_.close(); }

    void everyStepFitsAndShowsItsActor_data() {
        QTest::addColumn<QString>("language");
        for (const char* language : {"en", "es"}) QTest::newRow(language) << language;
    }
    void everyStepFitsAndShowsItsActor() {
        QFETCH(QString, language);
        open(language);
        const std::string name = firstCard().workload.name;
        const cluster::Picture& now = stage_.picture();
        const std::string leader =
            now.machines[now.processes[std::size_t(now.etcdLeader)].machine].spec.name;
        QCOMPARE(readStory(cluster::SaveSnapshot{}), 1);
        QCOMPARE(readStory(cluster::ScaleObject{.name = name, .replicas = 5}), 4);
        QVERIFY(readStory(cluster::RestoreSnapshot{.snapshot = 1}) >= 2);
        QVERIFY(readStory(cluster::PowerOff{leader}) >= 1);
        const cluster::Picture& later = stage_.picture();
        const auto pod = later.podIndex("default", firstPod().object.name.toStdString());
        const std::string node = later.machineAt(later.pods[std::size_t(pod)].machine)->spec.name;
        QCOMPARE(readStory(cluster::PowerOff{node}), 7);
    }

    void aRestoreBringsBackRecordsAndNoContainers() {
        open("en");
        const auto runs = [](const cluster::PodPicture& pod) { return pod.running; };
        const auto isRecorded = [](const cluster::PodPicture& pod) { return !pod.onlyRunning; };
        const QStringList saved = pods(isRecorded);
        click("Take a snapshot");
        pass(5);
        stage_.session().act(
            cluster::DeleteObject{"Deployment", "default", firstCard().workload.name, {}});
        pass(60);
        const QStringList running = pods(runs);
        QVERIFY(running.size() < saved.size());
        QVERIFY(stage_.withBox([&] { click("Restore snapshot 1…"); }, pressEnter));
        rest();
        stage_.session().stepForward();
        rest();
        QVERIFY(stage_.window().captionStrip()->text().contains("No container has changed"));
        QCOMPARE(pods(isRecorded), saved);
        QCOMPARE(pods(runs), running);
        pass(60);
        QCOMPARE(pods(runs), saved);
    }

    void plusAndMinusChangeTheDesiredNumber() {
        open("en");
        const story::WorkloadId card = firstCard().workload;
        const auto wanted = [&] {
            return stage_.picture().workload({"Deployment", card.ns, card.name})->wanted;
        };
        const auto before = wanted();
        click("One more pod of " + QString::fromStdString(card.name));
        pass(5);
        QCOMPARE(wanted(), before + 1);
        click("One pod fewer of " + QString::fromStdString(card.name));
        pass(5);
        QCOMPARE(wanted(), before);
    }

    void aPodTakesVisitorsAndACrash() {
        open("en");
        const views::Part pod = firstPod();
        QVERIFY(drop("crash", pod));
        pass(30);
        const cluster::Picture& now = stage_.picture();
        QCOMPARE(
            now.pods[std::size_t(now.podIndex("default", pod.object.name.toStdString()))].restarts,
            1);
        const std::size_t visitors = now.visitors.size();
        QVERIFY(stage_.withBox([&] { QVERIFY(drop("visitors", pod)); }, pressEnter));
        pass(5);
        QCOMPARE(stage_.picture().visitors.size(), visitors + 1);
    }

    void aCardIsMarkedFromTheClickOn() {
        open("en");
        const auto isMarked = [&](story::Outcome outcome) {
            return scene().frame().verdicts ==
                   std::vector{std::pair(firstCard().workload, outcome)};
        };
        QVERIFY(scene().frame().verdicts.empty());

        click("One more pod of " + QString::fromStdString(firstCard().workload.name));
        rest();
        QVERIFY(isMarked(story::Outcome::Open));
        pass(60);
        QVERIFY(isMarked(story::Outcome::Met));

        click("Take a snapshot");
        pass(5);
        QVERIFY(scene().frame().verdicts.empty());
    }

    void aRowUnfoldsInPlaceAndAClickGoesBackToIt() {
        open("en");
        click("One more pod of " + QString::fromStdString(firstCard().workload.name));
        pass(60);
        click("Take a snapshot");
        pass(60);
        const auto* card = stage_.window().findChild<views::WhatHappenedCard*>();
        auto* list = card->findChild<QListWidget*>();
        const auto boxOf = [&](int row) {
            list->scrollToItem(list->item(row));
            return list->visualItemRect(list->item(row));
        };
        const sim::Time before = stage_.picture().now;

        QTest::mouseClick(list->viewport(), Qt::LeftButton, {},
                          views::foldButtonIn(boxOf(0)).center());
        rest();
        QCOMPARE(card->rows().size(), 2 + 4);
        QVERIFY(stage_.picture().now == before);

        QTest::mouseClick(list->viewport(), Qt::LeftButton, {}, boxOf(2).center());
        rest();
        QVERIFY(card->rows().first().outcome == story::Outcome::Open);
        QCOMPARE(card->rows().last().verdict, QString("Comes later"));
    }

    void aCaptionRepeatsNoOtherRow() {
        open("en");
        stage_.session().act(cluster::PowerOff{"control-plane-1"});
        pass(5);
        stage_.session().act(
            cluster::CrashProcess{"control-plane-2", cluster::ProcessKind::Scheduler, false});
        pass(300);
        QCOMPARE(
            stage_.now().conclusion.bold,
            QString("The Scheduler on control-plane-2 runs again, as a standby. No pod stopped."));
        QVERIFY(!stage_.now().conclusion.rest.contains("loses power"));
    }
};

MAQUETA_TEST(StoryWindowTest)
#include "story_window_test.moc"
