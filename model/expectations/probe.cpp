#include "expectations/probe.h"

#include "cluster/containers/api_calls.h"
#include "cluster/load/dns_service.h"
#include "cluster/load/visits.h"
#include "expectations/objects.h"
#include "traffic/internet.h"

namespace maqueta::expectations {
namespace {

using cluster::tcpPort;
using cluster::VisitAim;

constexpr network::Ip visitorAddress = network::ip(203, 0, 113, 1);

Ways noWay(const char* why, std::string_view name = {}) {
    return {false, {why, {{"name", std::string(name)}}}};
}

Ways unknownName(std::string_view name) {
    return noWay(MAQUETA_TEXT("Expectations", "the name {name} does not resolve"), name);
}

Ways lostOnTheWay() {
    return noWay(MAQUETA_TEXT("Expectations", "it is lost on the way"));
}

Ways stoppedBy(traffic::Fate fate) {
    switch (fate) {
    case traffic::Fate::Served: break;
    case traffic::Fate::NoEndpoints:
    case traffic::Fate::NoLocalEndpoints:
        return noWay(MAQUETA_TEXT("Expectations", "the Service has no pod that could answer"));
    case traffic::Fate::NoSuchPort:
        return noWay(MAQUETA_TEXT("Expectations", "the Service has no such port"));
    case traffic::Fate::NobodyListens:
        return noWay(MAQUETA_TEXT("Expectations", "nobody listens on that port"));
    case traffic::Fate::EgressForbidden:
        return noWay(MAQUETA_TEXT("Expectations", "a NetworkPolicy does not let it out"));
    case traffic::Fate::IngressForbidden:
        return noWay(MAQUETA_TEXT("Expectations", "a NetworkPolicy does not let it in"));
    }
    return noWay(MAQUETA_TEXT("Expectations", "some pods of the Service do not take it"));
}

} // namespace

void Ways::add(const Ways& other) {
    anyArrives = anyArrives || other.anyArrives;
    if (firstFailure.empty()) firstFailure = other.firstFailure;
}

Address::Address(std::string_view to) : aim(cluster::readAim(to)) {
    if (aim) {
        const bool service = aim->kind == VisitAim::Kind::Service;
        call.host = service ? aim->second + "." + aim->first + ".svc.cluster.local" : aim->first;
        return;
    }
    const std::size_t scheme = to.find("://");
    const std::string_view rest = to.substr(scheme == to.npos ? 0 : scheme + 3);
    call = cluster::readCall((to.starts_with("http") ? to : rest).substr(0, to.find('?')));
    call.host = api::lowerCase(call.host);
    if (const std::size_t slash = rest.find('/'); slash != rest.npos)
        path = rest.substr(slash, rest.find('?', slash) - slash);
}

Probe::Probe(const cluster::World& world)
    : w_(world)
    , live_(world)
    , root_(world.storeRoot())
    , known_(world.traffic()->looks ? world.traffic()->known
                                    : traffic::known(root_.table, world.traffic()->known)) {}

const traffic::Rules& Probe::rulesOf(std::string_view node) const {
    return w_.traffic()->looks ? live_.rulesOf(node) : known_->rules;
}

const api::Pod* Probe::podAt(network::Ip address, std::string_view target) const {
    if (const std::size_t slash = target.find('/'); slash != std::string_view::npos) {
        const auto* kv = root_.table.find(
            api::keyOf(api::Kind::Pod, target.substr(0, slash), target.substr(slash + 1)));
        return kv ? &api::objectAs<api::Pod>(*kv->value) : nullptr;
    }
    const std::string written = address.text();
    const api::Pod* found = nullptr;
    eachObject<api::Pod>(root_, {}, [&](const api::Pod& pod) {
        if (pod.status.podIp == written && !pod.spec->hostNetwork && !pod.finished()) found = &pod;
    });
    return found;
}

const api::Pod* Probe::podOnNode(std::string_view node, const traffic::Port& port) const {
    const api::Pod* found = nullptr;
    eachObject<api::Pod>(root_, {}, [&](const api::Pod& pod) {
        if (found || pod.nodeName != node || pod.finished()) return;
        for (const api::Container& c : pod.spec->containers)
            for (const api::ContainerPort& its : c.ports)
                if (its.hostPort == port.number && its.protocol == port.protocol) found = &pod;
        const cluster::PodPlace place = placeOf(w_, pod);
        if (pod.spec->hostNetwork && live_.listener(pod, place.machine, place.record, port,
                                                    cluster::WorldDataplane::Dialled::Node))
            found = &pod;
    });
    return found;
}

bool Probe::linked(network::MachineId a, network::MachineId b) const {
    if (!a.valid() || !b.valid() || !w_.machine(a).on || !w_.machine(b).on) return false;
    if (a == b) return true;
    const auto has = [&](const std::vector<std::string>& side, network::MachineId id) {
        return std::ranges::count(side, w_.machine(id).spec.name) > 0;
    };
    // The answer has to come back, so a cut in one direction is enough.
    return w_.plugged(a) && w_.plugged(b) &&
           std::ranges::none_of(w_.cuts(), [&](const cluster::CutNetwork& cut) {
               return (has(cut.sideA, a) && has(cut.sideB, b)) ||
                      (has(cut.sideA, b) && has(cut.sideB, a));
           });
}

Ways Probe::connect(const traffic::Client& client, network::MachineId machine, network::Ip to,
                    const traffic::Port& port, const Onward& onward) const {
    const traffic::Route route = traffic::route(*this, client, to, port);
    // The model keeps no endpoints for the Service of the API.
    if (route.fate == traffic::Fate::NoEndpoints &&
        cluster::isApiService(route.service->ns, route.service->name)) {
        constexpr std::int32_t securePort = 6443;
        const network::ProcessId id = cluster::readyApiServer(w_);
        if (!id.valid() || !w_.process(id).running) return stoppedBy(route.fate);
        const network::MachineId server = w_.process(id).machine;
        if (!policies().mayCall({client.pod, client.address}, {nullptr, w_.machine(server).ip},
                                tcpPort(securePort)))
            return stoppedBy(traffic::Fate::EgressForbidden);
        return linked(machine, server) ? Ways{true} : lostOnTheWay();
    }
    Ways ways;
    if (route.ends.empty() || route.ends.size() < route.among) ways = stoppedBy(route.fate);
    for (const traffic::End& end : route.ends) {
        const bool arrives =
            end.pod ? linked(machine, w_.findMachine(end.pod->nodeName))
                    : client.pod && traffic::isPublic(end.address) && w_.plugged(machine);
        ways.add(!arrives ? lostOnTheWay() : onward && end.pod ? onward(*end.pod) : Ways{true});
    }
    return ways;
}

Ways Probe::from(const api::Pod& pod, const Address& to) const {
    const traffic::Client client{&pod, pod.nodeName, network::readIp(pod.status.podIp)};
    const network::MachineId machine = w_.findMachine(pod.nodeName);
    const std::string& host = to.call.host;
    if (host == "localhost" || host == "127.0.0.1")
        return live_.listener(pod, machine, placeOf(w_, pod).record, tcpPort(to.call.port),
                              cluster::WorldDataplane::Dialled::Loopback)
                   ? Ways{true}
                   : stoppedBy(traffic::Fate::NobodyListens);
    Ways ways;
    std::vector<network::Ip> addresses;
    if (const network::Ip written = network::readIp(host); written.valid()) {
        addresses.push_back(written);
    } else {
        const traffic::Resolver resolver = traffic::resolverOf(pod);
        if (resolver.asksCluster && cluster::podsServeNames(w_.configuration())) {
            const Ways dns =
                connect(client, machine, cluster::dnsServiceAddress(w_.configuration()),
                        {53, base::Text("UDP")});
            if (!dns.firstFailure.empty())
                ways.firstFailure = {MAQUETA_TEXT("Expectations", "DNS does not answer: {why}"),
                                     {},
                                     {{"why", dns.firstFailure}}};
            if (!dns.anyArrives) return ways;
        }
        const auto ask = [&](traffic::RecordType type) {
            return traffic::resolve(known_->rules, resolver, host, type).records;
        };
        for (const std::string& record : ask(traffic::RecordType::A))
            addresses.push_back(network::readIp(record));
        if (addresses.empty()) {
            const std::vector<std::string> alias = ask(traffic::RecordType::Cname);
            const network::Ip far =
                traffic::addressOnInternet(known_->rules, alias.empty() ? host : alias.front());
            if (!far.valid()) return unknownName(host);
            addresses.push_back(far);
        }
    }
    for (const network::Ip address : addresses) {
        const traffic::Service* service = rulesOf(pod.nodeName).at(address);
        const std::int32_t usual =
            service && !service->ports.empty() ? service->ports.front().port : 80;
        ways.add(
            connect(client, machine, address, tcpPort(to.call.port > 0 ? to.call.port : usual)));
    }
    return ways;
}

// As visitors do, it takes the node's port where there is one, and else enters as a program there.
Ways Probe::enter(network::MachineId node, const traffic::Service& service, std::int32_t port,
                  const Onward& onward, bool proxied) const {
    const traffic::ServicePort* chosen =
        port == 0 && !service.ports.empty() ? &service.ports.front() : service.port(port, "TCP");
    if (!chosen) return stoppedBy(traffic::Fate::NoSuchPort);
    const cluster::World::Machine& m = w_.machine(node);
    if (service.balancerSkips(m.spec.name)) return {};
    if (cluster::entersByNodePort(service, *chosen, proxied))
        return connect({nullptr, {}, visitorAddress}, node, m.ip, tcpPort(chosen->nodePort),
                       onward);
    const traffic::Client client{nullptr, base::Text(m.spec.name), m.ip};
    if (service.address.valid())
        return connect(client, node, service.address, tcpPort(chosen->port), onward);
    for (const traffic::Backend& backend : chosen->backends)
        if (const traffic::Endpoint& end = service.endpoints[backend.endpoint]; end.ready)
            return connect(client, node, end.address, tcpPort(backend.port), onward);
    return stoppedBy(traffic::Fate::NoEndpoints);
}

Ways Probe::enterByProxy(network::MachineId node, const traffic::Proxy* proxy,
                         const traffic::HttpRequest& request) const {
    const traffic::Rules& rules = known_->rules;
    const traffic::Service* controller = proxy ? proxy->serviceIn(rules) : nullptr;
    Ways ways;
    for (const auto& way : traffic::waysOf(proxy ? proxy->ruleFor(request) : nullptr, rules)) {
        if (!way.service) {
            ways.add(noWay(
                MAQUETA_TEXT("Expectations", "no Ingress or route leads from {name} to a Service"),
                request.host + request.target));
        } else if (controller) {
            const Address next(cluster::callTo(*way.service, way.port));
            ways.add(enter(node, *controller, traffic::httpPortOf(*controller),
                           [&](const api::Pod& pod) { return from(pod, next); }));
        } else {
            ways.add(enter(node, *way.service, way.port, {}, true));
        }
    }
    return ways;
}

Ways Probe::enterByHost(network::MachineId node, const traffic::HttpRequest& request) const {
    return enterByProxy(node, known_->proxies->forVisitor(request), request);
}

Ways Probe::enterAt(network::MachineId node, const Address& to) const {
    const traffic::Rules& rules = known_->rules;
    const std::string& host = to.call.host;
    if (to.aim && to.aim->kind == VisitAim::Kind::Ingress)
        return enterByHost(node, {api::lowerCase(host), to.aim->second});
    if (to.aim && to.aim->kind == VisitAim::Kind::Service) {
        const traffic::Service* service = rules.find(to.aim->first, to.aim->second);
        return service ? enter(node, *service, 0) : unknownName(host);
    }
    if (to.aim) {
        const auto found = traffic::lookUp(rules, host, traffic::RecordType::A).records;
        const network::Ip ip = found.empty() ? network::Ip() : network::readIp(found.front());
        const traffic::Service* named = ip.valid() ? rules.at(ip) : nullptr;
        rules.forEachService([&](const traffic::Service& service) {
            for (const traffic::Endpoint& end : service.endpoints)
                if (!named && service.headless() && end.address == ip) named = &service;
        });
        return named ? enter(node, *named, 0) : unknownName(host);
    }
    const network::MachineId machine = w_.findMachine(host);
    const network::Ip ip = machine.valid() ? w_.machine(machine).ip : network::readIp(host);
    if (!ip.valid()) return enterByHost(node, {host, to.path});
    const std::int32_t port = to.call.port > 0 ? to.call.port : 80;
    if (const traffic::Proxy* gateway = known_->proxies->at(ip, port, host))
        return enterByProxy(node, gateway, {host, to.path});
    const traffic::Service* service = rules.at(ip);
    if (!service) service = rules.atExternalIp(ip, port, "TCP");
    const network::MachineId door = service ? node : w_.findMachine(nodeAt(ip));
    if (!door.valid() || (service && service->address == ip))
        return noWay(MAQUETA_TEXT("Expectations", "{name} is no address for the outside"), host);
    if (!linked(node, door)) return lostOnTheWay();
    return connect({nullptr, {}, visitorAddress}, door, ip, tcpPort(port));
}

// A request from outside enters through each worker that the load balancer reaches.
Ways Probe::fromOutside(const Address& to, bool every) const {
    const network::ProcessId balancer = w_.balancerProcess();
    Ways ways;
    for (std::uint32_t i = 0; i < w_.machineCount(); ++i) {
        const network::MachineId node{i};
        const cluster::World::Machine& m = w_.machine(node);
        if (m.exists && m.spec.servesPods() &&
            linked(balancer.valid() ? w_.process(balancer).machine : node, node))
            ways.add(enterAt(node, to));
        if (ways.anyArrives && !every) break;
    }
    return ways.anyArrives || !ways.firstFailure.empty() ? ways : lostOnTheWay();
}

} // namespace maqueta::expectations
