// What "What happened" concludes from a run.
#include "app/playback/story.h"
#include "picture/picture.h"
#include "session/player_stage.h"
#include "test_program.h"

using namespace maqueta;

class ConclusionTest : public tests::PlayerStage {
    Q_OBJECT

    static void act(app::Player& player, cluster::Intervention what) {
        QVERIFY(player.actions().act(std::move(what), player.displayed()).ok);
    }
    static QString concluded(app::Player& player, double seconds) {
        player.setSpeed(diagram::Pacing::Clock, 60);
        playUntil(player, at(seconds));
        const views::Story story = app::storyOf(*player.moment());
        return story.verdict + ' ' + story.findings.join(' ');
    }
    static std::string leader(const app::Player& player) {
        const cluster::Picture now = cluster::pictureOf(player.history().world());
        return now.machines[now.processes[std::size_t(now.etcdLeader)].machine].spec.name;
    }
    static void begins(const QString& said, const char* wanted) {
        QVERIFY2(said.startsWith(wanted), qPrintable(said));
    }

private Q_SLOTS:
    void anActionThatBreaksNothingHasNoConclusion() {
        app::Player fresh(cluster(), {});
        begins(concluded(fresh, 20), "Nothing has been done yet.");
        app::Player player = running();
        act(player, scale(4));
        begins(concluded(player, 70), "This action broke nothing.");
    }

    void theClusterSurvivesOneLeaderAndNotTwo() {
        app::Player player = running();
        const std::string first = leader(player);
        act(player, cluster::PowerOff{first});
        const QString said = concluded(player, 150);
        begins(said, "The cluster survived. No pod stopped. There were no visitors. It took ");
        QVERIFY2(said.endsWith("Losing one more member would stop etcd."), qPrintable(said));
        QVERIFY(app::storyOf(*player.moment()).steps.size() >= 3);
        act(player, cluster::PowerOff{leader(player)});
        begins(concluded(player, 200),
               "The control plane is down: the cluster takes no changes. No pod");
        act(player, cluster::PowerOn{first});
        begins(concluded(player, 300), "The cluster survived.");
    }

    void aLostWorkerIsNotSurvivedBeforeItsPodsAreBack() {
        app::Player player = running();
        act(player, powerCut());
        begins(concluded(player, 50), "It is not over yet: worker-1 is silent.");
        begins(concluded(player, 150), "The control plane works, but ");
        const QString said = concluded(player, 480);
        begins(said, "The cluster survived.");
        QVERIFY2(said.contains("stopped or w") && said.contains("It took 5 min") &&
                     said.endsWith("Losing worker-2 would stop web, which runs only there."),
                 qPrintable(said));
        player.seek(at(60));
        begins(app::storyOf(*player.moment()).verdict, "It is not over yet");
    }

    // Playback lingers on the milliseconds in which the API's objects disagree with each other.
    void noStepOfALossClaimsThatAllIsWell() {
        app::Player player = running();
        act(player, powerCut());
        concluded(player, 150);
        const auto beats = player.moment()->beats;
        int looked = 0;
        for (const cluster::Beat& beat : *beats) {
            if (beat.at <= at(41)) continue;
            player.seek(beat.at);
            const views::Story story = app::storyOf(*player.moment());
            QVERIFY2(!story.verdict.contains("survived"), qPrintable(story.verdict));
            QVERIFY(!story.findings.contains("No pod stopped."));
            looked += beat.kind == cluster::BeatKind::NodeNotReady;
        }
        QCOMPARE(looked, 1);
    }

    void aDeletedPodIsNotGivenUpBeforeItsControllerHasSeenIt() {
        app::Player player = running();
        const std::string pod = player.moment()->frame.picture->pods[0].name;
        act(player, cluster::DeleteObject{"Pod", "default", pod, 0});
        begins(concluded(player, 100), "The cluster survived.");
        const auto beats = player.moment()->beats;
        const auto deleted =
            std::ranges::find(*beats, cluster::BeatKind::PodDeleted, &cluster::Beat::kind);
        QVERIFY(deleted != beats->end());
        player.seek(deleted->at);
        begins(app::storyOf(*player.moment()).verdict, "It is not over yet");
    }

    void thePointsOnTheNodesAreThoseOfTheCaptionsPod() {
        app::Player player = running();
        act(player, scale(5));
        player.play();
        for (int i = 0; i < 2000 && !player.moment()->frame.caption.bold.contains("chooses"); ++i)
            player.tick(50);
        const auto moment = player.moment();
        QVERIFY(moment->frame.caption.bold.startsWith("The Scheduler chooses"));
        const auto told = std::ranges::find_if(*moment->beats, [](const cluster::Beat& beat) {
            return beat.kind == cluster::BeatKind::PodDecided && beat.at >= at(40);
        });
        QVERIFY(told != moment->beats->end());
        QCOMPARE(moment->frame.toldPod, told->object);
    }

    void visitorsLoseWhatGoesToADeadPod() {
        app::Player player = running();
        act(player, cluster::ApplyObjects{.objects = {base::Json::parse(R"({"apiVersion": "v1",
            "kind": "Service", "metadata": {"name": "web"},
            "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}})")},
                                          .title = "web"});
        act(player,
            cluster::SetVisitors{.name = "web", .to = "service/default/web", .perSecond = 10});
        concluded(player, 70);
        act(player, cluster::PowerOff{leader(player)});
        QVERIFY(concluded(player, 180).contains("Visitors lost nothing."));
        act(player, powerCut());
        const QString said = concluded(player, 300);
        // One or two of three pods, for the 40 to 60 s until the node is NotReady.
        const int lost = said.section("lost about ", 1).section(' ', 0, 0).toInt();
        QVERIFY2(lost > 100 && lost < 450, qPrintable(said));
    }

    void aRepairIsJudgedFromItsFault() {
        app::Player player = running();
        act(player, powerCut());
        concluded(player, 130);
        act(player, cluster::PowerOn{"worker-1"});
        const QString said = concluded(player, 200);
        begins(said, "Everything works again.");
        QVERIFY2(said.contains("stopped or w"), qPrintable(said));
        QVERIFY2(said.section("It took ", 1).section(' ', 0, 0).toInt() > 80, qPrintable(said));
    }

    void soIsARepairAfterThePodsWereEvicted() {
        app::Player player = running();
        act(player, powerCut());
        concluded(player, 500);
        act(player, cluster::PowerOn{"worker-1"});
        const QString said = concluded(player, 600);
        begins(said, "Everything works again.");
        QVERIFY2(said.contains("It took 7 min"), qPrintable(said));
    }

    void aDeletionIsNothingToSurvive() {
        app::Player player = running();
        act(player, cluster::DeleteObject{"Deployment", "default", "web", {}});
        begins(concluded(player, 100), "The deleted pods are gone, and nothing replaces them.");
    }

    void aRestoreEndsAtItsSnapshot() {
        app::Player player = running();
        act(player, cluster::SaveSnapshot{});
        concluded(player, 50);
        act(player, cluster::RestoreSnapshot{.snapshot = 1});
        begins(app::storyOf(*player.moment()).verdict, "The restore is under way.");
        begins(concluded(player, 140), "The cluster is back at its snapshot.");
    }
};

MAQUETA_TEST(ConclusionTest)
#include "story_test.moc"
