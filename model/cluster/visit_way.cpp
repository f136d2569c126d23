// The way of one visit: from node to node, and from pod to pod.
#include "api/kinds/pod.h"
#include "base/hash.h"
#include "cluster/ground.h"
#include "cluster/visits.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

constexpr std::size_t messageBytes = 800;
constexpr std::uint32_t mostPods = 12; // one behind the other
constexpr std::int32_t dnsPort = 53;

std::vector<std::string_view> callsOf(const api::Pod& pod) {
    const base::Text* note = pod.meta.annotations.find(callsNote);
    return note ? splitCalls(note->view()) : std::vector<std::string_view>();
}

traffic::Client clientOf(const api::Pod& pod) {
    return {&pod, pod.nodeName, network::readIp(pod.status.podIp)};
}

} // namespace

bool Visits::reaches(network::MachineId from, network::MachineId to) const {
    return w_.machine(to).on && w_.machine(from).on &&
           w_.fabric_.stillArrives(from, to) == network::Loss::None &&
           w_.fabric_.stillArrives(to, from) == network::Loss::None;
}

std::optional<sim::Time> Visits::carry(network::MachineId from, network::MachineId to,
                                       sim::Time at) {
    if (!reaches(from, to)) return std::nullopt;
    const network::Delivery way =
        w_.fabric_.send(from, to, messageBytes, network::Carriage::Stream, at, state().rng);
    return way.loss == network::Loss::None ? std::optional(way.at) : std::nullopt;
}

// kube-proxy draws one of the pods anew for each connection. Where the Service asks for it, a
// client stays with its pod.
traffic::Route Visits::routeOf(const traffic::Client& client, network::Ip to, std::int32_t port,
                               const char* protocol) {
    return traffic::route(
        RunningGround(w_), client, to, {port, protocol}, [&](std::size_t all, bool sticky) {
            return sticky ? base::mix(client.address.value) % all : state().rng.below(all);
        });
}

void Visits::send(Visit visit, const traffic::Client& client, network::MachineId from,
                  const Aim& aim, sim::Time at) {
    const traffic::Route way = routeOf(client, aim.address, aim.port, "TCP");
    if (way.drawn.empty()) {
        tellWhich(visit, way, nullptr, at);
        if (traffic::isRefused(way.fate)) return end(visit, VisitEnd::Refused, at);
        return giveUp(std::move(visit)); // dropped
    }
    const traffic::End& chosen = way.drawn.front();
    tellWhich(visit, way, &chosen, at);
    const network::MachineId machine =
        chosen.pod ? w_.findMachine(chosen.pod->nodeName) : network::MachineId();
    const bool forbidden = chosen.fate == traffic::Fate::EgressForbidden ||
                           chosen.fate == traffic::Fate::IngressForbidden;
    const auto arrives = machine.valid() && !forbidden ? carry(from, machine, at) : std::nullopt;
    tellAllowed(visit, client, chosen, arrives.value_or(at));
    if (!arrives || visit.pods.size() >= mostPods) {
        if (!forbidden) tellLost(visit, machine);
        return giveUp(std::move(visit));
    }
    visit.pods.push_back({machine, chosen.pod->meta.uid, chosen.pod->meta.ns, chosen.pod->meta.name,
                          chosen.port, 0, visit.leg});
    wait(std::move(visit), Visit::Stage::Arrives, *arrives);
}

const api::Pod* Visits::objectOf(const VisitedPod& pod) const {
    const api::Pod* object = RunningGround(w_).podNamed(pod.ns, pod.name);
    return object && object->meta.uid == pod.uid ? object : nullptr;
}

void Visits::atPod(Visit visit) {
    const VisitedPod pod = visit.pods.back();
    if (!w_.machine(pod.machine).on) {
        tellLost(visit, pod.machine);
        return giveUp(std::move(visit));
    }
    const api::Pod* object = objectOf(pod);
    const traffic::Port port{pod.port, "TCP"};
    if (!object || !RunningGround(w_).listens(*object, port))
        return end(visit, VisitEnd::Refused, now());
    // Those who would give up before their turn cost nothing: so a pod uses no more than its limit,
    // and recovers as soon as fewer come.
    const auto work = w_.traffic_->work.find(pod.uid);
    if (work != w_.traffic_->work.end() && work->second.freeAt > visit.began + visitPatience)
        return giveUp(std::move(visit));
    const std::int64_t times = visit.stands;
    wait(std::move(visit), Visit::Stage::Works, workOff(pod, *object, times));
}

// An answer takes processor time. What more visitors ask of a pod than its limit allows waits.
sim::Time Visits::workOff(const VisitedPod& pod, const api::Pod& object, std::int64_t times) {
    std::int64_t limit = 0;
    for (const api::Container& c : object.spec->containers) limit += c.limits.milliCpu();
    if (limit <= 0) limit = w_.machine(pod.machine).spec.cpuMilli;
    const auto [found, isNew] = state().work.try_emplace(pod.uid);
    PodWork& work = found->second;
    const node::PodRecord* record = w_.runtime(pod.machine).find(pod.uid);
    if (isNew && record && !record->containers.empty())
        work.before = record->containers.front().cpuMilli;
    work.machine = pod.machine;
    work.freeAt = std::max(now(), work.freeAt) + cpuPerAnswer * times * 1000 / limit;
    work.lately += times;
    sim::Duration late;
    if (record)
        for (const node::ContainerRecord& c : record->containers)
            if (c.silence.covers(now())) late = std::max(late, c.silence.late);
    const sim::Duration alone = cpuPerAnswer * 1000 / std::min<std::int64_t>(limit, 1000);
    return std::max(now() + alone, work.freeAt) + late;
}

