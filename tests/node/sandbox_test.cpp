// Sandboxes cost the kubelet nothing while they are quiet, and go on without it.
#include "api/codec/parts.h"
#include "small_world.h"
#include "test_program.h"

using namespace maqueta;
using tests::SmallWorld;

namespace {

base::JsonRef jsonOf(const char* text) {
    return base::shareJson(base::Json::parse(text));
}

base::Ref<api::Pod> busyboxPod(SmallWorld& w, const std::string& name, const char* rest) {
    const base::Ref<api::Pod> pod = w.newPod(name, "busybox:1.36");
    pod->spec.write().containers[0].rest = jsonOf(rest);
    return pod;
}

} // namespace

class SandboxTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void probesOfAQuietContainerCostNothing() {
        const auto timersOfAnHour = [](bool withPod) {
            SmallWorld w;
            w.boot();
            const auto pod = busyboxPod(w, "quiet", R"({"command": ["sleep", "1d"]})");
            api::Container& c = pod->spec.write().containers[0];
            c.livenessProbe = c.readinessProbe = jsonOf(R"({"exec": {"command": ["ls", "/"]}})");
            if (withPod) w.store(pod);
            w.run(100);
            if (withPod && !w.pod("quiet")->ready()) return -1;
            const int before = w.timers;
            w.run(3600);
            return w.timers - before;
        };
        // The node's own reports fall a little otherwise. One probe would make 360.
        QVERIFY(std::abs(timersOfAnHour(true) - timersOfAnHour(false)) < 10);
    }

    void aCommandEndsWhileTheKubeletIsDown() {
        SmallWorld w;
        w.boot();
        const auto pod = busyboxPod(w, "job", R"({"command": ["sh", "-c", "sleep 20; exit 3"]})");
        pod->spec.write().restartPolicy = "Never";
        w.store(pod);
        w.run(10);
        w.crashKubelet();
        w.run(60);
        QCOMPARE(w.pod("job")->status.phase, api::PodPhase::Running);
        w.startKubelet();
        w.run(5);
        QCOMPARE(w.pod("job")->status.containerStatuses->front().state.exitCode, 3);

        w.deletePod("job");
        w.run(5);
        w.store(busyboxPod(w, "next", R"({"command": ["sleep", "1d"]})"));
        w.run(5);
        QCOMPARE(w.runtime.insides().size(), 1U); // The place was used again.
        QVERIFY(w.pod("next")->ready());
    }

    void anEphemeralContainerSeesItsTargetAndRunsOnce() {
        SmallWorld w;
        w.boot();
        w.store(w.newPod("site", "shop/own:1"));
        w.run(10);
        QVERIFY(w.runtime.insides().empty());
        w.edit<api::Pod>("default", "site", [](api::Pod& pod) {
            pod.spec.write().rest = jsonOf(R"({"ephemeralContainers": [{"name": "peek",
                "image": "busybox:1.36", "targetContainerName": "web",
                "command": ["sh", "-c", "ps | grep -q 'shop/ow[n]' && exit 4"]}]})");
        });
        w.run(60);
        const auto& statuses = *api::ephemeralStatusesOf(w.pod("site")->status);
        QCOMPARE(statuses.size(), 1U);
        QCOMPARE(statuses[0].state.exitCode, 4);
        QCOMPARE(statuses[0].restartCount, 0);
        QVERIFY(w.pod("site")->ready());
    }

    void aReadinessGateHoldsReadyBackUntilItsConditionIsTrue() {
        SmallWorld w;
        w.boot();
        const auto pod = w.newPod("site", "shop/own:1");
        pod->spec.write().rest = jsonOf(R"({"readinessGates": [{"conditionType": "shop/open"}]})");
        w.store(pod);
        const auto whyNotReady = [&] {
            return api::findCondition(w.pod("site")->status.conditions, "Ready")->message;
        };
        const auto say = [&](api::ConditionStatus status) {
            w.edit<api::Pod>("default", "site", [&](api::Pod& one) {
                api::Condition open;
                open.type = "shop/open";
                open.status = status;
                api::setCondition(one.status.conditions, open);
            });
            w.run(1);
        };
        w.run(10);
        QVERIFY(api::isTrue(w.pod("site")->status.conditions, "ContainersReady"));
        QVERIFY(whyNotReady().view().ends_with("gate \"shop/open\" does not exist."));
        say(api::ConditionStatus::True);
        QVERIFY(w.pod("site")->ready());
        say(api::ConditionStatus::False);
        QVERIFY(whyNotReady().view().ends_with("is not \"True\", but False"));
    }
};

MAQUETA_TEST(SandboxTest)
#include "sandbox_test.moc"
