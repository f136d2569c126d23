// What a person is after, as the beats of their action show it.
#pragma once

#include "story/plots.h"

namespace maqueta::story {

inline constexpr Goals ofWorkloads(Goal::Deploy, Goal::Update, Goal::Shrink, Goal::Replace);

// As far as the action itself says it.
Story storyOf(const cluster::Beat& action);
// Returns the goal of an action that is no API request, or nothing for any other beat.
std::optional<Goal> goalOfHand(const cluster::Beat& beat);
// Notes what the action itself has changed: the story's goal, effect, answer, workloads and
// machines.
void aim(Story& story, const cluster::Beat& beat);

bool hasWorkload(const std::vector<WorkloadId>& all, const WorkloadId& workload);
void addWorkload(std::vector<WorkloadId>& all, WorkloadId workload);

} // namespace maqueta::story
