// Does what the commands of kubectl in recorded scenarios do: cordon, uncordon and drain.
#pragma once

#include "conformance/small_cluster.h"

#include <functional>
#include <string>

namespace maqueta::tests {

bool isScriptedKubectl(const std::string& command);
// Returns the exit status. `meanwhile` lets a moment pass while a drain waits.
int runScriptedKubectl(SmallCluster& cluster, const std::string& command,
                       const std::function<void()>& meanwhile);

} // namespace maqueta::tests