// The pod has done its own part, or has an answer from one that it called.
void Visits::worked(Visit visit) {
    const VisitedPod& pod = visit.pods.back();
    if (!w_.machine(pod.machine).on) {
        tellLost(visit, pod.machine);
        return giveUp(std::move(visit));
    }
    const api::Pod* object = objectOf(pod);
    if (!object) return end(visit, VisitEnd::Refused, now());
    const base::Text passesTo = visit.pods.size() == 1 ? visit.passesTo : base::Text();
    const std::vector<std::string_view> calls =
        passesTo.empty() ? callsOf(*object) : std::vector{passesTo.view()};
    if (pod.calls >= calls.size()) return answer(std::move(visit));
    const std::string_view next = calls[visit.pods.back().calls++];
    const network::MachineId from = pod.machine;
    ask(std::move(visit), *object, from, next);
}

// A program in a pod asks another one by its name.
void Visits::ask(Visit visit, const api::Pod& pod, network::MachineId from, std::string_view whom) {
    const CallAim call = readCall(whom);
    beginLeg(visit, &pod, from, call.host);
    const NameAnswer name = resolve(pod, from, call.host);
    tellWhere(visit, name, call.host);
    if (name.trouble == NameAnswer::Trouble::Silent) return giveUp(std::move(visit));
    if (name.addresses.empty()) return end(visit, VisitEnd::Refused, name.at);
    Aim aim{name.addresses[state().rng.below(name.addresses.size())], call.port, false};
    if (aim.port == 0) {
        const traffic::Service* service = RunningGround(w_).rulesOf(pod.nodeName).at(aim.address);
        if (service && !service->ports.empty()) aim.port = service->ports.front().port;
    }
    send(std::move(visit), clientOf(pod), from, aim, name.at);
}

Visits::NameAnswer Visits::resolve(const api::Pod& pod, network::MachineId from,
                                   std::string_view host) {
    NameAnswer out{.at = now()};
    if (const network::Ip written = network::readIp(host); written.valid()) {
        out.addresses = {written};
        out.asked = false;
        return out;
    }
    const bool asksCluster = traffic::hasUsualResolver(pod) || traffic::resolverOf(pod).asksCluster;
    if (asksCluster && w_.configuration_.apiServer.addOns && !reachDns(pod, from, out)) return out;
    out.addresses = addressesOf(pod, host);
    if (out.addresses.empty()) out.trouble = NameAnswer::Trouble::Unknown;
    return out;
}

// The pods of the cluster's DNS are reached as any others. False when no answer comes back.
bool Visits::reachDns(const api::Pod& pod, network::MachineId from, NameAnswer& out) {
    using Trouble = NameAnswer::Trouble;
    constexpr sim::Duration lookUpTime = sim::microseconds(100);
    const traffic::Route way = routeOf(clientOf(pod), traffic::dnsAddress, dnsPort, "UDP");
    if (way.drawn.empty()) {
        out.trouble = Trouble::NoServer;
        return false;
    }
    const traffic::End& server = way.drawn.front();
    const network::MachineId machine =
        server.pod ? w_.findMachine(server.pod->nodeName) : network::MachineId();
    const bool passes =
        server.fate == traffic::Fate::Served || server.fate == traffic::Fate::NobodyListens;
    const auto there = machine.valid() && passes ? carry(from, machine, now()) : std::nullopt;
    const auto back = there ? carry(machine, from, *there + lookUpTime) : std::nullopt;
    out.server = server.pod;
    out.forbidden = !passes;
    out.at = back.value_or(out.at);
    if (!back)
        out.trouble = Trouble::Silent;
    else if (server.fate == traffic::Fate::NobodyListens)
        out.trouble = Trouble::NoServer;
    return out.trouble == Trouble::None;
}

// All pods of a namespace that have the usual resolver hear the same: that is remembered.
std::vector<network::Ip> Visits::addressesOf(const api::Pod& pod, std::string_view host) {
    const bool usual = traffic::hasUsualResolver(pod);
    std::string key(pod.meta.ns.view());
    key.append("/").append(host);
    const auto& names = w_.traffic_->names;
    if (const auto known = names.find(key); usual && known != names.end()) return known->second;
    std::vector<network::Ip> addresses;
    for (const std::string& record :
         traffic::resolve(w_.traffic_->known->rules, traffic::resolverOf(pod), host,
                          traffic::RecordType::A)
             .records)
        addresses.push_back(network::readIp(record));
    if (usual) state().names[key] = addresses;
    return addresses;
}

// Back to the pod that called, or to where the request came from.
void Visits::answer(Visit visit) {
    const network::MachineId from = visit.pods.back().machine;
    visit.leg = visit.pods.back().leg;
    visit.pods.pop_back();
    const bool done = visit.pods.empty();
    const auto at = carry(from, done ? visit.entry : visit.pods.back().machine, now());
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
