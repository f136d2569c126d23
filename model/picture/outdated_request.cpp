#include "picture/outdated_request.h"

#include "base/strings.h"
#include "traffic/names.h"
#include "visits/request_facts.h"
#include "visits/way.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

bool hasEvent(const RequestLeg& leg, RequestEvent event) {
    return std::ranges::any_of(leg.answers, [&](const auto& each) { return each.event == event; });
}

bool hasReadyPod(const traffic::Service* service) {
    return service && std::ranges::any_of(service->endpoints, &traffic::Endpoint::ready);
}

bool hasBackendPort(const traffic::Service* service, std::int32_t number) {
    return service && std::ranges::any_of(service->ports, [&](const traffic::ServicePort& port) {
               return std::ranges::count(port.backends, number, &traffic::Backend::port) > 0;
           });
}

bool isAllowed(const RequestLeg& leg, const traffic::Policies& policies,
               const api::ClusterView& view) {
    using Way = traffic::Policies::Way;
    const traffic::Party caller{view.get<api::Pod>(leg.ns, leg.pod),
                                network::readIp(leg.fromAddress)};
    const traffic::Party called{view.get<api::Pod>(leg.toNs, leg.toPod),
                                network::readIp(leg.toAddress)};

    const bool podsRemain = called.pod && (caller.pod || leg.pod.empty());
    const auto allows = [&](Way way) {
        return policies.decide(caller, called, tcpPort(leg.toPort), way).allowed;
    };
    return podsRemain && allows(Way::Out) && allows(Way::In);
}

bool nameResolves(const RequestLeg& leg, const traffic::Rules& rules,
                  const api::ClusterView& view) {
    const auto* asker = view.get<api::Pod>(leg.ns, leg.pod);
    return asker &&
           !traffic::resolve(rules, traffic::resolverOf(*asker), leg.asks, traffic::RecordType::A)
                .records.empty();
}

} // namespace

bool hasLostItsCause(const RequestLeg& leg, const traffic::Known& known,
                     const api::ClusterView& view, bool hasFaults) {
    if (!hasFailed(leg)) return false;
    if (base::isAmong(leg.cause, {"off", "unplugged", "cut", "link"})) return !hasFaults;
    if (hasEvent(leg, RequestEvent::UnknownName)) return nameResolves(leg, known.rules, view);
    if (hasEvent(leg, RequestEvent::NotLetIn) || hasEvent(leg, RequestEvent::NotLetOut))
        return isAllowed(leg, known.policies, view);

    const traffic::Service* service = known.rules.find(leg.serviceNs, leg.service);
    if (base::isAmong(leg.cause, {"loopback", "shared-label"})) {
        const auto isCalled = [&](const traffic::Endpoint& each) {
            return each.address.text() == leg.toAddress;
        };
        return hasReadyPod(service) && std::ranges::none_of(service->endpoints, isCalled);
    }
    if (leg.cause == "target-port")
        return hasReadyPod(service) && !hasBackendPort(service, leg.toPort);
    return base::isAmong(leg.cause, {"no-selector", "no-pod", "not-ready", "not-listed"}) &&
           hasReadyPod(service);
}

} // namespace maqueta::cluster
