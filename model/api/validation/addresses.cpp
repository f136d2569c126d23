#include "api/validation/addresses.h"

#include "api/validation/field.h"
#include "api/validation/named_checks.h"

#include <algorithm>

namespace maqueta::api {
namespace {

using AddressBytes = std::vector<std::uint8_t>;

bool appendDotted(AddressBytes& bytes, std::string_view text) {
    const auto parts = base::split(text, '.');
    for (const std::string_view part : parts) {
        const auto number = base::wholeNumber<std::uint8_t>(part);
        if (!number) return false;
        bytes.push_back(*number);
    }
    return parts.size() == 4;
}

// Only the last group of an address may be written with dots.
bool appendGroups(AddressBytes& bytes, std::string_view text, bool last) {
    if (text.empty()) return true;
    const auto groups = base::split(text, ':');
    for (const std::string_view& group : groups) {
        if (last && &group == &groups.back() && base::contains(group, '.'))
            return appendDotted(bytes, group);
        const auto number = base::wholeNumber<std::uint16_t>(group, 16);
        if (!number) return false;
        bytes.push_back(static_cast<std::uint8_t>(*number >> 8));
        bytes.push_back(static_cast<std::uint8_t>(*number));
    }
    return true;
}

bool liesIn(const IpAddress& address, std::string_view four, std::string_view six) {
    const auto block = parseCidr(address.isV4() ? four : six);
    return block && block->contains(address);
}

} // namespace

bool IpAddress::isV4() const {
    constexpr std::array<std::uint8_t, 12> mapped{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 255, 255};
    return std::equal(mapped.begin(), mapped.end(), bytes.begin());
}

bool IpBlock::contains(const IpAddress& other) const {
    if (address.isV4() != other.isV4()) return false;
    for (std::size_t bit = 0; bit < static_cast<std::size_t>(bits); ++bit)
        if (((address.bytes[bit / 8] ^ other.bytes[bit / 8]) & (0x80 >> bit % 8)) != 0)
            return false;
    return true;
}

std::optional<IpAddress> parseIp(std::string_view text) {
    AddressBytes front, back;
    if (!base::contains(text, ':')) {
        back = {255, 255};
        if (!appendDotted(back, text)) return std::nullopt;
    } else if (const std::size_t gap = text.find("::"); gap == std::string_view::npos) {
        if (!appendGroups(front, text, true) || front.size() != 16) return std::nullopt;
    } else if (!appendGroups(front, text.substr(0, gap), false) ||
               !appendGroups(back, text.substr(gap + 2), true) || front.size() + back.size() > 14) {
        return std::nullopt;
    }
    IpAddress address;
    std::copy(front.begin(), front.end(), address.bytes.begin());
    std::copy_backward(back.begin(), back.end(), address.bytes.end());
    return address;
}

std::optional<IpBlock> parseCidr(std::string_view text) {
    const auto parts = base::split(text, '/');
    if (parts.size() != 2) return std::nullopt;
    const unsigned most = base::contains(text, ':') ? 128 : 32;
    const auto address = parseIp(parts[0]);
    const auto bits = base::wholeNumber<unsigned>(parts[1]);
    if (!address || !bits || *bits > most) return std::nullopt;
    return IpBlock{*address, static_cast<int>(*bits + 128 - most)};
}

std::string_view familyOf(std::string_view text) {
    const auto address = parseIp(text);
    return !address ? "" : address->isV4() ? "IPv4" : "IPv6";
}

std::string_view oddityOf(std::string_view text) {
    const std::string_view host = base::cut(text, '/').first;
    if (base::contains(host, ':'))
        return familyOf(host) == "IPv4" ? "must not be an IPv4-mapped IPv6 address" : "";
    for (const std::string_view part : base::split(host, '.'))
        if (part.size() > 1 && part[0] == '0') return "must not have leading 0s";
    return {};
}

void validation::checkIp(const Field& ip) {
    if (!parseIp(ip.text())) return ip.follows(ipErrors);
    if (ip.enables(Feature::StrictIPCIDRValidation) && !oddityOf(ip.text()).empty())
        ip.invalid(oddityOf(ip.text()));
}

void validation::checkCidr(const Field& range) {
    const auto block = parseCidr(range.text());
    if (!block) return range.follows(cidrErrors);
    if (!range.enables(Feature::StrictIPCIDRValidation)) return;
    if (!oddityOf(range.text()).empty()) return range.invalid(oddityOf(range.text()));
    for (auto bit = static_cast<std::size_t>(block->bits); bit < 128; ++bit)
        if ((block->address.bytes[bit / 8] & (0x80 >> bit % 8)) != 0)
            return range.invalid("must not have bits set beyond the prefix length");
}

Complaints ipErrors(std::string_view text) {
    if (parseIp(text)) return {};
    return {"must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)"};
}

Complaints cidrErrors(std::string_view text) {
    if (parseCidr(text)) return {};
    return {"must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)"};
}

Complaints routableIpErrors(std::string_view text) {
    const auto address = parseIp(text);
    if (!address) return {"must be a valid IP address"};
    if (liesIn(*address, "0.0.0.0/32", "::/128"))
        return {"may not be unspecified (" + std::string(text) + ")"};
    if (liesIn(*address, "127.0.0.0/8", "::1/128"))
        return {"may not be in the loopback range (127.0.0.0/8, ::1/128)"};
    if (liesIn(*address, "169.254.0.0/16", "fe80::/10"))
        return {"may not be in the link-local range (169.254.0.0/16, fe80::/10)"};
    if (liesIn(*address, "224.0.0.0/24", "ff02::/16"))
        return {"may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)"};
    return {};
}

} // namespace maqueta::api
