// What stands for a value of a Secret where the value was left out (document/secrets.h).
#pragma once

#include <string_view>

namespace maqueta::manifest {

// It is JSON, because the API server accepts nothing else in a Secret for an image registry.
inline constexpr std::string_view secretPlaceholder = R"({"maqueta":"value left out"})";

} // namespace maqueta::manifest
