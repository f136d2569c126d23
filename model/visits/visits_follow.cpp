// A request that somebody follows gets an answer at each of its four questions. The answers are
// written down as the visit finds its way, each with the moment at which it is given; a beat tells
// it then. For all other visits these functions do nothing.
#include "acts/container_acts.h"
#include "api/kinds/network/networking.h"
#include "api/kinds/pod.h"
#include "api/view/cluster_view.h"
#include "base/strings.h"
#include "traffic/http/router_outline.h"
#include "visits/dns_service.h"
#include "visits/request_facts.h"
#include "visits/traffic_step.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

constexpr std::size_t mostLegs = 12;
constexpr std::size_t answersOfLeg = questionCount + 1; // The hop is the last.
// Separates two answers at one place, so that each has a time of its own.
constexpr sim::Duration betweenSteps = sim::microseconds(10);

std::string numberText(std::int64_t number) {
    return std::to_string(number);
}

// "8 ms", "1.5 s"
std::string lengthText(sim::Duration length) {
    const std::int64_t ms = std::max<std::int64_t>((length.ns + 500'000) / 1'000'000, 1);
    if (ms < 1000) return numberText(ms) + " ms";
    return numberText(ms / 1000) + (ms % 1000 >= 100 ? "." + numberText(ms % 1000 / 100) : "") +
           " s";
}

// The first event stands, as the first answer does.
void noteEvent(RequestAnswer& answer, RequestEvent event) {
    if (answer.event == RequestEvent::None && answer.at == sim::Time::never()) answer.event = event;
}

} // namespace

base::Status Visits::follow(const SendRequest& wish) {
    Visit visit;
    visit.began = now();
    if (wish.pod.empty() && wish.workload.empty()) {
        if (base::Status known = checkAim(wish.to); !known) return known;
        begin();
        readRules();
        followAnew(visit);
        enter(std::move(visit), entranceOf(wish.to, 0));
        return {};
    }
    const auto pods = sandboxes().runningPods(wish.ns, wish.pod, wish.workload);
    if (pods.empty()) return sandboxes().refuseTarget(wish.ns, wish.pod, wish.workload);
    begin();
    readRules();
    const network::MachineId from = pods.front().machine;
    const node::PodRecord& record = *w_.runtime(from).find(pods.front().uid);
    const api::Pod* pod = dataplane().podNamed(record.ns, record.name);
    if (!pod || pod->meta.uid != record.uid)
        return sandboxes().refuseTarget(wish.ns, wish.pod, wish.workload);
    followAnew(visit);
    visit.entry = from;
    ask(std::move(visit), ServingPod(*pod, from), from, readCall(wish.to));
    return {};
}

void Visits::followAnew(Visit& visit) {
    state().request.clear();
    if (++state().followed == 0) ++state().followed;
    visit.followed = state().followed;
}

RequestLeg* Visits::legOf(const Visit& visit) const {
    if (visit.leg < 0 || visit.followed != seen().followed) return nullptr;
    return &state().request[static_cast<std::size_t>(visit.leg)];
}

void Visits::beginLeg(Visit& visit, const api::Pod* pod, network::MachineId from,
                      std::string_view asks) {
    if (visit.followed == 0 || visit.followed != seen().followed) return;
    std::vector<RequestLeg>& legs = state().request;
    visit.leg = -1;
    if (legs.size() >= mostLegs) return;
    visit.leg = static_cast<std::int16_t>(legs.size());
    RequestLeg leg;
    if (pod) {
        leg.ns = pod->meta.ns.str();
        leg.pod = pod->meta.name.str();
        leg.workload = api::ClusterView(seen().objects).workloadOf(*pod).name;
    }
    leg.asks = asks;
    if (from.valid()) leg.node = w_.machine(from).spec.name;
    leg.began = now();

    if (pod && w_.machine(from).spec.isNode()) leg.fromNode = leg.node;
    if (leg.pod.starts_with(machinePrefix))
        leg.workload = leg.fromNode.empty() ? "terminal" : leg.node;
    // An Ingress controller passes the request on, by the rule that it has matched.
    if (visit.isPassedOn()) {
        leg.routers = std::exchange(legs.front().routers, {});
        leg.rule = legs.front().rule;
        leg[Question::Where].event = RequestEvent::RouterRule;
    }
    legs.push_back(std::move(leg));
}

// Writes an answer down, and plans the beat that tells it.
void Visits::plan(const Visit& visit, Question question, bool good, base::Sentence says,
                  sim::Time at) {
    RequestLeg& leg = *legOf(visit);
    if (leg[question].at != sim::Time::never()) return; // the first reason stands
    // A refusal is known at once, but people hear the answers in the order of their questions.
    for (std::size_t before = 0; before < static_cast<std::size_t>(question); ++before)
        if (const sim::Time given = leg.answers[before].at; given != sim::Time::never())
            at = std::max(at, given + betweenSteps);
    // A caption may use these values, whatever the sentence needs.
    const base::SentenceFields facts = {
        {"name", leg.asks},           {"service", leg.service},
        {"address", leg.address},     {"node", question == Question::Back ? leg.toNode : leg.node},
        {"workload", leg.toWorkload}, {"from", leg.workload}};
    for (const auto& fact : facts)
        if (std::none_of(says.fields.begin(), says.fields.end(),
                         [&](const auto& each) { return each.first == fact.first; }))
            says.fields.push_back(fact);
    leg[question] = {at, good, std::move(says), leg[question].event};
    schedule(EventKind::RequestTold, at,
             static_cast<std::uint64_t>(visit.leg) * answersOfLeg +
                 static_cast<std::uint64_t>(question),
             0, visit.followed);
}

// It comes before the next question is answered.
void Visits::planHop(const Visit& visit, RequestEvent event) {
    RequestLeg& leg = *legOf(visit);
    const RequestAnswer& last =
        leg[leg[Question::Which].says.empty() ? Question::Where : Question::Which];
    if (last.says.empty()) return;

    leg.hop = {last.at + betweenSteps / 2,
               !isFailure(event),
               {MAQUETA_TEXT("Interventions", "a packet is sent to {address}"),
                {{"address", leg.toAddress.empty() ? leg.address : leg.toAddress},
                 {"name", leg.asks},
                 {"service", leg.service}}},
               event};
    schedule(EventKind::RequestTold, leg.hop.at,
             static_cast<std::uint64_t>(visit.leg) * answersOfLeg + questionCount, 0,
             visit.followed);
}

void Visits::tell(std::uint64_t answer, std::uint16_t life) {
    if (life != seen().followed) return;
    const RequestLeg& leg = seen().request[answer / answersOfLeg];
    const std::size_t question = answer % answersOfLeg;
    const bool isHop = question == questionCount;
    const RequestAnswer& given = isHop ? leg.hop : leg.answers[question];

    Beat b;
    b.kind = isHop ? BeatKind::RequestHop : BeatKind::RequestStep;
    b.part = leg.pod.empty() ? "visitor" : leg.workload;
    b.object = leg.service.empty() ? "" : "Service " + leg.serviceNs + "/" + leg.service;
    b.setSentence(given.says);

    if (!isHop) b.fields.emplace_back(field::question, question + 1);
    b.fields.emplace_back(field::ok, given.good);
    b.fields.emplace_back(field::leg, answer / answersOfLeg);
    b.fields.emplace_back(field::event, static_cast<int>(given.event));
    for (BeatField& fact : captionFieldsOf(leg))
        if (!b.field(fact.name)) b.fields.push_back(std::move(fact));
    beat(std::move(b));
}

// --- 1. Where is it?

void Visits::tellNoEntry(const Visit& visit) {
    if (!legOf(visit)) return;
    noteEvent((*legOf(visit))[Question::Where], RequestEvent::NoLiveNode);
    plan(visit, Question::Where, false,
         {MAQUETA_TEXT("Interventions", "no node takes requests from outside")},
         now() + betweenSteps);
}

// Somebody outside knows the address at which the cluster can be reached.
void Visits::tellDoor(const Visit& visit, const Entrance& entrance,
                      const traffic::Service* service) {
    RequestLeg* leg = legOf(visit);
    if (!leg) return;
    RequestAnswer& where = (*leg)[Question::Where];
    if (!entrance.path.empty()) leg->rule.asked = entrance.name + entrance.path;
    if (entrance.proxy) {
        const RequestEvent event =
            noteRouter(*leg, *entrance.proxy, entrance.way, seen().known->rules, leg->rule.asked);
        if (entrance.passesTo.empty()) noteEvent(where, event);
        if (entrance.proxy->gateway || !entrance.way.service) return tellRule(visit, entrance);
    }

    if (entrance.service) noteService(*leg, *entrance.service, seen().objects);
    if (entrance.service && !service)
        leg->cause = causeOfNoEndpoint(*entrance.service, seen().objects);
    noteEvent(where, entranceEventOf(entrance, service));
    if (!service)
        return plan(visit, Question::Where, false,
                    {MAQUETA_TEXT("Interventions", "nobody knows the name {name}")},
                    now() + betweenSteps);
    const network::Ip node = w_.machine(visit.entry).ip;
    leg->address = !service->balancerAddresses.empty() ? service->balancerAddresses.front().text()
                   : service->type == "NodePort"       ? node.text()
                   : service->address.valid()          ? service->address.text()
                                                       : "";
    plan(visit, Question::Where, true,
         {MAQUETA_TEXT("Interventions", "its name says {address}"), {{"how", "outside"}}},
         now() + betweenSteps);
}

// A Gateway has no pod, so the first answer also says what its route does with the request.
void Visits::tellRule(const Visit& visit, const Entrance& entrance) {
    RequestLeg& leg = *legOf(visit);
    const traffic::HttpWay& way = entrance.way;
    base::SentenceFields facts{{"status", std::to_string(way.status)}};
    if (const api::ObjectRef& gateway = entrance.proxy->gateway) {
        const auto& addresses = api::gateway::readGateway(*gateway).addresses;
        if (!addresses.empty()) leg.address = addresses.front().value.str();
        facts.emplace_back("gateway", gateway->meta.name.str());
    }
    if (way.rule) facts.emplace_back("route", leg.routers.back().name);
    facts.emplace_back("how", way.service ? "gateway" : "rule");
    if (!way.service) {
        const char* pattern =
            way.redirects() ? MAQUETA_TEXT("Interventions", "{route} sends it elsewhere ({status})")
            : way.status == 404
                ? MAQUETA_TEXT("Interventions", "no rule takes this path ({status})")
                : MAQUETA_TEXT("Interventions", "{route} has no Service for it ({status})");
        return plan(visit, Question::Where, way.redirects(), {pattern, std::move(facts)},
                    now() + betweenSteps);
    }
    leg.serviceNs = way.service->ns.str();
    leg.service = way.service->name.str();
    facts.emplace_back("percent", std::to_string(traffic::percentOf(way.weight, way.allWeights)));
    plan(visit, Question::Where, true,
         {way.weight == way.allWeights
              ? MAQUETA_TEXT("Interventions", "the route {route} leads to {service}")
              : MAQUETA_TEXT("Interventions", "the route {route} gives {service} {percent} %"),
          std::move(facts)},
         now() + betweenSteps);
}

// For the pod of an Ingress controller, which has read the request itself.
void Visits::tellController(const Visit& visit, const traffic::Proxy& proxy,
                            const traffic::HttpWay& way, std::string asked) {
    RequestLeg* leg = legOf(visit);
    if (!leg) return;

    const RequestEvent event = noteRouter(*leg, proxy, way, seen().known->rules, std::move(asked));
    if (!way.hasEndpoints())
        noteEvent((*leg)[Question::Back], way.service ? RequestEvent::NoBackend : event);
}

RequestEvent Visits::noteDns(RequestLeg& leg, const ServingPod& pod, const NameAnswer& name) const {
    using NameTrouble = NameAnswer::Trouble;
    if (!name.asked) return RequestEvent::Address;
    if (name.trouble == NameTrouble::None || name.trouble == NameTrouble::Unknown)
        return noteName(leg, seen().known->rules, *pod.object, name.addresses);

    const network::Ip service = dnsServiceAddress(w_.configuration());
    leg.dialled = service.text();
    leg.port = dnsPort().number;
    leg.frozen = seen().stale.contains(pod.machine.value);
    if (seen().known->rules.at(service) && !dataplane().rulesOf(leg.node).at(service))
        return RequestEvent::DnsWithoutRule;
    if (name.trouble == NameTrouble::NoServer || !name.server) return RequestEvent::DnsDown;

    if (name.forbidden) {
        const traffic::End server{name.server, network::readIp(name.server->status.podIp),
                                  leg.port};
        notePolicy(leg, seen().known->policies, clientOf(pod), server, dnsPort().protocol);
        return RequestEvent::DnsForbidden;
    }
    const network::MachineId server = w_.findMachine(leg.dnsNode);
    if (!server.valid()) return RequestEvent::DnsDown;
    noteLoss(leg, w_, w_.plugged(pod.machine) ? server : pod.machine);
    return RequestEvent::DnsLost;
}

void Visits::tellWhere(const Visit& visit, const ServingPod& pod, const NameAnswer& name,
                       std::string_view host) {
    using NameTrouble = NameAnswer::Trouble;
    RequestLeg* leg = legOf(visit);
    if (!leg) return;
    const sim::Time at = name.at + betweenSteps;
    if (name.server) {
        leg->dns = name.server->meta.name.str();
        leg->dnsNode = name.server->nodeName.str();
    }
    if (!name.addresses.empty()) leg->address = name.addresses.front().text();
    leg->fromAddress = pod.address.text();
    noteEvent((*leg)[Question::Where], noteDns(*leg, pod, name));

    const bool ofService =
        !name.addresses.empty() && seen().known->rules.at(name.addresses.front());
    switch (name.trouble) {
    case NameTrouble::None:
        return plan(visit, Question::Where, true,
                    {name.asked ? MAQUETA_TEXT("Interventions", "DNS says {address}")
                                : MAQUETA_TEXT("Interventions", "{address} is an address already"),
                     {{"how", !ofService   ? "direct"
                              : name.asked ? "name"
                                           : "address"}}},
                    at);
    case NameTrouble::Unknown:
        return plan(visit, Question::Where, false,
                    {MAQUETA_TEXT("Interventions", "DNS knows no {name}"), {{"why", "unknown"}}},
                    at);
    case NameTrouble::NoServer:
        return plan(visit, Question::Where, false,
                    {MAQUETA_TEXT("Interventions", "no pod of the cluster's DNS answers"),
                     {{"why", "no-dns"}}},
                    at);
    case NameTrouble::Silent:
        return plan(
            visit, Question::Where, false,
            {name.forbidden ? MAQUETA_TEXT("Interventions", "a policy does not let it ask DNS")
                            : MAQUETA_TEXT("Interventions", "the question to DNS is lost"),
             {{"why", name.forbidden ? "dns-forbidden" : "dns-lost"}, {"host", std::string(host)}}},
            at);
    }
}

// `kubectl port-forward` and `kubectl proxy` bring a request in through the API server.
void Visits::tellThroughApi(Visit& visit, RequestEvent way, network::MachineId from,
                            std::string_view asks) {
    followAnew(visit);
    beginLeg(visit, nullptr, from, asks);
    RequestLeg& leg = *legOf(visit);
    leg.workload = "kube-apiserver";
    noteEvent(leg[Question::Where], way);
    plan(visit, Question::Where, true,
         {MAQUETA_TEXT("Interventions", "the API server passes it on")}, now() + betweenSteps);
}

// The kubelet connects to the pod's loopback address, so no rule and no policy applies.
void Visits::tellForwarded(Visit& visit, const api::Pod& pod, network::MachineId machine,
                           std::int32_t port) {
    tellThroughApi(visit, RequestEvent::PortForward, machine, pod.meta.name);
    RequestLeg& leg = *legOf(visit);
    noteReceiver(leg, {&pod, network::readIp(pod.status.podIp), port}, seen().objects);
    leg.dialled = leg.toAddress = leg.fromAddress = "127.0.0.1";
    leg.port = port;
}

// --- 2. Which pod gets it?

// The Service that the API has at the destination, whatever the node's rules say.
const traffic::Service* Visits::noteDestination(RequestLeg& leg, const traffic::Client& client,
                                                const Destination& destination) const {
    const base::Text dialledNode = dataplane().nodeAt(destination.address);
    if (!dialledNode.empty()) leg.node = dialledNode.str();
    leg.fromAddress = client.address.text();
    leg.dialled = destination.address.text();
    leg.port = destination.port;
    leg.frozen = !client.picksEndpoint && seen().stale.contains(w_.findMachine(leg.node).value);

    const traffic::Rules& rules = seen().known->rules;
    return dialledNode.empty() ? rules.at(destination.address)
                               : rules.atNodePort(destination.port, "TCP").service;
}

void Visits::tellWhich(const Visit& visit, const traffic::Client& client,
                       const Destination& destination, const traffic::Route& way, sim::Time at) {
    RequestLeg* leg = legOf(visit);
    if (!leg) return;
    const auto say = [&](RequestEvent event, base::Sentence says) {
        noteEvent((*leg)[Question::Which], event);
        plan(visit, Question::Which, !isFailure(event), std::move(says), at + betweenSteps * 2);
    };

    const traffic::Service* stored = noteDestination(*leg, client, destination);
    if (way.service || stored)
        noteService(*leg, way.service ? *way.service : *stored, seen().objects);
    if (stored && !way.service)
        return say(RequestEvent::NoRule,
                   {MAQUETA_TEXT("Interventions", "none: {node} has no rule for {service}")});
    if (!way.drawn) {
        const auto [event, pattern] = refusalAtRule(way.fate);
        if (event == RequestEvent::NoEndpoint && !leg->frozen)
            leg->cause = causeOfNoEndpoint(*way.service, seen().objects);
        return say(event, {pattern});
    }

    noteReceiver(*leg, *way.drawn, seen().objects);
    if (!way.service) return say(RequestEvent::NoRuleNeeded, receiverInWords(*leg, way));

    if (isApiService(leg->serviceNs, leg->service))
        leg->toNode = leg->headsForNode = dataplane().nodeAt(way.drawn->address).str();
    noteEndpoints(*leg, way.candidates.empty()
                            ? traffic::route(dataplane(), client, destination.address,
                                             tcpPort(destination.port))
                                  .candidates
                            : way.candidates);
    if (client.picksEndpoint) return say(RequestEvent::PickedByProxy, receiverInWords(*leg, way));
    const bool onNode = w_.machine(w_.findMachine(leg->node)).spec.isNode();
    say(onNode ? RequestEvent::Picked : RequestEvent::PickedByModel, receiverInWords(*leg, way));
}

// --- 3. Is that allowed?

void Visits::tellAllowed(const Visit& visit, const traffic::Client& client,
                         const traffic::End& chosen, sim::Time at, bool getsThere) {
    using traffic::Fate;
    RequestLeg* leg = legOf(visit);
    if (!leg || hasFailed(*leg)) return;

    const traffic::Policies& policies = seen().known->policies;
    const RequestEvent event = notePolicy(*leg, policies, client, chosen, "TCP");
    if (getsThere && event != RequestEvent::NotLetOut) planHop(visit, hopOf(*leg));
    // The rule that a controller matches says more than the arrival at its pod.
    const bool isNews = isFailure(event) || !traffic::runsIngressController(chosen.pod);
    if (event == RequestEvent::NotLetOut || (getsThere && isNews))
        noteEvent((*leg)[Question::Allowed], event);

    const std::string& policy = leg->policy.name;
    at = at + betweenSteps * 3;
    const bool out = chosen.fate == Fate::EgressForbidden;
    if (out || chosen.fate == Fate::IngressForbidden) {
        plan(visit, Question::Allowed, false,
             {out ? MAQUETA_TEXT("Interventions", "no: {policy} does not let it out")
                  : MAQUETA_TEXT("Interventions", "no: {policy} does not let it in"),
              {{"policy", policy}}},
             at);
        return plan(visit, Question::Back, false,
                    {MAQUETA_TEXT("Interventions", "nothing: the packet was dropped"),
                     {{"why", "dropped"}}},
                    visit.began + visitTimeout);
    }
    if (client.isOnNodeOf(chosen.pod) &&
        !policies.firstJudging(chosen.pod, traffic::Policies::Way::In).empty())
        return plan(visit, Question::Allowed, true,
                    {MAQUETA_TEXT("Interventions", "yes: a pod's own node may always ask it")}, at);
    plan(visit, Question::Allowed, true,
         {!policy.empty() ? MAQUETA_TEXT("Interventions", "yes: {policy} lets it pass")
                          : MAQUETA_TEXT("Interventions", "yes: no policy forbids it"),
          {{"policy", policy}}},
         at);
}

// --- 4. What comes back?

void Visits::tellAnswer(const Visit& visit, sim::Time at) {
    RequestLeg* leg = legOf(visit);
    if (!leg) return;
    const bool isLate = visit.exchange == 0 && at > visit.began + visitTimeout;
    noteEvent((*leg)[Question::Back], isLate ? RequestEvent::TooLate : RequestEvent::Answered);
    plan(visit, Question::Back, true,
         {MAQUETA_TEXT("Interventions", "an answer after {seconds}"),
          {{"seconds", lengthText(at - leg->began)}, {"pod", leg->toPod}}},
         at + betweenSteps);
}

// For a visit on its way to or from an unreachable machine.
void Visits::tellLost(const Visit& visit, network::MachineId machine) {
    RequestLeg* leg = legOf(visit);
    if (!leg) return;

    if (!hasFailed(*leg)) {
        const RequestEvent event =
            machine.valid() ? RequestEvent::MachineLost : RequestEvent::NoSuchAddress;
        if (machine.valid()) noteLoss(*leg, w_, machine);
        if (leg->hop.says.empty())
            planHop(visit, event);
        else
            noteEvent((*leg)[Question::Back], event);
    }

    const sim::Time at = visit.began + visitTimeout;
    if (!machine.valid())
        return plan(
            visit, Question::Back, false,
            {MAQUETA_TEXT("Interventions", "nothing: nobody has this address"), {{"why", "lost"}}},
            at);
    const char* pattern =
        !w_.machine(machine).on ? MAQUETA_TEXT("Interventions", "nothing: {machine} has no power")
        : !w_.plugged(machine)
            ? MAQUETA_TEXT("Interventions", "nothing: the cable of {machine} is out")
            : MAQUETA_TEXT("Interventions", "nothing: {machine} cannot be reached");
    plan(visit, Question::Back, false,
         {pattern, {{"machine", w_.machine(machine).spec.name}, {"why", "lost"}}}, at);
}

// Whoever waits for whoever gets no answer has none to give, either.
void Visits::tellEnd(const Visit& visit, VisitEnd how, sim::Time at) {
    if (how == VisitEnd::Answered || !legOf(visit)) return;
    const bool late = how == VisitEnd::TimedOut;
    if (!hasFailed(*legOf(visit)))
        noteEvent((*legOf(visit))[Question::Back],
                  late ? RequestEvent::TooLate : RequestEvent::NobodyListens);

    const RequestAnswer& where = (*legOf(visit))[Question::Where];
    if (!late && where.at != sim::Time::never() && !where.good)
        plan(visit, Question::Back, false,
             {MAQUETA_TEXT("Interventions", "nothing was sent"), {{"why", "no-host"}}},
             at + betweenSteps * 2);
    plan(visit, Question::Back, false,
         {late ? MAQUETA_TEXT("Interventions", "nothing within {seconds}")
               : MAQUETA_TEXT("Interventions", "a refusal"),
          {{"seconds", lengthText(visitTimeout)}, {"why", late ? "late" : "refused"}}},
         at + betweenSteps);
    const sim::Time told = std::max(at, (*legOf(visit))[Question::Back].at);
    Visit outer = visit;
    for (int i = 1; !outer.pods.empty(); ++i) {
        outer.leg = outer.pods.back().leg;
        outer.pods.pop_back();
        if (outer.leg == visit.leg || !legOf(outer)) continue;
        plan(outer, Question::Back, false,
             {MAQUETA_TEXT("Interventions", "an error: {pod} got no answer itself"),
              {{"pod", legOf(outer)->toPod}, {"why", "inner"}}},
             told + betweenSteps * i);
    }
}

} // namespace maqueta::cluster
