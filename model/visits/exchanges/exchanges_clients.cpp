// Sends an exchange on its way: from a program in a pod, or from a person's computer.
#include "api/view/workloads.h"
#include "base/sentence.h"
#include "machines/containers/places.h"
#include "traffic/internet.h"
#include "visits/dns_service.h"
#include "visits/exchanges/api_calls.h"
#include "visits/traffic_step.h"

namespace maqueta::cluster {
namespace {

using DialKind = shell::Dial::Kind;

constexpr int mostFollowedInRow = 3;
constexpr sim::Duration endOfRow = sim::seconds(10);
constexpr sim::Duration resolverPatience = sim::seconds(5);
constexpr sim::Duration patienceOfPerson = sim::seconds(30);

bool isLoopback(std::string_view host) {
    return host == "localhost" || host == "::1" || host == "0.0.0.0" ||
           (host.starts_with("127.") && network::readIp(host).valid());
}

// Whether the address is a pod's address or a ClusterIP.
bool isOnlyInCluster(const Machines& world, const std::string& address) {
    return address.starts_with("10.") && !machineAt(world, address).valid();
}

bool asksForRecords(const shell::Dial& dial) {
    return dial.kind == DialKind::LookUp && !dial.bytes.empty();
}

traffic::RecordType recordTypeNamed(std::string_view type) {
    if (type == "A") return traffic::RecordType::A;
    if (type == "SRV") return traffic::RecordType::Srv;
    if (type == "PTR") return traffic::RecordType::Ptr;
    return traffic::RecordType::Cname;
}

// Asks as a program does, and follows an ExternalName out to the internet.
void readRecords(const traffic::Rules& rules, const traffic::Resolver& resolver, std::string name,
                 std::string_view type, shell::DialResult& result) {
    using traffic::RecordType;
    using Outcome = traffic::DnsAnswer::Outcome;
    constexpr int mostCnames = 8;
    const auto note = [&](std::string_view kind, const std::string& value) {
        result.records.push_back((name + ' ').append(kind) + ' ' + value);
    };

    for (int turn = 0; turn < mostCnames; ++turn) {
        // The target of an alias is a full name, so no search domain applies.
        const std::string asked = turn == 0 ? name : name + '.';
        const traffic::DnsAnswer alias =
            traffic::resolve(rules, resolver, asked, RecordType::Cname);
        if (alias.outcome == Outcome::Found) {
            name = alias.name;
            if (turn == 0) result.name = name;
            note("CNAME", alias.records.front());
            if (type == "CNAME") return;
            name = alias.records.front();
            continue;
        }

        const traffic::DnsAnswer answer =
            traffic::resolve(rules, resolver, asked, recordTypeNamed(type));
        const network::Ip far = traffic::addressOnInternet(rules, name);
        if (answer.outcome == Outcome::NoName && !far.valid()) return;
        if (answer.outcome != Outcome::NoName) name = answer.name;
        if (name.ends_with('.')) name.pop_back();
        if (turn == 0) result.name = name;
        for (const std::string& record : answer.records) note(type, record);
        if (answer.outcome == Outcome::NoName && type == "A") note(type, far.text());
        return;
    }
}

} // namespace

void Exchanges::expectPerson() {
    if (own_->followedInRow > 0) state().followedInRow = 0;
}

bool Exchanges::noteWhoDials(const shell::effect::Dialed& dialed) {
    if (now() > state().lastByPerson + endOfRow) expectPerson();
    if (!dialed.byPerson || dialed.repeats) return false;

    state().lastByPerson = now();
    return state().followedInRow < mostFollowedInRow;
}

// Of a browser's connections through one tunnel, only the first is followed.
bool Exchanges::followsThroughApi(const ConnectToPod& act) {
    constexpr sim::Duration wayThroughKubectl = sim::seconds(5);
    const auto typed = std::exchange(state().toLocalhost, std::nullopt);
    return typed && now() - typed->at < wayThroughKubectl ? typed->isFollowed : !act.further;
}

base::Ref<const api::Pod> Exchanges::clientPod(const node::PodRecord& record,
                                               network::MachineId machine, bool watched) {
    const auto known = [&] {
        const api::Pod* pod = visits_.dataplane().podNamed(record.ns, record.name);
        return pod && (pod->meta.uid == record.uid || api::isMirror(*pod)) ? pod : nullptr;
    };
    if (watched || !known()) visits_.readRules();
    if (const api::Pod* pod = known()) return base::Ref<const api::Pod>(pod);

    const base::Ref<api::Pod> bare(new api::Pod);
    bare->meta.ns = record.ns;
    bare->meta.name = record.name;
    bare->spec.write().hostNetwork = record.hostNetwork;
    if (w_.machine(machine).spec.isNode()) bare->nodeName = w_.machine(machine).spec.name;
    return bare;
}

void Exchanges::remarkOnLaptop(shell::Ticket ticket, const ServingPod& client, const char* remark) {
    if (w_.machine(client.machine).spec.role == Role::Client) find(ticket)->result.remark = remark;
}

void Exchanges::dial(SandboxPlace from, const shell::effect::Dialed& dialed) {
    const node::Runtime& runtime = w_.runtime(from.machine);
    const base::Text uid = runtime.insides()[static_cast<std::size_t>(from.inside)].uid;
    const node::PodRecord* record = runtime.find(uid);
    if (!record) return;

    const shell::Dial& dial = dialed.dial;
    Visit visit = open({.client = {from, uid}, .clientTicket = dialed.ticket, .dial = dial});
    const shell::Ticket ticket = visit.exchange;
    const network::MachineId here = visit.entry = machineOfDial(w_, from.machine, dialed);
    const bool local = dial.kind != DialKind::LookUp && isLoopback(dial.host);
    if (local && dialed.byPerson && record->ofMachine)
        state().toLocalhost = {now(), !dialed.repeats};
    if (local && overLoopback(ticket, from.machine, *record)) return;
    if (local && !record->hostNetwork) return finish(ticket, Fate::Refused, now());

    visits_.begin();
    const bool watched = noteWhoDials(dialed);
    const base::Ref<const api::Pod> object = clientPod(*record, here, watched);
    ServingPod pod(*object, here);
    pod.address = record->hostNetwork ? w_.machine(here).ip : record->ip;
    find(ticket)->from = pod.address.text();

    if (local && watched)
        remarkOnLaptop(ticket, pod,
                       "[model] " MAQUETA_TEXT(
                           "Remarks", "Only kubectl port-forward and proxy listen on localhost "
                                      "here. Otherwise use minikube ip, or an EXTERNAL-IP.") "\n");
    if (local) find(ticket)->dial.host = pod.address.text();
    // Machines know each other by name.
    if (const network::MachineId named = w_.findMachine(dial.host);
        named.valid() && record->ofMachine)
        find(ticket)->dial.host = w_.machine(named).ip.text();

    if (dialsApiServer(ticket, pod)) return;
    resolveAndSend(std::move(visit), pod, dial, watched);
}

void Exchanges::resolveAndSend(Visit&& visit, const ServingPod& pod, const shell::Dial& dial,
                               bool watched) {
    const shell::Ticket ticket = visit.exchange;
    const base::Text uid = find(ticket)->client.uid;
    if (watched && dial.port != 0) follow(visit, pod);

    sim::Time at = now();
    if (!lookUp(visit, pod, at)) return;
    const std::string address = find(ticket)->result.address;
    if (dial.kind == DialKind::LookUp) {
        if (visit.followed != 0) state().lookedUp = {uid, address, visit.followed};
        return finish(ticket, Fate::Answered, at);
    }

    if (visit.followed != 0) ++state().followedInRow;
    if (watched && isOnlyInCluster(w_, address))
        remarkOnLaptop(ticket, pod,
                       "[model] " MAQUETA_TEXT("Remarks",
                                               "A real laptop would not reach this address: it "
                                               "works only inside the cluster.") "\n");

    const network::Ip to = network::readIp(address);
    if (dial.kind == DialKind::Ping) return ping(ticket, pod, to, at);
    if (to == traffic::sharedIngressAddress || visits_.seen().known->proxies->isGatewayAddress(to))
        return enterByGateway(std::move(visit), clientOf(pod), to);
    visits_.send(std::move(visit), clientOf(pod), pod.machine, {to, dial.port}, at);
}

void Exchanges::follow(Visit& visit, const ServingPod& pod) {
    const Exchange& exchange = *find(visit.exchange);
    const ExchangeState::LookedUp& before = state().lookedUp;
    if (before.uid == exchange.client.uid && before.address == exchange.dial.host &&
        before.followed == visits_.seen().followed) {
        visit.followed = before.followed;
        visit.leg = 0;
    } else {
        visits_.followAnew(visit);
        visits_.beginLeg(visit, pod.object.get(), pod.machine, exchange.dial.host);
    }
    state().lookedUp = {};
}

Visits::NameAnswer Exchanges::askNameServer(Exchange& exchange, const ServingPod& pod) {
    const shell::Dial& dial = exchange.dial;
    shell::DialResult& result = exchange.result;
    const network::Ip chosen = network::readIp(dial.nameServer);
    const bool asksOutside = chosen == api::machinesDnsAddress || traffic::isPublic(chosen);
    Visits::NameAnswer name{.at = now()};
    if (!chosen.valid())
        name = visits_.resolve(pod, pod.machine, dial.host);
    else if (!asksOutside)
        visits_.reachDns(pod, pod.machine, name);

    const bool wantsRecords = asksForRecords(dial);
    const bool answers = name.serverReplied();
    if (wantsRecords || (answers && name.addresses.empty())) {
        traffic::Resolver resolver = traffic::resolverOf(*pod.object);
        if (resolver.asksCluster) resolver.server = dnsServiceAddress(w_.configuration());
        if (chosen.valid()) resolver.asksCluster = !asksOutside;
        result.nameServer = (chosen.valid() ? chosen : resolver.server).text();
        if (answers)
            readRecords(visits_.seen().known->rules, resolver, dial.host,
                        wantsRecords ? std::string_view(dial.bytes) : "A", result);
    }

    if (name.addresses.empty() && !result.records.empty()) {
        const std::string& last = result.records.back();
        if (const auto far = network::readIp(last.substr(last.rfind(' ') + 1)); far.valid())
            name.addresses = {far};
    }
    return name;
}

// Returns whether the exchange goes on. If so, its result has the address, and `at` is the time of
// the name server's reply.
bool Exchanges::lookUp(Visit& visit, const ServingPod& pod, sim::Time& at) {
    using NameTrouble = Visits::NameAnswer::Trouble;
    Exchange& exchange = *find(visit.exchange);
    const shell::Dial& dial = exchange.dial;
    shell::DialResult& result = exchange.result;

    Visits::NameAnswer name = askNameServer(exchange, pod);
    const bool answers = name.serverReplied();
    if (!name.addresses.empty()) {
        name.trouble = NameTrouble::None;
        std::swap(name.addresses.front(),
                  name.addresses[visits_.state().rng.below(name.addresses.size())]);
        result.address = name.addresses.front().text();
    }
    visits_.tellWhere(visit, pod, name, dial.host);
    at = name.at;
    if (asksForRecords(dial) ? !result.name.empty() : !name.addresses.empty()) return true;

    if (visit.followed != 0) ++state().followedInRow;
    visits_.tellEnd(visit,
                    name.trouble == NameTrouble::Silent ? VisitEnd::TimedOut : VisitEnd::Refused,
                    name.trouble == NameTrouble::Silent ? now() + resolverPatience : at);
    finish(visit.exchange, answers ? Fate::NoSuchName : Fate::NoNameServer,
           answers ? at : now() + resolverPatience);
    return false;
}

// kube-proxy has rules for ports alone, so a Service's address does not answer. A policy that
// isolates a pod drops a ping, as Calico's and Cilium's do.
void Exchanges::ping(shell::Ticket ticket, const ServingPod& pod, network::Ip to, sim::Time at) {
    const traffic::Port icmp{0, "ICMP"};
    const traffic::Route way = visits_.routeOf(clientOf(pod), to, icmp);
    const WorldDataplane dataplane = visits_.dataplane();
    const bool passes = way.drawn ? way.drawn->fate == traffic::Fate::Served
                                  : dataplane.policies().mayCall({pod.object.get(), pod.address},
                                                                 {nullptr, to}, icmp);
    const network::MachineId machine = w_.findMachine(
        way.drawn && way.drawn->pod ? way.drawn->pod->nodeName : dataplane.nodeAt(to));
    std::optional<sim::Time> back;
    if (passes && machine.valid()) {
        Hindrance hindrance;
        if (const auto there = visits_.carry(pod.machine, machine, at, hindrance))
            back = visits_.carry(machine, pod.machine, *there, hindrance);
    } else if (passes && !way.service && traffic::isPublic(to) && w_.plugged(pod.machine)) {
        back = at + traffic::internetRoundTrip;
    }
    if (!back && way.service) state().servicePing = {now(), way.service->name.str()};
    finish(ticket, back ? Fate::Answered : Fate::TimedOut,
           back.value_or(now() + find(ticket)->dial.patience));
}

base::Status Exchanges::connect(const ConnectToPod& act) {
    using Way = ConnectToPod::Way;
    const bool toPod = act.way == Way::PortForward || (act.way == Way::Proxy && act.to.empty());
    const PodPlace place = toPod ? findPod(w_, act.ns, act.pod) : PodPlace();
    if (toPod && !place.record) return sandboxes().refuseTarget(act.ns, act.pod, {});
    if (!toPod)
        if (base::Status known = checkAim(act.to); !known) return known;
    const auto port = static_cast<std::uint16_t>(std::clamp<std::int32_t>(act.port, 0, UINT16_MAX));
    Visit visit = open(
        {.personTicket = act.ticket,
         .dial = {.host = act.to, .port = port, .bytes = act.bytes, .patience = patienceOfPerson}});
    const shell::Ticket ticket = visit.exchange;
    const bool isFollowed = act.way != Way::Outside && followsThroughApi(act);
    if (act.way == Way::PortForward) {
        forward(std::move(visit), place, isFollowed);
        return {};
    }
    visits_.begin();
    visits_.readRules();
    if (act.way == Way::Outside) {
        fromOutside(std::move(visit), act);
    } else if (toPod) {
        fromApiServer(std::move(visit),
                      place.record->hostNetwork ? w_.machine(place.machine).ip : place.record->ip,
                      port != 0 ? port : 80, isFollowed ? act.pod : "");
    } else if (const auto service = destinationInside(visits_.entranceOf(act.to, port))) {
        fromApiServer(std::move(visit), service->address, service->port,
                      isFollowed ? nameOfAim(act.to) : "");
    } else {
        finish(ticket, Fate::NoSuchName, now());
    }
    return {};
}

void Exchanges::forward(Visit&& visit, const PodPlace& place, bool isFollowed) {
    const shell::Ticket ticket = visit.exchange;
    if (!w_.machine(place.machine).on)
        return finish(ticket, Fate::TimedOut, now() + patienceOfPerson);

    const api::ClusterView view = w_.storeRoot();
    if (const auto* pod = view.get<api::Pod>(place.record->ns, place.record->name);
        pod && isFollowed) {
        visits_.begin();
        visits_.readRules();
        visits_.tellForwarded(visit, *pod, place.machine, find(ticket)->dial.port);
    }
    if (forwardToController(visit, place.machine, *place.record)) return;
    if (overLoopback(ticket, place.machine, *place.record)) return visits_.tellAnswer(visit, now());

    visits_.tellEnd(visit, VisitEnd::Refused, now());
    finish(ticket, Fate::Refused, now());
}

// The request is followed unless `asks` is empty.
void Exchanges::fromApiServer(Visit&& visit, network::Ip to, std::int32_t port,
                              const std::string& asks) {
    const network::ProcessId server = readyApiServer(w_);
    if (!server.valid() || !to.valid()) return finish(visit.exchange, Fate::Refused, now());
    const network::MachineId from = visit.entry = w_.process(server).machine;
    const Machine& machine = w_.machine(from);
    find(visit.exchange)->result.address = to.text();
    if (!asks.empty()) visits_.tellThroughApi(visit, RequestEvent::ApiProxy, from, asks);
    visits_.send(std::move(visit), {nullptr, machine.spec.name, machine.ip, true}, from, {to, port},
                 now());
}

void Exchanges::fromOutside(Visit&& visit, const ConnectToPod& act) {
    Exchange& exchange = *find(visit.exchange);
    const std::optional<shell::http::Request> request = shell::http::readRequest(act.bytes);
    // The pictures and styles of a page go to its pod, and do not push it off the canvas.
    const std::string_view purpose =
        request ? shell::http::header(request->headers, "Sec-Fetch-Dest") : "";
    std::size_t& turn = state().turns[act.to];
    if (purpose.empty() || purpose == "document") {
        ++turn;
        visits_.followAnew(visit);
    }
    exchange.turn = turn;
    if (const VisitAim aim = *readAim(act.to); aim.kind == VisitAim::Kind::Ingress && request)
        return enterByHost(std::move(visit), aim.first);
    const Entrance entrance = visits_.entranceOf(act.to, exchange.dial.port);
    visits_.enter(std::move(visit), entrance);
}

} // namespace maqueta::cluster
