// A pod in trouble has kubectl's word and a few plain ones, and a pod on its usual way has neither.
#include "picture/picture_maker.h"
#include "picture/words/pod_refusal.h"
#include "picture/words/pod_trouble.h"
#include "stories/story.h"
#include "test_program.h"

using namespace maqueta;

class PodTroubleTest : public QObject {
    Q_OBJECT

    tests::Story story_;
    cluster::PictureMaker maker_; // It keeps pods from one picture to the next, as a window's does.

    // The patches are merged into the pod's spec and into its container.
    void create(const std::string& name, const char* container, const char* spec = "{}") {
        base::Json c{{"name", "app"}, {"image", "app:v1"}};
        c.merge_patch(base::Json::parse(container));
        base::Json pod{{"apiVersion", "v1"}, {"kind", "Pod"}, {"metadata", {{"name", name}}}};
        pod["spec"] = base::Json::parse(spec);
        pod["spec"]["containers"] = base::Json::array({c});
        story_.act(cluster::ApplyObjects{.objects = {pod}, .title = name});
    }
    QString troubleOf(const std::string& name) {
        const cluster::Picture now = maker_.make(story_.world());
        const cluster::PodPicture* pod = now.pod("default", name);
        const cluster::Trouble trouble = pod ? now.troubleOf(*pod) : cluster::Trouble{};
        return QString::fromStdString(trouble.empty() ? ""
                                                      : trouble.word + ": " + trouble.plain.text());
    }
    void comesTo(const std::string& name, const QString& wanted) {
        story_.runUntil([&] { return troubleOf(name) == wanted; }, sim::seconds(120));
        QCOMPARE(troubleOf(name), wanted);
    }
    void misbehave(const std::string& name, cluster::Misbehave::How how) {
        story_.act(cluster::Misbehave{"default", name, {}, "app", how});
    }

private Q_SLOTS:
    void initTestCase() { story_.boot(); }

