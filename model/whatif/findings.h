// Derives the results of a finished run from its pod tracker and its final world.
#pragma once

#include "whatif/plan.h"
#include "whatif/tracker.h"

namespace maqueta::whatif {

struct Aftermath {
    const cluster::World& before; // The world in which the question was asked.
    const cluster::World& after;
    const Plan& plan;
    const Tracker& tracker;
    // Nodes whose drain was started, with kubectl's error or an empty text.
    const std::map<std::string, std::string>& drains;
};

// Fills in `down`, `hiccup`, the fates, `moves`, `unplaced`, `blocked` and `milestones`.
void findOutcomes(const Aftermath& run, Answer& answer);
// Fills in `nodes` and `shortages`. To size a fix, it adds copies of a pool's nodes, with their
// DaemonSet pods, until all unplaced pods fit. Workloads that grow the same pool give the same
// number. Nodes added before the loss also attract pods that had room anyway, so that run may need
// one more.
void findShortages(const Aftermath& run, Answer& answer);
// Adds each DaemonSet whose Service has lost all its pods. Called by findOutcomes().
void findDownDaemonSets(const Aftermath& run, const base::Sentence& until, Answer& answer);

// Adds to the doubts of the answer and of its fit. Runs last.
void findDoubts(const Aftermath& run, Answer& answer);

// Empty while it works.
base::Sentence whyControlPlaneStops(const cluster::World& world);
// Empty unless a silent webhook keeps the scheduler or the controller manager from its Lease.
base::Sentence webhookAgainstLeaders(const cluster::World& world);
// In the words of Kubernetes. May be empty.
std::string whyNotReady(const api::ClusterView& view, const api::Pod& pod);

} // namespace maqueta::whatif
