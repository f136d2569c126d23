// A request that somebody follows gets an answer at each of its four questions. The answers are
// written down as the visit finds its way, each with the moment at which it is given; a beat tells
// it then. For all other visits these functions do nothing.
#include "api/codec/codec.h"
#include "api/kinds/network/networking.h"
#include "api/kinds/node.h"
#include "api/kinds/pod.h"
#include "api/view/cluster_view.h"
#include "traffic/http/router_outline.h"
#include "visits/traffic_step.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

constexpr std::size_t mostLegs = 12;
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
    leg.givesUp = visit.began + visitTimeout;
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
    leg[question] = {at, good, std::move(says)};
    schedule(EventKind::RequestTold, at,
             static_cast<std::uint64_t>(visit.leg) * questionCount +
                 static_cast<std::uint64_t>(question),
             0, visit.followed);
}

void Visits::tell(std::uint64_t answer, std::uint16_t life) {
    if (life != seen().followed) return;
    const RequestLeg& leg = seen().request[answer / questionCount];
    const auto question = static_cast<std::int64_t>(answer % questionCount);
    const RequestAnswer& given = leg.answers[static_cast<std::size_t>(question)];
    Beat b;
    b.kind = BeatKind::RequestStep;
    b.part = leg.pod.empty() ? "visitor" : leg.workload;
    b.object = leg.service.empty() ? "" : "Service " + leg.serviceNs + "/" + leg.service;
    b.setSentence(given.says);
    b.fields.emplace_back(field::question, question + 1);
    b.fields.emplace_back(field::ok, given.good);
    b.fields.emplace_back(field::leg, answer / questionCount);
    beat(std::move(b));
}

// --- 1. Where is it?

// Somebody outside knows the address at which the cluster can be reached.
void Visits::tellDoor(const Visit& visit, const Entrance& entrance,
                      const traffic::Service* service) {
    RequestLeg* leg = legOf(visit);
    if (!leg) return;
    if (entrance.proxy && (entrance.proxy->gateway || !entrance.way.service))
        return tellRule(visit, entrance);
    if (!service)
        return plan(visit, Question::Where, false,
                    {MAQUETA_TEXT("Interventions", "nobody knows the name {name}")},
                    now() + betweenSteps);
    leg->serviceNs = service->ns.str();
    leg->service = service->name.str();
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
        leg.routers.push_back({"Gateway", gateway->meta.ns.str(), gateway->meta.name.str()});
        facts.emplace_back("gateway", gateway->meta.name.str());
    }
    if (way.rule) {
        const api::Object& source = *way.rule->source;
        leg.routers.push_back(
            {api::kindNameOf(source), source.meta.ns.str(), source.meta.name.str()});
        facts.emplace_back("route", source.meta.name.str());
    }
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

