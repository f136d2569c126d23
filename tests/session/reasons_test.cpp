// Why? of a pod: its points are those of the decision, and its chain begins at the beginning. Where
// others make room: who they are, on which node, while it waits and after.
#include "app/session/reasons.h"

#include "app/playback/player.h"
#include "picture/picture.h"
#include "stories/story.h"
#include "test_program.h"
#include "trace/beat_object.h"

using namespace maqueta;
using tests::Story;

class ReasonsTest : public QObject {
    Q_OBJECT

    static base::Json urgentPod(const char* policy) {
        return {{"apiVersion", "v1"},
                {"kind", "Pod"},
                {"metadata", {{"name", "urgent"}}},
                {"spec",
                 {{"priorityClassName", "urgent"},
                  {"preemptionPolicy", policy},
                  {"containers",
                   base::Json::array({{{"name", "c"},
                                       {"image", "urgent:1.0"},
                                       {"resources", {{"requests", {{"cpu", "3500m"}}}}}}})}}}};
    }
    static base::Json urgentClass(const char* policy) {
        return {{"apiVersion", "scheduling.k8s.io/v1"},
                {"kind", "PriorityClass"},
                {"metadata", {{"name", "urgent"}}},
                {"preemptionPolicy", policy},
                {"value", 1000}};
    }
    static void applyUrgent(Story& story, const char* policy) {
        story.act(cluster::ApplyObjects{.objects = {urgentClass(policy), urgentPod(policy)},
                                        .title = "urgent"});
    }
    // Four workers of 4 CPU, each with two pods of 1 CPU.
    static void fill(Story& story) {
        story.boot();
        story.deploy("batch", 8, "1", "64Mi");
        QVERIFY(story.runUntilAvailable("batch", 8));
    }
    static const cluster::PodPicture* pod(const cluster::Picture& picture, const QString& name) {
        for (const cluster::PodPicture& each : picture.pods)
            if (each.name == name.toStdString()) return &each;
        return nullptr;
    }

private Q_SLOTS:
    // Pods that come together are decided before the bindings of the others are written. In a
    // large cluster the scheduler looks at a part of the nodes.
    void theTableHasThePointsOfTheDecision_data() {
        QTest::addColumn<int>("workers");
        QTest::newRow("small") << 4;
        QTest::newRow("large") << 130;
    }
    void theTableHasThePointsOfTheDecision() {
        QFETCH(int, workers);
        Story story(cluster::makeTopology(3, workers));
        story.boot();
        story.deploy("heavy", 7, "700m", "300Mi");
        story.deploy("light", 9, "10m", "900Mi");
        QVERIFY(story.runUntilAvailable("light", 9));
        int compared = 0;
        for (const cluster::Beat& beat : story.beats()) {
            if (beat.kind != cluster::BeatKind::PodDecided) continue;
            const views::Reasons reasons = app::ReasonsDesk().reasonsFor(
                story.history(), "default", beat.object.substr(beat.object.find('/') + 1));
            QVERIFY(!reasons.ranked.empty());
            QCOMPARE(reasons.ranked[0].node.toStdString(), beat.get(cluster::field::node));
            QCOMPARE(reasons.ranked[0].total, beat.get(cluster::field::points).value_or(-1));
            for (const views::RankedNode& other : reasons.ranked)
                QVERIFY(other.total <= reasons.ranked[0].total);
            ++compared;
        }
        QCOMPARE(compared, 16);
    }

    void aDecisionOfAnotherVersionKeepsItsTotals() {
        document::Document made;
        made.topology = cluster::makeTopology(1, 3);
        app::Player player(made, {Story::deployment("web", 4, "300m", "1Gi")}, "web",
                           {sim::seconds(40).ns});
        base::Json saved = base::Json::parse(document::toText(player.documentToKeep()));
        saved["model"] = saved["model"].get<int>() - 1;
        const auto older = document::fromJson(saved, "older.maqueta");
        QVERIFY(older);
        const app::Player opened(*older, {});
        QVERIFY(opened.history().begin() > sim::Time{});
        const std::string name = cluster::pictureOf(player.history().world()).pods[3].name;
        const views::Reasons run = app::ReasonsDesk().reasonsFor(player.history(), "default", name);
        const views::Reasons read =
            app::ReasonsDesk().reasonsFor(opened.history(), "default", name);
        QCOMPARE(read.ranked.size(), std::size_t{3});
        QCOMPARE(read.ranked[0].node, run.ranked[0].node);
        for (std::size_t i = 0; i < 3; ++i) QCOMPARE(read.ranked[i].total, run.ranked[i].total);
    }

