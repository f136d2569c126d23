// A picture that shares what did not change with the last one is the picture that one would make
// anew: through faults, restores, undone acts and jumps in time.
#include "picture/picture.h"
#include "picture/picture_maker.h"
#include "stories/plain_pods.h"
#include "stories/story.h"
#include "test_program.h"

using namespace maqueta;
using tests::Story;

class SamePictureTest : public QObject {
    Q_OBJECT

    static auto factsOf(const cluster::MachinePicture& m) {
        return std::tie(m.id, m.exists, m.spec, m.ip, m.podCidr, m.on, m.plugged, m.leaving,
                        m.registered, m.ready, m.unschedulable, m.readyReason, m.readyMessage,
                        m.taints, m.allocatableCpuMilli, m.lastRenewal, m.labels);
    }

    static void compare(const cluster::Picture& kept, const cluster::World& world) {
        const tests::PlainPods plain = tests::plainPods(world, kept.machines);
        QCOMPARE(kept.pods.size(), plain.pods.size());
        for (std::size_t i = 0; i < plain.pods.size(); ++i) {
            const cluster::PodPicture& pod = kept.pods[i];
            QCOMPARE(tests::told(pod), tests::told(plain.pods[i]));
            if (pod.onlyRunning) continue;
            QCOMPARE(kept.podIndex(pod.ns, pod.name), std::int32_t(i));
        }
        const cluster::Picture anew = cluster::pictureOf(world);
        for (std::size_t i = 0; i < plain.pods.size(); ++i)
            QCOMPARE(kept.why(kept.pods[i]).text(), anew.why(anew.pods[i]).text());
        QCOMPARE(kept.machines.size(), anew.machines.size());
        for (std::size_t i = 0; i < kept.machines.size(); ++i) {
            const cluster::MachinePicture& m = kept.machines[i];
            const std::array<std::int64_t, 4> load{m.requestedCpuMilli, m.requestedMemory,
                                                   m.usedCpuMilli, m.usedMemory};
            QVERIFY2(load == plain.loads[i], m.spec.name.c_str());
            QCOMPARE(kept.machineIndex(m.spec.name), std::int32_t(i));
            QVERIFY2(factsOf(m) == factsOf(anew.machines[i]), m.spec.name.c_str());
        }
        QCOMPARE(kept.machineIndex("nobody"), -1);
        QCOMPARE(kept.podIndex("default", "nobody"), -1);
    }

    static std::string anyOf(const cluster::Picture& now, sim::Rng& rng) {
        return now.machines[rng.below(now.machines.size())].spec.name;
    }

    // Something that may happen, or be refused.
    static cluster::Intervention drawn(const cluster::Picture& now, sim::Rng& rng) {
        const std::string machine = anyOf(now, rng);
        const std::string workload = rng.below(2) ? "web" : "job";
        switch (rng.below(18)) {
        case 0: return cluster::PowerOff{machine};
        case 1: return cluster::PowerOn{machine};
        case 2: return cluster::PullCable{machine};
        case 3: return cluster::PlugCable{machine};
        case 4:
            return cluster::CrashProcess{machine, cluster::ProcessKind::Kubelet, rng.below(2) == 0};
        case 5: return cluster::CutNetwork{{machine}, {anyOf(now, rng)}, rng.below(2) == 0};
        case 6:
        case 7: return cluster::HealEverything{};
        case 8: return cluster::ScaleObject{.name = workload, .replicas = int(rng.below(14))};
        case 9:
            return cluster::SetImage{
                .name = workload, .container = {}, .image = "v" + std::to_string(rng.below(9))};
        case 10:
            if (now.pods.empty()) return cluster::HealNetwork{};
            return cluster::DeleteObject{.kind = "Pod",
                                         .name = now.pods[rng.below(now.pods.size())].name,
                                         .graceSeconds = {}};
        case 11: return cluster::Cordon{machine, rng.below(2) == 0};
        case 12: return cluster::SaveSnapshot{};
        case 13: return cluster::RestoreSnapshot{.snapshot = std::uint32_t(1 + rng.below(2))};
        case 14: return cluster::AddMachine{.spec = now.another(cluster::Role::Worker)};
        case 15: return cluster::RemoveMachine{machine};
        case 16:
            return cluster::InjectFault{
                {.kind = cluster::FaultKind::ClockSkew, .machine = machine}};
        default:
            return cluster::DeleteObject{
                .kind = "Node", .ns = "", .name = machine, .graceSeconds = {}};
        }
    }

