#include "api/registry/service_address.h"

#include "api/codec/parts.h"
#include "api/kinds/kept.h"
#include "api/registry/node_ports.h"
#include "api/registry/refusals.h"
#include "api/registry/taken_addresses.h"

#include <string>

namespace maqueta::api {
namespace {

using base::Json;

constexpr std::uint32_t rangeStart = 10U << 24 | 96U << 16;
constexpr std::uint32_t rangeSize = 1U << 20;

std::string ipText(std::uint32_t ip) {
    return std::to_string(ip >> 24) + "." + std::to_string(ip >> 16 & 255) + "." +
           std::to_string(ip >> 8 & 255) + "." + std::to_string(ip & 255);
}

TakenAddresses takenBy(const ObjectSource* source, const Object& but) {
    if (!source) return {};
    TakenAddresses taken = source->takenAddresses();
    if (const Versioned own = source->find(Kind::Service, but.meta.ns, but.meta.name))
        taken.remove(*own.object);
    return taken;
}

bool isInRange(std::string_view ip) {
    for (int second = 96; second < 112; ++second)
        if (ip.starts_with("10." + std::to_string(second) + ".")) return true;
    return false;
}

bool isExternal(const Json& spec) {
    return needsNodePorts(spec) || (codec::textAt(spec, "type") == "ClusterIP" &&
                                    !codec::at(spec, "externalIPs").is_null());
}

// A change of type drops the fields that only the old type has, unless the update changes them too
// (pkg/registry/core/service/strategy.go, dropTypeDependentFields).
void dropTypeDependentFields(Json& spec, const Json& old) {
    const auto dropUnchanged = [&](std::initializer_list<const char*> fields) {
        for (const char* field : fields)
            if (codec::at(spec, field) == codec::at(old, field)) spec.erase(field);
    };
    const Text was = codec::textAt(old, "type"), is = codec::textAt(spec, "type");
    if (was != "ExternalName" && is == "ExternalName")
        dropUnchanged(
            {"clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy", "internalTrafficPolicy"});
    if (was == "LoadBalancer" && is != "LoadBalancer")
        dropUnchanged({"allocateLoadBalancerNodePorts", "loadBalancerClass"});
    if (needsHealthCheckPort(old) && !needsHealthCheckPort(spec))
        dropUnchanged({"healthCheckNodePort"});
    if (isExternal(old) && !isExternal(spec)) dropUnchanged({"externalTrafficPolicy"});
}

std::optional<Failure> allocateAddress(const Object& service, Json& spec, const Json& old,
                                       const TakenAddresses& taken, sim::Rng& rng) {
    if (codec::textAt(spec, "type") == "ExternalName") return std::nullopt;
    Text address = codec::textAt(spec, "clusterIP");
    if (address.empty()) address = codec::textAt(old, "clusterIP");
    const bool same = !address.empty() && address == codec::textAt(old, "clusterIP");
    // What is no address is validation's business.
    if (address != "None" &&
        address.view().find_first_not_of("0123456789.") != std::string_view::npos)
        return std::nullopt;
    if (!address.empty() && address != "None" && !same) {
        const auto refuse = [&](const std::string& why) {
            return registering::refuseInvalid(
                service,
                {{FieldError::Type::Invalid, "spec.clusterIPs", "[]string{\"" + address + "\"}",
                  "failed to allocate IP " + address + ": " + why}});
        };
        if (!isInRange(address))
            return refuse("the provided IP (" + address +
                          ") is not in the valid range. The range of valid IPs is " +
                          std::string(serviceRange));
        if (taken.contains(address)) return refuse("provided IP is already allocated");
    }
    while (address.empty()) {
        const Text drawn =
            ipText(rangeStart + 1 + static_cast<std::uint32_t>(rng.below(rangeSize - 2)));
        if (!taken.contains(drawn)) address = drawn;
    }
    spec["clusterIP"] = address.view();
    spec["clusterIPs"] = {address.view()};
    if (!spec.contains("ipFamilies")) spec["ipFamilies"] = {"IPv4"};
    if (!spec.contains("ipFamilyPolicy")) spec["ipFamilyPolicy"] = "SingleStack";
    return std::nullopt;
}

} // namespace

std::optional<Failure> giveAddress(Object& service, const Object* before,
                                   const ObjectSource* source, sim::Rng& rng) {
    Json content = service.rest ? service.rest->value : Json::object();
    Json& spec = content["spec"];
    const Json old = before && before->rest ? codec::at(before->rest->value, "spec") : Json();
    if (before) dropTypeDependentFields(spec, old);
    const TakenAddresses taken = takenBy(source, service);
    if (auto failure = allocateAddress(service, spec, old, taken, rng)) return failure;
    if (auto failure = allocateNodePorts(service, spec, old, taken.nodePorts(), rng))
        return failure;
    service.rest = base::shareJson(std::move(content));
    return std::nullopt;
}

} // namespace maqueta::api
