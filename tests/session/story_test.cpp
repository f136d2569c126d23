// What "What happened" concludes from a run.
#include "app/picture/film_page.h"
#include "picture/picture.h"
#include "session/player_stage.h"
#include "test_program.h"
#include "views/canvas/words.h"
#include "views/style/texts.h"

using namespace maqueta;

class ConclusionTest : public tests::PlayerStage {
    Q_OBJECT

    static void act(app::Player& player, cluster::Intervention what) {
        QVERIFY(player.actions().act(std::move(what), player.displayed()).ok);
    }
    static QString concluded(app::Player& player, double seconds) {
        player.setSpeed(diagram::Pacing::Clock, 60);
        playUntil(player, at(seconds));
        const views::Caption said = player.moment()->conclusion;
        return said.bold + ' ' + said.rest;
    }
    // The first lines of the captions that somebody reads who lets the film play.
    static QStringList watched(app::Player& player, double seconds) {
        QStringList said;
        player.play();
        while (player.history().now() < at(seconds)) {
            player.tick(100);
            if (const auto moment = player.moment();
                moment->frame.step && !said.contains(moment->frame.caption.bold))
                said << moment->frame.caption.bold;
        }
        return said;
    }
    static QStringList listed(app::Player& player) {
        QStringList said;
        const auto moment = player.moment();
        for (const auto& step : moment->story->steps)
            said << views::captionText(*step).bold + QString::number(step->beat->at.ns);
        return said;
    }
    static QStringList rows(app::Player& player) {
        QStringList said;
        const auto moment = player.moment();
        for (const app::JudgedAction& action : moment->actions)
            said << action.title + ": " + action.verdict;
        return said;
    }
    static std::string leader(const app::Player& player) {
        const cluster::Picture now = cluster::pictureOf(player.history().world());
        return now.machines[now.processes[std::size_t(now.etcdLeader)].machine].spec.name;
    }
    static void begins(const QString& said, const char* wanted) {
        QVERIFY2(said.startsWith(wanted), qPrintable(said));
    }

private Q_SLOTS:
    void aScalingFollowsOnePodAndAnswersTheWish() {
        app::Player player = running();
        act(player, scale(5));
        const QStringList said = watched(player, 50);
        QCOMPARE(said.size(), 4);
        QCOMPARE(said[0], "You ask for 5 web pods.");
        QCOMPARE(said[1], "The Controller Manager counts 3 of 5 web pods and creates another.");
        const QString node = said[2].section(' ', 3, 3);
        QCOMPARE(said[3], "The kubelet of " + node + " starts a container of web.");
        QCOMPARE(player.moment()->frame.caption.bold, "web runs 5 of 5 pods.");
        act(player, scale(300));
        const QString partly = concluded(player, 120);
        begins(partly, "You asked for 300 web pods: ");
        QVERIFY2(partly.endsWith("Add a worker, or ask for fewer pods."), qPrintable(partly));
    }

    void theClusterSurvivesOneLeaderAndNotTwo() {
        app::Player player = running();
        const std::string first = leader(player);
        act(player, cluster::PowerOff{first});
        const QString said = concluded(player, 150);
        begins(said, ("The cluster works without " + first + ". CoreDNS ran there.").c_str());
        QVERIFY2(said.endsWith("One more lost member would stop etcd."), qPrintable(said));
        act(player, cluster::PowerOff{leader(player)});
        begins(concluded(player, 200), "1 of 3 etcd members is no majority");
        act(player, scale(4));
        begins(concluded(player, 300), "Refused: etcd has no majority");
        act(player, cluster::PowerOn{first});
        const QString back = concluded(player, 400);
        QVERIFY2(back.contains("is back. Records can change. This request has failed: scale "
                               "Deployment default/web to 4."),
                 qPrintable(back));
    }

