// Workloads with many pods, or with the largest numbers that the API takes. They cost what their
// pods cost, and behave as small ones do.
#include "api/walk.h"
#include "stories/story.h"
#include "test_program.h"

using namespace maqueta;

class LargeWorkloadsStory : public QObject {
    Q_OBJECT
    using Json = base::Json;
    using Kind = api::Kind;
    using Story = tests::Story;

    static Json workload(const char* apiVersion, const char* kind, const Json& more) {
        Json json = Story::deployment("work", 1, "1m", "1Mi");
        json["apiVersion"] = apiVersion;
        json["kind"] = kind;
        json["spec"].merge_patch(more);
        return json;
    }
    static Json job(const Json& more) {
        Json json = workload("batch/v1", "Job", more);
        json["spec"].erase("replicas");
        json["spec"].erase("selector");
        json["spec"]["template"]["spec"]["restartPolicy"] = "Never";
        return json;
    }
    static Json set(Json more) {
        more["serviceName"] = "work";
        Json& claim = more["volumeClaimTemplates"][0];
        claim["metadata"]["name"] = "data";
        claim["spec"]["accessModes"][0] = "ReadWriteOnce";
        claim["spec"]["resources"]["requests"]["storage"] = "1Gi";
        return workload("apps/v1", "StatefulSet", more);
    }
    static void apply(Story& story, const Json& json) {
        story.act(cluster::ApplyObjects{.objects = {json}, .title = "work"});
    }
    static void patch(Story& story, const std::string& path, const Json& body) {
        story.act(cluster::ClientRequest{"PATCH", path, "application/merge-patch+json", "admin",
                                         "kubectl", "", std::make_shared<const Json>(body)});
    }
    static std::vector<std::string> names(const Story& story, Kind kind) {
        std::vector<std::string> all;
        api::forEachObject(story.world().storeRoot().table, kind, "default",
                           [&](const api::Object& each) { all.push_back(each.meta.name.str()); });
        return all;
    }
    // A field of an object that is kept as JSON; null when it is missing.
    static Json field(const Story& story, Kind kind, const char* name, const char* pointer) {
        const store::Root root = story.world().storeRoot();
        const store::KeyValue* entry = root.table.find(api::keyOf(kind, "default", name));
        if (!entry) return {};
        const Json& content = static_cast<const api::Object&>(*entry->value).rest->value;
        const Json::json_pointer at(pointer);
        return content.contains(at) ? content[at] : Json();
    }
    static bool comesTo(Story& story, Kind kind, const char* pointer, const Json& value) {
        return story.runUntil([&] { return field(story, kind, "work", pointer) == value; },
                              sim::minutes(10));
    }

private Q_SLOTS:
    void aJobOfTwoBillionIndexesEndsByItsPolicy() {
        Story story;
        story.boot();
        const Json rules =
            Json::array({{{"succeededIndexes", "0-2147483646"}},
                         {{"succeededIndexes", "2-2147483646"}, {"succeededCount", 3}}});
        apply(story, job({{"completions", INT32_MAX},
                          {"completionMode", "Indexed"},
                          {"activeDeadlineSeconds", INT64_MAX},
                          {"successPolicy", {{"rules", rules}}}}));
        QVERIFY(comesTo(story, Kind::Job, "/status/conditions/1/type", "Complete"));
        QVERIFY(field(story, Kind::Job, "work", "/status/completedIndexes") == "0-4");
        QVERIFY(field(story, Kind::Job, "work", "/status/conditions/1/message") ==
                "Matched rules at index 1");
    }

    // The Job reads only the newest of the pods that it has counted, and that one ends the
    // back-off.
    void aSuccessEndsTheBackOffOfAJob() {
        Story story;
        story.boot();
        apply(story, job({{"completions", 6}}));
        QVERIFY(comesTo(story, Kind::Job, "/status/succeeded", 2));
        std::string running;
        const auto findRunning = [&] {
            for (const cluster::PodPicture& pod : story.picture().pods)
                if (pod.phase == "Running") running = pod.name;
            return !running.empty();
        };
        QVERIFY(story.runUntil(findRunning, sim::minutes(1)));
        story.act(cluster::DeleteObject{"Pod", "default", running, {}});
        QVERIFY(comesTo(story, Kind::Job, "/status/succeeded", 6));
        QVERIFY(field(story, Kind::Job, "work", "/status/failed") == 1);
        story.run(sim::minutes(1));
        QCOMPARE(names(story, Kind::Pod).size(), std::size_t{6});
    }

    void aJobWithMorePodsThanRoomLosesNone() {
        Story story(cluster::makeTopology(1, 1));
        story.boot();
        Json json = job({{"completions", 200}, {"parallelism", 200}, {"backoffLimit", 0}});
        json["spec"]["template"]["spec"]["containers"][0]["resources"]["requests"]["cpu"] = "100m";
        apply(story, json);
        QVERIFY(comesTo(story, Kind::Job, "/status/succeeded", 200));
        QVERIFY(story.beatAt(cluster::BeatKind::PodUnschedulable) > 0);
        QVERIFY(story.beatAt(cluster::BeatKind::PodRejected) < 0);
    }

