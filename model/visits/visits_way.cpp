// Moves one visit from node to node, and from pod to pod.
#include "api/kinds/pod.h"
#include "base/hash.h"
#include "traffic/internet.h"
#include "visits/dns_service.h"
#include "visits/exchanges/api_calls.h"
#include "visits/request_facts.h"
#include "visits/traffic_step.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

constexpr std::size_t messageBytes = 800;
constexpr std::uint32_t mostPods = 12; // A chain of calls is at most this long.
constexpr std::size_t usualPods = 4;

bool isNewAndUnprobed(const api::Pod& pod, sim::Time now) {
    constexpr sim::Duration longestStart = sim::minutes(2);
    const auto hasProbe = [](const api::Container& each) { return bool(each.readinessProbe); };
    return now - pod.meta.creationTime < longestStart &&
           std::ranges::none_of(pod.spec->containers, hasProbe);
}

FlowEnd endOfUndelivered(traffic::Fate fate, bool podExists) {
    if (fate == traffic::Fate::EgressForbidden) return FlowEnd::NotLetOut;
    if (fate == traffic::Fate::IngressForbidden) return FlowEnd::NotLetIn;
    return podExists ? FlowEnd::Lost : FlowEnd::NoName;
}

} // namespace

sim::Duration latenessOf(const node::PodRecord& record, sim::Time now) {
    sim::Duration late;
    for (const node::ContainerRecord& c : record.containers)
        if (c.silence.covers(now)) late = std::max(late, c.silence.late);
    return late;
}

Hindrance Visits::breakBetween(network::MachineId from, network::MachineId to) const {
    for (const network::MachineId end : {to, from})
        if (end.valid() && !(w_.machine(end).on && w_.plugged(end)))
            return {LossCause::MachineDown, end};
    return to.valid() ? Hindrance{LossCause::Cut, to} : Hindrance{};
}

std::optional<sim::Time> Visits::carry(network::MachineId from, network::MachineId to, sim::Time at,
                                       Hindrance& hindrance) {
    if (!w_.linked(from, to)) {
        hindrance = breakBetween(from, to);
        return std::nullopt;
    }

    // `at` may lie ahead. The way is measured now, so that a delay occupies no cable.
    network::Fabric& fabric = carrier().fabric();
    const network::Delivery way =
        fabric.send(from, to, messageBytes, network::Carriage::OwnConnection, now(), state().rng);
    const bool isLost = way.loss != network::Loss::None;
    if (isLost || way.at - now() > visitTimeout / 20)
        hindrance = {fabric.troubleOf(from, to).lossPerMillion > 0 ? LossCause::LossyLink
                                                                   : LossCause::SlowLink,
                     fabric.troubledEnd(from, to)};
    if (isLost) return std::nullopt;
    return at + (way.at - now());
}

// kube-proxy draws one of the pods anew for each connection. Where the Service asks for it, a
// client stays with its pod.
traffic::Route Visits::routeOf(const traffic::Client& client, network::Ip to,
                               const traffic::Port& port, std::optional<std::size_t> turn) {
    return traffic::route(
        dataplane(), client, to, port, [&](std::size_t all, bool sticky) -> std::size_t {
            if (turn) return sticky ? 0 : *turn % all;
            return sticky ? base::mix(client.address.value) % all : state().rng.below(all);
        });
}

void Visits::drawApiServer(Visit& visit, const traffic::Client& client, traffic::Route& way) {
    const std::vector<network::ProcessId> servers = listedApiServers(w_, seen().objects);
    if (servers.empty()) return;

    visit.apiServer = servers[state().rng.below(servers.size())];
    way.among = servers.size();
    for (const network::ProcessId id : servers) way.candidates.push_back(w_.hostOf(id).ip);
    way.drawn = endAtApi(w_.hostOf(visit.apiServer).ip, dataplane().policies(), client);
}

