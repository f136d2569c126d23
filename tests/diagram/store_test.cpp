// What the open store and its stories say of a write, a lost majority and a restore.
#include "base/strings.h"
#include "diagram/export/outline.h"
#include "diagram/layout/layout.h"
#include "diagram/motion/arrow.h"
#include "picture/store/store_picture_maker.h"
#include "stories/administration/administrator.h"
#include "story/conclusion.h"
#include "story/teller.h"
#include "test_program.h"

using namespace maqueta;

class StoreTest : public QObject {
    Q_OBJECT

    static story::Teller tellerOf(const tests::Story& run) {
        story::Teller teller;
        for (const cluster::Beat& beat : run.beats()) teller.see(beat);
        return teller;
    }

    // Every text of the diagram, and then the conclusion.
    static std::string shown(const tests::Story& run, std::int64_t revision = 0,
                             const diagram::Room& room = {}) {
        const story::Teller teller = tellerOf(run);
        cluster::Picture picture = run.picture();
        picture.store = cluster::StorePictureMaker().make(
            run.world(), picture, {}, {{"Deployment", "default", "web"}, revision});
        diagram::LayoutOptions options;
        options.subject = cluster::Subject::Store;
        options.room = room;
        options.store = {.story = teller.story(), .latest = teller.stories().back()};

        const diagram::Layout layout = diagram::layoutOf(picture, options);
        const story::Conclusion end = story::conclusionOf(*teller.story(), picture);
        const auto textOf = [](const diagram::DrawnShape& shape) {
            return base::joined(shape.texts, " ", &diagram::DrawnText::text);
        };
        return base::joined(layout.shapes.shapes, "|", textOf) + end.says.text() + end.why.text();
    }

    static void has(const std::string& text, std::initializer_list<const char*> parts) {
        for (const char* part : parts)
            QVERIFY2(base::contains(text, part), (part + (" in " + text)).c_str());
    }

    static std::string followerOf(const tests::Story& run) {
        return run.etcdLeaderMachine() == "control-plane-1" ? "control-plane-2" : "control-plane-1";
    }

    static void deploy(tests::Story& run, const char* name) {
        run.deploy(name, 2);
        QVERIFY(run.runUntilAvailable(name, 2));
    }

    static void scaleWeb(tests::Story& run) {
        run.act(cluster::ScaleObject{.name = "web", .replicas = 5});
    }

    static void changeAfterSnapshot(tests::Story& run) {
        deploy(run, "web");
        deploy(run, "mail");
        run.act(cluster::SaveSnapshot{});
        run.act(cluster::DeleteObject{
            .kind = "Deployment", .ns = "default", .name = "mail", .graceSeconds = {}});
        scaleWeb(run);
        deploy(run, "hello");
        run.run(sim::minutes(1));
    }

private Q_SLOTS:
    void aWriteCountsWithTwoOfThree() {
        tests::Administrator run(3);
        deploy(run, "web");
        run.act(cluster::PowerOff{followerOf(run)});
        run.run(sim::seconds(30));
        scaleWeb(run);
        run.run(sim::seconds(1));

        const auto step = tellerOf(run).story()->steps.front();
        has(shown(run, step->beat->get(cluster::field::revision).value_or(0)),
            {"replicas 2 → 5", "Deployment web ×5", "2 of 3 have web ×5: a majority",
             "now it counts", "entries behind"});

        const story::Way way = diagram::waysOf(*step, run.picture()).front();
        QCOMPARE(way[way.size() - 2].machine, run.etcdLeaderMachine());
        QCOMPARE(diagram::confirmersOf(*step, run.picture()).size(), 2U);
    }

    void twoMembersStopWhenOneIsLost() {
        tests::Administrator run(2);
        deploy(run, "web");
        run.act(cluster::PowerOff{followerOf(run)});
        run.run(sim::seconds(30));
        scaleWeb(run);
        run.run(sim::minutes(2));

        has(shown(run),
            {"1 of 2", "web ×5 is in no log", "2 members this cluster no writes needs 2, has 1",
             "3 members works", "no safer than one"});
    }

    void twoControlPlanesGoOnWithExternalEtcd() {
        tests::Story run(cluster::makeTopology(2, 2, 3));
        run.boot();
        run.act(cluster::PowerOff{"control-plane-1"});
        run.run(sim::minutes(2));

        has(shown(run), {"3 of 3", "etcd is external and has lost no member"});
    }

    void aLowRoomNamesNoObjectWithoutItsFate() {
        tests::Administrator run(3);
        changeAfterSnapshot(run);
        run.act(cluster::RestoreSnapshot{1});
        run.run(sim::seconds(40));

        has(shown(run, 0, {.w = 1166, .h = 330}),
            {"hello is lost", "mail comes back", "web is ×2 again"});
    }

    void aControlPlaneThatRunsPodsShowsThem() {
        cluster::Topology laptop = cluster::makeTopology(1, 0);
        for (cluster::MachineSpec& machine : laptop.machines)
            machine.untainted = machine.role == cluster::Role::ControlPlane;
        tests::Story run(laptop);
        run.boot();
        deploy(run, "web");

        cluster::Picture picture = run.picture();
        picture.store = cluster::StorePictureMaker().make(run.world(), picture, {}, {});
        diagram::LayoutOptions options;
        options.subject = cluster::Subject::Store;
        const diagram::Layout layout = diagram::layoutOf(picture, options);

        const auto isWeb = [&](const diagram::PodSlot& slot) {
            return picture.pods[slot.pod].workload == "web";
        };
        QCOMPARE(layout.workers.size(), 1U);
        QCOMPARE(std::ranges::count_if(layout.workers.front().pods, isWeb), 2);

        const diagram::Outline outline = diagram::outlineOf(picture, layout);
        const auto isWebInItsFrame = [&](const diagram::Shape& shape) {
            return shape.id.starts_with("pod/default/web") && shape.parent &&
                   diagram::liesWhollyIn(shape.box, outline.shapes[*shape.parent].box);
        };
        QCOMPARE(std::ranges::count_if(outline.shapes, isWebInItsFrame), 2);
    }

