// A machine follows its folder of manifests, and its kubelet is a service.
#include "stories/administration/administrator.h"
#include "test_program.h"

using namespace maqueta;

class StaticPodsStory : public QObject {
    Q_OBJECT

    static constexpr const char* plane = "control-plane-1";
    static constexpr const char* mirror = "kube-scheduler-control-plane-1";

private Q_SLOTS:
    void aComponentGoesAndComesWithItsManifest() {
        tests::Administrator story(1);
        QVERIFY(story.logOf("kube-scheduler").contains("successfully acquired lease"));
        QVERIFY(story.logOf("etcd").contains("elected leader"));
        story.type(plane, "mv $M/kube-scheduler.yaml /tmp");
        QVERIFY(!story.pod("kube-system", mirror));
        story.deploy("web", 1);
        QVERIFY(!story.runUntilAvailable("web", 1, sim::seconds(30)));
        story.type(plane, "mv /tmp/kube-scheduler.yaml $M");
        QVERIFY(story.runUntilAvailable("web", 1));
        QVERIFY(story.pod("kube-system", mirror)->ready());
    }

    void aBrokenManifestLeavesLastWordsAndAnActionRepairsIt() {
        tests::Administrator story(1);
        story.type(plane, "sed -i '/--kubeconfig/s/scheduler/typo/' $M/kube-scheduler.yaml", "^0$");
        const api::ContainerStatus status =
            story.pod("kube-system", mirror)->status.containerStatuses->front();
        QCOMPARE(status.state.reason.str(), "CrashLoopBackOff");
        QCOMPARE(status.lastState.exitCode, 1);
        QVERIFY(story.logOf("kube-scheduler").contains("typo.conf: no such file"));
        story.act(cluster::StartProcess{plane, cluster::ProcessKind::Scheduler});
        story.type(plane, "grep typo $M/kube-scheduler.yaml", "^1$");
        QVERIFY(story.pod("kube-system", mirror)->ready());
    }

    void repairingEverythingRepairsManifests() {
        tests::Administrator story(1);
        story.type(plane, "sed -i '/--kubeconfig/s/scheduler/typo/' $M/kube-scheduler.yaml");
        story.act(cluster::HealEverything{});
        story.type(plane, "grep typo $M/kube-scheduler.yaml", "^1$");
        QVERIFY(story.pod("kube-system", mirror)->ready());
    }

    // The server sees an empty etcd that refuses the objects which every cluster has.
    void aServerBacksOffFromAnEmptyAndFullEtcd() {
        tests::Administrator story(3);
        story.act(cluster::InjectFault{{.kind = cluster::FaultKind::FullStore, .machine = plane}});
        story.run(sim::seconds(10));
        story.type(plane, "sed -i 's,data-dir=.*,data-dir=/var/lib/restored,' $M/etcd.yaml");
        story.act(cluster::HealEverything{});
        const auto eventsOfAMinute = [&] {
            const std::uint64_t before = story.world().events();
            story.run(sim::minutes(1));
            return story.world().events() - before;
        };
        const std::uint64_t first = eventsOfAMinute();
        story.run(sim::minutes(1));
        QVERIFY(eventsOfAMinute() <= first * 11 / 10);
    }

    void anApiServerNeedsThePortOfEtcd() {
        tests::Administrator story(3);
        story.type(plane, "sed -i s/:2379/:23790/ $M/kube-apiserver.yaml", "^0$");
        QVERIFY(story.logOf("kube-apiserver").contains("error creating storage factory"));
        story.type(plane, "service kubelet status", "active .running");
        story.type(plane, "ps aux", "/usr/bin/kubelet .*--kubeconfig=");
        story.type(plane, "ETCDCTL_ENDPOINTS=a etcdctl --endpoints b member list", "conflicting");
        story.type(plane, "sed -i s,/var/lib/etcd,/var/lib/new, $M/etcd.yaml", "several members");
    }

    void aChangeThatIsNotReadGetsAWarning() {
        tests::Administrator story(1);
        story.type(plane, "sed -i s/Node,RBAC/AlwaysDeny/ $M/kube-apiserver.yaml",
                   "not read this change of kube-apiserver.yaml: --authorization-mode\n");
        story.type(plane, "echo 'maxPods: 1' >> /var/lib/kubelet/config.yaml",
                   "not read this setting of the kubelet: maxPods\n");
        story.type(plane, "cp $M/etcd.yaml $M/etcd.yaml.bak", "names the same pod");
        story.type(plane, "echo '[' > $M/bad.yaml", "skips bad.yaml");
    }

    void aStaticPodOutlivesItsMirror() {
        tests::Administrator story(1);
        story.type(
            "worker-1",
            "echo '{apiVersion: v1, kind: Pod, metadata: {name: tool}, spec: {volumes: [{name: h, "
            "hostPath: {path: /}}], containers: [{name: c, image: busybox, command: [sleep, 1d], "
            "volumeMounts: [{name: h, mountPath: /host}]}]}}' > $M/tool.yaml");
        story.typeIn("tool-worker-1",
                     "echo kept > /tmp/mine; chroot /host systemctl is-active kubelet", "^active");
        story.act(cluster::DeleteObject{
            .kind = "Pod", .ns = "default", .name = "tool-worker-1", .graceSeconds = {}});
        story.run(sim::seconds(15));
        story.typeIn("tool-worker-1", "cat /tmp/mine", "^kept");
        QVERIFY(story.pod("default", "tool-worker-1")->ready());

        story.type("worker-1",
                   "systemctl stop kubelet; rm $M/tool.yaml; systemctl is-active kubelet",
                   "inactive\n3");
        QVERIFY(story.runUntil([&] { return !story.allReady(); }, sim::minutes(1)));
        QVERIFY(story.pod("default", "tool-worker-1"));
        story.type("worker-1", "systemctl start kubelet");
        QVERIFY(story.allReady());
        QVERIFY(!story.pod("default", "tool-worker-1"));
    }
};

MAQUETA_TEST(StaticPodsStory)
#include "static_pods_test.moc"
