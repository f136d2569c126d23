// Pictures of simulation format 3 have a placeholder for each value of a Secret. It may name the
// Services to which the value led, so that diagrams keep those calls.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace maqueta::manifest {

// Returns the addresses with spaces between them, or nothing when the text is no placeholder.
std::optional<std::string> callsInPlaceholder(std::string_view text);

} // namespace maqueta::manifest
