// What a kubelet tells about its machine, its volumes and what the model only assumes.
#include "api/kinds/event.h"
#include "api/kinds/node.h"
#include "api/names.h"
#include "api/view/cluster_view.h"
#include "api/walk.h"
#include "stories/pods/street.h"
#include "test_program.h"

using namespace maqueta;

class KubeletReportsStory : public QObject {
    Q_OBJECT

    static std::string pod(const std::string& name, const std::string& container,
                           const std::string& spec = {}) {
        return "\n---\n{apiVersion: v1, kind: Pod, metadata: {name: " + name + "}, spec: {" + spec +
               "nodeName: worker-1, containers: [{name: c, command: [sleep, 1h], " + container +
               "}]}}";
    }
    static std::string mounting(const std::string& name, const std::string& hostPath) {
        return pod(name, "image: busybox, volumeMounts: [{name: v, mountPath: /v}]",
                   "volumes: [{name: v, hostPath: {" + hostPath + "}}], ");
    }
    static int told(const tests::Story& story, const char* words) {
        int count = 0;
        api::forEachObject(story.world().storeRoot().table, api::Kind::Event, {},
                           [&](const api::Object& object) {
                               const auto& event = api::objectAs<api::Event>(object);
                               if (base::contains(event.message, words)) count += event.count;
                           });
        return count;
    }

private Q_SLOTS:
    void theZoneLabelFollowsTheMachine() {
        tests::Street story(pod("tool", "image: busybox"));
        story.act(cluster::ChangeMachine{.machine = "worker-1", .zone = "north"});
        story.run(sim::minutes(6));
        const api::ClusterView view = story.world().storeRoot();
        QCOMPARE(view.node("worker-1")->meta.labels.find(api::names::labelZone)->str(), "north");
    }

    void eachAssumptionIsToldOnce() {
        const std::string odd = "{exec: {command: [sh, -c, 'date; ip neigh']}}";
        const tests::Street story(
            pod("own", "image: shop/own") +
            pod("hook", "image: busybox, lifecycle: {postStart: " + odd + "}") +
            pod("probe", "image: busybox, livenessProbe: " + odd) +
            pod("plain", "image: busybox, livenessProbe: {exec: {command: [date]}}"));
        for (const char* words : {"know the image", "PostStartHook skipped", "probe skipped"})
            QCOMPARE(told(story, words), 1);
        QCOMPARE(told(story, "[model]"), 3);
    }

    void aPodWaitsForItsHostPath() {
        tests::Street story(mounting("tool", "path: /mnt, type: Directory") +
                            mounting("late", "path: /mnt/a/, type: Directory") +
                            mounting("wrong", "path: /mnt/a, type: File"));
        QVERIFY(told(story, "hostPath type check failed: /mnt/a/ is not a directory") > 0);
        story.expect("mkdir /v/a", "^0$");
        story.run(sim::minutes(3));
        story.expect("ls /v", "^0$", "late");
        QVERIFY(!cluster::findPod(story.world(), "default", "wrong").record);
    }

    void aContainerShowsItsProcessesAndItsRoute() {
        tests::Street story(pod("tool", "image: busybox, securityContext: {runAsUser: 7}"));
        story.expect("grep -E 'Name|Uid' /proc/1/status", "^Name:\tsleep\nUid:\t7\t7\t7\t7\n0");
        story.expect("tr '\\0' + </proc/1/cmdline; cat /proc/self/comm", "^sleep\\+1h\\+cat\n0");
        story.expect("cat /proc/999/status", "No such file");
        story.expect("ip route show default; ip -4 r l 0/0", "^(default via \\S+ dev eth0\n){2}0");
    }
};

MAQUETA_TEST(KubeletReportsStory)
#include "kubelet_reports_test.moc"
