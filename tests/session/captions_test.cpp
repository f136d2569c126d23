// What the strip below the picture says while somebody watches.
#include "app/course/lesson_file.h"
#include "picture/picture.h"
#include "session/player_stage.h"
#include "test_program.h"

using namespace maqueta;

class CaptionsTest : public tests::PlayerStage {
    Q_OBJECT

    static std::unique_ptr<app::Player> lessonPlayer(const QString& id) {
        const auto lesson = app::loadLesson(id.toStdString());
        const auto performance = lessons::perform(*lesson);
        auto player =
            std::make_unique<app::Player>(lessons::documentOf(*lesson, *performance),
                                          *lesson->stage.cluster.settings.configuration());
        player->lesson().start(*lesson, *performance);
        return player;
    }
    static std::shared_ptr<const app::Moment> nextBeat(app::Player& player) {
        player.stepForward();
        for (int ticks = 0; ticks < 5000 && !player.moment()->rests; ++ticks) player.tick(50);
        return player.moment();
    }

private Q_SLOTS:
    void withoutAMajorityTheEssentialSentenceStays() {
        const QString essential = "1 of 3 etcd members is no majority: nothing can change.";
        app::Player player = running();
        QVERIFY(player.actions().act(powerCut("control-plane-1"), player.displayed()).ok);
        QVERIFY(player.actions().act(powerCut("control-plane-2"), player.displayed()).ok);
        playUntil(player, at(200));
        QCOMPARE(player.moment()->frame.caption.bold, essential);
        QVERIFY(player.moment()->frame.caption.rest.startsWith("3 pods keep running."));
        QVERIFY(player.actions().act(powerCut("worker-1"), player.displayed()).ok);
        playUntil(player, at(300));
        QCOMPARE(player.moment()->frame.caption.bold, essential);
        QVERIFY(!player.moment()->frame.caption.rest.startsWith("3 pods"));
        QVERIFY(player.actions().act(cluster::PowerOn{"control-plane-1"}, player.displayed()).ok);
        playUntil(player, at(400));
        QVERIFY(player.moment()->frame.caption.bold != essential);
    }

    void theStripSaysThatVisitorsCameAndLaterHowTheyFare() {
        app::Player player = running();
        const cluster::SetVisitors visitors{
            .name = "people", .to = "service/default/web", .perSecond = 1};
        QVERIFY(player.actions().act(visitors, player.displayed()).ok);
        play(player, 1500, 50);
        QCOMPARE(player.moment()->frame.caption.bold, "You send visitors to web.");
        QVERIFY(player.moment()->frame.caption.rest.startsWith("They send 1 request a second."));
    }

    void aDrainThatABudgetHoldsUpSaysSo() {
        app::Player player = running();
        const auto budget = base::Json::parse(R"({"apiVersion": "policy/v1",
            "kind": "PodDisruptionBudget", "metadata": {"name": "all"},
            "spec": {"maxUnavailable": 0, "selector": {}}})");
        QVERIFY(
            player.actions().act(cluster::ApplyObjects{{budget}, "all"}, player.displayed()).ok);
        playUntil(player, player.history().now() + sim::seconds(5));
        const cluster::Picture now = cluster::pictureOf(player.history().world());
        const std::string node = now.machines[std::size_t(now.pods[0].machine)].spec.name;
        QVERIFY(player.actions().act(cluster::Drain{node}, player.displayed()).ok);
        playUntil(player, player.history().now() + sim::seconds(18));
        QVERIFY(player.moment()->frame.caption.rest.startsWith(
            "The PodDisruptionBudget all allows no"));
    }

    void byTheClockNoSentenceKeepsACountThatIsOver() {
        app::Player player = running();
        player.setSpeed(diagram::Pacing::Clock, 1);
        const cluster::ScaleObject more{.name = "web", .replicas = 8};
        QVERIFY(player.actions().act(more, player.displayed()).ok);
        playUntil(player, player.history().now() + sim::seconds(20));
        const auto moment = player.moment();
        QCOMPARE(moment->frame.picture->workloads[0].available, 8);
        const QString said = moment->frame.caption.bold + moment->frame.caption.rest;
        QVERIFY2(!said.contains(" of 8") || said.contains("8 of 8"), qPrintable(said));
    }

    void theConclusionStaysUntilTheNextAction() {
        app::Player player = running();
        const cluster::ScaleObject fewer{.name = "web", .replicas = 1};
        QVERIFY(player.actions().act(fewer, player.displayed()).ok);
        playUntil(player, at(200));
        QCOMPARE(player.moment()->frame.caption.bold, "web runs 1 of 1 pod.");
    }

    void aRolloutThatAQuotaHoldsUpSaysSo() {
        app::Player player = running();
        const base::Json quota{{"apiVersion", "v1"},
                               {"kind", "ResourceQuota"},
                               {"metadata", {{"name", "few"}}},
                               {"spec", {{"hard", {{"pods", "3"}}}}}};
        QVERIFY(
            player.actions().act(cluster::ApplyObjects{{quota}, "quota"}, player.displayed()).ok);
        playUntil(player, at(50));
        const cluster::SetImage update{.name = "web", .container = {}, .image = "web:v2"};
        QVERIFY(player.actions().act(update, player.displayed()).ok);
        player.setSpeed(diagram::Pacing::Clock, 100);
        for (const double seconds : {655.0, 2500.0}) { // The deadline passes after 600 s.
            playUntil(player, at(seconds));
            const views::Caption said = player.moment()->frame.caption;
            QVERIFY2(said.bold.contains("stuck") && said.rest.contains("Raise the ResourceQuota"),
                     qPrintable(said.bold + said.rest));
        }
    }

    void aFastLessonShortensOnlyToWholeSentences() {
        const auto played = lessonPlayer("scheduling");
        app::Player& player = *played;
        player.setSpeed(diagram::Pacing::Story, 4);
        int shortened = 0;
        for (int beat = 0; beat < 10; ++beat) {
            const views::Caption said = nextBeat(player)->frame.caption;
            if (said.bold.endsWith('?')) continue;
            QVERIFY2((said.bold + said.rest).endsWith('.'), qPrintable(said.bold));
            shortened += said.rest.isEmpty();
        }
        QVERIFY(shortened > 0);
    }

    void aRefusalIsToldAfterItsReason() {
        using cluster::Question;
        const auto played = lessonPlayer("service-without-pods");
        app::Player& player = *played;
        const auto picture = nextBeat(player)->frame.picture;
        const cluster::RequestLeg& leg = picture->request.at(0);
        QVERIFY(leg[Question::Where].given(picture->now));
        QVERIFY(!leg[Question::Back].given(picture->now));
        nextBeat(player); // the question
        const cluster::RequestLeg later = nextBeat(player)->frame.picture->request.at(0);
        QVERIFY(later[Question::Which].at < later[Question::Back].at);
    }

    void theRequestOfTheFirstLessonCrossesTheNetwork() {
        const auto played = lessonPlayer("request");
        app::Player& player = *played;
        for (int beat = 0; beat < 3; ++beat) nextBeat(player);
        const cluster::RequestLeg leg = nextBeat(player)->frame.picture->request.at(0);
        QVERIFY(!leg.toNode.empty() && leg.toNode != leg.node);
    }
};

MAQUETA_TEST(CaptionsTest)
#include "captions_test.moc"
