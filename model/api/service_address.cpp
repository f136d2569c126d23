#include "api/service_address.h"

#include "api/kinds/kept.h"
#include "api/registering/refusals.h"
#include "api/registering/taken_addresses.h"
#include "api/selector_json.h"

#include <set>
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

} // namespace

std::optional<Failure> giveAddress(Object& service, const Object* before,
                                   const ObjectSource* source, sim::Rng& rng) {
    Json content = service.rest ? service.rest->value : Json::object();
    Json& spec = content["spec"];
    const Text type = textMember(&spec, "type");
    if (type == "ExternalName") return std::nullopt;
    const Json* old = before && before->rest ? member(&before->rest->value, "spec") : nullptr;
    Text address = textMember(&spec, "clusterIP");
    if (address.empty()) address = textMember(old, "clusterIP");
    const bool same = !address.empty() && address == textMember(old, "clusterIP");
    const TakenAddresses taken = takenBy(source, service);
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

    if ((type == "NodePort" || type == "LoadBalancer") && spec.contains("ports") &&
        spec["ports"].is_array()) {
        std::set<std::int64_t> used = taken.nodePorts();
        for (Json& port : spec["ports"]) {
            std::int64_t number = numberMember(&port, "nodePort", 0);
            while (number == 0 &&
                   used.size() < static_cast<std::size_t>(lastNodePort - firstNodePort)) {
                const std::int64_t drawn = rng.between(firstNodePort, lastNodePort);
                if (!used.contains(drawn)) number = drawn;
            }
            used.insert(number);
            port["nodePort"] = number;
        }
    }
    service.rest = base::shareJson(std::move(content));
    return std::nullopt;
}

} // namespace maqueta::api
