#include "storm/trials.h"

#include "api/view/cluster_view.h"
#include "base/strings.h"
#include "document/save_point_text.h"
#include "history/save_point.h"
#include "picture/picture.h"

#include <algorithm>
#include <array>
#include <fstream>

namespace storm {
namespace {

namespace api = maqueta::api;
namespace base = maqueta::base;
namespace cluster = maqueta::cluster;
namespace sim = maqueta::sim;
using base::Json;
using cluster::BeatKind;
using cluster::World;

constexpr std::uint64_t trialAct = 1ULL << 40; // No journal numbers an act this high.

void runFor(World& world, sim::Duration length) {
    cluster::BlindObserver blind;
    world.runUntil(world.now() + length, blind);
}

// An act that makes no sense in this cluster is left out.
void tryAct(World& world, const cluster::Intervention& act) {
    cluster::BlindObserver blind;
    static_cast<void>(world.apply(act, trialAct, blind));
}

struct StartListener final : cluster::Observer {
    void onBeat(const cluster::Beat& beat) override {
        constexpr std::array ofStart{BeatKind::ProcessStarted, BeatKind::ElectionStarted,
                                     BeatKind::LeaderElected,  BeatKind::ServerReady,
                                     BeatKind::BackendUp,      BeatKind::LeaseTaken,
                                     BeatKind::NodeRegistered, BeatKind::NodeReady};
        if (base::isAmong(beat.kind, ofStart)) told = beat.part + ' ' + beat.text;
    }
    std::string told;
};

std::int64_t lostVisits(const World& world) {
    std::int64_t lost = 0;
    for (const cluster::VisitorGroup& group : world.traffic()->groups)
        lost += group.all.refused + group.all.timedOut;
    return lost;
}

std::string leadersOf(const World& world) {
    const cluster::Picture picture = cluster::pictureOf(world);
    const auto etcd = world.etcdLeader();
    return (etcd.valid() ? world.hostOf(etcd).spec.name : "nobody") + ", " +
           picture.schedulerHolder + ", " + picture.controllerManagerHolder;
}

// 0 where the system does not tell, and under the address sanitizer, which keeps freed memory.
std::int64_t residentMebibytes() {
    std::int64_t allPages = 0, residentPages = 0;
#ifndef __SANITIZE_ADDRESS__
    std::ifstream("/proc/self/statm") >> allPages >> residentPages;
#endif
    return std::min(allPages, residentPages) / 256;
}

std::string outcomeOfSite(const World& world) {
    const maqueta::store::Root root = world.storeRoot();
    int restarts = 0;
    for (const api::Pod* pod : api::ClusterView(root).podsOf({"Deployment", "default", "site"}))
        for (const api::ContainerStatus& status : *pod->status.containerStatuses)
            restarts = std::max(restarts, status.restartCount);
    return restarts == 0 ? "no restart" : restarts == 1 ? "one restart" : "a crash loop";
}

} // namespace

cluster::Intervention trialSite() {
    const Json objects = Json::parse(R"([
        {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "site"}, "spec": {
            "replicas": 2, "selector": {"matchLabels": {"app": "site"}}, "template": {
                "metadata": {"labels": {"app": "site"}},
                "spec": {"containers": [{
                    "name": "c", "image": "nginx:1.27",
                    "command": ["sh", "-c", "sleep 3; exec nginx -g 'daemon off;'"],
                    "readinessProbe": {"httpGet": {"port": 80}, "periodSeconds": 2},
                    "resources": {"limits": {"memory": "64Mi"}}}]}}}},
        {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "site"},
         "spec": {"selector": {"app": "site"}, "ports": [{"port": 80}]}}])");
    return cluster::ApplyObjects{.objects = {objects.begin(), objects.end()}, .title = "site"};
}

