// The findings of a run that has ended are read from its witness and its world.
#pragma once

#include "whatif/plan.h"
#include "whatif/witness.h"

namespace maqueta::whatif {

struct Aftermath {
    const cluster::World& before; // The question was asked of this world.
    const cluster::World& after;
    const Plan& plan;
    const Witness& witness;
    // A drain of each of these nodes was begun. The text is kubectl's error, or it is empty.
    const std::map<std::string, std::string>& drains;
};

// It fills in `down`, `hiccup`, the fates, `moves`, `unplaced`, `blocked` and `milestones`.
void findOutcomes(const Aftermath& run, Answer& answer);
// It fills in `nodes`, and `shortages` by the pods that are unplaced.
void findShortages(const Aftermath& run, Answer& answer);
// findOutcomes() calls it. It adds each DaemonSet whose Service has lost all its pods.
void findDownDaemonSets(const Aftermath& run, const base::Sentence& until, Answer& answer);

} // namespace maqueta::whatif