void Visits::send(Visit&& visit, const traffic::Client& client, network::MachineId from,
                  const Destination& destination, sim::Time at) {
    // A node's port is served by the rules of that node, so the packet has to get there first.
    const bool mayDialLostNode = !destination.fromOutside && !seen().stale.empty();
    const network::MachineId dialled = mayDialLostNode
                                           ? w_.findMachine(dataplane().nodeAt(destination.address))
                                           : network::MachineId();
    if (dialled.valid() && !w_.linked(from, dialled)) {
        visit.hindrance = breakBetween(from, dialled);
        tellLost(visit, w_.plugged(from) ? dialled : from);
        noteFlow(visit, visit.pods.size(), w_.machine(dialled).spec.name, FlowEnd::NodeLost);
        return giveUp(std::move(visit));
    }

    traffic::Route way = routeOf(client, destination.address, tcpPort(destination.port),
                                 visit.seeksServer ? exchanges().turnOf(visit) : std::nullopt);
    const traffic::Service* service = way.service ? way.service : destination.service;
    visit.serviceNs = service ? service->ns : base::Text();
    visit.service = service ? service->name : base::Text();

    const bool mayLeave = visit.seeksServer || client.pod;
    const bool toApi = mayLeave && way.fate == traffic::Fate::NoEndpoints &&
                       isApiService(visit.serviceNs, visit.service);
    if (toApi) drawApiServer(visit, client, way);
    tellWhich(visit, client, destination, way, at);
    if (!way.drawn) return endAtRule(std::move(visit), destination, way.fate, at);

    const traffic::End& chosen = *way.drawn;
    const bool isBeyondPods = !chosen.pod && (toApi || traffic::isPublic(chosen.address));
    if (mayLeave && isBeyondPods && chosen.fate == traffic::Fate::Served)
        return leave(std::move(visit), client, from, chosen, at);
    sendToPod(std::move(visit), client, from, chosen, at);
}

void Visits::endAtRule(Visit&& visit, const Destination& destination, traffic::Fate fate,
                       sim::Time at) {
    const std::string host =
        visit.service.empty() ? destination.address.text() : visit.service.str();
    if (fate == traffic::Fate::NoEndpoints || fate == traffic::Fate::NoLocalEndpoints)
        noteFlow(visit, visit.pods.size(), {}, FlowEnd::NoEndpoints);
    else
        noteFlow(visit, visit.pods.size(), host + ":" + std::to_string(destination.port),
                 FlowEnd::NoName);

    if (traffic::isRefused(fate)) return end(visit, VisitEnd::Refused, at);
    giveUp(std::move(visit)); // dropped
}

void Visits::sendToPod(Visit&& visit, const traffic::Client& client, network::MachineId from,
                       const traffic::End& chosen, sim::Time at) {
    ServingPodRef pod = servingPod(chosen);
    const network::MachineId machine = pod ? pod->machine : network::MachineId();
    const bool forbidden = chosen.fate == traffic::Fate::EgressForbidden ||
                           chosen.fate == traffic::Fate::IngressForbidden;
    const auto arrives =
        machine.valid() && !forbidden ? carry(from, machine, at, visit.hindrance) : std::nullopt;
    const bool getsThere = arrives || (forbidden && w_.linked(from, machine));
    tellAllowed(visit, client, chosen, arrives.value_or(at), getsThere);

    if (!arrives || visit.pods.size() >= mostPods) {
        if (!getsThere) {
            visit.lostOn = machine;
            tellLost(visit, w_.plugged(from) ? machine : from);
        }
        noteFlow(visit, visit.pods.size(), pod ? pod->target : chosen.address.text(),
                 endOfUndelivered(chosen.fate, static_cast<bool>(pod)));
        return giveUp(std::move(visit));
    }

    if (visit.seeksServer) exchanges().noteSource(visit, chosen.source);
    visit.pods.reserve(usualPods);
    visit.pods.push_back({machine, std::move(pod), chosen.port, 0, visit.leg});
    wait(std::move(visit), Visit::Stage::Arrives, *arrives);
}

