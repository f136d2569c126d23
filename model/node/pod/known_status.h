// The exit status of a command that needs nothing of its image, such as `sh -c "exit 1"`.
#pragma once

#include "base/text.h"

#include <optional>
#include <span>

namespace maqueta::node {

// Empty unless the command consists of true, false, exit and echo, joined by ;, && or ||.
std::optional<int> knownStatusOf(std::span<const base::Text> command);

} // namespace maqueta::node
