#include "picture/traffic_picture_maker.h"

#include "api/kinds/network/gateway_objects.h"
#include "api/kinds/network/service.h"
#include "api/kinds/pod.h"
#include "api/names.h"
#include "api/system_objects.h"
#include "api/walk.h"
#include "base/strings.h"
#include "cluster/world.h"
#include "picture/outdated_request.h"
#include "picture/workload_picture_maker.h"
#include "visits/day_curve.h"
#include "visits/exchanges/exchange.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

std::string targetPortOf(const api::ServicePort& port) {
    const api::IntOrString target = port.targetPort.value_or(api::IntOrString());
    if (!target.strVal.empty()) return target.strVal.str();
    return std::to_string(target.intVal != 0 ? target.intVal : port.port);
}

std::string portsOfEndpoint(const traffic::Service& service, std::uint32_t endpoint) {
    std::vector<std::string> numbers;
    bool differs = false;
    for (const traffic::ServicePort& port : service.ports) {
        const auto* backend = base::findBy(port.backends, &traffic::Backend::endpoint, endpoint);
        if (!backend) continue;

        differs = differs || backend->port != port.port;
        if (!base::isAmong(std::to_string(backend->port), numbers))
            numbers.push_back(std::to_string(backend->port));
    }
    return differs ? base::joined(numbers, ",") : "";
}

void addRecord(const traffic::Service& service, const api::ClusterView& view, ServicePicture& out) {
    constexpr std::size_t mostEndpoints = 32;
    for (std::uint32_t i = 0; i < std::min(service.endpoints.size(), mostEndpoints); ++i) {
        const traffic::Endpoint& each = service.endpoints[i];
        out.endpoints.push_back(
            {each.address.text(), each.node.str(), each.ready, portsOfEndpoint(service, i)});
    }

    if (const api::Object* stored = view.get(api::Kind::Service, service.ns, service.name)) {
        const api::Service record = api::readService(*stored);
        out.selector = api::LabelSelector{record.selector, {}}.text();
        for (const api::ServicePort& port : record.ports)
            out.targetPorts.push_back(targetPortOf(port));
    }
    out.targetPorts.resize(out.ports.size());
    if (!service.balancerAddresses.empty()) out.balancer = service.balancerAddresses.front().text();
    out.localOutside = service.localOutside;
}

void paintNodeRules(const traffic::Rules& rules, const TrafficState& traffic, Picture& picture) {
    using enum MachinePicture::Rules;
    for (MachinePicture& machine : picture.machines) {
        machine.getsVisitors = machine.exists && machine.spec.servesPods() &&
                               traffic.getsVisitors(machine.id, picture.now);
        if (!machine.on)
            machine.rules = None;
        else if (const auto stale = traffic.stale.find(machine.id.value);
                 stale != traffic.stale.end())
            machine.rules = stale->second.hasRules ? Frozen : None;
    }

    const traffic::Service* dns = rules.find(api::names::systemNamespace, "kube-dns");
    if (!dns) return;
    for (const traffic::Endpoint& each : dns->endpoints) {
        const std::int32_t index = picture.machineIndex(each.node);
        if (index < 0) continue;
        MachinePicture& machine = picture.machines[static_cast<std::size_t>(index)];
        ++machine.dnsPods;
        machine.readyDnsPods += each.ready;
    }
}

ServicePicture pictureOf(const traffic::Service& service, const store::Root& root) {
    ServicePicture out{.ns = service.ns.str(),
                       .name = service.name.str(),
                       .type = service.type.str(),
                       .address = service.headless()        ? "None"
                                  : service.address.valid() ? service.address.text()
                                                            : service.externalName.str(),
                       .ports = {}};
    for (const traffic::ServicePort& port : service.ports) {
        out.ports.push_back(std::to_string(port.port) + "/" + port.protocol.str());
        out.nodePorts.push_back(port.nodePort);
    }
    out.all = static_cast<std::int32_t>(service.endpoints.size());
    out.ready = static_cast<std::int32_t>(
        std::count_if(service.endpoints.begin(), service.endpoints.end(),
                      [](const traffic::Endpoint& each) { return each.ready; }));
    const api::ClusterView view(root);
    addRecord(service, view, out);
    WorkloadFinder workloads(root);
    constexpr std::size_t looked = 100; // endpoints: nearly always they are of one workload
    for (std::size_t i = 0; i < std::min(service.endpoints.size(), looked); ++i) {
        const auto [ns, name] = base::cut(service.endpoints[i].target, '/');
        const auto* pod = view.get<api::Pod>(ns, name);
        if (!pod) continue;
        const std::string& workload = workloads.of(*pod).name;
        if (!base::isAmong(workload, out.workloads)) out.workloads.push_back(workload);
    }
    return out;
}