// A program's connection may end at an API server or on the internet.
void Visits::leave(Visit&& visit, const traffic::Client& client, network::MachineId from,
                   const traffic::End& end, sim::Time at) {
    const bool far = traffic::isPublic(end.address);
    const network::MachineId machine = far ? from : w_.process(visit.apiServer).machine;
    std::optional<sim::Time> arrives;
    if (!far)
        arrives = carry(from, machine, at, visit.hindrance);
    else if (w_.plugged(from))
        arrives = at + traffic::internetRoundTrip;

    tellAllowed(visit, client, end, at, arrives.has_value());
    if (arrives) return wait(std::move(visit), Visit::Stage::Leaves, *arrives);
    tellLost(visit, machine);
    giveUp(std::move(visit));
}

// A call without a program has no bytes, so to get there is to be answered.
void Visits::answerFromOutside(Visit&& visit) {
    if (isApiService(visit.serviceNs, visit.service) && !w_.process(visit.apiServer).running) {
        noteFlow(visit, visit.pods.size(), visit.service, FlowEnd::NoEndpoints);
        return end(visit, VisitEnd::Refused, now());
    }

    tellAnswer(visit, now());
    if (visit.pods.empty()) return end(visit, VisitEnd::Answered, now());
    visit.leg = visit.pods.back().leg;
    wait(std::move(visit), Visit::Stage::Works, now());
}

ServingPodRef Visits::servingPod(const traffic::End& end) const {
    if (!end.pod) return nullptr;
    const auto& pods = seen().pods;
    if (const auto found = pods.find(end.address); found != pods.end()) {
        const ServingPod& known = *found->second;
        if (known.object.get() == end.pod && known.machine.valid() &&
            w_.machine(known.machine).exists)
            return found->second;
    }
    return ServingPodRef(new ServingPod(*end.pod, w_.findMachine(end.pod->nodeName)));
}

bool Visits::refresh(VisitedPod& visited) const {
    const ServingPod& old = *visited.pod;
    const api::Pod* object = dataplane().podAt(old.address, old.target);
    if (object == old.object.get()) return true;
    if (!object || object->meta.uid != old.object->meta.uid) return false;
    visited.pod = servingPod({object, old.address});
    return true;
}

void Visits::atPod(Visit&& visit) {
    VisitedPod& pod = visit.pods.back();
    const auto note = [&](FlowEnd how) {
        noteFlow(visit, visit.pods.size() - 1, pod.pod->target, how);
    };
    if (!w_.machine(pod.machine).on) {
        visit.hindrance = {LossCause::MachineDown, pod.machine};
        tellLost(visit, pod.machine);
        note(FlowEnd::Lost);
        return giveUp(std::move(visit));
    }
    const node::PodRecord* record = w_.runtime(pod.machine).findFor(pod.pod->object->meta);
    const node::ContainerRecord* server =
        refresh(pod)
            ? dataplane().listener(*pod.pod->object, pod.machine, record, tcpPort(pod.port))
            : nullptr;
    if (!server) {
        const auto hangs = [&](const node::ContainerRecord& each) {
            return each.silence.covers(w_.localTime(pod.machine));
        };
        if (RequestLeg* leg = legOf(visit))
            noteRefusal(*leg, *pod.pod->object, dataplane(),
                        record && std::ranges::any_of(record->containers, hangs));
        const bool starts = isNewAndUnprobed(*pod.pod->object, now()) &&
                            openPortsOf(*pod.pod->object, dataplane()).empty();
        visit.hindrance = {starts ? LossCause::StartingPod : LossCause::Other};
        note(FlowEnd::Lost);
        return end(visit, VisitEnd::Refused, now());
    }
    if (visit.seeksServer) return exchanges().atServer(std::move(visit), *record, *server);
    const std::optional<sim::Time> done = workOff(visit, *record, *server);
    note(done && *done <= visit.began + visitTimeout ? FlowEnd::Served : FlowEnd::Lost);
    if (!done) return giveUp(std::move(visit));
    wait(std::move(visit), Visit::Stage::Works, *done);
}

sim::Duration costOfVisit(const node::Runtime& runtime, const node::PodRecord& pod,
                          const node::ContainerRecord& server) {
    const shell::Sandbox* inside = runtime.sandboxOf(pod);
    const shell::ContainerState* program = inside ? inside->container(server.name) : nullptr;
    return program && program->costOfVisit.ns > 0 ? program->costOfVisit : cpuPerAnswer;
}

