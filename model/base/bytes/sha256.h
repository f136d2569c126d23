// Kubernetes and common tools name things by this digest (FIPS 180-4).
#pragma once

#include <string>
#include <string_view>

namespace maqueta::base {

std::string sha256(std::string_view bytes); // It returns 32 bytes.

} // namespace maqueta::base
