// Reads as much of PEM (RFC 7468) and of certificate requests (RFC 2986) as validation needs. The
// model has no cryptography, so it checks no key and no signature.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::api {

struct PemBlock {
    std::string type; // "CERTIFICATE"
    std::string content;
};
// A block that cannot be read is left out.
std::vector<PemBlock> pemBlocks(std::string_view text);

// Returns the organizations of the subject, or nothing when the bytes are no request.
std::optional<std::vector<std::string>> organizationsOfRequest(std::string_view der);

} // namespace maqueta::api
