// Benchmarks of clusters that serve traffic.
#include "app/bench/bench.h"
#include "picture/picture.h"

namespace maqueta::app {
namespace {

using base::Json;

struct Program {
    const char* name;
    int replicas;
    int port;
    const char* asks; // the backends that it calls for each request
};
// The shop of resources/examples.
constexpr auto shop = std::to_array<Program>({{"web", 4, 80, "api, cart"},
                                              {"api", 4, 8080, "db:5432"},
                                              {"cart", 4, 8080, "db:5432"},
                                              {"db", 3, 5432, ""},
                                              {"mail", 2, 25, ""}});

Json service(const std::string& name, int port) {
    return {{"apiVersion", "v1"},
            {"kind", "Service"},
            {"metadata", {{"name", name}}},
            {"spec", {{"selector", {{"app", name}}}, {"ports", Json::array({{{"port", port}}})}}}};
}

Json deployment(const Program& program) {
    const Json labels = {{"app", program.name}};
    Json meta = {{"labels", labels}};
    if (*program.asks) meta["annotations"] = {{"maqueta.dev/calls", program.asks}};
    const Json container = {{"name", program.name},
                            {"image", std::string(program.name) + ":1"},
                            {"ports", Json::array({{{"containerPort", program.port}}})},
                            {"resources", {{"requests", {{"cpu", "500m"}, {"memory", "1Gi"}}}}}};
    return {{"apiVersion", "apps/v1"},
            {"kind", "Deployment"},
            {"metadata", {{"name", program.name}}},
            {"spec",
             {{"replicas", program.replicas},
              {"selector", {{"matchLabels", labels}}},
              {"template",
               {{"metadata", meta}, {"spec", {{"containers", Json::array({container})}}}}}}}};
}

// Runs on for a while, and then does something.
bool act(cluster::World& world, sim::Duration before, const cluster::Intervention& what) {
    cluster::BlindObserver blind;
    world.runUntil(world.now() + before, blind);
    return world.apply(what, 1, blind).ok();
}

} // namespace

std::optional<Figure> speedupVisitors(Lab&) {
    cluster::World world(cluster::makeTopology(3, 20), {}, 1);
    cluster::ApplyObjects all{.objects = {}, .title = "shop"};
    for (const Program& program : shop) {
        all.objects.push_back(deployment(program));
        all.objects.push_back(service(program.name, program.port));
    }
    const cluster::SetVisitors visitors{
        .name = "shoppers", .to = "service/default/web", .perSecond = 40};
    if (!act(world, sim::seconds(30), all) || !act(world, sim::minutes(1), visitors)) return {};
    Figure figure = speedup(world, sim::minutes(1), sim::minutes(5));
    cluster::BlindObserver blind;
    world.runUntil(world.now() + sim::minutes(1), blind);
    // A shop that answers nobody would be fast, too.
    const cluster::Picture picture = cluster::pictureOf(world);
    const bool answers = !picture.visitors.empty() &&
                         picture.visitors.front().answered * 10 > picture.visitors.front().sent * 9;
    return answers ? std::optional(figure) : std::nullopt;
}

std::optional<Figure> speedupServices(Lab& lab) {
    const history::History* full = lab.full.filled();
    if (!full) return {};
    cluster::ApplyObjects all{.objects = {}, .title = "services"};
    for (int i = 0; i < FullCluster::deployments; ++i)
        all.objects.push_back(service("load-" + std::to_string(i), 80));
    cluster::World world(full->world());
    if (!act(world, sim::seconds(1), all)) return {};
    return speedup(std::move(world), sim::minutes(5), sim::minutes(2));
}

} // namespace maqueta::app
