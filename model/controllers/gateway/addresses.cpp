#include "controllers/gateway/addresses.h"

#include "api/codec/parts.h"
#include "api/kinds/network/service.h"
#include "controllers/loop/kept.h"
#include "controllers/loop/step.h"
#include "traffic/http/ingress_controller.h"

#include <algorithm>
#include <set>

namespace maqueta::controllers {
namespace {

const base::Json& balancerEntriesOf(const api::Versioned& object) {
    return api::codec::at(api::codec::valueOf(object->rest), "status", "loadBalancer", "ingress");
}

// Invalid unless the object has an address of the model's block.
network::Ip givenAddressOf(const api::Versioned& object) {
    if (!object || balancerEntriesOf(object).empty()) return {};
    const network::Ip ip =
        network::readIp(api::codec::textAt(balancerEntriesOf(object).front(), "ip"));
    return ip >= traffic::firstBalancerAddress && ip <= traffic::lastBalancerAddress
               ? ip
               : network::Ip();
}

// A Service with a class waits for another implementation.
bool awaitsBalancer(const api::Versioned& service) {
    return service && api::readService(*service.object).type == "LoadBalancer" &&
           balancerEntriesOf(service).empty() &&
           api::codec::at(api::codec::valueOf(service->rest), "spec", "loadBalancerClass")
               .is_null();
}

Outcome writeAddress(Sync& sync, const api::Versioned& object, network::Ip address) {
    base::Json balancer = base::Json::object();
    if (address.valid()) balancer["ingress"][0]["ip"] = address.text();
    if (object->kind == api::Kind::Service) balancer["ingress"][0]["ipMode"] = "VIP";
    return writeStatus(sync, object, {{"loadBalancer", balancer}}).outcome;
}

Outcome addressServices(Sync& sync) {
    std::set<network::Ip> taken{traffic::sharedIngressAddress};
    std::vector<api::Versioned> waiting;
    sync.seen().forEach(api::Kind::Service, {}, [&](const api::Versioned& service) {
        taken.insert(givenAddressOf(service));
        if (awaitsBalancer(service)) waiting.push_back(service);
    });
    // Oldest first: a cache that lacks our last write meets a conflict before it reuses an address.
    std::ranges::stable_sort(waiting, {}, &api::Versioned::resourceVersion);
    network::Ip next = traffic::firstBalancerAddress;
    for (const api::Versioned& service : waiting) {
        while (!taken.insert(next).second) ++next.value;
        if (const Outcome end = writeAddress(sync, service, next); end != Outcome::Done) return end;
    }
    return Outcome::Done;
}

Outcome addressIngresses(Sync& sync) {
    const Seen& seen = sync.seen();
    const auto all = traffic::ingressControllersOf(seen.tableOf(api::Kind::Deployment),
                                                   seen.tableOf(api::Kind::DaemonSet),
                                                   seen.tableOf(api::Kind::Service));
    const auto addressFor = [&](const api::Object& ingress) {
        for (const traffic::IngressController& one : all) {
            if (!one.serves(ingress, seen.tableOf(api::Kind::IngressClass))) continue;
            const network::Ip own =
                givenAddressOf(seen.find(api::Kind::Service, one.ns, one.service));
            return own.valid() ? own : traffic::sharedIngressAddress;
        }
        return all.empty() ? traffic::sharedIngressAddress : network::Ip();
    };
    Outcome outcome = Outcome::Done;
    seen.forEach(api::Kind::Ingress, {}, [&](const api::Versioned& ingress) {
        const network::Ip has = givenAddressOf(ingress);
        if (outcome != Outcome::Done || (!has.valid() && !balancerEntriesOf(ingress).empty()))
            return;
        if (const network::Ip wanted = addressFor(*ingress.object); wanted != has)
            outcome = writeAddress(sync, ingress, wanted);
    });
    return outcome;
}

} // namespace

bool concernsAddresses(Step& step, api::Kind kind, const api::Versioned& before,
                       const api::Versioned& now) {
    if (kind == api::Kind::Service)
        return awaitsBalancer(now) || !step.seen().tableOf(api::Kind::Ingress).empty();
    if (kind == api::Kind::Deployment || kind == api::Kind::DaemonSet)
        return traffic::runsIngressController(before.object.get()) ||
               traffic::runsIngressController(now.object.get());
    return kind == api::Kind::Ingress || kind == api::Kind::IngressClass;
}

Outcome reconcileAddresses(Sync& sync) {
    const Outcome services = addressServices(sync);
    return services == Outcome::Done ? addressIngresses(sync) : services;
}

} // namespace maqueta::controllers
