// Every pod that waits and every node that is not Ready says why, also where the API is silent.
#include "stories/story.h"
#include "test_program.h"

using namespace maqueta;
using base::Json;
using tests::Story;

namespace {

Json plainPod(const std::string& name, Json spec = Json::object()) {
    spec["containers"] = Json::array({{{"name", "c"}, {"image", "shop:v1"}}});
    return {{"apiVersion", "v1"}, {"kind", "Pod"}, {"metadata", {{"name", name}}}, {"spec", spec}};
}

Json withClaim(const std::string& claim) {
    return {{"volumes",
             Json::array({{{"name", "data"}, {"persistentVolumeClaim", {{"claimName", claim}}}}})}};
}

Json diskClass(const std::string& name, const std::string& mode) {
    return {{"apiVersion", "storage.k8s.io/v1"},
            {"kind", "StorageClass"},
            {"metadata", {{"name", name}}},
            {"provisioner", "ssd.example.org"},
            {"volumeBindingMode", mode}};
}

Json claimOf(const std::string& name, const std::string& storageClass) {
    return {{"apiVersion", "v1"},
            {"kind", "PersistentVolumeClaim"},
            {"metadata", {{"name", name}}},
            {"spec",
             {{"accessModes", {"ReadWriteOnce"}},
              {"storageClassName", storageClass},
              {"resources", {{"requests", {{"storage", "2Gi"}}}}}}}};
}

} // namespace

class ReasonsOfThePictureTest : public QObject {
    Q_OBJECT

    static std::string whyPod(const Story& story, const std::string& name) {
        const cluster::Picture now = story.picture();
        const cluster::PodPicture* pod = now.pod("default", name);
        return pod ? now.why(*pod).text() : "no such pod";
    }
    static std::string whyNode(const Story& story, const std::string& name) {
        const cluster::Picture now = story.picture();
        const cluster::MachinePicture* node = now.machine(name);
        return node ? now.why(*node).text() : "no such node";
    }
    static void apply(Story& story, std::vector<Json> objects) {
        story.act(cluster::ApplyObjects{.objects = std::move(objects), .title = "some"});
    }
    // Whatever happens, nothing is Pending or NotReady without a word.
    static void everythingHasItsReason(const Story& story) {
        const cluster::Picture now = story.picture();
        for (const cluster::PodPicture& pod : now.pods)
            if (pod.phase == "Pending") QVERIFY2(!now.why(pod).text().empty(), pod.name.c_str());
        for (const cluster::MachinePicture& m : now.machines) {
            const bool isNode =
                m.spec.role == cluster::Role::ControlPlane || m.spec.role == cluster::Role::Worker;
            QCOMPARE(now.why(m).text().empty(), m.ready || !isNode);
            QCOMPARE(m.status().rfind("Ready", 0) == 0, m.ready);
        }
    }

private Q_SLOTS:
    void theDefaultClassRefusesWhatLocalPathRefuses() {
        Story story;
        story.boot();
        Json shared = claimOf("shared", "standard"), picky = claimOf("picky", "standard");
        shared["spec"]["accessModes"] = {"ReadWriteMany"};
        picky["spec"]["selector"]["matchLabels"]["disk"] = "fast";
        Json raw = claimOf("raw", "standard");
        raw["spec"]["volumeMode"] = "Block";
        apply(story, {shared, picky, raw, claimOf("plain", "standard")});
        for (const char* name : {"shared", "picky", "raw", "plain"})
            apply(story, {plainPod(name, withClaim(name))});
        story.run(sim::seconds(60));
        const cluster::Picture now = story.picture();
        QCOMPARE(now.pod("default", "plain")->phase, "Running");
        for (const char* name : {"shared", "picky", "raw"})
            QCOMPARE(now.pod("default", name)->phase, "Pending");
        everythingHasItsReason(story);
    }

    void aPodWithoutAnySchedulerSaysSo() {
        Story story;
        story.boot();
        for (const char* machine : {"control-plane-1", "control-plane-2", "control-plane-3"})
            story.act(cluster::CrashProcess{
                .machine = machine, .process = cluster::ProcessKind::Scheduler, .staysDown = true});
        apply(story, {plainPod("lonely")});
        story.run(sim::seconds(20));
        QCOMPARE(whyPod(story, "lonely"),
                 std::string("no kube-scheduler runs, so nobody chooses a node for it"));
        story.act(cluster::StartProcess{"control-plane-2", cluster::ProcessKind::Scheduler});
        story.run(sim::seconds(1));
        // It runs, but the Lease is still the old one's.
        QCOMPARE(whyPod(story, "lonely"),
                 std::string("no kube-scheduler leads, so nobody chooses a node for it"));
        story.run(sim::seconds(60));
        QCOMPARE(whyPod(story, "lonely"), std::string());
        QCOMPARE(story.picture().podCounts().running, std::size_t(1));
    }