    void anOldLeadersEntriesAreOverwritten() {
        tests::Administrator run(3);
        deploy(run, "web");
        const std::string old(tellerOf(run).story()->answer->get(cluster::field::via));
        if (old != run.etcdLeaderMachine()) run.act(cluster::MoveLeader{old});
        run.run(sim::seconds(2));

        cluster::CutNetwork cut;
        for (const char* machine : {"control-plane-1", "control-plane-2", "control-plane-3"})
            (machine == old ? cut.sideA : cut.sideB).emplace_back(machine);
        run.act(cut);
        scaleWeb(run);
        run.run(sim::seconds(20));
        has(shown(run), {": lost", "entries behind"});

        run.act(cluster::HealCut{cut});
        run.run(sim::seconds(5));
        QVERIFY(!base::contains(shown(run), ": lost"));
        has(stepAt(*tellerOf(run).stories().back(), story::Milestone::Member)->why.text(),
            {"The leader overwrites"});
    }

    void aRestoreWaitsForAMachineWithoutPower() {
        tests::Administrator run(3);
        changeAfterSnapshot(run);
        run.act(cluster::PowerOff{"control-plane-2"});
        const auto member = run.world().processesOf(cluster::ProcessKind::Etcd)[1];
        const auto revisionOnDisk = [&] {
            return run.world().restingDisk(run.world().process(member)).store.revision();
        };
        const std::int64_t before = revisionOnDisk();

        run.act(cluster::RestoreSnapshot{1});
        run.run(sim::milliseconds(2500));
        has(shown(run), {"hello is lost", "web is ×2 again", "mail comes back",
                         "waits for the snapshot", "no record", "no container"});
        QCOMPARE(revisionOnDisk(), before);
        QCOMPARE(diagram::waysOf(*tellerOf(run).story()->steps.back(), run.picture()).size(), 2U);

        run.run(sim::seconds(30));
        run.act(cluster::PowerOn{"control-plane-2"});
        run.run(sim::seconds(30));
        QCOMPARE(run.world().quorum(run.world().electorate()).answering, 3U);
        QCOMPARE(run.available("hello"), -1);
    }

    void aRestoreFromMemberToMemberIsOneStory() {
        tests::Administrator run(3);
        changeAfterSnapshot(run);
        const auto restoreOn = [&](const char* machine) {
            run.type(machine,
                     "etcdutl snapshot restore /mnt/snapshots/snapshot-1.db --data-dir /var/lib/r "
                     "--name $HOSTNAME --initial-advertise-peer-urls https://$HOSTNAME:2380 "
                     "$(for i in 1 2 3; do printf ,control-plane-$i=https://control-plane-$i:2380; "
                     "done | sed s/,/--initial-cluster=/) && sed -i 's,path: /var/lib/etcd,path: "
                     "/var/lib/r,' $M/etcd.yaml");
        };

        restoreOn("control-plane-1");
        has(shown(run), {"a separate cluster", "etcd is split: control-plane-1"});

        restoreOn("control-plane-2");
        restoreOn("control-plane-3");
        run.run(sim::minutes(1));
        has(shown(run), {"hello is lost", "back at Snapshot 1"});
    }

    void aTypedRestoreHasTheSameStory() {
        tests::Administrator typed(1), clicked(1);
        changeAfterSnapshot(typed);
        typed.type("control-plane-1",
                   "etcdutl snapshot restore /mnt/snapshots/snapshot-1.db --data-dir /var/lib/r && "
                   "sed -i 's,path: /var/lib/etcd,path: /var/lib/r,' $M/etcd.yaml");
        changeAfterSnapshot(clicked);
        clicked.act(cluster::RestoreSnapshot{1});

        std::vector<std::string> titles;
        for (tests::Administrator* run : {&typed, &clicked}) {
            run->run(sim::minutes(1));
            has(shown(*run),
                {"hello is lost", "back at Snapshot 1", "hello was not in the snapshot"});
            titles.push_back(base::joined(tellerOf(*run).story()->steps, "|",
                                          [](const auto& step) { return step->title.text(); }));
        }
        has(titles.front(), {"A kubelet stops hello", "A kubelet starts mail"});
        QCOMPARE(titles.front(), titles.back());
    }

    void aStoppedMemberIsNoGoodEnd() {
        tests::Administrator run(3);
        run.type("control-plane-2", "cp -a /var/lib/etcd /root/old");
        run.run(sim::minutes(1));
        run.type("control-plane-2", "mv $M/etcd.yaml /root");
        run.type("control-plane-2",
                 "rm -r /var/lib/etcd; cp -a /root/old /var/lib/etcd; mv /root/etcd.yaml $M");
        run.run(sim::minutes(2));
        has(shown(run), {"etcd on control-plane-2 does not run"});
    }
};

MAQUETA_TEST(StoreTest)
#include "store_test.moc"
