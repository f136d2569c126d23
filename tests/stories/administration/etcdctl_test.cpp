// Restores, members and alarms by hand, with the usual mistakes.
#include "api/schema/protobuf.h"
#include "cluster/defaults.h"
#include "images/catalogue.h"
#include "machines/saved_state.h"
#include "stories/administration/administrator.h"
#include "test_program.h"

using namespace maqueta;

class EtcdctlStory : public QObject {
    Q_OBJECT

    static std::string plane(int number) { return "control-plane-" + std::to_string(number); }

    static void saveAndLose(tests::Administrator& story) {
        story.deploy("web", 2);
        QVERIFY(story.runUntilAvailable("web", 2));
        story.type(plane(1),
                   "etcdctl snapshot save /opt/a.db && cmp /opt/a.db /mnt/snapshots/snapshot-1.db");
        story.act(cluster::DeleteObject{
            .kind = "Deployment", .ns = "default", .name = "web", .graceSeconds = {}});
        story.run(sim::minutes(1));
        QCOMPARE(story.available("web"), -1);
    }

    static std::string restore(const std::string& flags = {}) {
        return "etcdutl snapshot restore /mnt/snapshots/snapshot-1.db --data-dir /var/lib/new " +
               flags + " && sed -i 's,path: /var/lib/etcd,path: /var/lib/new,' $M/etcd.yaml";
    }

    static std::string whileStopped(const std::string& work) {
        return "mv $M/etcd.yaml /root; sleep 5; " + work + " && mv /root/etcd.yaml $M";
    }

    static void worksAgain(tests::Administrator& story) {
        story.deploy("later", 2);
        QVERIFY(story.runUntilAvailable("later", 2));
        QCOMPARE(story.available("web"), 2);
    }

private Q_SLOTS:
    void oneMemberIsRestoredAndCanReturnToItsOldFolder() {
        tests::Administrator story(1);
        saveAndLose(story);
        story.type(plane(1), restore());
        worksAgain(story);
        cluster::World continued(story.world().save(), {}, 1);
        cluster::BlindObserver nobody;
        continued.runUntil(continued.now() + sim::seconds(30), nobody);
        QCOMPARE(cluster::pictureOf(continued).workloads.size(), 2U);
        story.type(plane(1), "sed -i s,/new,/etcd, $M/etcd.yaml");
        QCOMPARE(story.available("web"), -1);
        QVERIFY(story.allReady());
    }

    void threeMembersAreRestoredIntoOneCluster() {
        tests::Administrator story(3);
        saveAndLose(story);
        for (int i = 1; i <= 3; ++i)
            story.type(
                plane(i),
                restore(
                    "--name $HOSTNAME --initial-advertise-peer-urls https://$(hostname -i):2380 "
                    "$(for i in 1 2 3; do printf ,control-plane-$i=https://10.0.0.1$i:2380; done | "
                    "sed s/,/--initial-cluster=/)"));
        worksAgain(story);
        QCOMPARE(story.world().quorum(story.world().electorate()).answering, 3U);
    }

    void peersMayGoByTheirNames() {
        tests::Administrator story(3);
        saveAndLose(story);
        for (int i = 1; i <= 3; ++i)
            story.type(
                plane(i),
                restore(
                    "--name $HOSTNAME --initial-advertise-peer-urls https://$(hostname -i):2380 "
                    "$(for i in 1 2 3; do printf ,control-plane-$i=https://control-plane-$i:2380; "
                    "done | sed s/,/--initial-cluster=/)"));

        worksAgain(story);
        QCOMPARE(story.world().quorum(story.world().electorate()).answering, 3U);
    }

    void aCopyOfTheFolderIsABackup_data() {
        QTest::addColumn<bool>("stops");
        QTest::addColumn<QString>("putBack");
        QTest::newRow("cold") << true << "cp -a /opt/copy /var/lib/etcd";
        QTest::newRow("in use") << false << "mv /opt/copy /var/lib/etcd";
        QTest::newRow("its database") << true
                                      << "etcdutl snapshot restore /opt/copy/member/snap/db "
                                         "--skip-hash-check --data-dir /var/lib/etcd";
    }

    void aCopyOfTheFolderIsABackup() {
        QFETCH(const bool, stops);
        QFETCH(const QString, putBack);
        tests::Administrator story(1);
        story.deploy("web", 2);
        QVERIFY(story.runUntilAvailable("web", 2));

        const std::string copy = "cp -a /var/lib/etcd /opt/copy";
        story.type(plane(1), stops ? whileStopped(copy) : copy);
        story.deploy("newer", 1);
        QVERIFY(story.runUntilAvailable("newer", 1));
        story.type(plane(1), whileStopped("rm -rf /var/lib/etcd; " + putBack.toStdString()));

        QCOMPARE(story.available("newer"), -1);
        worksAgain(story);
    }

