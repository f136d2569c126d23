// etcd has lost its majority for good, and a snapshot rescues the cluster on what is left.
#include "picture/quorum_picture.h"
#include "stories/story.h"
#include "test_program.h"

#include <QFile>

#include <bit>

using namespace maqueta;
using tests::Story;

namespace rescue {

using Names = std::vector<std::string>;

Names hostsOfEtcd(const Story& story) {
    const cluster::Picture now = story.picture();
    Names hosts;
    for (const cluster::MachinePicture& machine : now.machines)
        if (machine.exists && machine.spec.hostsMember(now.etcdRole))
            hosts.push_back(machine.spec.name);
    return hosts;
}

// web has 2 pods in the snapshot, and 3 afterwards.
void prepare(Story& story) {
    story.boot();
    story.deploy("web", 2);
    QVERIFY(story.runUntilAvailable("web", 2));
    story.act(cluster::SaveSnapshot{});
    story.act(cluster::ScaleObject{.name = "web", .replicas = 3});
    QVERIFY(story.runUntilAvailable("web", 3));
}

bool scalesTo(Story& story, int replicas) {
    story.run(sim::seconds(45)); // Leases of lost holders run out.
    story.act(cluster::ScaleObject{.name = "web", .replicas = replicas});
    return story.runUntilAvailable("web", replicas, sim::minutes(1));
}

bool endsRestore(Story& story) {
    return story.runUntil([&] { return !story.world().restoring(); }, sim::seconds(20));
}

} // namespace rescue

class RescueStory : public QObject {
    Q_OBJECT

private Q_SLOTS:
    // Each bit of `left` is a member that survives.
    void theSurvivorsTakeNewMembersAndOutliveTheNextFailure_data() {
        QTest::addColumn<int>("members");
        QTest::addColumn<bool>("isExternal");
        QTest::addColumn<unsigned>("left");
        for (const int members : {3, 5})
            for (const bool isExternal : {false, true})
                for (unsigned left = 1; left < 1U << members; ++left)
                    if (std::popcount(left) <= members / 2)
                        QTest::addRow("%d %s, survivors %#x", members,
                                      isExternal ? "external" : "stacked", left)
                            << members << isExternal << left;
    }
    void theSurvivorsTakeNewMembersAndOutliveTheNextFailure() {
        QFETCH(int, members);
        QFETCH(bool, isExternal);
        QFETCH(unsigned, left);
        Story story(isExternal ? cluster::makeTopology(2, 2, members)
                               : cluster::makeTopology(members, 2));
        rescue::prepare(story);

        rescue::Names lost, survivors;
        for (const std::string& host : rescue::hostsOfEtcd(story))
            (left >> (lost.size() + survivors.size()) & 1U ? survivors : lost).push_back(host);
        for (const std::string& host : lost) story.act(cluster::PowerOff{host});
        story.run(sim::seconds(60));
        const auto offered = cluster::survivorsOf(story.picture());
        QVERIFY(offered && offered->left == survivors && offered->lost == lost);

        story.act(cluster::RestoreSnapshot{.snapshot = 1, .remove = lost});
        QVERIFY(rescue::endsRestore(story));
        QCOMPARE(story.picture().etcdMembers, survivors.size());
        QCOMPARE(story.picture().workloads.at(0).wanted, 2);
        QVERIFY(rescue::scalesTo(story, 4));

        for (std::size_t i = 0; i < lost.size(); ++i)
            story.act(cluster::AddMachine{story.picture().another(story.picture().etcdRole)});
        const auto isWhole = [&] { return story.picture().etcdMembers == std::size_t(members); };
        QVERIFY(story.runUntil(isWhole, sim::minutes(1)));

        story.act(cluster::PowerOff{survivors.front()});
        QVERIFY(rescue::scalesTo(story, 5));
    }

    void aNewRestoreReplacesOneThatWaits_data() {
        QTest::addColumn<bool>("removesBefore");
        QTest::newRow("it removes the lost machines") << false;
        QTest::newRow("they were removed by force") << true;
    }
    void aNewRestoreReplacesOneThatWaits() {
        QFETCH(bool, removesBefore);
        Story story(cluster::makeTopology(3, 2));
        rescue::prepare(story);
        rescue::Names lost{"control-plane-2", "control-plane-3"};
        for (const std::string& host : lost) story.act(cluster::PowerOff{host});
        story.act(cluster::RestoreSnapshot{1});
        QVERIFY(!rescue::endsRestore(story));

        if (removesBefore)
            for (const std::string& host : std::exchange(lost, {}))
                story.act(cluster::RemoveMachine{host, true});
        QCOMPARE(story.world().restoreCost(1).orphaned, std::size_t{1});
        story.act(cluster::RestoreSnapshot{.snapshot = 1, .remove = lost});
        QVERIFY(rescue::endsRestore(story));
        QVERIFY(rescue::scalesTo(story, 4));
    }

    void aNewMachineRescuesAClusterThatHasLostEveryMember() {
        Story story(cluster::makeTopology(3, 2));
        rescue::prepare(story);
        const rescue::Names lost = rescue::hostsOfEtcd(story);
        for (const std::string& host : lost) story.act(cluster::PowerOff{host});
        QVERIFY(!cluster::survivorsOf(story.picture()));

        story.act(cluster::AddMachine{story.picture().another(cluster::Role::ControlPlane)});
        story.run(sim::seconds(20));
        const auto offered = cluster::survivorsOf(story.picture());
        QVERIFY(offered && offered->lost == lost);
        story.act(cluster::RestoreSnapshot{.snapshot = 1, .remove = lost});
        QVERIFY(rescue::endsRestore(story));
        QVERIFY(rescue::scalesTo(story, 4));
    }

    // worker-4 was removed first. The file was saved in the middle of the rescue.
    void aSampleKeepsItsSettingItsRemovalAndItsRescue() {
        QFile file(tests::sourcePath("tests/data/documents/rescued.maqueta"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto sample = document::fromText(file.readAll().toStdString(), {});
        QVERIFY(sample);

        QVERIFY(sample->settings.configuration()->apiServer.dnsOnWorkers);
        const auto acts = sample->journal.path();
        QVERIFY(acts.front()->what == cluster::Intervention(cluster::RemoveWorker{"worker-4"}));
        QCOMPARE(std::get<cluster::RestoreSnapshot>(acts.back()->what).remove,
                 (rescue::Names{"control-plane-2", "control-plane-3"}));
    }

    void aRestoreRemovesOnlyMachinesOfEtcdAndNotAll() {
        Story story(cluster::makeTopology(1, 1));
        story.boot();
        story.act(cluster::SaveSnapshot{});
        const auto refusalOf = [&](const char* machine) {
            const auto status =
                story.history().act(cluster::RestoreSnapshot{.snapshot = 1, .remove = {machine}});
            return status.ok() ? std::string() : status.error().text();
        };
        QCOMPARE(refusalOf("nobody"), "there is no machine called nobody");
        QCOMPARE(refusalOf("worker-1"), "worker-1 has no etcd");
        QCOMPARE(refusalOf("control-plane-1"), "the restore would leave no etcd");
    }
};

MAQUETA_TEST(RescueStory)
#include "rescue_test.moc"
