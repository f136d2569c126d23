// What a person is after, as the beats of their action show it, and what has come of it so far.
#pragma once

#include "story/story.h"

namespace maqueta::story {

// As far as the action itself says it.
Goal firstGoalOf(const cluster::Beat& action);
// Whether a beat of that kind can change a story. Most beats of a large cluster cannot.
bool matters(const cluster::Beat& beat);
// Notes what the action itself has changed: the story's goal, effect, answer and workloads.
void aim(Story& story, const cluster::Beat& beat);
// Adds a beat that descends from the action to the story's tally.
void count(Story& story, const cluster::Beat& beat);
// Whether the older story gets no further steps, so that the newer one keeps the caption. What
// comes after a long wait, such as an eviction, is told all the same.
bool givesWay(const Story& older, const Story& newer);
// Whether nobody wants to hear more of the older story.
bool supersedes(const Story& newer, const Story& older);

// Requests of one kind in quick succession, as from a loop, get one story and one conclusion.
bool joins(const Story& newer, const Story& older);
void takeOver(Story& newer, const Story& older);

} // namespace maqueta::story