    void aRollbackCountsThePodsThatTheBrokenUpdateHadCost() {
        app::Player player = running();
        act(player, scale(4));
        concluded(player, 60);
        act(player, cluster::SetImage{.name = "web", .container = {}, .image = "nginx:nope"});
        begins(concluded(player, 120), "The update of web is stuck: 3 old pods still serve.");
        act(player, cluster::UndoRollout{.name = "web"});
        const QString said = concluded(player, 200);
        begins(said, "web is rolled back: 4 pods run ");
        QVERIFY2(said.endsWith("At least 3 were available all the time."), qPrintable(said));
    }

    void anUndoIsToldAsAnUndo() {
        app::Player player = running();
        act(player, cluster::SetImage{.name = "web", .container = {}, .image = "nginx:1.28"});
        concluded(player, 120);
        act(player, cluster::UndoRollout{.name = "web"});
        concluded(player, 200);
        begins(listed(player).front(), "You ask for an earlier version of web.");
    }

    void undoingAStuckUpdateCreatesNoPod() {
        app::Player player = running();
        act(player, cluster::SetImage{.name = "web", .container = {}, .image = "nginx:nope"});
        begins(concluded(player, 120), "The update of web is stuck");
        act(player, cluster::UndoRollout{.name = "web"});
        QVERIFY(concluded(player, 200).contains("No pod was created."));
    }

    void aMachineWhoseCableIsOutIsNotBack() {
        app::Player player = running();
        act(player, cluster::PowerOff{"worker-1"});
        concluded(player, 120);
        act(player, cluster::PullCable{"worker-1"});
        concluded(player, 130);
        act(player, cluster::PowerOn{"worker-1"});
        begins(concluded(player, 150), "That fault is repaired.");
    }

    void switchesOfOneInstantAreOneStory() {
        app::Player player = running();
        act(player, cluster::PowerOff{leader(player)});
        act(player, cluster::PowerOff{"worker-1"});
        QVERIFY(concluded(player, 500).contains("replaced after"));
        const QStringList steps = listed(player);
        begins(steps[0], "You cut the power of 2 machines at once.");
        QCOMPARE(player.moment()->story->steps[0]->subjects.size(), 2);
        QVERIFY(steps[1].contains("wins the election") &&
                steps[2].contains("worker-1 as NotReady"));
    }

    void anOlderStoryWaitsUntilTheNewerOneHasConcluded() {
        app::Player player = running();
        act(player, cluster::PowerOff{"worker-1"});
        concluded(player, 75);
        act(player, cluster::Cordon{"worker-2"});
        player.setSpeed(diagram::Pacing::Story, 1);
        player.play();
        int shownMs = 0;
        while (player.history().now() < at(110)) {
            player.tick(100);
            if (player.moment()->frame.caption.bold.startsWith("worker-2 is cordoned."))
                shownMs += 100;
        }
        QVERIFY2(shownMs >= 3000, qPrintable(QString::number(shownMs)));
    }

    void theNodeOfARemovedWorkerStaysAndItsPodsAreEvicted() {
        app::Player player = running();
        act(player, cluster::RemoveMachine{"worker-1"});
        begins(concluded(player, 60), "Not over yet: worker-1 is silent");
        begins(concluded(player, 200), "Not over yet: the pods of worker-1 wait to be evicted.");
        begins(concluded(player, 600), "1 pod was replaced after 6 min.");
        QVERIFY(listed(player).at(1).contains("marks worker-1 as NotReady"));
    }

