#include "traffic/internet.h"

#include "base/strings.h"

#include <algorithm>

namespace maqueta::traffic {
namespace {

// A mistyped "service.namespace" must stay unknown, so not every word counts as a domain.
bool isTopLevelDomain(std::string_view word) {
    static constexpr std::string_view generic[] = {
        "app", "biz",  "blog", "cat", "cloud", "com",    "dev", "edu",  "eus",  "gal",
        "gov", "info", "int",  "mil", "net",   "online", "org", "site", "tech", "xyz"};
    static constexpr std::string_view noCountries[] = {"db", "ns", "ui"};
    if (word.size() != 2) return base::isAmong(word, generic);
    return std::ranges::all_of(word, [](char c) { return c >= 'a' && c <= 'z'; }) &&
           !base::isAmong(word, noCountries);
}

} // namespace

bool isPublic(Ip address) {
    using network::ip;
    static constexpr network::IpRange others[] = {{ip(0, 0, 0, 0), 8},      {ip(10, 0, 0, 0), 8},
                                                  {ip(100, 64, 0, 0), 10},  {ip(127, 0, 0, 0), 8},
                                                  {ip(169, 254, 0, 0), 16}, {ip(172, 16, 0, 0), 12},
                                                  {ip(192, 168, 0, 0), 16}, {ip(224, 0, 0, 0), 3}};
    return std::ranges::none_of(others, [&](const auto& range) { return range.contains(address); });
}

Ip addressOnInternet(const Rules& rules, std::string_view name) {
    constexpr std::uint32_t hosts = 250;
    if (name.ends_with('.')) name.remove_suffix(1);
    const std::size_t dot = name.rfind('.');
    if (dot == name.npos || dot == 0) return {};
    const std::string_view domain = name.substr(dot + 1);
    if (!isTopLevelDomain(domain) || rules.hasNamespace(domain)) return {};
    std::uint32_t sum = 0;
    for (const char c : name) sum = sum * 31 + static_cast<unsigned char>(c);
    return network::ip(198, 51, 100, 1 + sum % hosts);
}

} // namespace maqueta::traffic
