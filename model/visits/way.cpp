#include "visits/way.h"
#include "acts/container_acts.h"
#include "api/serving/presence.h"
#include "api/view/cluster_view.h"
#include "base/strings.h"
#include "traffic/internet.h"
#include "traffic/names.h"
#include "visits/exchanges/api_calls.h"

namespace maqueta::cluster {

namespace {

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

traffic::Port tcpPort(std::int32_t number) {
    static const base::Text tcp = base::Text::constant("TCP");
    return {number, tcp};
}

traffic::Port dnsPort() {
    static const base::Text udp = base::Text::constant("UDP");
    return {53, udp};
}

traffic::Client clientOf(const ServingPod& pod) {
    const bool isMachine = pod.object->meta.name.view().starts_with(machinePrefix);
    return {isMachine ? nullptr : pod.object.get(), pod.object->nodeName, pod.address};
}

std::string callTo(const traffic::Service& service, std::int32_t port) {
    return (service.address.valid() ? service.address.text()
                                    : service.name.str() + "." + service.ns.str()) +
           ":" + std::to_string(port);
}

bool isApiService(std::string_view ns, std::string_view name) {
    return ns == "default" && name == "kubernetes";
}

std::vector<network::ProcessId> listedApiServers(const Machines& world,
                                                 const store::Table& objects) {
    std::vector<network::ProcessId> servers;
    const api::Object* endpoints =
        api::ClusterView(objects).get(api::Kind::Endpoints, "default", "kubernetes");
    if (endpoints && world.configuration().apiServer.addOns) {
        const std::vector<base::Text> listed = api::addressesIn(*endpoints);
        for (const network::ProcessId id : world.processesOf(ProcessKind::ApiServer))
            if (base::isAmong(base::Text(world.hostOf(id).ip.text()), listed))
                servers.push_back(id);
    }

    if (const network::ProcessId ready = readyApiServer(world); servers.empty() && ready.valid())
        servers.push_back(ready);
    return servers;
}

traffic::End endAtApi(network::Ip address, const traffic::Policies& policies,
                      const traffic::Client& client) {
    constexpr std::int32_t securePort = 6443;
    const bool allowed =
        policies.mayCall({client.pod, client.address}, {nullptr, address}, tcpPort(securePort));
    return traffic::End{nullptr, address, securePort,
                        allowed ? traffic::Fate::Served : traffic::Fate::EgressForbidden};
}

network::MachineId outsideOf(const Machines& w, network::MachineId node) {
    const network::ProcessId balancer = w.balancerProcess();
    return balancer.valid() ? w.process(balancer).machine : node;
}

Entrance entranceTo(const traffic::Rules& rules, const VisitAim& aim) {
    if (aim.kind == VisitAim::Kind::Service) return {aim.second, rules.find(aim.first, aim.second)};
    const auto found = traffic::lookUp(rules, aim.first, traffic::RecordType::A).records;
    if (found.empty()) return {aim.first};
    const network::Ip address = network::readIp(found.front());
    return {.name = aim.first, .service = serviceAt(rules, address), .address = address};
}

const traffic::ServicePort* servicePortOf(const Entrance& entrance) {
    const auto& ports = entrance.service->ports;
    if (entrance.port == 0) return ports.empty() ? nullptr : &ports.front();
    const traffic::ServicePort* tcp = entrance.service->port(entrance.port, "TCP");
    return tcp ? tcp : base::findBy(ports, &traffic::ServicePort::port, entrance.port);
}

Entrance entranceBy(const traffic::Rules& rules, const traffic::Proxy& proxy,
                    const traffic::HttpWay& way, std::string_view host) {
    Entrance entrance{.name = std::string(host),
                      .service = way.service,
                      .port = way.port,
                      .proxy = &proxy,
                      .way = way};
    if (const traffic::Service* controller = proxy.serviceIn(rules); controller && way.service) {
        entrance.service = controller;
        entrance.port = traffic::httpPortOf(*controller);
        entrance.passesTo = callTo(*way.service, way.port);
    }
    return entrance;
}

std::optional<Destination> destinationInside(const Entrance& entrance) {
    const traffic::ServicePort* chosen = entrance.service ? servicePortOf(entrance) : nullptr;
    if (!chosen) return std::nullopt;

    const traffic::Service& service = *entrance.service;
    if (service.address.valid()) return Destination{service.address, chosen->port, false, &service};
    for (const traffic::Backend& backend : chosen->backends) // headless: the first that is ready
        if (service.endpoints[backend.endpoint].ready)
            return Destination{service.endpoints[backend.endpoint].address, backend.port, false,
                               &service};
    return std::nullopt;
}

// Where it can be reached from outside the visitors come by its port on the node. Else they enter
// as a program on the node does, so that every Service can be visited.
std::optional<Destination> destinationOf(const Entrance& entrance, const Machine& entry) {
    const std::int32_t port = entrance.port;
    if (!entrance.service && !entrance.address.valid()) return std::nullopt;
    if (!entrance.service) return Destination{entrance.address, port > 0 ? port : 80};
    const traffic::Service& service = *entrance.service;
    const traffic::ServicePort* chosen = servicePortOf(entrance);
    if (!chosen) return std::nullopt;
    // A proxy knows the endpoints, so the policy Local does not tie its requests to a node.
    const bool proxied = entrance.service == entrance.way.service;
    if (chosen->nodePort > 0 && !(proxied && service.localOutside))
        return Destination{entry.ip, chosen->nodePort, true, &service};
    return destinationInside(entrance);
}

network::Ip addressOutside(const traffic::Rules& rules, const api::Pod& asker,
                           std::string_view name) {
    const auto alias =
        traffic::resolve(rules, traffic::resolverOf(asker), name, traffic::RecordType::Cname)
            .records;
    return traffic::addressOnInternet(rules,
                                      alias.empty() ? name : std::string_view(alias.front()));
}

std::int32_t usualPortAt(const traffic::Rules& rules, network::Ip address) {
    constexpr std::int32_t http = 80;
    const traffic::Service* service = rules.at(address);
    if (!service) service = serviceAt(rules, address);
    return service && !service->ports.empty() ? service->ports.front().port : http;
}

} // namespace maqueta::cluster