    void aMemberThatIsSavedWhileStoppedRejoinsItsCluster() {
        tests::Administrator story(3);
        story.type(plane(2), "mv $M/etcd.yaml /root");

        cluster::World continued(story.world().save(), {}, 1);
        cluster::BlindObserver nobody;
        QVERIFY(
            continued.apply(cluster::StartProcess{plane(2), cluster::ProcessKind::Etcd}, 1, nobody)
                .ok());
        continued.runUntil(continued.now() + sim::seconds(30), nobody);

        QCOMPARE(continued.quorum(continued.electorate()).answering, 3U);
    }

    void oneOfThreeBecomesAClusterOfItsOwn() {
        tests::Administrator story(3);
        saveAndLose(story);
        story.type(plane(1), restore());
        const char* look = "etcdctl member list | wc -l; etcdctl get "
                           "/registry/deployments/default/web --keys-only";
        story.type(plane(1), look, "^1\n/registry");
        story.type(plane(2), look, "^3\n0$");
        QCOMPARE(story.available("web"), -1);
        story.act(cluster::RestoreSnapshot{1});
        story.run(sim::seconds(30));
        worksAgain(story);
    }

    void aDataFolderOutsideTheVolumeIsEmpty() {
        tests::Administrator story(1);
        story.deploy("web", 2);
        story.type(plane(1), "sed -i s,dir=/var/lib/etcd,dir=/var/lib/new, $M/etcd.yaml");
        QCOMPARE(story.available("web"), -1);
        story.type(plane(1), "sed -i s,/new,/etcd, $M/etcd.yaml");
        worksAgain(story);
    }

    void aMemberJoinsOnlyAfterTheDeadOneIsRemoved() {
        tests::Administrator story(3);
        story.act(cluster::PowerOff{plane(3)});
        story.run(sim::seconds(10));
        story.act(
            cluster::AddMachine{{.name = {}, .role = cluster::Role::ControlPlane, .zone = {}}});
        story.type(plane(1), "etcdctl member add x --peer-urls https://x:2380",
                   "unhealthy cluster\n1");
        story.type(plane(1), "etcdctl member list | grep plane-4", "^1$");
        story.type(plane(1),
                   "etcdctl member remove $(etcdctl member list | grep plane-3 | cut -d, -f1)");
        story.type(plane(1), "etcdctl member list | grep plane-4", "false\n0");
        story.act(cluster::PowerOn{plane(3)});
        story.type(plane(3), "sleep 15; etcdctl endpoint health", "connection refused");
        QCOMPARE(story.voters(), 3U);
    }

    void noSpaceStaysUntilItIsDisarmed() {
        tests::Administrator story(1);
        story.act(
            cluster::InjectFault{{.kind = cluster::FaultKind::FullStore, .machine = plane(1)}});
        story.type(plane(1), "sleep 9; etcdctl defrag; etcdctl alarm disarm", "NOSPACE");
        QVERIFY(story.world().hasAlarm());
        story.type(plane(1), "etcdctl compact $(etcdctl get a -w fields | grep Revision | cut -d: "
                             "-f2) && etcdctl defrag");
        QVERIFY(story.world().faults().empty());
        QVERIFY(story.world().hasAlarm());
        story.act(story.picture().faults.at(0).heal);
        story.type(plane(1), "sleep 9; etcdctl alarm list", "^0$");
    }

    void healingEverythingDisarmsAnAlarmThatNoLeaderShows() {
        tests::Administrator story(1);
        story.act(
            cluster::InjectFault{{.kind = cluster::FaultKind::FullStore, .machine = plane(1)}});
        story.type(plane(1), "sleep 9; etcdctl compact $(etcdctl get a -w fields | grep Revision | "
                             "cut -d: -f2) && etcdctl defrag");
        QVERIFY(story.world().faults().empty() && story.world().hasAlarm());

        story.act(cluster::PowerOff{plane(1)});
        story.act(cluster::HealEverything{});
        story.run(sim::seconds(30));
        QVERIFY(story.world().etcdLeader().valid() && !story.world().hasAlarm());
    }

    void theToolsOfEtcd36DifferFromTheOlderOnes() {
        tests::Administrator story(1, *cluster::configured({}, api::newestVersion));
        story.type(plane(1), "ETCDCTL_API=3 etcdctl snapshot save a.db",
                   "unrecognized environment variable");
        story.type(plane(1), "etcdutl snapshot restore a.db && ls default.etcd", "member\n0");
        story.type(plane(1), "etcdutl hashkv a.db", "model");
        story.type(plane(1), "etcdctl downgrade validate 3.5", "model");

        QVERIFY(images::configOf("registry.k8s.io/etcd:3.5.21-0").root->files.contains("/bin/sh"));
        QVERIFY(!images::configOf("registry.k8s.io/etcd:3.6.8-0").root->files.contains("/bin/sh"));
    }

    void valuesAreKubernetesProtobuf() {
        const base::Json web = tests::Story::deployment("web", 2, "50m", "32Mi");
        const auto read = api::schema::readProtobuf(api::schema::writeProtobuf(web).value_or(""));
        for (const base::Json& change : base::Json::diff(web, read.value_or(nullptr)))
            QVERIFY2(change["op"] == "add", change.dump().c_str());
    }
};

MAQUETA_TEST(EtcdctlStory)
#include "etcdctl_test.moc"
