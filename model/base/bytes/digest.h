// The digests with which Kubernetes and common tools derive names and check files.
#pragma once

#include <string>
#include <string_view>

namespace maqueta::base {

std::string sha256(std::string_view bytes); // Returns 32 raw bytes.
std::string md5(std::string_view bytes);    // Returns 16 raw bytes.

} // namespace maqueta::base
