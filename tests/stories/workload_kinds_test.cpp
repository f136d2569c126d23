// What people deploy besides Deployments, in a running cluster: databases, agents, jobs, schedules,
// autoscalers, and programs that misbehave.
#include "stories/story.h"
#include "test_program.h"

#include <algorithm>
#include <set>

using namespace maqueta;
using base::Json;
using tests::Story;

namespace {

Json templateOf(const std::string& app, Json spec) {
    return {{"metadata", {{"labels", {{"app", app}}}}}, {"spec", std::move(spec)}};
}

Json containers(const std::string& image, const std::string& cpu = "100m") {
    return Json::array(
        {{{"name", "c"}, {"image", image}, {"resources", {{"requests", {{"cpu", cpu}}}}}}});
}

Json object(const std::string& apiVersion, const std::string& kind, const std::string& name,
            Json spec) {
    return {{"apiVersion", apiVersion},
            {"kind", kind},
            {"metadata", {{"name", name}}},
            {"spec", std::move(spec)}};
}

Json statefulSet(int replicas) {
    return object("apps/v1", "StatefulSet", "db",
                  {{"replicas", replicas},
                   {"serviceName", "db"},
                   {"selector", {{"matchLabels", {{"app", "db"}}}}},
                   {"template", templateOf("db", {{"containers", containers("db:v1")}})},
                   {"volumeClaimTemplates",
                    Json::array({{{"metadata", {{"name", "data"}}},
                                  {"spec",
                                   {{"accessModes", {"ReadWriteOnce"}},
                                    {"resources", {{"requests", {{"storage", "1Gi"}}}}}}}}})}});
}

Json daemonSet() {
    return object("apps/v1", "DaemonSet", "logs",
                  {{"selector", {{"matchLabels", {{"app", "logs"}}}}},
                   {"template", templateOf("logs", {{"containers", containers("logs:v1")}})}});
}

Json jobSpec() {
    return {{"template", templateOf("work", {{"restartPolicy", "Never"},
                                             {"containers", containers("work:v1")}})}};
}

void applyAll(Story& story, std::vector<Json> objects) {
    story.act(cluster::ApplyObjects{.objects = std::move(objects), .title = "objects"});
}

cluster::WorkloadPicture find(const Story& story, const std::string& kind) {
    for (const cluster::WorkloadPicture& each : story.picture().workloads)
        if (each.kindName() == kind) return each;
    return {};
}

bool runUntilReady(Story& story, const std::string& kind, int pods) {
    return story.runUntil([&] { return find(story, kind).ready == pods; }, sim::minutes(5));
}

std::string placeOf(const Story& story, const std::string& pod) {
    const auto picture = story.picture();
    const cluster::PodPicture* found = picture.pod("default", pod);
    return !found || found->machine < 0
               ? std::string()
               : picture.machines[static_cast<std::size_t>(found->machine)].spec.name;
}

std::string uidOf(const Story& story, const std::string& pod) {
    const auto picture = story.picture();
    const cluster::PodPicture* found = picture.pod("default", pod);
    return found ? found->uid : std::string();
}

std::size_t ready(const Story& story, const std::string& workload) {
    const auto picture = story.picture();
    return static_cast<std::size_t>(
        std::count_if(picture.pods.begin(), picture.pods.end(), [&](const auto& pod) {
            return pod.workload == workload && pod.look == cluster::PodLook::Ready;
        }));
}

} // namespace