    void aTaintThatLeavesPodsWithoutRoomIsNoSuccess() {
        app::Player player = running();
        act(player, cluster::Cordon{"worker-2"});
        concluded(player, 50);
        const base::Json tainted = base::Json::parse(R"({"apiVersion": "v1", "kind": "Node",
            "metadata": {"name": "worker-1"},
            "spec": {"taints": [{"key": "a", "effect": "NoExecute"}]}})");
        act(player, cluster::ApplyObjects{.objects = {tainted}, .title = "taint"});
        begins(concluded(player, 120),
               "worker-1 has the taint a:NoExecute. web runs 2 of 3 pods. The obstacle: ");
    }

    void aDeletedNodeGetsTheStoryOfItsPods() {
        app::Player player = running();
        act(player, cluster::PowerOff{"worker-1"});
        concluded(player, 120);
        act(player, cluster::DeleteObject{"Node", "", "worker-1", {}});
        begins(concluded(player, 125), "Not over yet: the pods of a deleted Node");
        begins(concluded(player, 300),
               "Node worker-1 is deleted. As a result, 1 pod was deleted and 1 created.");
        QVERIFY(listed(player).back().contains("starts a container of web"));
    }

    void aContainerThatKeepsCrashingIsNeverCalledWell() {
        app::Player player = running();
        base::Json boom = tests::Story::deployment("boom", 1, "10m", "8Mi");
        base::Json& container = boom["spec"]["template"]["spec"]["containers"][0];
        container["image"] = "busybox";
        container["command"] = {"sh", "-c", "sleep 20; exit 1"};
        act(player, cluster::ApplyObjects{.objects = {boom}, .title = "boom"});
        for (int at = 80; at < 200; at += 5) {
            concluded(player, at);
            QVERIFY(player.moment()->conclusion.outcome != story::Outcome::Met);
        }
    }

    void aChangeOfANodeSaysWhatItMeansForPods() {
        app::Player player = running();
        act(player, cluster::Cordon{"worker-2"});
        begins(concluded(player, 50), "worker-2 is cordoned.");
        act(player, cluster::Cordon{"worker-2", false});
        begins(concluded(player, 150), "worker-2 takes new pods again.");
    }

    void aLoopOfRequestsClosesWithWhatFailed() {
        app::Player player = running();
        for (const std::string name : {"a1", "a2", "a3"}) {
            base::Json object = tests::Story::deployment(name, 1, "10m", "8Mi");
            if (name == "a1")
                object["spec"]["template"]["spec"]["containers"][0]["image"] = "nginx:nope";
            act(player, cluster::ApplyObjects{.objects = {object}, .title = name});
        }
        begins(concluded(player, 100),
               "a3 runs 1 of 1 pod. The model only assumes that a3:v1 works. a1 runs 0 of 1 pod.");
        QCOMPARE(player.moment()->conclusion.outcome, story::Outcome::Partly);
    }

    void aServiceIsJudgedByThePodsItLeadsTo() {
        app::Player player = running();
        const auto serve = [&](const char* label) {
            const base::Json spec{{"selector", {{"app", label}}},
                                  {"ports", base::Json::array({{{"port", 80}}})}};
            const base::Json service{{"apiVersion", "v1"},
                                     {"kind", "Service"},
                                     {"metadata", {{"name", "web"}}},
                                     {"spec", spec}};
            act(player, cluster::ApplyObjects{.objects = {service}, .title = "web"});
        };
        serve("wbe");
        begins(concluded(player, 60), "The Service web leads to no Ready pod.");
        serve("web");
        QCOMPARE(concluded(player, 150),
                 "Service web is stored in etcd. It leads to 3 Ready pods.");
    }

    void aLostWorkerIsNotOverBeforeItsPodsAreBack() {
        app::Player player = running();
        act(player, powerCut());
        begins(concluded(player, 50), "Not over yet: worker-1 is silent");
        begins(concluded(player, 150), "Not over yet: the pods of worker-1 wait to be evicted.");
        QVERIFY(concluded(player, 480).contains("replaced after 6 min."));
        QCOMPARE(player.moment()->story->steps.size(), 7U);
        act(player, powerCut("worker-2"));
        begins(concluded(player, 490), "Every workload is down: no worker is left.");
        act(player, cluster::HealEverything{});
        begins(concluded(player, 600), "No fault is left. etcd has");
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
            QCOMPARE(player.moment()->conclusion.outcome, story::Outcome::Open);
            looked += beat.kind == cluster::BeatKind::NodeNotReady;
        }
        QCOMPARE(looked, 1);
    }

    void speedPausesAndRewindingChangeNoStep() {
        app::Player slow = running(), restless = running();
        for (app::Player* player : {&slow, &restless}) act(*player, powerCut());
        watched(slow, 420);
        for (const double seconds : {60.0, 95.0, 391.0, 420.0}) {
            concluded(restless, seconds);
            restless.seek(at(seconds - 15));
            restless.setSpeed(diagram::Pacing::Story, 8);
        }
        concluded(restless, 420);
        QCOMPARE(listed(restless), listed(slow));
        QCOMPARE(restless.moment()->conclusion.bold, slow.moment()->conclusion.bold);
    }

    void aWebPageHasTheWindowsSentencesAtTheirTimes() {
        app::Player player = running();
        const double begin = player.displayed().movie;
        act(player, cluster::PowerOff{leader(player)});
        const QStringList said = watched(player, 120);
        const auto moment = player.moment();
        player.scrub(begin);
        const views::WebPage page = app::filmPage(player, {.seconds = 600}, {}, nullptr);
        QCOMPARE(std::size_t(said.size()), moment->story->steps.size());
        for (qsizetype i = 0; i < said.size(); ++i) {
            const auto step = std::ranges::find_if(
                page.steps, [&](const auto& each) { return each.bold == said[i]; });
            QVERIFY(step != page.steps.end());
            QCOMPARE(step->heading,
                     views::clockLabel(moment->story->steps[std::size_t(i)]->beat->at));
        }
        QVERIFY(std::ranges::any_of(
            page.steps, [&](const auto& each) { return each.bold == moment->conclusion.bold; }));
    }

    void aClientThatWatchesOneObjectIsNotHeldUpByReading() {
        app::Player player = running();
        act(player, scale(5));
        player.setWatch(app::Player::Watch::OneObject);
        play(player, 3000, 50);
        QVERIFY(player.history().now() >= at(42.9));
    }

    void theBarsAreThoseThatTheSchedulerSaw() {
        app::Player player = running();
        const auto before = player.moment()->frame.picture;
        act(player, scale(5));
        player.play();
        for (int i = 0; i < 2000 && !player.moment()->frame.caption.bold.contains("picks"); ++i)
            player.tick(50);
        const auto moment = player.moment();
        QVERIFY(moment->frame.choice);
        for (const cluster::NodeChoice& node : moment->frame.choice->nodes) {
            QCOMPARE(node.requestedCpuMilli, before->machine(node.node)->requestedCpuMilli);
            QCOMPARE(node.rank == cluster::NodeChoice::Rank::Best,
                     moment->frame.caption.bold.contains(node.node.c_str()));
        }
        QCOMPARE(moment->frame.choice->of("worker-2")->reason.text(), "has 2 web pods");
        QVERIFY(moment->frame.caption.rest.contains("keeping copies apart"));
    }

    void visitorsLoseWhatGoesToADeadPod() {
        app::Player player = running();
        act(player, cluster::ApplyObjects{.objects = {base::Json::parse(R"({"apiVersion": "v1",
            "kind": "Service", "metadata": {"name": "web"},
            "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}})")},
                                          .title = "web"});
        concluded(player, 45);
        act(player,
            cluster::SetVisitors{.name = "web", .to = "service/default/web", .perSecond = 10});
        begins(concluded(player, 70), "All visitors of web get an answer.");
        const std::int64_t before = player.moment()->frame.picture->visitors[0].refused;
        act(player, cluster::PowerOff{leader(player)});
        QVERIFY(concluded(player, 180).endsWith("Visitors lost nothing."));
        act(player, powerCut());
        const QString said = concluded(player, 600);
        const cluster::VisitorsPicture visitors = player.moment()->frame.picture->visitors[0];
        const std::int64_t lost = visitors.refused + visitors.timedOut - before;
        QVERIFY2(lost > 100 &&
                     said.endsWith(QStringLiteral("dropped the lost pods: %1 in all.").arg(lost)),
                 qPrintable(said));
    }

    void aWorkerThatReturnsLateIsEmpty() {
        app::Player player = running();
        act(player, powerCut());
        concluded(player, 500);
        act(player, cluster::PowerOn{"worker-1"});
        begins(concluded(player, 600), "worker-1 is back, and gets no pod back.");
    }

    void aRestoreOpensWithItsSnapshotAndTheChangeSince() {
        app::Player player = running();
        act(player, cluster::SaveSnapshot{});
        begins(concluded(player, 50), "Snapshot 1 holds etcd's records, and no containers.");
        act(player, cluster::DeleteObject{"Deployment", "default", "web", {}});
        begins(concluded(player, 100), "web is gone.");
        act(player, cluster::RestoreSnapshot{.snapshot = 1});
        begins(concluded(player, 200), "The cluster is back at Snapshot 1. web runs 3 of 3.");
        const QStringList steps = listed(player);
        QCOMPARE(steps.size(), 5);
        begins(steps[0], "etcd copies its records into Snapshot 1.");
        begins(steps[1], "You delete the Deployment web.");
        begins(steps[3], "Snapshot 1 replaces the records. No container has changed.");
    }

    void anActionHasItsRowAtOnceAndTheSetUpHasNone() {
        app::Player player = running();
        concluded(player, 45);
        QCOMPARE(rows(player), QStringList());

        act(player, scale(4));
        player.tick(1);
        QCOMPARE(rows(player).size(), 1);
    }

    void repairingOneWorkerLeavesTheStoryOfAnother() {
        app::Player player = running();
        act(player, cluster::PowerOff{"worker-1"});
        concluded(player, 60);
        act(player, cluster::PowerOff{"worker-2"});
        concluded(player, 80);
        act(player, cluster::PowerOn{"worker-2"});

        begins(concluded(player, 600), "1 pod was replaced after 6 min.");
        QCOMPARE(rows(player).mid(0, 2),
                 QStringList({"worker-1 loses power: 1 pod replaced",
                              "worker-2 loses power: Repaired after 20 s"}));
    }

    void aPodThatAFailoverDelaysIsNoReplacement() {
        app::Player player = running();
        act(player, scale(6));
        player.play();
        while (!player.moment()->frame.step || player.moment()->frame.leadsIn()) player.tick(10);
        act(player, cluster::PowerOff{player.moment()->frame.picture->controllerManagerHolder});

        begins(concluded(player, 150), "The cluster works without control-plane-");
        QVERIFY(!player.moment()->story->meanwhile.podsStopped);
        QCOMPARE(rows(player).at(0), "web ×6: Reached 6 of 6");
        QVERIFY(rows(player).at(1).contains("Taken over in"));
    }

    void aRequestThatFailsDuringAFailoverIsNamedAtItsEnd() {
        app::Player player = running();
        act(player, cluster::PowerOff{leader(player)});
        act(player, cluster::ScaleObject{.name = "missing", .replicas = 2});

        QVERIFY(concluded(player, 150)
                    .contains("This request has failed: scale Deployment default/missing to 2."));
        QCOMPARE(player.moment()->conclusion.outcome, story::Outcome::Partly);
    }

    void aCableDoesNotEndTheStoryOfAPowerCut() {
        app::Player player = running();
        act(player, cluster::PullCable{"worker-1"});
        act(player, cluster::PowerOff{"worker-1"});
        concluded(player, 50);
        act(player, cluster::PlugCable{"worker-1"});
        begins(concluded(player, 600), "1 pod was replaced");
    }
};

MAQUETA_TEST(ConclusionTest)
#include "story_test.moc"
#include "views/canvas/words.h"
#include "views/style/texts.h"
