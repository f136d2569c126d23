// How long `maqueta explain --cluster` takes: a dump as `kubectl get nodes,pods -A -o json` prints
// it is read and one pod decided.
#include "app/bench/bench.h"
#include "app/platform/folders.h"
#include "app/platform/process.h"

#include "app/explain/explain.h"
#include "base/json.h"

#include <algorithm>
#include <array>
#include <fstream>

namespace maqueta::app {
namespace {

using base::Json;

constexpr int dumpedNodes = 500;
constexpr int dumpedPods = 10'000;

Json dumpedNode(int number) {
    const std::string name = "node-" + std::to_string(number);
    Json images = Json::array();
    for (int i = 0; i < 20; ++i)
        images.push_back(
            {{"names", Json::array({"registry.example/app-" + std::to_string(i) + ":v1"})},
             {"sizeBytes", 50'000'000 + i}});
    return {{"apiVersion", "v1"},
            {"kind", "Node"},
            {"metadata", {{"name", name}, {"labels", {{"kubernetes.io/hostname", name}}}}},
            {"status",
             {{"allocatable", {{"cpu", "32"}, {"memory", "128Gi"}, {"pods", "110"}}},
              {"images", std::move(images)}}}};
}

// With about as many fields as a pod of a Deployment has after its start.
Json dumpedPod(int number) {
    const std::string id = std::to_string(number);
    const Json condition{{"status", "True"}, {"lastTransitionTime", "2026-01-01T00:00:00Z"}};
    Json conditions = Json::array();
    for (const char* type : {"Initialized", "Ready", "ContainersReady", "PodScheduled"}) {
        conditions.push_back(condition);
        conditions.back()["type"] = type;
    }
    Json variables = Json::array();
    for (int i = 0; i < 10; ++i)
        variables.push_back({{"name", "VARIABLE_" + std::to_string(i)}, {"value", "a value"}});
    const Json container{
        {"name", "web"},
        {"image", "registry.example/app-" + std::to_string(number % 20) + ":v1"},
        {"env", std::move(variables)},
        {"ports", Json::array({{{"containerPort", 8080}, {"protocol", "TCP"}}})},
        {"resources", {{"requests", {{"cpu", "100m"}, {"memory", "256Mi"}}}}},
        {"volumeMounts", Json::array({{{"name", "token"}, {"mountPath", "/var/run/secrets"}}})}};
    return {{"apiVersion", "v1"},
            {"kind", "Pod"},
            {"metadata",
             {{"name", "web-" + id},
              {"namespace", "team-" + std::to_string(number % 20)},
              {"labels", {{"app", "app-" + std::to_string(number % 100)}}},
              {"uid", "00000000-0000-0000-0000-" + id}}},
            {"spec",
             {{"nodeName", "node-" + std::to_string(number % dumpedNodes)},
              {"priority", 0},
              {"containers", Json::array({container})},
              {"volumes", Json::array({{{"name", "token"}, {"emptyDir", Json::object()}}})}}},
            {"status",
             {{"phase", "Running"}, {"conditions", std::move(conditions)}, {"podIP", "10.0.0.1"}}}};
}

// Writes the two files that the command reads.
void writeDump(const std::string& dump, const std::string& pod) {
    Json items = Json::array();
    for (int i = 0; i < dumpedNodes; ++i) items.push_back(dumpedNode(i));
    for (int i = 0; i < dumpedPods; ++i) items.push_back(dumpedPod(i));
    std::ofstream(dump, std::ios::binary)
        << Json{{"apiVersion", "v1"}, {"kind", "List"}, {"items", std::move(items)}}.dump(4);
    Json asked = dumpedPod(dumpedPods);
    asked["spec"].erase("nodeName");
    std::ofstream(pod, std::ios::binary) << asked;
}

} // namespace

std::optional<Figure> explain500(Lab&) {
    const platform::TemporaryFolder folder;
    if (!folder.isValid()) return {};
    const std::string dump = folder.filePath("dump.json");
    const std::string pod = folder.filePath("pod.json");
    writeDump(dump, pod);
    std::array<double, 5> seconds{};
    for (double& each : seconds) {
        const double began = platform::processSeconds();
        const auto answer = answerAbout({{dump}, pod});
        each = platform::processSeconds() - began;
        if (!answer || answer->verdict.feasible != dumpedNodes) return {};
    }
    std::nth_element(seconds.begin(), seconds.begin() + 2, seconds.end());
    return Figure{seconds[2], "s"};
}

} // namespace maqueta::app
