// ValidateService (pkg/apis/core/validation/validation.go).
#include "api/codec/parts.h"
#include "api/registry/node_ports.h"
#include "api/validation/kept_checks.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <set>

namespace maqueta::api::validation {
namespace {

using codec::at;
using codec::numberAt;
using codec::textAt;

constexpr std::int64_t longestAffinity = 86400; // seconds

// "10.9.8.7" as four numbers; nothing when it is no IPv4 address.
std::optional<std::array<int, 4>> ipv4Of(std::string_view text) {
    std::array<int, 4> parts{};
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const std::size_t dot = text.find('.');
        const std::string_view part = text.substr(0, dot);
        const auto [end, error] = std::from_chars(part.data(), part.data() + part.size(), parts[i]);
        const bool padded = part.size() > 1 && part.front() == '0';
        if (error != std::errc() || end != part.data() + part.size() || parts[i] < 0 ||
            parts[i] > 255 || padded || (dot == std::string_view::npos) != (i == 3))
            return std::nullopt;
        text = i == 3 ? std::string_view() : text.substr(dot + 1);
    }
    return parts;
}

bool isAddress(std::string_view text) {
    // Of IPv6 only the letters are looked at: the model's cluster has no such network.
    const bool six = text.find(':') != std::string_view::npos &&
                     text.find_first_not_of("0123456789abcdefABCDEF:.") == std::string_view::npos;
    return six || ipv4Of(text).has_value();
}

void checkAddress(Checks& checks, const Path& path, std::string_view text) {
    if (!isAddress(text))
        checks.invalidText(path, text,
                           "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)");
}

// ValidateNonSpecialIP
void checkExternalAddress(Checks& checks, const Path& path, std::string_view text) {
    checkAddress(checks, path, text);
    const auto ip = ipv4Of(text);
    if (!ip) return;
    const auto& [a, b, c, d] = *ip;
    if (a == 0 && b == 0 && c == 0 && d == 0)
        checks.invalidText(path, text, "may not be unspecified (0.0.0.0)");
    if (a == 127)
        checks.invalidText(path, text, "may not be in the loopback range (127.0.0.0/8, ::1/128)");
    if (a == 169 && b == 254)
        checks.invalidText(path, text,
                           "may not be in the link-local range (169.254.0.0/16, fe80::/10)");
    if (a == 224 && b == 0 && c == 0)
        checks.invalidText(
            path, text, "may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)");
}

void checkServicePort(Checks& checks, const Path& path, const Json& port, bool needsName,
                      std::set<std::string>& names) {
    const std::string name = textAt(port, "name").str();
    if (name.empty()) {
        if (needsName) checks.required(path.child("name"));
    } else {
        checks.invalidText(path.child("name"), name, dns1123LabelErrors(name));
        if (!names.insert(name).second) checks.duplicate(path.child("name"), goQuoted(name));
    }
    checkPortValue(checks, path.child("port"), numberAt(port, "port"));
    checkOneOf(checks, path.child("protocol"), at(port, "protocol"), {"SCTP", "TCP", "UDP"});
    if (const Json& target = at(port, "targetPort"); !target.is_null() && target != 0)
        checkPortValue(checks, path.child("targetPort"), target);
}

void checkServicePorts(Checks& checks, const Json& spec) {
    const Json& ports = at(spec, "ports");
    const Path path("spec.ports");
    std::set<std::string> names;
    for (std::size_t i = 0; i < ports.size(); ++i)
        checkServicePort(checks, path.index(i), ports[i], ports.size() > 1, names);
    if (textAt(spec, "type") == "ClusterIP")
        for (std::size_t i = 0; i < ports.size(); ++i)
            if (numberAt(ports[i], "nodePort") != 0)
                checks.forbidden(path.index(i).child("nodePort"),
                                 "may not be used when `type` is 'ClusterIP'");
    std::set<std::pair<Text, std::int64_t>> nodePorts;
    for (std::size_t i = 0; i < ports.size(); ++i)
        if (const std::int64_t number = numberAt(ports[i], "nodePort");
            number != 0 && !nodePorts.emplace(textAt(ports[i], "protocol"), number).second)
            checks.duplicate(path.index(i).child("nodePort"), std::to_string(number));
    std::set<std::string> seen;
    for (std::size_t i = 0; i < ports.size(); ++i) {
        std::string port = textAt(ports[i], "protocol").str();
        port.append("/").append(at(ports[i], "port").dump());
        if (!seen.insert(std::move(port)).second)
            checks.duplicate(path.index(i), "core.ServicePort{}");
    }
}

void checkAffinity(Checks& checks, const Json& spec) {
    const Path path("spec.sessionAffinityConfig");
    const Text affinity = textAt(spec, "sessionAffinity");
    const Json& config = at(spec, "sessionAffinityConfig");
    checkOneOf(checks, "spec.sessionAffinity", at(spec, "sessionAffinity"), {"ClientIP", "None"});
    if (affinity == "None" && !config.is_null())
        checks.forbidden(path, "must not be set when session affinity is None");
    if (affinity != "ClientIP") return;
    const std::int64_t seconds = numberAt(at(config, "clientIP"), "timeoutSeconds");
    if (seconds <= 0 || seconds > longestAffinity)
        checks.invalidNumber(path.child("clientIP").child("timeoutSeconds"), seconds,
                             "must be greater than 0 and less than " +
                                 std::to_string(longestAffinity));
}

void checkExternalName(Checks& checks, const Json& spec) {
    if (!textAt(spec, "clusterIP").empty())
        checks.forbidden("spec.clusterIPs", "may not be set for ExternalName services");
    const Text name = textAt(spec, "externalName");
    if (name.empty()) return checks.required("spec.externalName");
    checks.invalidText("spec.externalName", name, dns1123SubdomainErrors(name));
}

void checkFamilies(Checks& checks, const Json& spec) {
    const Json& families = at(spec, "ipFamilies");
    for (std::size_t i = 0; i < families.size(); ++i)
        if (families[i] != "IPv4")
            checks.invalid(Path("spec.ipFamilies").index(i), families[i].dump(),
                           "not configured on this cluster");
    if (textAt(spec, "ipFamilyPolicy") == "RequireDualStack")
        checks.invalidText("spec.ipFamilyPolicy", "RequireDualStack",
                           "this cluster is not configured for dual-stack services");
}

} // namespace

