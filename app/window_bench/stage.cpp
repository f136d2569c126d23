#include "app/window_bench/stage.h"

#include "app/platform/desktop.h"
#include "app/platform/process.h"

#include <algorithm>

namespace maqueta::app {

double msSince(WallClock::time_point begin) {
    return std::chrono::duration<double, std::milli>(WallClock::now() - begin).count();
}

double busyMs() {
    return platform::threadSeconds() * 1e3;
}

double quantile(std::vector<double> values, double q) {
    const auto at = static_cast<std::ptrdiff_t>(q * static_cast<double>(values.size() - 1));
    std::nth_element(values.begin(), values.begin() + at, values.end());
    return values[static_cast<std::size_t>(at)];
}

void useSoftwareRendering() {
    if (!platform::hasDisplay() && qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM"))
        qputenv("QT_QPA_PLATFORM", "offscreen");
}

document::Document loadedCluster(int workers, int deployments, int pods) {
    document::Document document;
    document.topology = cluster::makeTopology(3, workers);
    // As for a scale test: at the usual limits so many pods take half an hour to come.
    for (const char* limit :
         {"controllerManager.qps", "scheduler.qps", "kubelet.requestsPerSecond"})
        document.settings.values[limit] = 0;
    cluster::ApplyObjects load{.objects = {}, .title = "load"};
    for (int i = 0; i < deployments; ++i) {
        const std::string name = "load-" + std::to_string(i);
        const base::Json labels{{"app", name}};
        const base::Json container{
            {"name", "c"},
            {"image", "load:v1"},
            {"resources", {{"requests", {{"cpu", "50m"}, {"memory", "64Mi"}}}}}};
        load.objects.push_back(
            {{"apiVersion", "apps/v1"},
             {"kind", "Deployment"},
             {"metadata", {{"name", name}}},
             {"spec",
              {{"replicas", pods / deployments},
               {"selector", {{"matchLabels", labels}}},
               {"template",
                {{"metadata", {{"labels", labels}}},
                 {"spec", {{"containers", base::Json::array({container})}}}}}}}});
    }
    document.journal.add(sim::Time{} + sim::seconds(30), std::move(load));
    document.cursor = sim::Time{} + sim::seconds(90); // all of them run after 60
    return document;
}

} // namespace maqueta::app