    // Containers that end by themselves, so that time alone changes what runs.
    static base::Json shortLived() {
        base::Json out = Story::deployment("job", 3, "50m", "32Mi");
        out["kind"] = "Pod";
        out["apiVersion"] = "v1";
        out["spec"] = out["spec"]["template"]["spec"];
        out["spec"]["restartPolicy"] = "OnFailure";
        return out;
    }

private Q_SLOTS:
    void anAdoptedPodChangesItsWorkloadWithoutChanging() {
        Story story;
        story.boot();
        base::Json set = Story::deployment("web", 2, "50m", "32Mi");
        set["kind"] = "ReplicaSet";
        set["metadata"] = {{"name", "front"}, {"labels", set["spec"]["selector"]["matchLabels"]}};
        story.act(cluster::ApplyObjects{.objects = {set}, .title = "front"});
        story.run(sim::seconds(30));
        cluster::PictureMaker maker;
        const cluster::World before = story.world();
        const cluster::PodPicture pod = maker.make(before).pods.front();
        QCOMPARE(pod.workload, "front");
        story.deploy("web", 2, "50m", "32Mi");
        story.run(sim::seconds(5));
        const cluster::PodPicture adopted = maker.make(story.world()).pods.front();
        QCOMPARE(adopted.uid, pod.uid);
        QCOMPARE(adopted.workloadKind + " " + adopted.workload, "Deployment web");
        QCOMPARE(maker.make(before).pods.front().workload, "front");
    }

    void throughEverything_data() {
        QTest::addColumn<quint64>("seed");
        for (quint64 seed = 1; seed <= 6; ++seed)
            QTest::newRow(qPrintable(QString::number(seed))) << seed;
    }
    void throughEverything() {
        QFETCH(quint64, seed);
        sim::Rng rng(seed);
        Story story(cluster::makeTopology(3, 4), seed);
        cluster::PictureMaker maker;
        compare(maker.make(story.world()), story.world());
        story.boot();
        story.deploy("web", 6);
        story.act(cluster::ApplyObjects{.objects = {shortLived()}, .title = "job"});
        story.act(cluster::SaveSnapshot{});
        std::size_t done = 0, alone = 0;
        for (int i = 0; i < 160; ++i) {
            const std::uint64_t what = rng.below(20);
            if (what == 0)
                story.history().undo();
            else if (what == 1)
                story.history().redo();
            else if (what == 2)
                story.history().seek(sim::Time{
                    std::int64_t(rng.below(static_cast<std::uint64_t>(story.history().end().ns)))});
            else if (what < 10)
                done += story.history().act(drawn(story.picture(), rng)).ok();
            else
                story.run(sim::milliseconds(std::int64_t(rng.below(20'000))));
            const cluster::Picture now = maker.make(story.world());
            compare(now, story.world());
            if (QTest::currentTestFailed()) return;
            for (const auto& pod : now.pods) alone += pod.onlyRunning;
        }
        QVERIFY(done > 20);
        strangers_ += alone;
    }
    void cleanupTestCase() {
        QVERIFY(strangers_ > 0); // or the runs were too calm to tell anything
    }

    // A quiet moment later nothing is made anew, and whoever holds the old picture keeps it.
    void whatDidNotChangeIsShared() {
        Story story;
        story.boot();
        story.deploy("web", 8);
        QVERIFY(story.runUntilAvailable("web", 8));
        cluster::PictureMaker maker;
        const cluster::Picture before = maker.make(story.world());
        story.run(sim::seconds(1));
        const cluster::Picture after = maker.make(story.world());
        std::size_t others = 0;
        QVERIFY(after.pods.compare(before.pods, [&](std::size_t) { ++others; }));
        QCOMPARE(others, std::size_t(0));
        const std::string gone = before.pods[3].name;
        story.act(cluster::DeleteObject{.kind = "Pod", .name = gone, .graceSeconds = 0});
        story.run(sim::milliseconds(200));
        const cluster::Picture later = maker.make(story.world());
        QCOMPARE(&later.pods[0], &before.pods[0]);
        QCOMPARE(&later.pods[2], &before.pods[2]);
        QCOMPARE(before.pods[3].name, gone);
        QCOMPARE(before.pods[3].look, cluster::PodLook::Ready);
        cluster::Picture mine = later; // what is written through a copy stays there
        mine.pods.edit(0).name = "another";
        QVERIFY(later.pods[0].name != "another");
    }

private:
    std::size_t strangers_ = 0;
};

MAQUETA_TEST(SamePictureTest)
#include "same_picture_test.moc"