    void aPodIsCreatedBeforeItIsDecidedWhoeverTellsFirst() {
        using enum cluster::BeatKind;
        std::vector<cluster::Beat> beats;
        const auto tell = [&](cluster::BeatKind kind, const char* object,
                              std::array<cluster::RecordSeq, 2> because) {
            cluster::Beat& beat = beats.emplace_back();
            beat.seq = beats.size();
            beat.at = sim::Time{std::ssize(beats)};
            beat.kind = kind;
            beat.object = object;
            beat.because = because;
        };
        tell(ReplicasChanged, "ReplicaSet default/web", {});
        tell(NodesScored, "Pod default/web-1", {});
        tell(PodDecided, "Pod default/web-1", {2, 0});
        tell(PodCreated, "Pod default/web-1", {3, 1});
        tell(PodScheduled, "Pod default/web-1", {4, 0});
        const auto chainTo = [&](cluster::RecordSeq last) {
            std::vector<cluster::RecordSeq> links;
            sim::Time before;
            for (const cluster::Cause& cause : cluster::causesOf(beats, last))
                if (!cause.also && std::exchange(before, cause.beat.at) <= cause.beat.at)
                    links.push_back(cause.beat.seq);
            return links;
        };
        QCOMPARE(chainTo(5), (std::vector<cluster::RecordSeq>{1, 4, 2, 3, 5}));
        QCOMPARE(chainTo(4), (std::vector<cluster::RecordSeq>{1, 4}));
    }

    void whoWasToldToGoIsNamedWhileItWaitsAndAfter() {
        Story story;
        fill(story);
        applyUrgent(story, "PreemptLowerPriority");
        const auto preempted = [&] { return story.beatAt(cluster::BeatKind::PodPreempted) >= 0; };
        QVERIFY(story.runUntil(preempted, sim::minutes(1)));
        app::ReasonsDesk desk;
        const views::Reasons waits = desk.reasonsFor(story.history(), "default", "urgent");
        QCOMPARE(waits.room.size(), std::size_t{1});
        QVERIFY(waits.room[0].happened);
        QVERIFY(!waits.room[0].victims.isEmpty());
        for (const views::Part& victim : waits.room[0].victims) {
            const cluster::Picture picture = story.picture();
            const cluster::PodPicture* its = pod(picture, victim.object.name);
            QVERIFY(its && its->look == cluster::PodLook::Terminating);
            QCOMPARE(QString::fromStdString(
                         picture.machines[static_cast<std::size_t>(its->machine)].spec.name),
                     waits.room[0].node);
        }
        const auto runs = [&] {
            const cluster::Picture picture = story.picture();
            const cluster::PodPicture* its = pod(picture, "urgent");
            return its && its->look == cluster::PodLook::Ready;
        };
        QVERIFY(story.runUntil(runs, sim::minutes(2)));
        const views::Reasons there = desk.reasonsFor(story.history(), "default", "urgent");
        QCOMPARE(there.room, waits.room);
        QVERIFY(there.heading.contains(waits.room[0].node));
    }

    void aPodThatNeverPreemptsHasNobodyMakeRoom() {
        Story story;
        fill(story);
        applyUrgent(story, "Never");
        story.run(sim::seconds(20));
        app::ReasonsDesk desk;
        const views::Reasons waits = desk.reasonsFor(story.history(), "default", "urgent");
        QVERIFY(waits.sentence.contains("Insufficient cpu"));
        QVERIFY(waits.room.empty());
    }

    // Nobody schedules: what could be done is told, and nobody has been told to go.
    void whatCouldBeDoneIsToldWhileNobodySchedules() {
        Story story;
        fill(story);
        for (const char* machine : {"control-plane-1", "control-plane-2", "control-plane-3"})
            story.act(cluster::CrashProcess{machine, cluster::ProcessKind::Scheduler, true});
        applyUrgent(story, "PreemptLowerPriority");
        story.run(sim::seconds(5));
        app::ReasonsDesk desk;
        const views::Reasons waits = desk.reasonsFor(story.history(), "default", "urgent");
        QCOMPARE(waits.room.size(), std::size_t{4});
        QVERIFY(waits.room[0].best && !waits.room[0].happened);
        for (const views::RoomOnNode& room : waits.room) QVERIFY(!room.victims.isEmpty());
        QCOMPARE(story.beatAt(cluster::BeatKind::PodPreempted), -1.0);
    }
};

MAQUETA_TEST(ReasonsTest)
#include "reasons_test.moc"
