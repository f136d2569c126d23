// How much longer `maqueta run` takes for ten times the work. Each run is a process of its own, so
// that it has its own processor time and memory, as it has for somebody who types the command.
#include "app/bench/bench.h"
#include "app/bench/own_run.h"
#include "app/platform/folders.h"
#include "app/platform/process.h"
#include "app/storage/document_file.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <fstream>

namespace maqueta::app {
namespace {

using base::Json;

constexpr const char* runFailed = "a run failed, or did not do all of its work";
constexpr double growthAim = 12;
constexpr std::size_t growthRuns = 3;
constexpr std::int64_t revisionsAtRest = 1100; // a few less than an empty cluster has after 600 s

// One run, and how its summary shows that the work was done.
struct Work {
    std::vector<Json> objects = {};
    std::vector<Json> acts = {};
    int seconds = 600;
    bool saved = false;
    std::string shownAt;                 // a JSON pointer into the summary
    std::int64_t least = 0;              // the number there is at least this
    std::vector<std::string> words = {}; // more arguments
};

Json objectWithSpec(const char* apiVersion, const char* kind, const std::string& name, Json spec) {
    return {{"apiVersion", apiVersion},
            {"kind", kind},
            {"metadata", {{"name", name}}},
            {"spec", std::move(spec)}};
}

Json webPods(const char* restartPolicy) {
    const Json container = {
        {"name", "web"}, {"image", "web:v1"}, {"ports", Json::array({{{"containerPort", 80}}})}};
    return {{"metadata", {{"labels", {{"app", "web"}}}}},
            {"spec", {{"restartPolicy", restartPolicy}, {"containers", Json::array({container})}}}};
}

Json webReplicas(int replicas) {
    return {{"replicas", replicas},
            {"selector", {{"matchLabels", {{"app", "web"}}}}},
            {"template", webPods("Always")}};
}

Json numberedConfigMap(int number) {
    return {{"apiVersion", "v1"},
            {"kind", "ConfigMap"},
            {"metadata", {{"name", "settings-" + std::to_string(number)}}},
            {"data", {{"colour", "blue"}}}};
}

// Three pods behind so many Services, and 20 visitors a second from the first minute on.
Work visitorsWork(int services, int seconds) {
    Work work{.objects = {objectWithSpec("apps/v1", "Deployment", "web", webReplicas(3))},
              .acts = {{{"at", "60s"},
                        {"act", "visitors"},
                        {"to", "service/default/web-0"},
                        {"perSecond", 20}}},
              .seconds = seconds,
              .shownAt = "/visitors/0/answered",
              .least = std::int64_t{18} * (seconds - 60)};
    const Json spec = {{"selector", {{"app", "web"}}}, {"ports", Json::array({{{"port", 80}}})}};
    for (int i = 0; i < services; ++i)
        work.objects.push_back(objectWithSpec("v1", "Service", "web-" + std::to_string(i), spec));
    return work;
}

// Each of these gives the small case for 1, and the large one for 10.

Work emptyWork(int times) {
    return {
        .seconds = 8640 * times, .shownAt = "/etcd/revision", .least = std::int64_t{8640} * times};
}

Work cronWork(int times) {
    const Json job = {{"spec", {{"template", webPods("Never")}}}};
    return {.objects = {objectWithSpec("batch/v1", "CronJob", "web",
                                       {{"schedule", "* * * * *"}, {"jobTemplate", job}})},
            .seconds = 8640 * times,
            .shownAt = "/pods/Succeeded",
            .least = 3};
}

Work setWork(int times) {
    const int pods = 40 * times;
    Json spec = webReplicas(pods);
    spec["serviceName"] = "web";
    spec["volumeClaimTemplates"] = Json::parse(R"([{"metadata": {"name": "data"}, "spec": {
        "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}])");
    return {.objects = {objectWithSpec("apps/v1", "StatefulSet", "web", spec)},
            .seconds = 4000,
            .shownAt = "/workloads/0/ready",
            .least = pods};
}

Work parallelSetWork(int times) {
    Json spec = webReplicas(100 * times);
    spec["serviceName"] = "web";
    spec["podManagementPolicy"] = "Parallel";
    // The four workers have room for 436 pods. The others wait.
    return {.objects = {objectWithSpec("apps/v1", "StatefulSet", "web", spec)},
            .shownAt = "/workloads/0/ready",
            .least = std::min(100 * times, 400)};
}

Work jobWork(int times) {
    const int pods = 300 * times;
    const Json spec = {{"completions", pods}, {"parallelism", 50}, {"template", webPods("Never")}};
    return {.objects = {objectWithSpec("batch/v1", "Job", "web", spec)},
            .seconds = 2760,
            .shownAt = "/workloads/0/succeeded",
            .least = pods};
}

Work servicesWork(int times) {
    return visitorsWork(200 * times, 600);
}

Work hoursOfVisitorsWork(int times) {
    return visitorsWork(1, 3600 * times);
}

Work writesWork(int times) {
    const int writes = 200 * times;
    Work work{.saved = true, .shownAt = "/etcd/revision", .least = revisionsAtRest + writes};
    for (int i = 0; i < writes; ++i)
        work.acts.push_back({{"at", std::to_string(30'000 + 100 * i) + "ms"},
                             {"act", "client-request"},
                             {"method", "POST"},
                             {"path", "/api/v1/namespaces/default/configmaps?fieldManager=kubectl"},
                             {"body", numberedConfigMap(i)}});
    return work;
}

Work configMapsWork(int times) {
    Work work{.shownAt = "/etcd/revision", .least = revisionsAtRest + std::int64_t{1000} * times};
    for (int i = 0; i < 1000 * times; ++i) work.objects.push_back(numberedConfigMap(i));
    return work;
}

Work workloadsWork(int times) {
    Work work{.shownAt = "/pods/Running", .least = std::int64_t{40} * times};
    for (int i = 0; i < 40 * times; ++i) {
        const std::string name = "part-" + std::to_string(i);
        const Json labels{{"app", name}};
        Json spec = webReplicas(1);
        spec["selector"]["matchLabels"] = spec["template"]["metadata"]["labels"] = labels;

        work.objects.push_back(objectWithSpec("apps/v1", "Deployment", name, std::move(spec)));
        work.objects.push_back(
            objectWithSpec("v1", "Service", name,
                           {{"selector", labels}, {"ports", Json::array({{{"port", 80}}})}}));
    }
    return work;
}

Work policiesWork(int times) {
    Work work = visitorsWork(1, 600);
    Json spec = {{"podSelector", {{"matchLabels", {{"app", "web"}}}}}};
    // Only the last policy lets the visitors in, so each visit is judged by all of them.
    for (int i = 0; i < 100 * times; ++i) {
        spec["ingress"][0]["ports"][0]["port"] = i + 1 < 100 * times ? 1000 + i : 80;
        work.objects.push_back(objectWithSpec("networking.k8s.io/v1", "NetworkPolicy",
                                              "rule-" + std::to_string(10'000 + i), spec));
    }
    return work;
}

struct Cost {
    double seconds = 0;
    double mebibytes = 0;
};

// The run with the median time; nullopt when one fails, or does not do the work.
std::optional<Cost> costOf(const Work& work, const platform::TemporaryFolder& folder,
                           std::size_t runs = growthRuns) {
    std::vector<std::string> words{"run", "--format", "json", "--for",
                                   std::to_string(work.seconds) + "s"};
    const auto give = [&](const char* option, const std::string& path, const char* between,
                          const std::vector<Json>& values) {
        if (values.empty()) return;
        std::ofstream file(path, std::ios::binary);
        for (const Json& value : values) file << between << value.dump() << '\n';
        words.insert(words.end(), {option, path});
    };
    give("--apply", folder.filePath("objects.yaml"), "---\n", work.objects);
    give("--script", folder.filePath("acts.jsonl"), "", work.acts);
    if (work.saved) words.insert(words.end(), {"--out", folder.filePath("run.maqueta")});
    words.insert(words.end(), work.words.begin(), work.words.end());
    std::vector<Cost> costs(runs);
    for (Cost& cost : costs) {
        const auto run = runOwnProgram(words);
        if (!run) return {};
        const Json summary = Json::parse(run->out, nullptr, false);
        const Json::json_pointer shown(work.shownAt);
        if (!summary.contains(shown) || summary[shown] < work.least) return {};
        cost = {run->seconds, run->peakMiB};
    }
    std::ranges::sort(costs, {}, &Cost::seconds);
    return costs[runs / 2];
}

template <Work (*workOf)(int times)>
std::optional<Figure> growth(Lab& lab) {
    const platform::TemporaryFolder folder;
    if (!folder.isValid()) {
        lab.error = "no temporary folder can be made";
        return {};
    }
    const std::optional<Cost> small = costOf(workOf(1), folder);
    const std::optional<Cost> large = small ? costOf(workOf(10), folder) : std::nullopt;
    if (!large) {
        lab.error = runFailed;
        return {};
    }
    return Figure{large->seconds / small->seconds,
                  "x",
                  {{"aim", growthAim},
                   {"small_seconds", small->seconds},
                   {"large_seconds", large->seconds},
                   {"large_mib", large->mebibytes}}};
}

constexpr auto growthRows = std::to_array<Bench>({
    {"grow_empty", growth<emptyWork>},
    {"grow_cron", growth<cronWork>},
    {"grow_set", growth<setWork>},
    {"grow_parallel_set", growth<parallelSetWork>},
    {"grow_job", growth<jobWork>},
    {"grow_services", growth<servicesWork>},
    {"grow_visitors", growth<hoursOfVisitorsWork>},
    {"grow_writes", growth<writesWork>},
    {"grow_config_maps", growth<configMapsWork>},
    {"grow_policies", growth<policiesWork>},
    {"grow_workloads", growth<workloadsWork>},
});

} // namespace

std::span<const Bench> growthBenches() {
    return growthRows;
}

std::optional<Figure> rssDay(Lab& lab) {
    const platform::TemporaryFolder folder;
    Work work = hoursOfVisitorsWork(24);
    Json cron = cronWork(1).objects.front();
    cron["spec"]["jobTemplate"]["spec"]["template"].erase("metadata"); // no visitors for its pods
    const Json loops = Json::parse(R"({"replicas": 20, "selector": {"matchLabels": {"app": "loop"}},
        "template": {"metadata": {"labels": {"app": "loop"}}, "spec": {"containers": [{
            "name": "loop", "image": "busybox:1.36",
            "command": ["sh", "-c", "while true; do date; sleep 1; done"]}]}}})");
    work.objects.insert(work.objects.end(),
                        {cron, objectWithSpec("apps/v1", "Deployment", "loop", loops)});
    work.words = {folder.filePath("class.maqueta")};
    work.saved = true;
    document::Document document;
    document.topology = cluster::makeTopology(3, 20);
    if (folder.isValid() && saveDocument(document, work.words.front()))
        if (const auto cost = costOf(work, folder, 1))
            return Figure{cost->mebibytes, "MiB", {{"aim", 256}, {"seconds", cost->seconds}}};
    lab.error = runFailed;
    return {};
}

std::optional<Figure> open8h(Lab& lab) {
    const platform::TemporaryFolder folder;
    const Work run{.seconds = 8 * 3600,
                   .saved = true,
                   .shownAt = "/pods/Running",
                   .least = 17,
                   .words = {"--apply", "example:shop"}};
    const Work open{.seconds = 1,
                    .shownAt = run.shownAt,
                    .least = run.least,
                    .words = {folder.filePath("run.maqueta"), "--from", "saved"}};
    if (const auto ran = folder.isValid() ? costOf(run, folder, 1) : std::nullopt)
        if (const auto cost = costOf(open, folder))
            return Figure{
                cost->seconds, "s", {{"mib", cost->mebibytes}, {"run_seconds", ran->seconds}}};
    lab.error = runFailed;
    return {};
}

} // namespace maqueta::app
