// What stands for a value of a Secret where the value was left out (document/secrets.h).
#pragma once

#include <optional>
#include <set>
#include <string>
#include <string_view>

namespace maqueta::manifest {

// It is JSON, because the API server accepts nothing else in a Secret for an image registry.
inline constexpr std::string_view secretPlaceholder = R"({"maqueta":"value left out"})";

// A placeholder that names the Services to which the value led, so that diagrams keep those calls.
std::string placeholderWithCalls(const std::set<std::string>& addresses);
// Returns the addresses with spaces between them, or nothing when the text is no placeholder.
std::optional<std::string> callsInPlaceholder(std::string_view text);

} // namespace maqueta::manifest
