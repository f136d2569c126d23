// SHA-256 (FIPS 180-4), which Kubernetes and common tools use to derive names.
#pragma once

#include <string>
#include <string_view>

namespace maqueta::base {

std::string sha256(std::string_view bytes); // Returns 32 raw bytes.

} // namespace maqueta::base