// An answer takes processor time. What more visitors ask of a pod than its limit allows waits.
std::optional<sim::Time> Visits::workOff(const Visit& visit, const node::PodRecord& record,
                                         const node::ContainerRecord& server) {
    const VisitedPod& pod = visit.pods.back();
    PodWork& work = state().work[record.uid];
    // Those who would give up before their turn cost nothing: so a pod uses no more than its limit,
    // and recovers as soon as fewer come.
    if (work.freeAt > visit.began + visitTimeout) return std::nullopt;
    const sim::Duration cost = costOfVisit(w_.runtime(pod.machine), record, server);
    if (work.container.empty()) work.container = server.name;
    const std::int64_t limit =
        pod.pod->cpuLimit > 0 ? pod.pod->cpuLimit : w_.machine(pod.machine).spec.cpuMilli;
    // A visit that stands for many could take a costly program far beyond its limit.
    const sim::Duration spent = std::min(
        cost * visit.stands, std::max(cpuPerAnswer * visit.stands, visitTimeout * limit / 1000));
    work.machine = pod.machine;
    work.freeAt = std::max(now(), work.freeAt) + spent * 1000 / limit;
    work.lately += visit.stands;
    work.cpuSinceCharge = work.cpuSinceCharge + spent;
    const sim::Duration alone = cost * 1000 / std::min<std::int64_t>(limit, 1000);
    return std::max(now() + alone, work.freeAt) + latenessOf(record, now());
}

// The pod has done its own part, or has an answer from one that it called.
void Visits::worked(Visit&& visit) {
    VisitedPod& pod = visit.pods.back();
    const bool on = w_.machine(pod.machine).on;
    if (!on || !refresh(pod)) {
        visit.service = {};
        visit.hindrance = on ? Hindrance{} : Hindrance{LossCause::MachineDown, pod.machine};
        noteFlow(visit, visit.pods.size() - 1, pod.pod->target, FlowEnd::AnswerLost);
        if (on) return end(visit, VisitEnd::Refused, now());
        tellLost(visit, pod.machine);
        return giveUp(std::move(visit));
    }
    const ServingPodRef caller = pod.pod;
    const network::MachineId from = pod.machine;
    const bool passesOn = visit.isPassedOn();
    const std::size_t next = pod.calls++;
    if (next >= (passesOn ? 1 : caller->calls.size())) return answer(std::move(visit));
    if (!passesOn) return ask(std::move(visit), *caller, from, caller->calls[next]);
    const CallAim backend = readCall(visit.passesTo);
    ask(std::move(visit), *caller, from, backend);
}

// A program in a pod asks another one by its name.
void Visits::ask(Visit&& visit, const ServingPod& pod, network::MachineId from,
                 const CallAim& call) {
    beginLeg(visit, pod.object.get(), from, call.host);
    // A pod that answered its own declared call would call itself for ever.
    const bool asksItself =
        visit.pods.empty() && (call.host == "localhost" || call.host == "127.0.0.1");
    NameAnswer name =
        asksItself ? resolve(pod, from, pod.address.text()) : resolve(pod, from, call.host);
    if (name.trouble == NameAnswer::Trouble::Unknown)
        if (const network::Ip far = addressOutside(seen().known->rules, *pod.object, call.host);
            far.valid()) {
            name.addresses = {far};
            name.trouble = NameAnswer::Trouble::None;
        }
    if (!name.addresses.empty())
        std::swap(name.addresses.front(), name.addresses[state().rng.below(name.addresses.size())]);
    tellWhere(visit, pod, name, call.host);
    if (name.hindrance.machine.valid()) visit.hindrance = name.hindrance;

    visit.service = {};
    if (name.addresses.empty())
        noteFlow(visit, visit.pods.size(), call.host,
                 name.trouble == NameAnswer::Trouble::Unknown ? FlowEnd::NoName : FlowEnd::NoDns);
    if (name.trouble == NameAnswer::Trouble::Silent) return giveUp(std::move(visit));
    if (name.addresses.empty()) return end(visit, VisitEnd::Refused, name.at);

    const network::Ip address = name.addresses.front();
    const Destination destination{
        address, call.port != 0 ? call.port : usualPortAt(seen().known->rules, address)};
    traffic::Client client = clientOf(pod);
    client.picksEndpoint = visit.isPassedOn();
    send(std::move(visit), client, from, destination, name.at);
}