    void aPodOnItsUsualWayNeverHasATrouble() {
        story_.act(cluster::ApplyObjects{
            .objects = {base::Json::parse(R"({"apiVersion": "v1", "kind": "PersistentVolumeClaim",
                "metadata": {"name": "data"}, "spec": {"accessModes": ["ReadWriteOnce"],
                "resources": {"requests": {"storage": "1Gi"}}}})")},
            .title = "data"});
        create("calm", R"({"readinessProbe": {"tcpSocket": {"port": 80}}})",
               R"({"initContainers": [{"name": "first", "image": "first:v1"},
                       {"name": "proxy", "image": "proxy:v1", "restartPolicy": "Always"}],
                   "tolerations": [{"key": "gpu", "value": "yes", "effect": "NoSchedule"}],
                   "volumes": [{"name": "v", "persistentVolumeClaim": {"claimName": "data"}}]})");
        for (int step = 0; step < 400; ++step) {
            story_.run(sim::milliseconds(100));
            QCOMPARE(troubleOf("calm"), QString());
        }
        using C = cluster::ContainerPicture;
        const cluster::PodPicture pod = *story_.picture().pod("default", "calm");
        QVERIFY(pod.containers == (std::vector<C>{{"first", C::Role::Init, C::State::Done},
                                                  {"proxy", C::Role::Sidecar, C::State::Ready},
                                                  {"app", C::Role::Main, C::State::Ready}}));
        QVERIFY(pod.claims == std::vector<std::string>{"data"});
        QVERIFY(pod.tolerates("gpu=yes:NoSchedule"));
        QVERIFY(pod.tolerates("node.kubernetes.io/unreachable:NoExecute"));
        QVERIFY(!pod.tolerates("gpu=no:NoSchedule") && !pod.tolerates("gpu=yes:NoExecute"));
    }

    void aPodThatCannotStartSaysWhy_data() {
        QTest::addColumn<QString>("container");
        QTest::addColumn<QString>("spec");
        QTest::addColumn<QString>("said");
        QTest::newRow("large") << R"({"resources": {"requests": {"cpu": "8"}}})"
                               << "{}"
                               << "Pending: no worker has 8 CPUs free";
        QTest::newRow("choosy") << "{}"
                                << R"({"nodeSelector": {"disk": "ssd"}})"
                                << "Pending: no node has disk=ssd";
        QTest::newRow("gated") << "{}"
                               << R"({"schedulingGates": [{"name": "a"}]})"
                               << "SchedulingGated: a scheduling gate holds it back";
        QTest::newRow("unclaimed")
            << "{}"
            << R"({"volumes": [{"name": "v", "persistentVolumeClaim": {"claimName": "x"}}]})"
            << "Pending: its claim x is missing";
        QTest::newRow("locked") << R"({"envFrom": [{"secretRef": {"name": "key"}}]})"
                                << "{}"
                                << "CreateContainerConfigError: its Secret key is missing";
        QTest::newRow("unset") << "{}"
                               << R"({"volumes": [{"name": "v", "configMap": {"name": "c"}}]})"
                               << "ContainerCreating: its ConfigMap c is missing";
        QTest::newRow("misspelt") << R"({"image": "app:missing"})"
                                  << "{}"
                                  << "ImagePullBackOff: its image cannot be downloaded";
        QTest::newRow("early")
            << "{}"
            << R"({"initContainers": [{"name": "first", "image": "app:missing"}]})"
            << "Init:ImagePullBackOff: its image cannot be downloaded (container first)";
        QTest::newRow("pinned") << R"({"resources": {"requests": {"cpu": "8"}}})"
                                << R"({"nodeName": "worker-1"})"
                                << "OutOfcpu: its node has too little CPU free";
    }
    void aPodThatCannotStartSaysWhy() {
        QFETCH(QString, container);
        QFETCH(QString, spec);
        QFETCH(QString, said);
        create(QTest::currentDataTag(), qPrintable(container), qPrintable(spec));
        comesTo(QTest::currentDataTag(), said);
    }

    void aProgramThatFailsIsToldFromOneThatAProbeEnds() {
        create("hungry", R"({"resources": {"limits": {"memory": "128Mi"}}})");
        create("deaf", R"({"livenessProbe": {"httpGet": {"port": 80}}})");
        story_.run(sim::seconds(20));
        misbehave("hungry", cluster::Misbehave::How::OutOfMemory);
        comesTo("hungry", "OOMKilled: it needs more memory than 128Mi");
        misbehave("deaf", cluster::Misbehave::How::Silent);
        QVERIFY(story_.runUntil(
            [&] { return troubleOf("deaf").endsWith(": its liveness probe fails"); },
            sim::seconds(90)));
        misbehave("calm", cluster::Misbehave::How::Silent);
        comesTo("calm", "Running 1/2: its readiness probe fails (container app)");
    }

    // An imported pod may have any status that a real kubelet writes.
    void anEndedPodShowsTheCauseInItsStatus() {
        const auto plain = [](const char* reason, const std::string& message,
                              const char* disruption = nullptr) {
            api::Pod pod;
            pod.status.reason = reason;
            pod.status.message = message;
            if (disruption) {
                api::Condition condition;
                condition.type = "DisruptionTarget";
                condition.status = api::ConditionStatus::True;
                condition.reason = disruption;
                pod.status.conditions.write().push_back(condition);
            }
            cluster::PodPicture known;
            known.look = cluster::PodLook::Failed;
            return cluster::ownTroubleOf({store::Root{}}, pod, known, {}).trouble.plain.text();
        };
        const std::string low = "The node was low on resource: ";
        QCOMPARE(plain("Evicted", low + "memory. "), "its node ran out of memory");
        QCOMPARE(plain("Evicted", low + "ephemeral-storage. Container memory was using 2Gi"),
                 "its node ran out of disk space");
        QCOMPARE(plain("Evicted", low + "inodes. "), "its node ran out of inodes");
        QCOMPARE(plain("Evicted", low + "pids. "), "its node ran out of process IDs");
        QCOMPARE(plain("Evicted", "Usage of EmptyDir volume \"v\" exceeds the limit \"1Mi\". "),
                 "its emptyDir grew too large");
        for (const char* own : {"Pod ephemeral local storage usage exceeds the total limit",
                                "Container app exceeded its local ephemeral storage limit"})
            QCOMPARE(plain("Evicted", own), "it used more disk space than its limit");
        QCOMPARE(plain("Evicted", "Pod was rejected: The node had condition: [DiskPressure]. "),
                 "its node had DiskPressure");
        QCOMPARE(plain("Evicted", ""), "it was evicted");
        QCOMPARE(plain("Terminated", "Pod was terminated in response to imminent node shutdown."),
                 "its node was shut down");
        QCOMPARE(plain("Preempting", ""), "it made room for a more important pod");
        QCOMPARE(plain("", "", "PreemptionByScheduler"), "it made room for a more important pod");
        QCOMPARE(plain("UnexpectedAdmissionError", "no memory"), "it has failed");
    }

    void aContainerGetsNoCauseThatItsStatusLacks() {
        using Type = api::ContainerState::Type;
        const auto plain = [](Type type, const char* reason, const char* message = "") {
            api::ContainerStatus status;
            status.state.type = type;
            status.state.reason = reason;
            status.state.message = message;
            return cluster::plainFailure({store::Root{}}, api::Pod(), {}, status).plain.text();
        };
        QCOMPARE(plain(Type::Terminated, "OOMKilled"), "it ran out of memory");
        QCOMPARE(plain(Type::Terminated, "ContainerStatusUnknown"),
                 "its container ended for an unknown reason");
        QCOMPARE(plain(Type::Waiting, "CrashLoopBackOff"), "it keeps crashing");
        QCOMPARE(plain(Type::Waiting, "CreateContainerConfigError", "image \"a\" not found"),
                 "it cannot start");
    }

    void theSchedulersReasonsAreSaidTogether() {
        const auto plain = [](const std::string& reasons) {
            cluster::PodPicture pod;
            pod.cpuMilli = 500;
            return QString::fromStdString(
                cluster::plainRefusal(
                    "0/7 nodes are available: " + reasons +
                        "3 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: "
                        "}. "
                        "preemption: 0/7 nodes are available: 4 No preemption victims found.",
                    pod)
                    .plain.text());
        };
        QCOMPARE(plain(""), "there is no worker");
        QCOMPARE(plain("4 Insufficient cpu, "), "no worker has 500m of CPU free");
        QCOMPARE(plain("4 Insufficient nvidia.com/gpu, "),
                 "no worker has enough nvidia.com/gpu free");
        QCOMPARE(plain("4 node(s) had untolerated taint {gpu: }, "),
                 "it tolerates no node's taint");
        QCOMPARE(plain("1 node(s) were unschedulable, 3 Insufficient cpu, "),
                 "every worker lacks CPU or is cordoned");
        QCOMPARE(plain("1 Too many pods, 3 node(s) didn't satisfy plugin(s) [NodeAffinity], "),
                 "its node is full of pods");
    }
};

MAQUETA_TEST(PodTroubleTest)
#include "pod_trouble_test.moc"
