// A node is drained: cordoned, all its pods evicted at once and waited for, while everything else
// that is asked for goes on.
#include "machines/reporter/drains.h"
#include "stories/scenarios/scenario.h"
#include "test_program.h"

using namespace maqueta;
using cluster::BeatKind;
using tests::Film;
using tests::Story;

class DrainStory : public QObject {
    Q_OBJECT

    static int podsOn(const Story& story, const std::string& node) {
        const cluster::Picture p = story.picture();
        return static_cast<int>(
            std::count_if(p.pods.begin(), p.pods.end(), [&](const cluster::PodPicture& pod) {
                return pod.machine >= 0 &&
                       p.machines[static_cast<std::size_t>(pod.machine)].spec.name == node;
            }));
    }
    // Four pods of which none may go, one on each worker.
    static void guarded(Story& story) {
        story.boot();
        story.budget("web", 4);
        story.deploy("web", 4);
        QVERIFY(story.runUntilAvailable("web", 4));
        story.run(sim::seconds(10)); // the budget is counted
        QVERIFY(podsOn(story, "worker-3") > 0);
    }
    static void solo(Story& story, const std::string& node, base::Json metadata) {
        story.act(cluster::ApplyObjects{
            .objects = {{{"apiVersion", "v1"},
                         {"kind", "Pod"},
                         {"metadata", std::move(metadata)},
                         {"spec",
                          {{"nodeName", node},
                           {"containers",
                            base::Json::array({{{"name", "c"}, {"image", "solo:v1"}}})}}}}},
            .title = "solo"});
        story.run(sim::seconds(20));
    }

private Q_SLOTS:
    void itsPodsAreReplacedElsewhereAndItIsEmpty() {
        Story story;
        story.boot();
        story.deploy("web", 8);
        QVERIFY(story.runUntilAvailable("web", 8));
        const int before = podsOn(story, "worker-2");
        QVERIFY(before > 1);
        const sim::Time begin = story.world().now();
        story.act(cluster::Drain{"worker-2"});
        story.run(sim::minutes(2));
        QCOMPARE(podsOn(story, "worker-2"), 0);
        QCOMPARE(story.available("web"), 8);
        QVERIFY(story.picture().machine("worker-2")->unschedulable);
        QVERIFY(story.picture().drains.empty());

        Film film(story, begin);
        QVERIFY(film.next(BeatKind::Acted, {}, {{"request", "yes"}}));
        QVERIFY(film.next(BeatKind::NodeChanged, "Node worker-2", {{"cordoned", "yes"}}));
        // Together, not one after another.
        const cluster::Beat* one = film.next(BeatKind::PodDeleted);
        const cluster::Beat* other = film.next(BeatKind::PodDeleted);
        QVERIFY(one && other && other->at - one->at < sim::milliseconds(100));
        for (int i = 0; i < before; ++i)
            QVERIFY(film.next(BeatKind::RequestAnswered, {}, {{"verb", "evicted"}}));
        const cluster::Beat* done =
            film.next(BeatKind::RequestAnswered, "Node/worker-2", {{"verb", "drained"}});
        QVERIFY(done);
        // They may take 30 s to finish, and it waits for them.
        QVERIFY2(film.seconds(done) > 1 && film.seconds(done) < 45,
                 std::to_string(film.seconds(done)).c_str());
    }

    void aPodThatNothingWouldReplaceForbidsIt() {
        Story story;
        story.boot();
        solo(story, "worker-1", {{"name", "solo"}});
        const sim::Time begin = story.world().now();
        story.act(cluster::Drain{"worker-1"});
        story.run(sim::minutes(1));
        QCOMPARE(podsOn(story, "worker-1"), 1);
        Film film(story, begin);
        const cluster::Beat* refused =
            film.next(BeatKind::RequestAnswered, "Node/worker-1", {{"ok", "no"}});
        QVERIFY(refused);
        QVERIFY(refused->field("message")->find("default/solo") != std::string::npos);
        QCOMPARE(film.count(BeatKind::PodDeleted), 0);
        story.act(cluster::Drain{.node = "worker-1", .force = true});
        story.run(sim::minutes(1));
        QCOMPARE(podsOn(story, "worker-1"), 0);
    }

    void podsOfFilesAndDaemonSetsStay() {
        Story story;
        story.boot();
        solo(story, "worker-1",
             {{"name", "static"}, {"annotations", {{"kubernetes.io/config.mirror", "abc"}}}});
        solo(story, "worker-1",
             {{"name", "agent"},
              {"ownerReferences", base::Json::array({{{"apiVersion", "apps/v1"},
                                                      {"kind", "DaemonSet"},
                                                      {"name", "agent"},
                                                      {"uid", "no-such"},
                                                      {"controller", true}}})}});
        const int before = podsOn(story, "worker-1");
        const sim::Time begin = story.world().now();
        story.act(cluster::Drain{"worker-1"});
        story.run(sim::seconds(20));
        Film film(story, begin);
        QVERIFY(film.next(BeatKind::RequestAnswered, "Node/worker-1", {{"verb", "drained"}}));
        QCOMPARE(podsOn(story, "worker-1"), before);
    }

