// Brings a visit from outside into the cluster: through an Ingress or a Gateway, and the
// load balancer, to a node.
#include "cluster/containers/exchanges.h"
#include "cluster/load/visits.h"

namespace maqueta::cluster {
namespace {

constexpr sim::Duration nodeCheck = sim::seconds(6); // A balancer drops a silent node then.

// A name may be that of a Service, or of one pod behind a headless one.
const traffic::Service* serviceAt(const traffic::Rules& rules, network::Ip ip) {
    const traffic::Service* named = rules.at(ip);
    if (named && named->address == ip && !named->endpoints.empty()) return named;
    named = nullptr;
    rules.forEachService([&](const traffic::Service& service) {
        if (named || !service.headless()) return;
        for (const traffic::Endpoint& e : service.endpoints)
            if (e.address == ip) named = &service;
    });
    return named;
}

} // namespace

bool entersByNodePort(const traffic::Service& service, const traffic::ServicePort& port,
                      bool proxied) {
    return port.nodePort > 0 && !(proxied && service.localOutside);
}

Visits::Entrance Visits::entranceOf(std::string_view to, std::int32_t port) {
    const traffic::Known& known = *w_.traffic_->known;
    const VisitAim aim = readAim(to).value_or(VisitAim());
    Entrance entrance{.name = nameOfAim(to), .port = port};
    if (aim.kind == VisitAim::Kind::Service) {
        entrance.service = known.rules.find(aim.first, aim.second);
    } else if (aim.kind == VisitAim::Kind::Ingress) {
        const traffic::HttpRequest request{api::lowerCase(aim.first), aim.second};
        if (const traffic::Proxy* proxy = known.proxies->forVisitor(request))
            return entranceBy(*proxy, drawWay(*proxy, request), aim.first);
    } else if (const auto found = traffic::lookUp(known.rules, aim.first, traffic::RecordType::A);
               !found.records.empty()) {
        entrance.address = network::readIp(found.records.front());
        entrance.service = serviceAt(known.rules, entrance.address);
    }
    return entrance;
}

// A person who loads a page again and again should soon see every backend, so turns are spread by
// the golden ratio.
traffic::HttpWay Visits::drawWay(const traffic::Proxy& proxy, const traffic::HttpRequest& request,
                                 std::optional<std::size_t> turn) {
    const auto ways = traffic::waysOf(proxy.ruleFor(request), w_.traffic_->known->rules);
    if (ways.size() == 1) return ways.front();
    const auto all = static_cast<std::uint64_t>(ways.front().allWeights);
    const std::uint64_t number = turn ? *turn * 618 % 1000 * all / 1000 : state().rng.below(all);
    return traffic::wayOfNumber(ways, static_cast<std::int64_t>(number));
}

Visits::Entrance Visits::entranceBy(const traffic::Proxy& proxy, const traffic::HttpWay& way,
                                    std::string_view host) const {
    Entrance entrance{.name = std::string(host),
                      .service = way.service,
                      .port = way.port,
                      .proxy = &proxy,
                      .way = way};
    if (const traffic::Service* controller = proxy.serviceIn(w_.traffic_->known->rules);
        controller && way.service) {
        entrance.service = controller;
        entrance.port = traffic::httpPortOf(*controller);
        entrance.passesTo = callTo(*way.service, way.port);
    }
    return entrance;
}

void Visits::enter(Visit&& visit, const Entrance& entrance) {
    visit.entry = entryNode(entrance.service);
    if (visit.followed != 0) beginLeg(visit, nullptr, visit.entry, entrance.name);
    if (!visit.entry.valid()) {
        noteFlow(visit, 0, {}, FlowEnd::NodeLost);
        return giveUp(std::move(visit));
    }
    const network::MachineId entry = visit.entry;
    const auto destination = destinationOf(entrance, entry);
    tellDoor(visit, entrance, destination ? destination->service : nullptr);
    if (entrance.way.redirects()) return end(visit, VisitEnd::Answered, now());
    if (!destination) {
        noteFlow(visit, 0, entrance.name, FlowEnd::NoName);
        return end(visit, VisitEnd::Refused, now());
    }
    visit.passesTo = entrance.passesTo;
    const network::ProcessId balancer = w_.balancerProcess();
    const network::MachineId outside = balancer.valid() ? w_.process(balancer).machine : entry;
    const auto at = carry(outside, entry, now());
    if (!at) {
        tellLost(visit, entry);
        noteFlow(visit, 0, w_.machine(entry).spec.name, FlowEnd::NodeLost);
        return giveUp(std::move(visit));
    }
    traffic::Client client;
    if (destination->fromOutside) {
        constexpr network::Ip firstVisitor = network::ip(203, 0, 113, 1);
        client.address = {firstVisitor.value + static_cast<std::uint32_t>(state().rng.below(250))};
        if (destination->service->localOutside) step_.exchanges().keepSource(visit, client.address);
    } else {
        client.node = w_.machine(entry).spec.name;
        client.address = w_.machine(entry).ip;
    }
    send(std::move(visit), client, entry, *destination, *at);
}

// Picks one of the workers that answer the balancer's checks.
network::MachineId Visits::entryNode(const traffic::Service* service) {
    std::vector<network::MachineId> nodes, skipped;
    nodes.reserve(w_.machines_.size());
    const auto& stale = w_.traffic_->stale;
    for (std::uint32_t i = 0; i < w_.machines_.size(); ++i) {
        const World::Machine& m = w_.machines_[i];
        if (!m.exists || !m.spec.servesPods()) continue;
        const auto found = stale.find(i);
        if (found == stale.end() || found->second.silentSince == sim::Time::never() ||
            now() < found->second.silentSince + nodeCheck)
            (service && service->balancerSkips(m.spec.name) ? skipped : nodes).push_back({i});
    }
    if (nodes.empty()) nodes = std::move(skipped);
    return nodes.empty() ? network::MachineId() : nodes[state().rng.below(nodes.size())];
}

// Where it can be reached from outside the visitors come by its port on the node. Else they enter
// as a program on the node does, so that every Service can be visited.
std::optional<Visits::Destination> Visits::destinationOf(const Entrance& entrance,
                                                         network::MachineId entry) const {
    const std::int32_t port = entrance.port;
    if (!entrance.service && !entrance.address.valid()) return std::nullopt;
    if (!entrance.service) return Destination{entrance.address, port > 0 ? port : 80};
    const traffic::Service& service = *entrance.service;
    if (service.ports.empty()) return std::nullopt;
    const traffic::ServicePort* chosen = port == 0 ? &service.ports.front() : nullptr;
    for (const traffic::ServicePort& each : service.ports)
        if (!chosen && each.port == port) chosen = &each;
    if (!chosen) return std::nullopt;
    if (entersByNodePort(service, *chosen, entrance.service == entrance.way.service))
        return Destination{w_.machine(entry).ip, chosen->nodePort, true, &service};
    if (service.address.valid()) return Destination{service.address, chosen->port, false, &service};
    for (const traffic::Backend& backend : chosen->backends) // headless: the first that is ready
        if (service.endpoints[backend.endpoint].ready)
            return Destination{service.endpoints[backend.endpoint].address, backend.port, false,
                               &service};
    return std::nullopt;
}

} // namespace maqueta::cluster