    void aSetOfAMillionStartsWithItsFirstPods_data() {
        QTest::addColumn<QString>("policy");
        QTest::newRow("in order") << "OrderedReady";
        QTest::newRow("in parallel") << "Parallel";
    }
    void aSetOfAMillionStartsWithItsFirstPods() {
        QFETCH(QString, policy);
        Story story;
        story.boot();
        apply(story, set({{"replicas", 1'000'000},
                          {"podManagementPolicy", policy.toStdString()},
                          {"minReadySeconds", 1},
                          {"ordinals", {{"start", INT32_MAX}}}}));
        story.run(sim::seconds(40));
        const std::vector<std::string> pods = names(story, Kind::Pod);
        QVERIFY(pods.size() >= 3);
        for (std::size_t i = 0; i < pods.size(); ++i)
            QCOMPARE(pods[i], "work-" + std::to_string(std::size_t{INT32_MAX} + i));
    }

    void aParallelSetTakesItsClaimsAlongWhenItShrinks() {
        Story story;
        story.boot();
        Json json = set({{"replicas", 12},
                         {"podManagementPolicy", "Parallel"},
                         {"persistentVolumeClaimRetentionPolicy", {{"whenScaled", "Delete"}}}});
        apply(story, json);
        QVERIFY(comesTo(story, Kind::StatefulSet, "/status/readyReplicas", 12));
        QCOMPARE(names(story, Kind::PersistentVolumeClaim).size(), std::size_t{12});
        json["spec"]["replicas"] = 2;
        apply(story, json);
        story.run(sim::minutes(2));
        QCOMPARE(names(story, Kind::Pod), (std::vector<std::string>{"work-0", "work-1"}));
        QCOMPARE(names(story, Kind::PersistentVolumeClaim),
                 (std::vector<std::string>{"data-work-0", "data-work-1"}));
    }

    // Bound claims are not looked at again and again, but a change of their volume reaches them.
    void aBoundClaimNoticesThatItsVolumeWasGivenAway() {
        Story story;
        story.boot();
        apply(story, set({{"replicas", 2}}));
        QVERIFY(comesTo(story, Kind::StatefulSet, "/status/readyReplicas", 2));
        story.run(sim::minutes(1));
        const auto ofClaim = [&](const char* pointer) {
            return field(story, Kind::PersistentVolumeClaim, "data-work-0", pointer);
        };
        patch(story, "/api/v1/persistentvolumes/" + ofClaim("/spec/volumeName").get<std::string>(),
              {{"spec", {{"claimRef", {{"name", "another"}, {"uid", nullptr}}}}}});
        story.run(sim::seconds(16));
        QVERIFY(ofClaim("/status/phase") == "Lost");
    }

    void aDeploymentWithTheLargestNumbersRollsOut() {
        Story story;
        story.boot();
        Json json = Story::deployment("work", 3, "1m", "1Mi");
        json["spec"]["strategy"]["rollingUpdate"] = {{"maxSurge", INT32_MAX},
                                                     {"maxUnavailable", 0}};
        json["spec"]["revisionHistoryLimit"] = INT32_MAX;
        Json& pod = json["spec"]["template"]["spec"];
        pod["terminationGracePeriodSeconds"] = INT64_MAX;
        pod["containers"][0]["livenessProbe"] = {{"tcpSocket", {{"port", 80}}},
                                                 {"periodSeconds", INT32_MAX},
                                                 {"failureThreshold", INT32_MAX}};
        apply(story, json);
        QVERIFY(story.runUntilAvailable("work", 3));
        pod["containers"][0]["image"] = "work:v2";
        apply(story, json);
        story.run(sim::minutes(2));
        const cluster::Picture picture = story.picture();
        QCOMPARE(picture.pods.size(), std::size_t{3});
        for (const cluster::PodPicture& each : picture.pods)
            QVERIFY(each.image == "work:v2" && each.look == cluster::PodLook::Ready &&
                    each.restarts == 0);
    }

    void aCronJobWithAnEndlessDeadlineFires() {
        Story story;
        story.boot();
        Json cron = job(Json::object());
        cron["kind"] = "CronJob";
        cron["spec"] = {{"schedule", "* * * * *"},
                        {"startingDeadlineSeconds", INT64_MAX},
                        {"successfulJobsHistoryLimit", INT32_MAX},
                        {"jobTemplate", {{"spec", cron["spec"]}}}};
        apply(story, cron);
        story.run(sim::minutes(3));
        QCOMPARE(names(story, Kind::Job).size(), std::size_t{3});
    }
};

MAQUETA_TEST(LargeWorkloadsStory)
#include "large_workloads_test.moc"
