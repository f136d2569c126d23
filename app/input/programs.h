// Explains why another program produced no output.
#pragma once

#include "app/platform/child.h"

#include <optional>

namespace maqueta::app {

// Returns nothing when the program succeeded. `missing` says what to install.
std::optional<base::Sentence> failureOf(const platform::ChildOutput& child,
                                        const std::string& program, const base::Sentence& missing,
                                        std::chrono::milliseconds longest);

} // namespace maqueta::app
