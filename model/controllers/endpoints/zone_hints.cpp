#include "controllers/endpoints/zone_hints.h"

#include "api/codec/parts.h"
#include "api/kinds/network/service.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace maqueta::controllers {
namespace {

using ByZone = std::map<std::string, double>;

// An endpoint may get this much more than its share of the requests.
constexpr double overloadThreshold = 0.2;

bool asksForAutomaticHints(const api::Object& service) {
    const api::StringMap& notes = service.meta.annotations;
    const Text* mode = notes.find("service.kubernetes.io/topology-aware-hints");
    if (!mode) mode = notes.find("service.kubernetes.io/topology-mode");
    return mode && (*mode == "Auto" || *mode == "auto");
}

// Returns each zone's share of the workers' processors, or nothing when a worker does not tell.
ByZone sharesOfZones(const Seen& seen) {
    ByZone shares;
    double all = 0;
    bool known = true;
    seen.forEach(api::Kind::Node, {}, [&](const api::Versioned& object) {
        const auto& node = object.as<api::Node>();
        const api::StringMap& labels = node.meta.labels;
        if (!node.ready() || labels.contains("node-role.kubernetes.io/control-plane") ||
            labels.contains("node-role.kubernetes.io/master"))
            return;
        const Text* zone = labels.find(api::names::labelZone);
        const auto cpu = static_cast<double>(node.allocatable.milliCpu());
        known = known && zone && !zone->empty() && cpu > 0;
        if (!known) return;
        shares[zone->str()] += cpu;
        all += cpu;
    });
    for (auto& [zone, share] : shares) share /= all;
    return known ? shares : ByZone();
}

std::string countsText(std::size_t endpoints, std::size_t zones) {
    return " (" + std::to_string(endpoints) + " endpoints, " + std::to_string(zones) + " zones)";
}

// Returns Kubernetes' reason for giving no hints, or an empty text.
std::string whyNoHints(const ByZone& shares, const std::vector<base::Json*>& ready) {
    if (shares.empty())
        return "Insufficient Node information: allocatable CPU or zone not specified on one or "
               "more nodes";
    if (shares.size() < 2) return "Nodes only ready in one zone";
    const std::string counts = countsText(ready.size(), shares.size());
    if (shares.size() > ready.size()) return "Insufficient number of endpoints" + counts;
    const auto all = static_cast<double>(ready.size());
    double least = 0;
    for (const auto& [zone, share] : shares)
        least += std::ceil(share * all * (1 / (1 + overloadThreshold)));
    if (least > all)
        return "Unable to allocate minimum required endpoints to each zone without exceeding "
               "overload threshold" +
               counts;
    if (std::ranges::any_of(ready, [](const base::Json* one) { return !one->contains("zone"); }))
        return "One or more endpoints do not have a zone specified";
    return {};
}

void hintAt(base::Json& endpoint, const std::string& zone) {
    endpoint["hints"]["forZones"] = base::Json::array({{{"name", zone}}});
}

// Zones with more endpoints than their share lend whole ones to those with fewer.
void lendEndpoints(const ByZone& shares, const std::vector<base::Json*>& ready) {
    ByZone surplus;
    for (const auto& [zone, share] : shares)
        surplus[zone] = -share * static_cast<double>(ready.size());
    std::multimap<std::string, base::Json*> atHome;
    for (base::Json* endpoint : ready) {
        const std::string zone = endpoint->value("zone", "");
        atHome.emplace(zone, endpoint);
        if (surplus.contains(zone)) ++surplus[zone];
    }
    const auto amount = [](const auto& each) { return each.second; };
    for (;;) {
        auto& [from, spare] = *std::ranges::max_element(surplus, {}, amount);
        auto& [to, lack] = *std::ranges::min_element(surplus, {}, amount);
        if (std::max(spare, -lack) < 1 || std::min(spare, -lack) < 0.5) return;
        hintAt(*atHome.extract(atHome.lower_bound(from)).mapped(), to);
        --spare;
        ++lack;
    }
}

bool hasHints(const api::Versioned& slice) {
    const base::Json& endpoints = api::codec::at(api::codec::valueOf(slice->rest), "endpoints");
    return std::any_of(endpoints.begin(), endpoints.end(),
                       [](const base::Json& one) { return one.contains("hints"); });
}

} // namespace

bool asksForZoneHints(const api::Object& service) {
    return asksForAutomaticHints(service) || !api::readService(service).trafficDistribution.empty();
}

void addZoneHints(Sync& sync, const api::Object& service, const std::vector<api::Versioned>& there,
                  std::vector<SliceContent>& wanted) {
    const bool automatic = asksForAutomaticHints(service);
    std::vector<base::Json*> ready;
    for (SliceContent& slice : wanted)
        for (base::Json& endpoint : slice.endpoints)
            if (endpoint["conditions"]["ready"] == true) ready.push_back(&endpoint);
    const ByZone shares = automatic ? sharesOfZones(sync.seen()) : ByZone();
    if (const std::string why = automatic ? whyNoHints(shares, ready) : ""; !why.empty())
        return sync.event(service, "Warning", "TopologyAwareHintsDisabled",
                          why + ", addressType: IPv4");
    const bool byNode =
        !automatic && api::readService(service).trafficDistribution == "PreferSameNode";
    for (base::Json* endpoint : ready) {
        if (endpoint->contains("zone")) hintAt(*endpoint, endpoint->value("zone", ""));
        if (byNode && endpoint->contains("nodeName"))
            (*endpoint)["hints"]["forNodes"] =
                base::Json::array({{{"name", endpoint->at("nodeName")}}});
    }
    if (!automatic) return;
    lendEndpoints(shares, ready);
    if (std::ranges::none_of(there, hasHints))
        sync.event(service, "Normal", "TopologyAwareHintsEnabled",
                   "Topology Aware Hints has been enabled, addressType: IPv4");
}

} // namespace maqueta::controllers