Visits::NameAnswer Visits::resolve(const ServingPod& pod, network::MachineId from,
                                   std::string_view host) {
    NameAnswer out{.at = now()};
    if (const network::Ip written = network::readIp(host); written.valid()) {
        out.addresses = {written};
        out.asked = false;
        return out;
    }
    const bool asksCluster = pod.usualResolver || traffic::resolverOf(*pod.object).asksCluster;
    if (asksCluster && podsServeNames(w_.configuration()) && !reachDns(pod, from, out)) return out;
    out.addresses = addressesOf(pod, host);
    if (out.addresses.empty()) out.trouble = NameAnswer::Trouble::Unknown;
    return out;
}

// The pods of the cluster's DNS are reached as any others. False when no answer comes back.
bool Visits::reachDns(const ServingPod& pod, network::MachineId from, NameAnswer& out) {
    using NameTrouble = NameAnswer::Trouble;
    constexpr sim::Duration lookUpTime = sim::microseconds(100);
    const traffic::Route way =
        routeOf(clientOf(pod), dnsServiceAddress(w_.configuration()), dnsPort());
    if (!way.drawn) {
        out.trouble = NameTrouble::NoServer;
        return false;
    }
    const traffic::End& server = *way.drawn;
    const ServingPodRef dns = servingPod(server);
    const network::MachineId machine = dns ? dns->machine : network::MachineId();
    const bool passes = server.fate == traffic::Fate::Served;
    const auto there =
        machine.valid() && passes ? carry(from, machine, now(), out.hindrance) : std::nullopt;
    const auto back =
        there ? carry(machine, from, *there + lookUpTime, out.hindrance) : std::nullopt;
    out.server = server.pod;
    out.forbidden = !passes;
    out.at = back.value_or(out.at);
    if (!back)
        out.trouble = NameTrouble::Silent;
    else if (!dataplane().listener(*server.pod, machine,
                                   w_.runtime(machine).find(server.pod->meta.uid),
                                   {server.port, dnsPort().protocol}))
        out.trouble = NameTrouble::NoServer;
    return out.trouble == NameTrouble::None;
}

// All pods of a namespace that have the usual resolver hear the same: that is remembered.
std::vector<network::Ip> Visits::addressesOf(const ServingPod& pod, std::string_view host) {
    auto& names = state().names[pod.object->meta.ns];
    if (const auto known = names.find(host); pod.usualResolver && known != names.end())
        return known->second;
    std::vector<network::Ip> addresses;
    for (const std::string& record :
         traffic::resolve(seen().known->rules, traffic::resolverOf(*pod.object), host,
                          traffic::RecordType::A)
             .records)
        addresses.push_back(network::readIp(record));
    constexpr std::size_t mostNames = 256; // A script may ask for ever new ones.
    if (pod.usualResolver && names.size() < mostNames) names.emplace(host, addresses);
    return addresses;
}

// The answer goes back to the pod that called, or to where the request came from.
void Visits::answer(Visit&& visit) {
    const network::MachineId from = visit.pods.back().machine;
    visit.leg = visit.pods.back().leg;
    const ServingPodRef answering = std::move(visit.pods.back().pod);
    visit.pods.pop_back();
    const bool done = visit.pods.empty();
    const auto at =
        carry(from, done ? visit.entry : visit.pods.back().machine, now(), visit.hindrance);
    if (!at || *at > visit.began + visitTimeout) {
        visit.service = {};
        noteFlow(visit, visit.pods.size(), answering->target, FlowEnd::AnswerLost);
    }
    if (!at) {
        tellLost(visit, from);
        return giveUp(std::move(visit));
    }
    tellAnswer(visit, *at);
    if (done) return end(visit, VisitEnd::Answered, *at);
    visit.leg = visit.pods.back().leg;
    wait(std::move(visit), Visit::Stage::Works, *at);
}

} // namespace maqueta::cluster