void Visits::tellWhere(const Visit& visit, const NameAnswer& name, std::string_view host) {
    using NameTrouble = NameAnswer::Trouble;
    RequestLeg* leg = legOf(visit);
    if (!leg) return;
    const sim::Time at = name.at + betweenSteps;
    if (name.server) {
        leg->dns = name.server->meta.name.str();
        leg->dnsNode = name.server->nodeName.str();
    }
    if (!name.addresses.empty()) leg->address = name.addresses.front().text();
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

// --- 2. Which pod gets it?

void Visits::tellWhich(const Visit& visit, const traffic::Route& way, const traffic::End* chosen,
                       sim::Time at) {
    using traffic::Fate;
    RequestLeg* leg = legOf(visit);
    if (!leg) return;
    if (way.service) {
        leg->serviceNs = way.service->ns.str();
        leg->service = way.service->name.str();
    }
    at = at + betweenSteps * 2;
    if (!chosen) {
        const char* pattern =
            way.fate == Fate::NoEndpoints
                ? MAQUETA_TEXT("Interventions", "none: no pod of {service} is ready")
            : way.fate == Fate::NoSuchPort
                ? MAQUETA_TEXT("Interventions", "none: {service} has no such port")
            : way.fate == Fate::NoLocalEndpoints
                ? MAQUETA_TEXT("Interventions", "none: {service} wants a pod on {node} itself")
                : MAQUETA_TEXT("Interventions", "none: nobody listens there");
        return plan(visit, Question::Which, false, {pattern}, at);
    }
    leg->toAddress = chosen->address.text();
    const auto namesPod = [&](const traffic::Endpoint& endpoint) {
        return endpoint.address == chosen->address && !endpoint.target.empty();
    };
    if (!chosen->pod && way.service && std::ranges::any_of(way.service->endpoints, namesPod))
        return plan(visit, Question::Which, true,
                    {MAQUETA_TEXT("Interventions", "the one at {address}, which has gone"),
                     {{"address", leg->toAddress},
                      {"count", numberText(static_cast<std::int64_t>(way.among))}}},
                    at);
    if (!chosen->pod && isApiService(leg->serviceNs, leg->service))
        return plan(visit, Question::Which, true,
                    {MAQUETA_TEXT("Interventions", "the API server at {address}"),
                     {{"address", leg->toAddress}}},
                    at);
    if (!chosen->pod)
        for (const api::Node* node : api::ClusterView(seen().objects).all<api::Node>())
            if (api::Cidr pods;
                read(base::Json(node->podCidr.str()), pods) && pods.contains(chosen->address))
                return plan(visit, Question::Which, true,
                            {MAQUETA_TEXT("Interventions",
                                          "none: {address} is for pods of {to}, but none has it"),
                             {{"address", leg->toAddress}, {"to", node->meta.name.str()}}},
                            at);
    if (!chosen->pod)
        return plan(visit, Question::Which, true,
                    {MAQUETA_TEXT("Interventions", "none: {address} is outside of the cluster"),
                     {{"how", "outside"}, {"address", leg->toAddress}}},
                    at);
    const api::Pod& pod = *chosen->pod;
    leg->toNs = pod.meta.ns.str();
    leg->toPod = pod.meta.name.str();
    leg->toNode = pod.nodeName.str();
    leg->toWorkload = api::ClusterView(seen().objects).workloadOf(pod).name;
    const auto all = static_cast<std::int64_t>(way.among);
    base::SentenceFields facts = {
        {"pod", leg->toPod}, {"to", leg->toNode}, {"count", numberText(all)}};
    if (!way.service || way.service->headless()) {
        facts.emplace_back("how", "direct");
        return plan(visit, Question::Which, true,
                    {MAQUETA_TEXT("Interventions", "the address is that of {pod} itself"),
                     std::move(facts)},
                    at);
    }
    plan(visit, Question::Which, true,
         {all == 1 ? MAQUETA_TEXT("Interventions", "the one on {to}, no other is ready")
                   : MAQUETA_TEXT("Interventions", "the one on {to}, of {count} that are ready"),
          std::move(facts)},
         at);
}

// --- 3. Is that allowed?

void Visits::tellAllowed(const Visit& visit, const traffic::Client& client,
                         const traffic::End& chosen, sim::Time at) {
    using traffic::Fate;
    if (!legOf(visit)) return;
    const traffic::Policies& policies = seen().known->policies;
    using Way = traffic::Policies::Way;
    const std::string in = policies.firstJudging(chosen.pod, Way::In).str();
    const std::string sent = policies.firstJudging(client.pod, Way::Out).str();
    at = at + betweenSteps * 3;
    const bool out = chosen.fate == Fate::EgressForbidden;
    if (out || chosen.fate == Fate::IngressForbidden) {
        plan(visit, Question::Allowed, false,
             {out ? MAQUETA_TEXT("Interventions", "no: {policy} does not let it out")
                  : MAQUETA_TEXT("Interventions", "no: {policy} does not let it in"),
              {{"policy", out ? sent : in}}},
             at);
        return plan(visit, Question::Back, false,
                    {MAQUETA_TEXT("Interventions", "nothing: the packet was dropped"),
                     {{"why", "dropped"}}},
                    visit.began + visitTimeout);
    }
    if (client.isOnNodeOf(chosen.pod) && !in.empty())
        return plan(visit, Question::Allowed, true,
                    {MAQUETA_TEXT("Interventions", "yes: a pod's own node may always ask it")}, at);
    const std::string& policy = in.empty() ? sent : in;
    plan(visit, Question::Allowed, true,
         {!policy.empty() ? MAQUETA_TEXT("Interventions", "yes: {policy} lets it pass")
                          : MAQUETA_TEXT("Interventions", "yes: no policy forbids it"),
          {{"policy", policy}}},
         at);
}

// --- 4. What comes back?

void Visits::tellAnswer(const Visit& visit, sim::Time at) {
    const RequestLeg* leg = legOf(visit);
    if (!leg) return;
    plan(visit, Question::Back, true,
         {MAQUETA_TEXT("Interventions", "an answer after {seconds}"),
          {{"seconds", lengthText(at - leg->began)}, {"pod", leg->toPod}}},
         at + betweenSteps);
}

// For a visit on its way to or from an unreachable machine.
void Visits::tellLost(const Visit& visit, network::MachineId machine) {
    if (!legOf(visit)) return;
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
