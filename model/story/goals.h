// Derives the goal of a user's action from the beats that the action causes.
#pragma once

#include "story/plots.h"

namespace maqueta::story {

// The goals that create, update or remove the pods of a workload.
inline constexpr Goals ofWorkloads(Goal::Deploy, Goal::Update, Goal::Shrink, Goal::Replace);

// Starts a story without steps. Its goal is a first guess, which refineGoal() may change.
Story storyOf(const cluster::Beat& action);
// Returns the goal for a beat that bypasses the API, such as a power cut or a snapshot. Returns no
// value for other beats.
std::optional<Goal> goalOfDirectAction(const cluster::Beat& beat);
// Updates the story's goal, effect, answer, workloads and machines from one of its beats.
void refineGoal(Story& story, const cluster::Beat& beat);

bool hasWorkload(const WorkloadIds& all, const WorkloadId& workload);
// Does nothing if the list already has the workload, or has 200 entries.
void addWorkload(WorkloadIds& all, WorkloadId workload);

} // namespace maqueta::story
