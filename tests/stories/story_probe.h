// Finds out what a cluster really does, without its picture: it writes, lets visitors come, and
// counts containers. Whatever it tries happens on a copy.
#pragma once

#include "api/kinds/node.h"
#include "api/kinds/pod.h"
#include "api/view/cluster_view.h"
#include "stories/story.h"

namespace maqueta::tests {

class StoryProbe {
public:
    explicit StoryProbe(const cluster::World& world) : world_(world) {}

    // Whether a new Deployment reaches the Scheduler. Over a bad link, a person tries again.
    bool controlPlaneWorks() const {
        struct Decisions final : cluster::Observer {
            void onBeat(const cluster::Beat& beat) override {
                using enum cluster::BeatKind;
                any = any || ((beat.kind == PodScheduled || beat.kind == PodUnschedulable) &&
                              beat.object.starts_with("Pod default/probe"));
            }
            bool any = false;
        } decisions;

        cluster::World copy = world_;
        const cluster::ApplyObjects write{{Story::deployment("probe", 1, "1m", "1Mi")}, "probe"};
        const int seconds = world_.faults().empty() ? 20 : 120;
        for (int second = 0; second < seconds && !decisions.any; ++second) {
            if (second % 20 == 0)
                static_cast<void>(copy.apply(write, 1000U + unsigned(second), decisions));
            copy.runUntil(copy.now() + sim::seconds(1), decisions);
        }
        return decisions.any;
    }

    bool answersVisitors() const {
        cluster::World copy = world_;
        cluster::BlindObserver nobody;
        copy.runUntil(copy.now() + sim::seconds(5), nobody);

        const auto &before = world_.traffic()->groups.front().all,
                   &after = copy.traffic()->groups.front().all;
        return after.answered > before.answered &&
               after.timedOut + after.refused == before.timedOut + before.refused;
    }

    // Counts a Deployment's running pods that are not being deleted. An empty image means any.
    int containers(const std::string& app, const std::string& image = {}) const {
        int count = 0;
        for (const network::MachineId machine : world_.existingMachines())
            count += containersOn(machine, app, image);
        return count;
    }

    bool hasOnlyReadyPods(const std::string& app) const {
        const api::ClusterView view = world_.storeRoot();
        return std::ranges::all_of(view.podsOf({"Deployment", "default", app}), [](auto* pod) {
            return pod->ready() || pod->meta.terminating();
        });
    }

    bool isReady(std::string_view node) const {
        const api::ClusterView view = world_.storeRoot();
        const auto* record = view.get<api::Node>({}, node);
        return record && record->ready();
    }

    // Whether a container of either Deployment runs on that machine.
    bool hasReplicas(const std::string& name) const {
        const network::MachineId machine = world_.findMachine(name);
        return containersOn(machine, "web", {}) + containersOn(machine, "api", {}) > 0;
    }

private:
    int containersOn(network::MachineId machine, const std::string& app,
                     const std::string& image) const {
        if (!world_.machine(machine).on) return 0;

        const api::ClusterView view = world_.storeRoot();
        int count = 0;
        for (const auto& record : world_.runtime(machine).pods()) {
            const auto* pod = view.get<api::Pod>(record->ns, record->name);
            if (!pod || pod->meta.terminating() || !view.owns({"Deployment", "default", app}, *pod))
                continue;
            count += record->anyRunning(world_.localTime(machine)) &&
                     (image.empty() || pod->spec->containers.front().image.str() == image);
        }
        return count;
    }

    const cluster::World& world_;
};

} // namespace maqueta::tests
