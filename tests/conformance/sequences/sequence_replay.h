// Replays a random sequence of changes (real/sequences/__init__.py) against our controllers. Each
// step has as much time as it had when it was recorded. Then the answers and the whole state must
// be the recorded ones, but for what differed between the real runs.
#pragma once

#include "base/json.h"

#include <string>

namespace maqueta::tests {

// Returns the differences of the first step that has any.
std::string replaySequence(const base::Json& sequence);

} // namespace maqueta::tests