void checkService(Checks& checks, const Json& tree) {
    const Json& spec = at(tree, "spec");
    const Text type = textAt(spec, "type");
    const Text address = textAt(spec, "clusterIP");
    const bool headless = address == "None";
    const bool outside = type == "NodePort" || type == "LoadBalancer";
    if (at(spec, "ports").empty() && !headless && type != "ExternalName")
        checks.required("spec.ports");
    if (outside && headless)
        checks.invalidText(Path("spec.clusterIPs").index(0), "None",
                           "may not be set to 'None' for " + type + " services");
    if (type == "ExternalName") checkExternalName(checks, spec);
    checkServicePorts(checks, spec);
    checkLabels(checks, "spec.selector", codec::stringMapAt(spec, "selector"));
    checkAffinity(checks, spec);
    if (!address.empty() && !headless)
        checkAddress(checks, Path("spec.clusterIPs").index(0), address);
    const Json& external = at(spec, "externalIPs");
    for (std::size_t i = 0; i < external.size(); ++i)
        checkExternalAddress(checks, Path("spec.externalIPs").index(i),
                             external[i].get<std::string>());
    checkOneOf(checks, "spec.type", at(spec, "type"),
               {"ClusterIP", "ExternalName", "LoadBalancer", "NodePort"});
    if (!at(spec, "loadBalancerSourceRanges").is_null() && type != "LoadBalancer")
        checks.forbidden("spec.LoadBalancerSourceRanges",
                         "may only be used when `type` is 'LoadBalancer'");
    if (!at(spec, "allocateLoadBalancerNodePorts").is_null() && type != "LoadBalancer")
        checks.forbidden("spec.allocateLoadBalancerNodePorts",
                         "may only be used when `type` is 'LoadBalancer'");
    if (const std::int64_t health = numberAt(spec, "healthCheckNodePort");
        health != 0 && !needsHealthCheckPort(spec))
        checks.invalidNumber("spec.healthCheckNodePort", health,
                             "may only be set when `type` is 'LoadBalancer' and "
                             "`externalTrafficPolicy` is 'Local'");
    const Json& policy = at(spec, "externalTrafficPolicy");
    if (!policy.is_null() && !outside && external.empty())
        checks.invalid("spec.externalTrafficPolicy", policy.dump(),
                       "may only be set for externally-accessible services");
    else if (!policy.is_null())
        checkOneOf(checks, "spec.externalTrafficPolicy", policy, {"Cluster", "Local"});
    if (const Json& within = at(spec, "internalTrafficPolicy"); !within.is_null())
        checkOneOf(checks, "spec.internalTrafficPolicy", within, {"Cluster", "Local"});
    checkFamilies(checks, spec);
}

void checkPortValue(Checks& checks, const Path& path, const Json& port) {
    if (port.is_string()) {
        const auto& name = port.get_ref<const std::string&>();
        return checks.invalidText(path, name, portNameErrors(name));
    }
    const std::int64_t number = port.is_number_integer() ? port.get<std::int64_t>() : 0;
    if (number < 1 || number > 65535) checks.invalidNumber(path, number, rangeError(1, 65535));
}

void checkOneOf(Checks& checks, const Path& path, const Json& value,
                std::initializer_list<std::string_view> supported) {
    const std::string text = value.is_string() ? value.get<std::string>() : "";
    if (text.empty()) return checks.required(path);
    if (std::find(supported.begin(), supported.end(), text) == supported.end())
        checks.notSupported(path, goQuoted(text), supported);
}

} // namespace maqueta::api::validation