void tryReopening(const World& world, bool atRest, Court& court) {
    World original = world;
    tryAct(original, cluster::SetVisitors{.to = "service/default/site", .perSecond = 20});
    const auto saved = maqueta::document::savePointIn(
        maqueta::document::textOf({.acts = 0, .state = original.save(), .told = {}}));
    if (!saved) return court.report(promise::reopened, "its saved state cannot be read");
    World reopened(saved->state, world.configuration(), world.seed());
    if (atRest && leadersOf(reopened) != leadersOf(original))
        court.report(promise::reopened, "the leaders were " + leadersOf(original) + ", and are " +
                                            leadersOf(reopened));
    StartListener starts;
    reopened.runUntil(reopened.now() + sim::seconds(10), starts);
    if (atRest && !starts.told.empty()) court.report(promise::reopened, "it tells: " + starts.told);
    // What is under way may reach the visitors some seconds sooner or later.
    runFor(original, sim::seconds(30));
    const bool byChance = std::ranges::any_of(
        world.faults(), [](const auto& fault) { return fault.kind == cluster::FaultKind::Loss; });
    if (!byChance && lostVisits(original) == 0 && lostVisits(reopened) > 0)
        court.report(promise::reopened, std::to_string(lostVisits(reopened)) + " visits are lost");
}

void tryLeavingAlone(World world, const std::vector<cluster::Intervention>& acts, Court& court) {
    struct Load {
        std::int64_t events, pending, mebibytes;
    };
    const auto measureAfter = [&](sim::Duration pause) {
        runFor(world, pause);
        const std::uint64_t before = world.events();
        runFor(world, sim::seconds(30));
        return Load{static_cast<std::int64_t>(world.events() - before),
                    static_cast<std::int64_t>(world.pending()), residentMebibytes()};
    };
    const Load healthy = measureAfter({});
    std::string done;
    for (const cluster::Intervention& act : acts) {
        tryAct(world, act);
        runFor(world, sim::seconds(12));
        const auto* exec = std::get_if<cluster::ExecInContainer>(&act);
        done += "; " + (exec ? exec->pod + ": " + exec->command.back() : cluster::describe(act));
    }
    const Load early = measureAfter(sim::seconds(30)), late = measureAfter(sim::minutes(2));
    const auto compare = [&](const char* what, std::int64_t from, std::int64_t to,
                             std::int64_t most) {
        if (to > most)
            court.report(promise::bounded, what + (" grew from " + std::to_string(from)) + " to " +
                                               std::to_string(to) + done);
    };
    // Stores recover, and Jobs come and go, so neither number is constant.
    compare("events in 30 s", early.events, late.events,
            std::max(early.events, healthy.events) * 3 / 2 + 10'000);
    compare("pending events", early.pending, late.pending,
            std::max(early.pending, healthy.pending) * 3 / 2 + 500);
    compare("MiB", early.mebibytes, late.mebibytes, early.mebibytes + 64);
}

void tryUnrelatedObjects(const World& world, sim::Rng& rng, Court& court) {
    const Json unrelated = Json::parse(R"([
        {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler",
         "metadata": {"name": "aside"}, "spec": {"maxReplicas": 1, "scaleTargetRef": {
            "apiVersion": "apps/v1", "kind": "Deployment", "name": "aside"}}},
        {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "aside"}, "spec": {
            "selector": {"matchLabels": {"app": "aside"}}, "template": {
                "metadata": {"labels": {"app": "aside"}},
                "spec": {"containers": [{"name": "c", "image": "app:v1"}]}}}},
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "aside"}},
        {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
         "metadata": {"name": "aside"}, "spec": {"podSelector": {"matchLabels": {"app": "aside"}}}},
        {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "aside"},
         "spec": {"minAvailable": 1, "selector": {"matchLabels": {"app": "aside"}}}}])");
    using How = cluster::Misbehave::How;
    const auto misbehave = [](How how) {
        return cluster::Misbehave{"default", {}, "site", {}, how};
    };
    const std::array<cluster::Intervention, 4> harms{
        cluster::SetUsage{"default", {}, {}, 0, 256 << 20, "site"}, misbehave(How::Crash),
        misbehave(How::OutOfMemory), misbehave(How::Silent)};
    const cluster::Intervention& harm = harms.at(rng.below(harms.size()));
    const auto outcomeWith = [&](const Json& objects) {
        World copy = world;
        if (!objects.empty())
            tryAct(copy,
                   cluster::ApplyObjects{.objects = {objects.begin(), objects.end()}, .title = {}});
        runFor(copy, sim::seconds(5));
        tryAct(copy, harm);
        runFor(copy, sim::seconds(80));
        return outcomeOfSite(copy);
    };
    if (const std::string alone = outcomeWith(Json::array()), beside = outcomeWith(unrelated);
        alone != beside)
        court.report(promise::unrelated,
                     cluster::describe(harm) + " gives " + alone + ", and beside them " + beside);
}

} // namespace storm
