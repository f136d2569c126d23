// The row of an action in What happened. It is live until the action is met, refused or repaired,
// and keeps that result. The present belongs to the caption (conclusion.h).
#pragma once

#include "picture/picture.h"
#include "story/story.h"

namespace maqueta::story {

// What a fault has taken from the control plane.
enum class Outage : std::uint8_t { None, Majority, Writes, Api, Scheduler, ControllerManager };

struct Row {
    Conclusion conclusion;
    sim::Time at;                 // When it was judged.
    bool isFinal = false;         // The action was met, refused or repaired.
    Outage outage = Outage::None; // One that this action has caused, and that still lasts.
    std::shared_ptr<const Story> judged = {}; // The sentences may point into it.
};

// The newest row stays live: until the next action, whatever happens is its own action's doing.
bool isLive(const Story& story, const Stories& all);
// `all` must be the Teller's stories at the time of `now`, with `story` among them.
Row rowOf(const Story& story, const Stories& all, const cluster::Picture& now);
// Returns the row's conclusion. A result that the row has kept names its time.
Conclusion wordsOf(const Row& row, sim::Time now);

} // namespace maqueta::story
