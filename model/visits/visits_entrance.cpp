// Brings a visit from outside into the cluster: through an Ingress or a Gateway, and the
// load balancer, to a node.
#include "base/strings.h"
#include "visits/traffic_step.h"

namespace maqueta::cluster {

Entrance Visits::entranceOf(std::string_view to, std::int32_t port) {
    const traffic::Known& known = *seen().known;
    const VisitAim aim = readAim(to).value_or(VisitAim());
    if (aim.kind == VisitAim::Kind::Ingress) {
        const traffic::HttpRequest request{base::lowerCase(aim.first), aim.second};
        const traffic::Proxy* proxy = known.proxies->forVisitor(request);
        Entrance entrance =
            proxy ? entranceBy(known.rules, *proxy, drawWay(*proxy, request), aim.first)
                  : Entrance{aim.first};
        entrance.path = aim.second.empty() ? "/" : aim.second;
        return entrance;
    }
    Entrance entrance = entranceTo(known.rules, aim);
    entrance.port = port;
    return entrance;
}

// A person who loads a page again and again should soon see every backend, so turns are spread by
// the golden ratio.
traffic::HttpWay Visits::drawWay(const traffic::Proxy& proxy, const traffic::HttpRequest& request,
                                 std::optional<std::size_t> turn) {
    const auto ways = traffic::waysOf(proxy.ruleFor(request), seen().known->rules);
    if (ways.size() == 1) return ways.front();
    const auto all = static_cast<std::uint64_t>(ways.front().allWeights);
    const std::uint64_t number = turn ? *turn * 618 % 1000 * all / 1000 : state().rng.below(all);
    return traffic::wayOfNumber(ways, static_cast<std::int64_t>(number));
}

void Visits::enter(Visit&& visit, const Entrance& entrance) {
    visit.entry = entryNode(entrance.service);
    if (visit.followed != 0) beginLeg(visit, nullptr, visit.entry, entrance.name);
    if (!visit.entry.valid()) {
        tellNoEntry(visit);
        noteFlow(visit, 0, {}, FlowEnd::NodeLost);
        return giveUp(std::move(visit));
    }
    const network::MachineId entry = visit.entry;
    const auto destination = destinationOf(entrance, w_.machine(entry));
    tellDoor(visit, entrance, destination ? destination->service : nullptr);
    if (entrance.way.redirects()) return end(visit, VisitEnd::Answered, now());
    if (!destination) {
        noteFlow(visit, 0, entrance.name, FlowEnd::NoName);
        return end(visit, VisitEnd::Refused, now());
    }
    visit.passesTo = entrance.passesTo;
    const auto at = carry(outsideOf(w_, entry), entry, now(), visit.hindrance);
    if (!at) {
        const auto isOnEntry = [&](const auto& pod) { return pod.second->machine == entry; };
        if (std::ranges::any_of(seen().pods, isOnEntry)) visit.lostOn = entry;
        tellLost(visit, entry);
        noteFlow(visit, 0, w_.machine(entry).spec.name, FlowEnd::NodeLost);
        return giveUp(std::move(visit));
    }
    traffic::Client client;
    if (destination->fromOutside) {
        client.address = {firstVisitor.value + static_cast<std::uint32_t>(state().rng.below(250))};
    } else {
        client.node = w_.machine(entry).spec.name;
        client.address = w_.machine(entry).ip;
    }
    send(std::move(visit), client, entry, *destination, *at);
}

// Picks one of the workers that answer the balancer's checks.
network::MachineId Visits::entryNode(const traffic::Service* service) {
    std::vector<network::MachineId> nodes, skipped;
    nodes.reserve(w_.machineCount());
    for (const network::MachineId id : w_.existingMachines()) {
        const Machine& m = w_.machine(id);
        if (m.spec.servesPods() && seen().getsVisitors(id, now()))
            (service && service->balancerSkips(m.spec.name) ? skipped : nodes).push_back(id);
    }
    if (nodes.empty()) nodes = std::move(skipped);
    return nodes.empty() ? network::MachineId() : nodes[state().rng.below(nodes.size())];
}

} // namespace maqueta::cluster
