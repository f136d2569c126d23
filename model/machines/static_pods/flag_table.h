// The flags that the real programs of a machine take.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace maqueta::cluster {

enum class FlagType : std::uint8_t { Text, Switch, Number, Duration, Address };

// Returns nothing for a flag that the program has in none of the simulated versions.
std::optional<FlagType> typeOfFlag(std::string_view program, std::string_view name);
// Returns whether the value is one of those that a flag with a fixed list of values takes.
bool isAuthorizationMode(std::string_view value);
bool isAdmissionPlugin(std::string_view value);

} // namespace maqueta::cluster
