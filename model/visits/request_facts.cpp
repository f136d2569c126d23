#include "visits/request_facts.h"

#include "acts/container_acts.h"
#include "api/codec/codec.h"
#include "api/kinds/network/networking.h"
#include "api/kinds/network/service.h"
#include "api/kinds/node.h"
#include "api/kinds/pod.h"
#include "api/view/cluster_view.h"
#include "base/strings.h"
#include "images/catalogue.h"
#include "traffic/http/router_outline.h"
#include "traffic/names.h"

#include <algorithm>
#include <set>

namespace maqueta::cluster {
namespace {

constexpr std::size_t mostAddressesNoted = 32;

base::Sentence listedAfter(base::Sentence first, base::Sentence second) {
    if (first.empty()) return second;
    return {"{first}; {second}", {}, {{"first", std::move(first)}, {"second", std::move(second)}}};
}

std::string cidrText(const api::Cidr& cidr) {
    return cidr.range ? cidr.range->first.text() + '/' + std::to_string(cidr.range->bits) : "IPv6";
}

// `home` is the policy's namespace where that has to be said, and else empty.
base::Sentence peerInWords(const api::NetworkPolicyPeer& peer, const std::string& home) {
    if (!peer.podSelector && !peer.namespaceSelector)
        return {peer.except.empty() ? "{range}"
                                    : MAQUETA_TEXT("Interventions", "{range} except {others}"),
                {{"range", cidrText(peer.cidr)},
                 {"others", base::joined(peer.except, ", ", cidrText)}}};

    const std::string labels = peer.podSelector ? peer.podSelector->text() : "";
    if (!peer.namespaceSelector && home.empty())
        return labels.empty()
                   ? base::Sentence{MAQUETA_TEXT("Interventions", "pods of its namespace")}
                   : base::verbatim(labels);

    const std::string spaces =
        peer.namespaceSelector
            ? base::replaced(peer.namespaceSelector->text(), "kubernetes.io/metadata.name=", "")
            : home;
    return {spaces.empty() ? MAQUETA_TEXT("Interventions", "{pods} in any namespace")
                           : MAQUETA_TEXT("Interventions", "{pods} in namespace {spaces}"),
            {{"spaces", spaces}},
            {{"pods", base::verbatim(labels.empty() ? "pods" : labels)}}};
}

std::string policyPortText(const api::NetworkPolicyPort& port) {
    if (port.port.strVal.empty() && port.port.intVal == 0) return "*/" + port.protocol.str();

    std::string text =
        port.port.strVal.empty() ? std::to_string(port.port.intVal) : port.port.strVal.str();
    if (port.endPort) text += '-' + std::to_string(*port.endPort);
    return port.protocol == "TCP" ? text : text + '/' + port.protocol.str();
}

base::Sentence rulesInWords(std::span<const api::NetworkPolicyRule> rules,
                            const std::string& home) {
    constexpr std::size_t mostWords = 200; // A close-up cuts its line long before.
    base::Sentence all;
    for (const api::NetworkPolicyRule& rule : rules) {
        base::Sentence peers;
        for (const api::NetworkPolicyPeer& peer : rule.peers)
            if (peers.text().size() < mostWords)
                peers = listedAfter(peers, peerInWords(peer, home));
        if (peers.empty()) peers = {MAQUETA_TEXT("Interventions", "anybody")};

        const std::string ports = base::joined(rule.ports, ", ", policyPortText);
        all = listedAfter(
            all,
            {ports.empty() ? "{peers}" : MAQUETA_TEXT("Interventions", "{peers} on port {ports}"),
             {{"ports", ports}},
             {{"peers", peers}}});
        if (all.text().size() > mostWords) break;
    }
    return all.empty() ? base::Sentence{MAQUETA_TEXT("Interventions", "nobody")} : all;
}

// The labels that the rules ask about, or else those that a person has written.
std::string labelsThatCount(const api::Pod& pod, const std::string& rules) {
    std::vector<std::string> asked, written;
    for (const auto& [key, value] : pod.meta.labels) {
        const std::string label = key.str() + '=' + value.str();
        if (base::contains(rules, key.str() + '=')) asked.push_back(label);
        if (!key.view().ends_with("-hash")) written.push_back(label);
    }
    return written.empty() ? pod.meta.name.str()
                           : base::joined(asked.empty() ? written : asked, ",");
}

RequestPolicy policyFactsOf(const traffic::Policies::Decision& decision, bool ofSender,
                            const traffic::Party& other, std::int32_t port) {
    using Rules = std::vector<api::NetworkPolicyRule>;
    const api::NetworkPolicy& policy = api::readNetworkPolicy(*decision.policy);
    const api::ObjectMeta& meta = decision.policy->meta;
    const bool isForeign = other.pod && other.pod->meta.ns != meta.ns;
    const base::Sentence allows =
        rulesInWords(ofSender ? Rules(policy.egress.begin(), policy.egress.end())
                              : Rules(policy.ingress.begin(), policy.ingress.end()),
                     isForeign ? meta.ns.str() : "");

    std::string seen =
        other.pod ? labelsThatCount(*other.pod, allows.text()) : other.address.text();
    if (isForeign) seen += " (namespace " + other.pod->meta.ns.str() + ')';

    return {meta.ns.str(), meta.name.str(),  ofSender, policy.podSelector.text(), allows, seen,
            port,          decision.peerFits};
}

// "db-0.db.shop.svc.cluster.local" belongs to the Service shop/db.
const traffic::Service* serviceOfName(const traffic::Rules& rules, std::string_view name) {
    name = name.substr(0, name.find(".svc."));
    const std::size_t dot = name.rfind('.');
    if (dot == std::string_view::npos) return nullptr;

    const std::string_view before = name.substr(0, dot);
    return rules.find(name.substr(dot + 1), before.substr(before.rfind('.') + 1));
}

std::string matchText(const traffic::HttpRule& rule) {
    std::string text = (rule.host.empty() ? "*" : rule.host.str()) + rule.path.str();
    if (!rule.method.empty()) text += ' ' + rule.method.str();
    for (const auto* matches : {&rule.headers, &rule.query})
        for (const traffic::ValueMatch& each : *matches) text += " + " + each.name.str();
    return text;
}

const char* causeOfNoBackend(const traffic::HttpWay& way, const traffic::Rules& rules) {
    if (way.service) return "no-endpoint";
    if (!way.backend) return "";
    if (way.backend->service.empty()) return "not-permitted";

    const traffic::Service* named = rules.find(way.backend->ns, way.backend->service);
    if (!named) return "no-service";
    if (named->externalName.empty()) return "no-port";

    const std::string_view alias = named->externalName.view();
    if (!base::contains(alias, api::clusterDomain)) return "outside-alias";
    return traffic::lookUp(rules, alias.substr(0, alias.find_last_not_of('.') + 1),
                           traffic::RecordType::A)
                   .records.empty()
               ? "unknown-alias"
               : "no-port";
}

// Empty where the name belongs to no Service that could explain it.
const char* causeOfNoAddress(const RequestLeg& leg, const traffic::Resolver& resolver,
                             const traffic::Service* service) {
    if (leg.pod.starts_with(machinePrefix)) return "machine-dns";
    if (!resolver.asksCluster) return "other-dns";
    if (!service || !leg.alias.empty()) return "";

    const bool asksForPod = base::cut(leg.asks, '.').first != service->name.view();
    if (asksForPod && std::ranges::any_of(service->endpoints, &traffic::Endpoint::ready))
        return "no-hostname";
    return service->headless() ? "no-ready-pod" : "";
}

// Of all names that are tried, the one that has the form of a Service's: the search list adds the
// namespace to "db", and only the cluster's domain to "db.shop".
std::string triedNameOf(const std::string& name, const traffic::Resolver& resolver) {
    const auto dots = std::size_t(std::ranges::count(name, '.'));
    const bool isCompleted =
        resolver.asksCluster && !name.ends_with('.') && dots < 2 && dots < resolver.searches.size();
    return isCompleted ? name + '.' + resolver.searches[dots] : name;
}

} // namespace

RequestEvent noteName(RequestLeg& leg, const traffic::Rules& rules, const api::Pod& asker,
                      std::span<const network::Ip> answer) {
    for (const network::Ip address : answer.first(std::min(answer.size(), mostAddressesNoted)))
        leg.records.push_back(address.text());

    const traffic::Resolver resolver = traffic::resolverOf(asker);
    const traffic::DnsAnswer alias =
        traffic::resolve(rules, resolver, leg.asks, traffic::RecordType::Cname);
    const traffic::DnsAnswer direct =
        traffic::resolve(rules, resolver, leg.asks, traffic::RecordType::A);
    leg.fullName = direct.records.empty() ? leg.asks : direct.name;
    if (!alias.records.empty()) {
        leg.fullName = alias.name;
        leg.alias = alias.records.front();
    }

    const traffic::Service* service = serviceOfName(rules, leg.fullName);
    if (!service && answer.empty()) service = serviceOfName(rules, leg.asks + '.' + leg.ns);
    if (service) {
        leg.namedNs = service->ns.str();
        leg.named = service->name.str();
    }

    if (answer.empty()) {
        leg.cause = causeOfNoAddress(leg, resolver, service);
        leg.triedName = triedNameOf(leg.asks, resolver);
        return RequestEvent::UnknownName;
    }
    if (!leg.alias.empty()) return RequestEvent::ExternalName;
    if (service && service->headless()) return RequestEvent::HeadlessName;
    return rules.at(answer.front()) ? RequestEvent::ServiceName : RequestEvent::OtherName;
}

RequestEvent noteRouter(RequestLeg& leg, const traffic::Proxy& proxy, const traffic::HttpWay& way,
                        const traffic::Rules& rules, std::string asked) {
    leg.rule = {
        std::move(asked), {}, {}, traffic::percentOf(way.weight, way.allWeights), way.status};
    leg.rule.lacksController = proxy.standsIn();
    if (proxy.gateway)
        leg.routers.push_back(
            {"Gateway", proxy.gateway->meta.ns.str(), proxy.gateway->meta.name.str()});
    if (!way.rule) return RequestEvent::NoRouterRule;

    const api::Object& source = *way.rule->source;
    leg.routers.push_back({api::kindNameOf(source), source.meta.ns.str(), source.meta.name.str()});
    leg.rule.isDefault = way.rule->ofIngress() && way.rule->path.empty() && way.backend;
    leg.rule.match = leg.rule.isDefault ? "defaultBackend" : matchText(*way.rule);
    if (way.backend) {
        const std::string port = way.backend->portName.empty() ? std::to_string(way.backend->port)
                                                               : way.backend->portName.str();
        leg.rule.backend = way.backend->service.str() + ':' + port;
    }

    if (!way.hasEndpoints()) leg.cause = causeOfNoBackend(way, rules);
    if (way.service) leg.rule.status = 503; // In case it has no endpoint.
    if (way.service) return RequestEvent::RouterRule;
    return way.redirects() ? RequestEvent::Redirect : RequestEvent::NoBackend;
}

RequestEvent notePolicy(RequestLeg& leg, const traffic::Policies& policies,
                        const traffic::Client& client, const traffic::End& end,
                        const base::Text& protocol) {
    using Way = traffic::Policies::Way;
    const traffic::Party caller = client.partyAt(end.source), called{end.pod, end.address};
    const bool isExempt = (end.pod && end.pod == client.pod) || client.isOnNodeOf(end.pod);
    if (isExempt) return RequestEvent::Arrives;

    const auto out = policies.decide(caller, called, {end.port, protocol}, Way::Out);
    const auto in = policies.decide(caller, called, {end.port, protocol}, Way::In);
    if (!out.policy && !in.policy) return RequestEvent::Arrives;

    const bool ofSender = !out.allowed || !in.policy;
    leg.policy = policyFactsOf(ofSender ? out : in, ofSender, ofSender ? called : caller, end.port);
    if (!out.allowed) return RequestEvent::NotLetOut;
    return in.allowed ? RequestEvent::PolicyAllows : RequestEvent::NotLetIn;
}

void noteService(RequestLeg& leg, const traffic::Service& service, const store::Table& objects) {
    leg.serviceNs = service.ns.str();
    leg.service = service.name.str();
    leg.sticky = service.sticky;
    leg.openPorts = base::joined(service.ports, ", ", [](const traffic::ServicePort& port) {
        return std::to_string(port.port) +
               (port.protocol == "TCP" ? "" : '/' + port.protocol.str());
    });
    if (const api::Object* stored =
            api::ClusterView(objects).get(api::Kind::Service, service.ns, service.name))
        leg.selector = api::LabelSelector{api::readService(*stored).selector, {}}.text();
}

const char* causeOfNoEndpoint(const traffic::Service& service, const store::Table& objects) {
    if (std::ranges::any_of(service.endpoints, &traffic::Endpoint::ready)) return "port-name";

    const api::ClusterView view(objects);
    const api::Object* stored = view.get(api::Kind::Service, service.ns, service.name);
    if (!stored || !api::readService(*stored).hasSelector()) return "no-selector";

    const char* cause = "no-pod";
    for (const api::Pod* pod : view.all<api::Pod>(service.ns)) {
        if (!api::readService(*stored).selects(pod->meta.labels) || pod->meta.terminating())
            continue;
        if (pod->ready()) return "not-listed";
        cause = "not-ready";
    }
    return cause;
}

std::string openPortsOf(const api::Pod& pod, const WorldDataplane& dataplane) {
    std::set<std::int32_t> ports;
    for (const std::uint16_t port : dataplane.portsOfPrograms(pod)) ports.insert(port);
    for (const api::Container& container : pod.spec->containers) {
        ports.insert(images::configOf(container.image).port);
        for (const api::ContainerPort& port : container.ports) ports.insert(port.containerPort);
    }
    std::erase_if(ports, [&](std::int32_t port) { return !dataplane.listens(pod, tcpPort(port)); });
    return base::joined(ports, ", ", [](std::int32_t port) { return std::to_string(port); });
}

const api::Pod* podOf(const traffic::Endpoint& endpoint, const api::ClusterView& view) {
    const auto [ns, name] = base::cut(endpoint.target, '/');
    return view.get<api::Pod>(ns, name);
}

const api::Pod* listenerOfOtherWorkload(const api::Pod& pod, const traffic::Service& service,
                                        const traffic::ServicePort& port,
                                        const traffic::Dataplane& dataplane,
                                        const api::ClusterView& view) {
    const api::ObjectId own = view.workloadOf(pod);
    for (std::size_t i = 0; i < std::min(port.backends.size(), mostEndpointsAsked); ++i) {
        const api::Pod* other = podOf(service.endpoints[port.backends[i].endpoint], view);
        if (other && view.workloadOf(*other) != own &&
            dataplane.listens(*other, tcpPort(port.backends[i].port)))
            return other;
    }
    return nullptr;
}

void noteRefusal(RequestLeg& leg, const api::Pod& pod, const WorldDataplane& dataplane,
                 bool hangs) {
    const traffic::Service* service = dataplane.rulesOf(leg.node).find(leg.serviceNs, leg.service);
    const auto hasOtherListener = [&](const traffic::ServicePort& port) {
        return base::findBy(port.backends, &traffic::Backend::port, leg.toPort) &&
               listenerOfOtherWorkload(pod, *service, port, dataplane,
                                       api::ClusterView(dataplane.objects()));
    };

    leg.openPorts = openPortsOf(pod, dataplane);
    if (hangs)
        leg.cause = "hangs";
    else if (dataplane.listensOnLoopback(pod, tcpPort(leg.toPort)))
        leg.cause = "loopback";
    else if (service && std::ranges::any_of(service->ports, hasOtherListener))
        leg.cause = "shared-label";
    else if (!leg.openPorts.empty())
        leg.cause = leg.endpointCount > 0 ? "target-port" : "called-port";
}

void noteLoss(RequestLeg& leg, const Machines& world, network::MachineId machine) {
    leg.lostOn = world.machine(machine).spec.name;
    if (!world.machine(machine).on)
        leg.cause = "off";
    else if (!world.plugged(machine))
        leg.cause = "unplugged";
    else
        leg.cause = world.cuts().empty() ? "link" : "cut";
}

void noteEndpoints(RequestLeg& leg, std::span<const network::Ip> candidates) {
    leg.endpointCount = candidates.size();
    for (const network::Ip address : candidates)
        if (leg.endpoints.size() < mostAddressesNoted || address.text() == leg.toAddress)
            leg.endpoints.push_back(address.text());
}

void noteReceiver(RequestLeg& leg, const traffic::End& end, const store::Table& objects) {
    const api::ClusterView view(objects);
    leg.toAddress = end.address.text();
    leg.toPort = end.port;
    if (end.source.valid() && end.source.text() != leg.fromAddress) leg.source = end.source.text();
    leg.openPorts.clear();

    for (const api::Node* node : view.all<api::Node>()) {
        const auto range = network::readIpRange(node->podCidr);
        if (!range || !range->contains(end.address)) continue;
        leg.toNode = leg.headsForNode = node->meta.name.str();
        leg.range = node->podCidr.str();
    }
    if (!end.pod) return;

    leg.isHostPort = end.address != network::readIp(end.pod->status.podIp);
    leg.toNs = end.pod->meta.ns.str();
    leg.toPod = leg.headsForPod = end.pod->meta.name.str();
    leg.toNode = leg.headsForNode = end.pod->nodeName.str();
    leg.toWorkload = view.workloadOf(*end.pod).name;
}

Fields captionFieldsOf(const RequestLeg& leg) {
    const std::string& receiver = leg.toWorkload.empty() ? leg.toAddress : leg.toWorkload;
    const base::SentenceFields facts{
        {"caller", leg.workload.empty() ? leg.fromAddress : leg.workload},
        {"receiver", isApiService(leg.serviceNs, leg.service) ? "kube-apiserver" : receiver},
        {"named", leg.named},
        {"alias", leg.alias},
        {"dialled", leg.dialled},
        {"port", std::to_string(leg.port)},
        {"toAddress", leg.toAddress},
        {"toPort", std::to_string(leg.toPort)},
        {"toNode", leg.toNode},
        {"range", leg.range},
        {"rulesOf", leg.node},
        {"source", leg.source},
        {"hostPort", leg.isHostPort ? "yes" : ""},
        {"lacksController", leg.rule.lacksController ? "yes" : ""},
        {"frozen", leg.frozen ? "yes" : ""},
        {"selector", leg.selector},
        {"openPorts", leg.openPorts},
        {"lostOn", leg.lostOn},
        {"cause", leg.cause},
        {"status", leg.rule.asked.empty() ? "" : std::to_string(leg.rule.status)},
        {"policy", leg.policy.name},
        {"other", leg.policy.other},
        {"routerKind", leg.routers.empty() ? "" : leg.routers.back().kind},
        {"router", leg.routers.empty() ? "" : leg.routers.back().name},
        {"asked", leg.rule.asked},
        {"match", leg.rule.match},
        {"isDefault", leg.rule.isDefault ? "yes" : ""},
        {"backend", leg.rule.backend}};

    Fields fields;
    for (const auto& fact : facts)
        if (!fact.second.empty()) fields.push_back(BeatField::ofText(fact));
    return fields;
}

bool hasFailed(const RequestLeg& leg) {
    return isFailure(leg.hop.event) ||
           std::ranges::any_of(leg.answers, isFailure, &RequestAnswer::event);
}

std::pair<RequestEvent, const char*> refusalAtRule(traffic::Fate fate) {
    switch (fate) {
    case traffic::Fate::NoEndpoints:
        return {RequestEvent::NoEndpoint,
                MAQUETA_TEXT("Interventions", "none: no pod of {service} is ready")};
    case traffic::Fate::NoSuchPort:
        return {RequestEvent::NoSuchPort,
                MAQUETA_TEXT("Interventions", "none: {service} has no such port")};
    case traffic::Fate::NoLocalEndpoints:
        return {RequestEvent::NoLocalEndpoint,
                MAQUETA_TEXT("Interventions", "none: {service} wants a pod on {node} itself")};
    default:
        return {RequestEvent::ClosedPort,
                MAQUETA_TEXT("Interventions", "none: nobody listens there")};
    }
}

base::Sentence receiverInWords(const RequestLeg& leg, const traffic::Route& way) {
    base::SentenceFields facts{
        {"pod", leg.toPod}, {"to", leg.toNode}, {"count", std::to_string(way.among)}};
    if (!leg.toPod.empty() && way.service)
        return {way.among == 1
                    ? MAQUETA_TEXT("Interventions", "the one on {to}, no other is ready")
                    : MAQUETA_TEXT("Interventions", "the one on {to}, of {count} that are ready"),
                facts};
    if (!leg.toPod.empty()) {
        facts.emplace_back("how", "direct");
        return {MAQUETA_TEXT("Interventions", "the address is that of {pod} itself"), facts};
    }

    facts.emplace_back("address", leg.toAddress);
    const auto namesPod = [&](const traffic::Endpoint& endpoint) {
        return endpoint.address == way.drawn->address && !endpoint.target.empty();
    };
    if (way.service && std::ranges::any_of(way.service->endpoints, namesPod))
        return {MAQUETA_TEXT("Interventions", "the one at {address}, which has gone"), facts};
    if (isApiService(leg.serviceNs, leg.service))
        return {MAQUETA_TEXT("Interventions", "the API server at {address}"), facts};
    if (!leg.range.empty())
        return {
            MAQUETA_TEXT("Interventions", "none: {address} is for pods of {to}, but none has it"),
            facts};

    facts.emplace_back("how", "outside");
    return {MAQUETA_TEXT("Interventions", "none: {address} is outside of the cluster"), facts};
}

RequestEvent entranceEventOf(const Entrance& entrance, const traffic::Service* reached) {
    if (!reached && entrance.service)
        return servicePortOf(entrance) ? RequestEvent::NoEndpoint : RequestEvent::NoSuchPort;
    if (!reached && entrance.address.valid()) return RequestEvent::Address;
    if (!reached)
        return entrance.path.empty() ? RequestEvent::UnknownName : RequestEvent::NoRouterRule;
    if (!reached->balancerAddresses.empty()) return RequestEvent::LoadBalancer;
    return servicePortOf(entrance)->nodePort > 0 ? RequestEvent::NodePort
                                                 : RequestEvent::LetInByModel;
}

RequestEvent hopOf(const RequestLeg& leg) {
    if (leg.toNode.empty()) return RequestEvent::LeavesCluster;
    if (leg.toNode == leg.node) return RequestEvent::StaysOnNode;
    return leg.range.empty() ? RequestEvent::ToMachine : RequestEvent::Crosses;
}

} // namespace maqueta::cluster
