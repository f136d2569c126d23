// Passes on what another program says, and explains why it produced no output.
#pragma once

#include "app/platform/child.h"

#include <optional>

namespace maqueta::app {

void printChildErrors(const std::string& said);

// Returns nothing when the program succeeded. `missing` says what to install.
std::optional<base::Sentence> failureOf(const platform::ChildOutput& child,
                                        const std::string& program, const base::Sentence& missing,
                                        std::chrono::milliseconds longest);

} // namespace maqueta::app
