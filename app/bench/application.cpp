// Benchmarks of the layout and the export of an application diagram.
#include "app/bench/bench.h"
#include "app/bench/own_run.h"
#include "app/platform/folders.h"
#include "app/platform/process.h"
#include "application/graph_maker.h"
#include "diagram/export/outline.h"
#include "diagram/layout/layout.h"
#include "picture/picture.h"
#include "sim/rng.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <fstream>

namespace maqueta::app {
namespace {

constexpr int workloadsANamespace = 13;

std::string benchNamespaceOf(int workload) {
    return "team-" + std::to_string(workload / workloadsANamespace);
}

// A workload asks later ones, mostly of its own namespace: 1.4 of them on average.
base::Json benchAddresses(int workload, int workloads, sim::Rng& rng) {
    base::Json variables = base::Json::array();
    for (std::uint64_t calls = rng.below(5) < 2 ? 2 : 1; calls > 0; --calls) {
        const std::uint64_t reach = rng.below(10) == 0 ? 3 * workloadsANamespace : 5;
        const int asked = workload + 1 + static_cast<int>(rng.below(reach));
        if (asked < workloads)
            variables.push_back({{"name", "ADDRESS_" + std::to_string(calls)},
                                 {"value", "service-" + std::to_string(asked) + "." +
                                               benchNamespaceOf(asked) + ":80"}});
    }
    return variables;
}

template <class Measure>
std::optional<double> medianOfFive(Measure measure) {
    std::array<double, 5> seconds{};
    for (double& each : seconds) {
        const std::optional<double> taken = measure();
        if (!taken) return {};
        each = *taken;
    }
    std::ranges::sort(seconds);
    return seconds[2];
}

double medianMs(const std::function<void()>& work) {
    return 1e3 * *medianOfFive([&] {
               const double begin = platform::threadSeconds();
               work();
               return platform::threadSeconds() - begin;
           });
}

std::optional<Figure> layoutOfWorkloads(int workloads) {
    const std::vector<base::Json> manifests = seededApplication(workloads);
    diagram::LayoutOptions options;
    options.subject = cluster::Subject::Application;
    const auto graph = application::graphOf(manifests);
    return Figure{medianMs([&] { diagram::layoutOf({}, options, graph); }),
                  "ms",
                  {{"graph_ms", medianMs([&] { application::graphOf(manifests); })}}};
}

std::optional<Figure> timeOfCommand(const std::vector<std::string>& words, Lab& lab) {
    const auto seconds = medianOfFive([&]() -> std::optional<double> {
        const auto run = runOwnProgram(words);
        return run ? std::optional(run->seconds) : std::nullopt;
    });
    if (!seconds) lab.error = "maqueta " + words.front() + " has failed";
    return seconds ? std::optional(Figure{*seconds, "s"}) : std::nullopt;
}

std::string manifestsFileOf(const std::vector<base::Json>& objects,
                            const platform::TemporaryFolder& folder) {
    std::string path = folder.filePath("application.yaml");
    std::ofstream file(path, std::ios::binary);
    for (const base::Json& object : objects) file << "---\n" << object.dump() << '\n';
    return path;
}

std::optional<Figure> exportOf(const std::vector<base::Json>& objects,
                               const std::vector<std::string>& options, Lab& lab,
                               const char* name = "application.svg") {
    const platform::TemporaryFolder folder;
    if (!folder.isValid()) return {};

    std::vector<std::string> words{"export",
                                   "--apply",
                                   manifestsFileOf(objects, folder),
                                   "--subject",
                                   "application",
                                   "--to",
                                   folder.filePath(name)};
    words.insert(words.end(), options.begin(), options.end());
    return timeOfCommand(words, lab);
}

std::optional<Figure> exportOfSaved(const std::vector<base::Json>& objects, const char* name,
                                    Lab& lab) {
    const platform::TemporaryFolder folder;
    if (!folder.isValid()) return {};

    const std::string saved = folder.filePath("run.maqueta");
    runOwnProgram({"run", "--apply", manifestsFileOf(objects, folder), "--out", saved});
    return timeOfCommand({"export", saved, "--to", folder.filePath(name)}, lab);
}

std::optional<Figure> slowerExportOf(const std::vector<base::Json>& objects, Lab& lab) {
    const std::optional<Figure> page = exportOf(objects, {}, lab);
    const std::optional<Figure> slide =
        page ? exportOf(objects, {"--page", "slide"}, lab) : std::nullopt;
    if (!slide) return {};
    return page->value > slide->value ? page : slide;
}

// It has one namespace, so no group can be folded. Each workload calls any of the later ones.
std::vector<base::Json> flatApplication(int workloads, int callsOfEach, int nodePorts) {
    sim::Rng rng(1);
    std::vector<base::Json> objects = seededApplication(workloads);
    std::erase_if(objects, [](const base::Json& object) { return object["kind"] == "Namespace"; });

    int next = 0;
    for (base::Json& object : objects) {
        object["metadata"].erase("namespace");
        if (object["kind"] == "Service" && next < nodePorts) object["spec"]["type"] = "NodePort";
        if (object["kind"] != "Deployment") continue;

        ++next;
        base::Json& variables = object["spec"]["template"]["spec"]["containers"][0]["env"];
        variables.clear();
        for (int call = 0; call < callsOfEach && next < workloads; ++call)
            variables.push_back(
                {{"name", "ADDRESS_" + std::to_string(call)},
                 {"value", "service-" + std::to_string(rng.between(next, workloads - 1)) + ":80"}});
    }
    return objects;
}

} // namespace

std::vector<base::Json> seededApplication(int workloads) {
    using base::Json;
    sim::Rng rng(1);
    std::vector<Json> objects;
    for (int i = 0; i < workloads; ++i) {
        const std::string name = "service-" + std::to_string(i), ns = benchNamespaceOf(i);
        const auto add = [&](const char* version, const char* kind, const char* key, Json value) {
            objects.push_back({{"apiVersion", version},
                               {"kind", kind},
                               {"metadata", {{"name", name}, {"namespace", ns}}},
                               {key, std::move(value)}});
        };
        if (i % workloadsANamespace == 0)
            objects.push_back(
                {{"apiVersion", "v1"}, {"kind", "Namespace"}, {"metadata", {{"name", ns}}}});
        const Json labels{{"app", name}};
        Json container{{"name", "main"},
                       {"image", name + ":1.0"},
                       {"ports", Json::array({{{"containerPort", 8080}}})},
                       {"env", benchAddresses(i, workloads, rng)}};
        if (i % 3 == 0) {
            add("v1", "ConfigMap", "data", {{"colour", "blue"}});
            container["envFrom"] = Json::array({{{"configMapRef", {{"name", name}}}}});
        }
        add("v1", "Service", "spec",
            {{"selector", labels}, {"ports", Json::array({{{"port", 80}, {"targetPort", 8080}}})}});
        add("apps/v1", "Deployment", "spec",
            {{"replicas", 2},
             {"selector", {{"matchLabels", labels}}},
             {"template",
              {{"metadata", {{"labels", labels}}},
               {"spec", {{"containers", Json::array({container})}}}}}});
    }
    return objects;
}

std::optional<Figure> layout50(Lab&) {
    return layoutOfWorkloads(50);
}

std::optional<Figure> layout500(Lab&) {
    return layoutOfWorkloads(500);
}

// All pods wait, so that counting them again for each worker would take seconds.
std::optional<Figure> outlineFull(Lab&) {
    cluster::Picture picture =
        cluster::pictureOf(cluster::World(cluster::makeTopology(3, FullCluster::nodes), {}, 1));
    cluster::PodPicture waiting;
    waiting.ns = "default";
    waiting.name = waiting.workload = "job";
    picture.pods.resize(FullCluster::pods, waiting);
    const diagram::Layout layout = diagram::layoutOf(picture);
    return Figure{medianMs([&] { diagram::outlineOf(picture, layout); }), "ms"};
}

// The application has as many workloads as the online boutique, which is no part of the program.
std::optional<Figure> exportApplication(Lab& lab) {
    return exportOf(seededApplication(12), {}, lab);
}

std::optional<Figure> export100(Lab& lab) {
    return exportOf(flatApplication(100, 1, 0), {}, lab);
}

std::optional<Figure> export1000(Lab& lab) {
    return exportOf(flatApplication(1000, 1, 0), {}, lab);
}

std::optional<Figure> exportLostWorker(Lab& lab) {
    return exportOf(seededApplication(12), {"--lose", "worker"}, lab, "application.gif");
}

std::optional<Figure> exportLong(Lab& lab) {
    return exportOf(seededApplication(12), {"--at", "4h"}, lab);
}

std::optional<Figure> exportSaved(Lab& lab) {
    return exportOfSaved(flatApplication(400, 1, 0), "run.svg", lab);
}

std::optional<Figure> exportManifests(Lab& lab) {
    return exportOfSaved(flatApplication(400, 1, 0), "run.yaml", lab);
}

std::optional<Figure> startCommand(Lab& lab) {
    return timeOfCommand({"--version"}, lab);
}

std::optional<Figure> exportTangle(Lab& lab) {
    return slowerExportOf(flatApplication(30, 3, 0), lab);
}

std::optional<Figure> exportEntries(Lab& lab) {
    return slowerExportOf(flatApplication(14, 0, 9), lab);
}

} // namespace maqueta::app
