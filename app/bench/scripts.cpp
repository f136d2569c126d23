// Benchmark of a cluster whose containers run shell scripts.
#include "app/bench/bench.h"

namespace maqueta::app {
namespace {

constexpr int scriptPods = 1000;

// Counts the containers that have printed something within the last second.
int printingPods(const cluster::World& world) {
    int count = 0;
    for (std::uint32_t i = 0; i < world.machineCount(); ++i)
        for (const node::Inside& inside : world.runtime({i}).insides())
            if (const shell::Session* session = inside.sandbox.session("clock")) {
                const std::vector<shell::Printed> printed = session->output.since();
                count += !printed.empty() && world.now() - printed.back().at <= sim::seconds(1);
            }
    return count;
}

} // namespace

std::optional<Figure> speedupScripts(Lab&) {
    using base::Json;
    const Json labels = {{"app", "clock"}};
    const Json container = {{"name", "clock"},
                            {"image", "busybox:1.36"},
                            {"command", {"sh", "-c", "while true; do date; sleep 1; done"}}};
    const Json pod = {{"metadata", {{"labels", labels}}},
                      {"spec", {{"containers", Json::array({container})}}}};
    const Json clocks = {
        {"apiVersion", "apps/v1"},
        {"kind", "Deployment"},
        {"metadata", {{"name", "clock"}}},
        {"spec",
         {{"replicas", scriptPods}, {"selector", {{"matchLabels", labels}}}, {"template", pod}}}};
    cluster::World world(cluster::makeTopology(3, 20), {}, 1);
    cluster::BlindObserver blind;
    world.runUntil(world.now() + sim::seconds(30), blind);
    if (!world.apply(cluster::ApplyObjects{.objects = {clocks}, .title = "clocks"}, 1, blind))
        return {};
    world.runUntil(world.now() + sim::minutes(4), blind);
    // Pods that print nothing would be fast, too.
    if (printingPods(world) != scriptPods) return {};
    return speedup(std::move(world), sim::minutes(1), sim::minutes(5));
}

} // namespace maqueta::app
