// Benchmarks that read the output of `kubectl get -o json` for a large cluster.
#include "app/bench/bench.h"
#include "app/bench/made_cluster.h"
#include "app/explain/explain.h"
#include "app/import/cluster_import.h"
#include "app/platform/folders.h"
#include "app/platform/process.h"
#include "app/storage/document_file.h"
#include "document/origin.h"

#include <algorithm>
#include <array>
#include <fstream>

namespace maqueta::app {
namespace {

constexpr int dumpedNodes = 500;
constexpr int dumpedPods = 10'000;

constexpr const char* askedPod = R"({"apiVersion": "v1", "kind": "Pod",
    "metadata": {"name": "next", "namespace": "shop"}, "spec": {"containers": [{"name": "web",
    "image": "registry.example/app-1:v1", "resources": {"requests": {"cpu": "100m"}}}]}})";

// Returns the median of five runs in processor time, or nothing when one fails.
std::optional<Figure>
secondsWithDump(const std::function<bool(const platform::TemporaryFolder&)>& run) {
    const platform::TemporaryFolder folder;
    std::FILE* dump =
        folder.isValid() ? std::fopen(folder.filePath("dump.json").c_str(), "wb") : nullptr;
    if (!dump) return {};
    writeMadeCluster(dumpedNodes, dumpedPods, dump);
    if (std::fclose(dump) != 0) return {};
    std::array<double, 5> seconds{};
    for (double& each : seconds) {
        const double began = platform::processSeconds();
        if (!run(folder)) return {};
        each = platform::processSeconds() - began;
    }
    std::nth_element(seconds.begin(), seconds.begin() + 2, seconds.end());
    return Figure{seconds[2], "s"};
}

} // namespace

std::optional<Figure> explain500(Lab&) {
    return secondsWithDump([](const platform::TemporaryFolder& folder) {
        const std::string pod = folder.filePath("pod.json");
        std::ofstream(pod, std::ios::binary) << askedPod;
        const auto answer = answerAbout({{folder.filePath("dump.json")}, pod});
        return answer && answer->verdict.feasible == dumpedNodes;
    });
}

std::optional<Figure> import500(Lab&) {
    return secondsWithDump([](const platform::TemporaryFolder& folder) {
        const ClusterSource source{.paths = {folder.filePath("dump.json")}};
        auto reading = readCluster(source);
        if (!reading) return false;
        const auto document = documentOfCluster(*std::move(reading), source);
        return document && document->origin->pods == dumpedPods &&
               saveDocument(*document, folder.filePath("dump.maqueta")).ok();
    });
}

} // namespace maqueta::app
