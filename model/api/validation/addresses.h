// Parses IPv4 and IPv6 addresses and ranges as validation does, with leading zeros allowed
// (k8s.io/utils/net/parse.go). The model's own network has only IPv4.
#pragma once

#include "api/validation/name_rules.h"

#include <array>
#include <cstdint>
#include <optional>

namespace maqueta::api {

struct IpAddress {
    std::array<std::uint8_t, 16> bytes = {}; // IPv4 is stored as ::ffff:a.b.c.d.
    bool isV4() const;
    friend bool operator==(const IpAddress&, const IpAddress&) = default;
};

struct IpBlock {
    IpAddress address;
    int bits = 0; // Prefix length out of 128 bits, also for IPv4.
    bool contains(const IpAddress& other) const;
};

std::optional<IpAddress> parseIp(std::string_view text);
std::optional<IpBlock> parseCidr(std::string_view text);

// Returns "IPv4" or "IPv6", or nothing when the text is no address.
std::string_view familyOf(std::string_view text);

// Says what strict validation has against an address or a range that can be read, or nothing.
std::string_view oddityOf(std::string_view text);
Complaints ipErrors(std::string_view text);
Complaints cidrErrors(std::string_view text);
// Also refuses addresses that are valid only on one machine or link.
Complaints routableIpErrors(std::string_view text);

} // namespace maqueta::api