// As far as it has got at that moment: what is decided later, nobody knows yet.
RequestLeg seenAt(RequestLeg leg, sim::Time now) {
    const auto hide = [](auto&... texts) { (texts.clear(), ...); };
    if (!leg[Question::Where].given(now))
        hide(leg.routers, leg.address, leg.dns, leg.dnsNode, leg.serviceNs, leg.service);
    const bool isTunnel = leg[Question::Where].event == RequestEvent::PortForward; // To one pod.
    if (!leg[Question::Which].given(now) && !isTunnel)
        hide(leg.toNs, leg.toPod, leg.toWorkload, leg.toNode, leg.toAddress);
    for (RequestAnswer& answer : leg.answers)
        if (!answer.given(now)) answer = {};
    if (!leg.hop.given(now)) leg.hop = {};
    return leg;
}

void paintRequest(const traffic::Known& known, const api::ClusterView& view,
                  const TrafficState& traffic, Picture& picture) {
    for (const RequestLeg& leg : traffic.request)
        if (leg.began <= picture.now) picture.request.push_back(seenAt(leg, picture.now));

    picture.requestIsOutdated = std::ranges::any_of(picture.request, [&](const RequestLeg& leg) {
        return hasLostItsCause(leg, known, view, !picture.faults.empty());
    });
    if (picture.requestIsOutdated) picture.request.clear();
}

} // namespace

bool ServicePicture::leadsTo(std::string_view podNs, std::string_view workload) const {
    return ns == podNs && base::isAmong(workload, workloads);
}

Signs signsOf(const traffic::Rules& rules, const store::Root& root) {
    Signs out;
    rules.forEachService(
        [&](const traffic::Service& service) { out.services.push_back(pictureOf(service, root)); });
    for (const base::Text& prefix :
         {api::prefixOf(api::Kind::Ingress), base::Text(api::gateway::keyPrefix)})
        api::forEachKey(root.table, prefix, [&](const base::Text&, const store::KeyValue& entry) {
            const auto& object = static_cast<const api::Object&>(*entry.value);
            if (traffic::isRouter(object)) out.routers.push_back(traffic::outlineOf(object));
        });
    return out;
}

void paintTraffic(const Signs& signs, const traffic::Known& known, const store::Root& root,
                  const World& world, Picture& picture) {
    const TrafficState& traffic = *world.traffic();
    // The dataplane reads the store only when a packet needs it, so its own objects may be old.
    const api::ClusterView view(root);
    paintNodeRules(known.rules, traffic, picture);
    for (const ServicePicture& service : signs.services)
        if (picture.scope.shows(service.ns, api::isAddOn("Service", service.ns, service.name)))
            picture.services.push_back(service);
    for (const RouterPicture& router : signs.routers)
        if (picture.scope.shows(router.ns, false))
            picture.routers.emplace_back(router).lacksController =
                router.kind == "Ingress" && known.proxies->controllers().empty();
    paintRequest(known, view, traffic, picture);

    for (const VisitorGroup& group : traffic.groups) {
        if (group.wish.perSecond == 0) continue;
        picture.visitors.push_back({.name = group.wish.name,
                                    .to = group.wish.to,
                                    .perSecond = rateOf(group.wish, picture.now),
                                    .sent = group.all.sent,
                                    .answered = group.all.answered,
                                    .timedOut = group.all.timedOut,
                                    .refused = group.all.refused,
                                    .median = group.latencies.percentile(50),
                                    .p99 = group.latencies.percentile(99),

                                    .flows = group.flows,
                                    .wish = group.wish});
    }
    summarizeVisits(picture);

    constexpr sim::Duration pingIsNews = sim::seconds(30);
    if (const auto& ping = world.exchanges().servicePing;
        ping && picture.now - ping->at < pingIsNews)
        picture.servicePing = ping;
}

} // namespace maqueta::cluster