class WorkloadKindsStory : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aUsersWorkloadIsShownThoughItsNameIsLikeTheSystems() {
        Story story;
        story.boot();
        base::Json backup = Story::deployment("etcd-backup", 1, "50m", "32Mi");
        backup["metadata"]["namespace"] = "kube-system";
        story.act(cluster::ApplyObjects{.objects = {backup}, .title = "backup"});
        QVERIFY(story.runUntilAvailable("etcd-backup", 1));
        const cluster::Picture picture = story.picture();
        QCOMPARE(picture.workloads.size(), 1U);
        QCOMPARE(picture.pods.size(), 1U);
        for (const cluster::Beat& beat : story.beats())
            QVERIFY2(!beat.object.starts_with("Pod ") ||
                         beat.object.ends_with(picture.pods[0].name),
                     beat.object.c_str());
        QVERIFY(std::ranges::count(story.beats(), cluster::BeatKind::ContainerStarted,
                                   &cluster::Beat::kind) == 1);
    }

    void aDatabaseStartsInOrderAndKeepsItsPlaces() {
        Story story;
        story.boot();
        applyAll(story, {statefulSet(3)});
        QVERIFY(runUntilReady(story, "StatefulSet", 3));
        double before = 0;
        for (int i = 0; i < 3; ++i) {
            const std::string pod = "Pod default/db-" + std::to_string(i);
            QVERIFY(story.beatAt(cluster::BeatKind::PodCreated, pod) > before);
            before = story.beatAt(cluster::BeatKind::PodReady, pod);
        }
        // The new pod has the name, and goes where its disk is.
        const std::string node = placeOf(story, "db-1");
        const std::string uid = uidOf(story, "db-1");
        story.act(cluster::DeleteObject{"Pod", "default", "db-1", {}});
        QVERIFY(story.runUntil(
            [&] { return !uidOf(story, "db-1").empty() && uidOf(story, "db-1") != uid; },
            sim::minutes(2)));
        QVERIFY(runUntilReady(story, "StatefulSet", 3));
        QCOMPARE(placeOf(story, "db-1"), node);
    }

    // Nobody may start a second db-1 while the first may still run.
    void onADeadNodeItWaitsUntilSomebodySaysSo() {
        Story story;
        story.boot();
        Json set = statefulSet(3);
        set["spec"].erase("volumeClaimTemplates"); // its disk does not hold it there
        applyAll(story, {set});
        QVERIFY(runUntilReady(story, "StatefulSet", 3));
        const std::string node = placeOf(story, "db-1"), uid = uidOf(story, "db-1");
        story.act(cluster::PowerOff{node});
        story.run(sim::minutes(15));
        QCOMPARE(uidOf(story, "db-1"), uid);
        // Between the old pod's end and the new one's start there is none.
        const auto looks = [&](cluster::PodLook look) {
            const auto picture = story.picture();
            const cluster::PodPicture* pod = picture.pod("default", "db-1");
            return pod != nullptr && pod->look == look;
        };
        QVERIFY(looks(cluster::PodLook::Terminating));
        applyAll(story,
                 {object("v1", "Node", node,
                         {{"taints", Json::array({{{"key", "node.kubernetes.io/out-of-service"},
                                                   {"value", "nodeshutdown"},
                                                   {"effect", "NoExecute"}}})}})});
        QVERIFY(story.runUntil(
            [&] { return uidOf(story, "db-1") != uid && looks(cluster::PodLook::Ready); },
            sim::minutes(2)));
        QVERIFY(placeOf(story, "db-1") != node);
    }

    void anAgentIsOnEveryWorkerAndOnNewOnes() {
        Story story;
        story.boot();
        applyAll(story, {daemonSet()});
        QVERIFY(runUntilReady(story, "DaemonSet", 4));
        cluster::MachineSpec added;
        added.name = "worker-5";
        story.act(cluster::AddMachine{added});
        QVERIFY(runUntilReady(story, "DaemonSet", 5));
        std::set<std::string> nodes;
        const auto picture = story.picture();
        for (const cluster::PodPicture& pod : picture.pods) nodes.insert(placeOf(story, pod.name));
        QCOMPARE(nodes.size(), std::size_t{5});
    }

    void aJobEndsAndTriesAgainWhenItFails() {
        Story story;
        story.boot();
        applyAll(story, {object("batch/v1", "Job", "work", jobSpec())});
        const auto runs = [&] {
            const auto picture = story.picture();
            return std::any_of(picture.pods.begin(), picture.pods.end(),
                               [](const auto& pod) { return pod.running; });
        };
        QVERIFY(story.runUntil(runs, sim::minutes(1)));
        story.act(cluster::Misbehave{.ns = "default",
                                     .pod = {},
                                     .workload = "work",
                                     .container = {},
                                     .how = cluster::Misbehave::How::Crash});
        QVERIFY(story.runUntil([&] { return find(story, "Job").ended; }, sim::minutes(5)));
        const cluster::WorkloadPicture job = find(story, "Job");
        QCOMPARE(job.succeeded, 1);
        QCOMPARE(job.failed, 1);
        QVERIFY(story.beatAt(cluster::BeatKind::JobEnded, "Job default/work") > 0);
    }

    void aScheduleStartsAJobEachMinute() {
        Story story;
        story.boot();
        applyAll(story,
                 {object("batch/v1", "CronJob", "backup",
                         {{"schedule", "* * * * *"}, {"jobTemplate", {{"spec", jobSpec()}}}})});
        story.run(sim::seconds(5));
        const auto first = find(story, "CronJob").next;
        QVERIFY(first && first->ns % sim::minutes(1).ns == 0);
        story.run(sim::minutes(3));
        QVERIFY(find(story, "CronJob").last >= first);
        // Its Jobs and their pods belong to it.
        const auto picture = story.picture();
        QVERIFY(picture.pods.size() >= 2);
        for (const cluster::PodPicture& pod : picture.pods) {
            QCOMPARE(pod.workload, std::string("backup"));
            QCOMPARE(pod.workloadKind, std::string("CronJob"));
        }
        QVERIFY(find(story, "Job").name.empty());
    }

    void anAutoscalerFollowsTheLoad() {
        Story story;
        story.boot();
        story.deploy("web", 2, "500m");
        applyAll(story,
                 {object("autoscaling/v2", "HorizontalPodAutoscaler", "web",
                         {{"scaleTargetRef",
                           {{"apiVersion", "apps/v1"}, {"kind", "Deployment"}, {"name", "web"}}},
                          {"minReplicas", 2},
                          {"maxReplicas", 6},
                          {"metrics", Json::array({{{"type", "Resource"},
                                                    {"resource",
                                                     {{"name", "cpu"},
                                                      {"target",
                                                       {{"type", "Utilization"},
                                                        {"averageUtilization", 60}}}}}}})}})});
        QVERIFY(story.runUntilAvailable("web", 2));
        story.run(sim::minutes(1));
        const auto load = [&](std::int64_t milli) {
            story.act(cluster::SetUsage{.ns = "default",
                                        .pod = {},
                                        .container = {},
                                        .cpuMilli = milli,
                                        .memoryBytes = 0,
                                        .workload = "web"});
        };
        load(1200); // 120 % of what two pods ask for: four would be at 60 %
        QVERIFY(story.runUntilAvailable("web", 4, sim::minutes(2)));
        story.run(sim::minutes(2));
        QCOMPARE(story.available("web"), 4);
        const auto picture = story.picture();
        const cluster::AutoscalerPicture* scaler =
            picture.autoscalerOf("Deployment", "default", "web");
        QVERIFY(scaler);
        QCOMPARE(scaler->use, std::string("60 %"));
        load(100);
        const double from = story.seconds();
        QVERIFY(story.runUntilAvailable("web", 2, sim::minutes(7)));
        QVERIFY(story.seconds() - from > 290); // it waits five minutes before it takes pods away
    }

    // A program that does not answer is no longer Ready; one with a liveness probe is started anew.
    void aSilentProgramIsNoticedByItsProbes() {
        Story story;
        story.boot();
        Json probe = {{"httpGet", {{"path", "/"}, {"port", 80}}}, {"periodSeconds", 5}};
        Json web = Story::deployment("web", 2, "100m", "64Mi");
        Json& container = web["/spec/template/spec/containers/0"_json_pointer];
        container["readinessProbe"] = probe;
        Json api = web;
        api["metadata"]["name"] = "api";
        api["/spec/template/spec/containers/0/livenessProbe"_json_pointer] = probe;
        for (const char* place :
             {"/spec/selector/matchLabels/app", "/spec/template/metadata/labels/app"})
            api[Json::json_pointer(place)] = "api";
        applyAll(story, {web, api});
        QVERIFY(story.runUntilAvailable("web", 2) && story.runUntilAvailable("api", 2));
        for (const char* workload : {"web", "api"})
            story.act(cluster::Misbehave{.ns = "default",
                                         .pod = {},
                                         .workload = workload,
                                         .container = {},
                                         .how = cluster::Misbehave::How::Silent});
        story.run(sim::seconds(40));
        QCOMPARE(ready(story, "web"), std::size_t{0});
        QVERIFY(story.runUntilAvailable("api", 2, sim::minutes(2)));
        QCOMPARE(ready(story, "web"), std::size_t{0}); // nothing starts it again
        story.act(cluster::Misbehave{.ns = "default",
                                     .pod = {},
                                     .workload = "web",
                                     .container = {},
                                     .how = cluster::Misbehave::How::Well});
        QVERIFY(story.runUntilAvailable("web", 2, sim::minutes(1)));
    }

    void aPodWaitsForItsSettings() {
        Story story;
        story.boot();
        Json web = Story::deployment("web", 1, "100m", "64Mi");
        web["/spec/template/spec/containers/0/envFrom"_json_pointer] =
            Json::array({{{"configMapRef", {{"name", "settings"}}}}});
        applyAll(story, {web});
        story.run(sim::seconds(30));
        const auto picture = story.picture();
        QCOMPARE(picture.pods.size(), std::size_t{1});
        QCOMPARE(picture.pods[0].reason, std::string("CreateContainerConfigError"));
        applyAll(story, {{{"apiVersion", "v1"},
                          {"kind", "ConfigMap"},
                          {"metadata", {{"name", "settings"}}},
                          {"data", {{"COLOUR", "blue"}}}}});
        QVERIFY(story.runUntilAvailable("web", 1, sim::minutes(5)));
    }

    // A slow answer is a failure only for a probe that does not wait for it.
    void aSlowProgramFailsImpatientProbes() {
        Story story;
        story.boot();
        const auto pod = [](const std::string& name, int timeout) {
            Json json = object("v1", "Pod", name, {{"containers", containers("work:v1")}});
            json["spec"]["containers"][0]["readinessProbe"] = {
                {"httpGet", {{"port", 80}}}, {"timeoutSeconds", timeout}, {"periodSeconds", 2}};
            return json;
        };
        applyAll(story, {pod("hasty", 1), pod("patient", 10)});
        const auto isReady = [&](const char* name) {
            const auto picture = story.picture();
            const cluster::PodPicture* found = picture.pod("default", name);
            return found && found->look == cluster::PodLook::Ready;
        };
        QVERIFY(story.runUntil([&] { return isReady("hasty") && isReady("patient"); },
                               sim::minutes(1)));
        using How = cluster::Misbehave::How;
        for (const char* name : {"hasty", "patient"})
            story.act(cluster::Misbehave{
                .ns = "default", .pod = name, .workload = {}, .container = {}, .how = How::Slow});
        story.run(sim::seconds(30));
        QVERIFY(!isReady("hasty") && isReady("patient"));
    }

    // A volume that lives as long as its pod.
    void anEphemeralVolumeEndsWithItsPod() {
        Story story;
        story.boot();
        Json pod = object(
            "v1", "Pod", "scratch",
            {{"containers", containers("work:v1")},
             {"volumes",
              Json::array({{{"name", "space"},
                            {"ephemeral",
                             {{"volumeClaimTemplate",
                               {{"spec",
                                 {{"accessModes", {"ReadWriteOnce"}},
                                  {"resources", {{"requests", {{"storage", "1Gi"}}}}}}}}}}}}})}});
        applyAll(story, {pod});
        QVERIFY(story.runUntil([&] { return ready(story, "scratch") == 1; }, sim::minutes(2)));
        const std::string claim = "PersistentVolumeClaim default/scratch-space";
        QVERIFY(story.beatAt(cluster::BeatKind::ObjectCreated, claim) > 0);
        story.act(cluster::DeleteObject{"Pod", "default", "scratch", {}});
        QVERIFY(story.runUntil(
            [&] { return story.beatAt(cluster::BeatKind::ObjectDeleted, claim) > 0; },
            sim::minutes(3)));
    }
};

MAQUETA_TEST(WorkloadKindsStory)
#include "workload_kinds_test.moc"
