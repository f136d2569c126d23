// Shorter ways to say what the Scheduler thinks of a node, for a place that has no room for more.
#pragma once

#include "picture/words/scheduler_choice.h"

namespace maqueta::cluster {

// The reason itself comes first, and a single word last.
std::vector<base::Sentence> waysToSay(const NodeChoice& choice);

} // namespace maqueta::cluster