    void aBlockedDrainHoldsUpNothingElse() {
        Story story;
        guarded(story);
        const sim::Time begin = story.world().now();
        story.act(cluster::Drain{"worker-3"});
        story.run(sim::seconds(1));
        Film film(story, begin);
        const cluster::Beat* blocked = film.next(BeatKind::EvictionBlocked);
        QVERIFY(blocked);
        QCOMPARE(*blocked->field("message"),
                 std::string("Cannot evict pod as it would violate the pod's disruption budget."));
        QCOMPARE(*blocked->field("budget"), std::string("web"));
        QCOMPARE(*blocked->field("node"), std::string("worker-3"));
        QVERIFY(blocked->object.starts_with("Pod default/web-"));
        // What is typed to help is answered at once, and the drain then ends by itself.
        const sim::Time asked = story.world().now();
        story.act(cluster::ScaleObject{.name = "web", .replicas = 6});
        story.run(sim::seconds(1));
        Film second(story, asked);
        QVERIFY(second.next(BeatKind::RequestAnswered, "Deployment.apps/web", {{"ok", "yes"}}));
        story.run(sim::minutes(3));
        QCOMPARE(podsOn(story, "worker-3"), 0);
        QVERIFY(second.next(BeatKind::RequestAnswered, "Node/worker-3", {{"verb", "drained"}}));
    }

    void whatIsTypedInTheSameMomentGoesOnInOrder() {
        Story story;
        guarded(story);
        const sim::Time begin = story.world().now();
        story.act(cluster::Drain{"worker-3"});
        story.act(cluster::Cordon{"worker-3", false});
        story.deploy("late", 1);
        story.act(cluster::ScaleObject{.name = "late", .replicas = 2});
        story.run(sim::seconds(2));
        QVERIFY(!story.picture().machine("worker-3")->unschedulable);
        Film film(story, begin);
        QVERIFY(film.next(BeatKind::RequestAnswered, "deployment.apps/late", {{"ok", "yes"}}));
        QVERIFY(film.next(BeatKind::RequestAnswered, "Deployment.apps/late", {{"ok", "yes"}}));
    }

    void itWaitsAsLongAsItTakesAndSaysForWhat() {
        Story story;
        guarded(story);
        const int before = podsOn(story, "worker-3");
        const sim::Time begin = story.world().now();
        story.act(cluster::Drain{"worker-3"});
        story.run(sim::minutes(30));
        QCOMPARE(podsOn(story, "worker-3"), before);
        const std::vector<cluster::DrainPicture> drains = story.picture().drains;
        QCOMPARE(drains.size(), std::size_t{1});
        QCOMPARE(drains[0].left, static_cast<std::size_t>(before));
        QCOMPARE(drains[0].blocked.size(), static_cast<std::size_t>(before));
        const std::string told = cluster::sentenceOf(drains[0]).text();
        QVERIFY2(told.find("worker-3 is not drained yet: Cannot evict pod") == 0 &&
                     told.find("budget web") != std::string::npos,
                 told.c_str());
        // Each pod is told of once, although it is asked for every 5 s.
        QCOMPARE(Film(story, begin).count(BeatKind::EvictionBlocked), before);
        story.budget("web", 3);
        story.run(sim::minutes(2));
        QCOMPARE(podsOn(story, "worker-3"), 0);
        QCOMPARE(story.available("web"), 4);
        QVERIFY(story.picture().drains.empty());
    }

    void aLimitIsKeptWhenOneIsAskedFor() {
        Story story;
        guarded(story);
        const sim::Time begin = story.world().now();
        story.act(cluster::Drain{.node = "worker-3", .timeoutSeconds = 90});
        story.run(sim::minutes(2));
        Film film(story, begin);
        const cluster::Beat* given =
            film.next(BeatKind::RequestAnswered, "Node/worker-3", {{"ok", "no"}});
        QVERIFY(given);
        QVERIFY2(given->field("message")->find("global timeout reached: 1m30s") !=
                     std::string::npos,
                 given->text.c_str());
        QVERIFY(film.seconds(given) >= 90 && film.seconds(given) < 96);
        QVERIFY(story.picture().drains.empty());
    }
};

MAQUETA_TEST(DrainStory)
#include "drain_test.moc"