    void aPodThatHasFailedSaysHowItEnded() {
        Story story;
        story.boot();
        Json pod = plainPod("once");
        pod["spec"]["restartPolicy"] = "Never";
        pod["spec"]["containers"][0].update(
            {{"image", "busybox"}, {"command", {"sh", "-c", "exit 3"}}});
        apply(story, {pod});
        story.run(sim::seconds(30));
        QCOMPARE(whyPod(story, "once"), std::string("it crashed with exit code 3"));
    }

    void aPodThatWaitsForAVolumeNamesItsClaim() {
        Story story;
        story.boot();
        apply(story, {diskClass("late", "WaitForFirstConsumer"), diskClass("soon", "Immediate"),
                      claimOf("a", "late"), claimOf("b", "soon"), claimOf("c", "none"),
                      plainPod("late", withClaim("a")), plainPod("soon", withClaim("b")),
                      plainPod("bare", withClaim("c")), plainPod("lost", withClaim("d"))});
        // For ever; the scheduler tries again and again, and at times has a message of its own.
        for (int minute = 0; minute < 13; ++minute) {
            story.run(sim::minutes(1));
            for (const char* name : {"late", "soon"})
                QVERIFY2(whyPod(story, name).find("a volume that ssd.example.org would make") !=
                             std::string::npos,
                         whyPod(story, name).c_str());
            everythingHasItsReason(story);
        }
        QCOMPARE(whyPod(story, "bare"),
                 std::string("its claim c waits for a PersistentVolume of the class none, and "
                             "nothing makes one"));
        QVERIFY(whyPod(story, "lost").find("\"d\" not found") != std::string::npos);
    }

    void aPodThatNobodyCanPlaceSaysWhatTheSchedulerSaid() {
        Story story;
        story.boot();
        apply(story,
              {plainPod("picky", {{"nodeSelector", {{"disk", "gold"}}}}),
               plainPod("gated", {{"schedulingGates", Json::array({{{"name", "example.org/g"}}})}}),
               plainPod("stray", {{"schedulerName", "night-shift"}})});
        story.run(sim::seconds(10));
        QVERIFY(whyPod(story, "picky").find("didn't match Pod's node affinity/selector") !=
                std::string::npos);
        QVERIFY(whyPod(story, "gated").find("gates") != std::string::npos);
        QVERIFY(whyPod(story, "stray").find("night-shift") != std::string::npos);
        everythingHasItsReason(story);
    }

    void podsOfADeadMachineAreUnknown() {
        Story story;
        story.boot();
        story.deploy("web", 6);
        QVERIFY(story.runUntilAvailable("web", 6));
        std::size_t there = 0;
        const cluster::Picture before = story.picture();
        for (const auto& pod : before.pods)
            there += before.machines[std::size_t(pod.machine)].spec.name == "worker-1";
        QVERIFY(there > 0);
        story.act(cluster::PowerOff{"worker-1"});
        for (const int seconds : {1, 59}) { // before and after the API says NotReady
            story.run(sim::seconds(seconds));
            const cluster::Picture now = story.picture();
            std::size_t unknown = 0;
            for (const auto& pod : now.pods) unknown += now.phaseOf(pod) == "Unknown";
            QCOMPARE(unknown, there);
            QCOMPARE(now.podCounts().running, 6 - there);
            QCOMPARE(now.podCounts().unready, there);
        }
        QCOMPARE(whyNode(story, "worker-1"), std::string("it has no power"));
        for (const auto& pod : story.picture().pods)
            if (story.picture().phaseOf(pod) == "Unknown")
                QCOMPARE(whyPod(story, pod.name),
                         std::string("worker-1 is out of reach: it has no power"));
        everythingHasItsReason(story);
    }

    void aNodeSaysWhyItIsNotReady() {
        Story story;
        everythingHasItsReason(story); // nothing has happened yet
        while (!story.allReady()) {
            story.run(sim::milliseconds(200));
            everythingHasItsReason(story);
        }
        story.boot();
        std::vector<std::string> others;
        for (const auto& m : story.picture().machines)
            if (m.spec.name != "worker-1") others.push_back(m.spec.name);
        story.act(cluster::CutNetwork{.sideA = {"worker-1"}, .sideB = others});
        story.act(cluster::CrashProcess{
            .machine = "worker-2", .process = cluster::ProcessKind::Kubelet, .staysDown = true});
        story.act(cluster::Cordon{"worker-2", true});
        QCOMPARE(whyNode(story, "worker-1"), std::string());
        story.run(sim::seconds(70));
        QVERIFY(whyNode(story, "worker-1").find("its kubelet is silent") != std::string::npos);
        QCOMPARE(whyNode(story, "worker-2"), std::string("its kubelet does not run"));
        QCOMPARE(story.picture().machine("worker-2")->status(),
                 std::string("NotReady,SchedulingDisabled"));
        everythingHasItsReason(story);
    }
};

MAQUETA_TEST(ReasonsOfThePictureTest)
#include "reasons_test.moc"
