// How messages get from part to part: connections, the load balancer's hop, loss, and resets.
#include "base/check.h"
#include "base/overloaded.h"
#include "machines/parts.h"

#include <concepts>

namespace maqueta::cluster {
namespace {

// A proposal that a member passes on would be carried out twice: etcd relies on its transport for
// that, as everybody does.
bool bearsRepeating(const Body& body) {
    const auto* peer = std::get_if<store::PeerMessage>(&body);
    return peer && peer->type != store::MessageType::MsgProp;
}

std::uint32_t shortId(std::uint64_t clusterId) {
    return static_cast<std::uint32_t>(clusterId);
}

// The API server that a client talks to without a balancer, or an API server's member, when it has
// one on its own machine.
network::ProcessId straightTarget(const Machines& w, const Process& client) {
    const ProcessKind wanted =
        client.kind == ProcessKind::ApiServer ? ProcessKind::Etcd : ProcessKind::ApiServer;
    return w.findProcess(client.machine, wanted);
}

// Whether the message goes from a client to a server, at a port on which that does not listen.
bool isAtOtherPort(const Machines& w, const Envelope& envelope) {
    if (envelope.from.isPod() || !w.isRefusedBy(envelope.from.process(), envelope.to.process()))
        return false;

    const ProcessKind from = w.process(envelope.from.process()).kind;
    switch (w.process(envelope.to.process()).kind) {
    case ProcessKind::Etcd: return from == ProcessKind::ApiServer;
    case ProcessKind::ApiServer: return envelope.origin != envelope.to;
    case ProcessKind::LoadBalancer: return from != ProcessKind::ApiServer;
    default: return false;
    }
}

// Messages that nobody sends to this receiver. Every receiver handles a message or names it here,
// so that a new one does not compile until it is decided who takes it.
template <class... Messages>
struct NeverSentHere {
    template <class M>
    requires(std::same_as<M, Messages> || ...) void operator()(M&) const {
        MAQUETA_CHECK(false && "a message for somebody else");
    }
};

} // namespace

void Carrier::transmit(Envelope&& envelope, sim::Duration after) {
    if (!own_.stalls.empty() && waitsBehind(envelope)) return;
    if (std::holds_alternative<ConnectionReset>(envelope.body) && envelope.connection.number != 0 &&
        envelope.to == envelope.origin)
        own_.connections.write(envelope.connection.id.value).closed = envelope.connection.number;
    const bool peers = std::holds_alternative<store::PeerMessage>(envelope.body);
    const Appearance look =
        appearance(envelope.body,
                   peers ? &w_.member(w_.process(envelope.from.process())).raft().log() : nullptr);
    envelope.bytes = static_cast<std::uint32_t>(wireSize(envelope.body));
    envelope.routine = look.routine;
    const network::MachineId from = w_.machineOf(envelope.from), to = w_.machineOf(envelope.to);
    const auto carriage = peers ? network::Carriage::Datagram : network::Carriage::Stream;
    const network::Delivery way =
        w_.resuming()
            ? network::Delivery{now(), own_.fabric.stillArrives(from, to)}
            : own_.fabric.send(from, to, envelope.bytes, carriage, now() + after, step_.rng());
    envelope.seq = step_.queue().takeSeq();
    step_.fingerprint().add(envelope.seq);
    step_.fingerprint().add(static_cast<std::uint64_t>(way.at.ns));
    step_.fingerprint().add(static_cast<std::uint64_t>(envelope.from.number()) << 32 |
                            envelope.to.number());
    step_.fingerprint().add(static_cast<std::uint64_t>(envelope.bytes) << 8 |
                            static_cast<std::uint64_t>(way.loss));
    if (observer().wantsTransits())
        observer().onTransit({.seq = envelope.seq,
                              .cause = cause(),
                              .sent = now() + after,
                              .arrives = way.at,
                              .loss = way.loss,
                              .kind = look.kind,
                              .routine = look.routine,
                              .preVote = look.preVote,
                              .from = envelope.from,
                              .to = envelope.to,
                              .origin = envelope.origin,
                              .bytes = envelope.bytes,
                              .label = look.label});
    if (observer().wantsMessages()) observer().onSent(envelope);
    if (way.loss != network::Loss::None) return stall(envelope);
    if (way.again < sim::Time::never() && bearsRepeating(envelope.body))
        arrive(Envelope(envelope), way.again);
    arrive(std::move(envelope), way.at);
}

void Carrier::arrive(Envelope&& envelope, sim::Time at) {
    const std::uint32_t target = envelope.to.process().value;
    const std::uint32_t slot = own_.envelopes.put(std::move(envelope));
    schedule(EventKind::Deliver, at, slot, target);
}

// The member that an API server turns to where etcd is external. etcd's client dials all of
// --etcd-servers at once and uses those that answer; here each server begins at another one, keeps
// to it while the connection lasts, and then takes the next.
network::ProcessId Carrier::memberToDial(network::ProcessId self) const {
    const Process& client = w_.process(self);
    const Machines::Electorate electorate = w_.electorate();
    std::vector<network::ProcessId> voters, reached;
    for (const store::MemberId id : electorate.conf.voters) {
        const network::ProcessId member = w_.memberProcess(id);
        if (!member.valid() || !w_.hostOf(member).exists) continue;
        voters.push_back(member);
        const Process& p = w_.process(member);
        if (p.running && !p.paused && w_.linked(client.machine, p.machine))
            reached.push_back(member);
    }
    const std::vector<network::ProcessId>& choice = reached.empty() ? voters : reached;
    if (choice.empty()) return {};
    return choice[(client.index + w_.connectionOf(client).life.number) % choice.size()];
}

void Carrier::sendAsClient(network::ProcessId self, Body body, sim::Duration after) {
    const Process& client = w_.process(self);
    const bool apart = client.kind == ProcessKind::ApiServer && w_.etcdRole() == Role::Etcd;
    if (!w_.connectionOf(client).open) {
        Connection& c = own_.connections.write(client.connection.value);
        c.open = true;
        ++c.life.number;
        c.server = apart ? network::End(memberToDial(self)) : network::End();
    }
    const Connection& c = w_.connectionOf(client);
    network::ProcessId target = apart ? c.server.process() : network::ProcessId{};
    if (usesBalancer(client.kind)) target = w_.balancerProcess();
    if (!target.valid() && !apart) target = straightTarget(w_, client);
    if (!target.valid() && !apart) target = w_.anyApiServer();
    if (!target.valid()) return; // nobody to ask: the call's deadline tells
    transmit(
        {.from = self, .to = target, .origin = self, .connection = c.life, .body = std::move(body)},
        after);
}

void Carrier::sendAsServer(network::ProcessId self, network::ProcessId client, Body body,
                           sim::Duration after) {
    const Connection& c = w_.connectionOf(w_.process(client));
    // The connection is gone; so is the answer.
    if (c.server != network::End(self) || c.accepted == 0) return;
    const network::ProcessId balancer = balancerOf(c);
    transmit({.from = self,
              .to = balancer.valid() ? balancer : client,
              .origin = client,
              .connection = {c.life.id, c.accepted},
              .body = std::move(body)},
             after);
}

void Carrier::sendToPeer(network::ProcessId self, std::uint64_t raftId,
                         store::PeerMessage message) {
    const network::ProcessId peer = w_.memberProcess(raftId);
    if (!peer.valid()) return;
    transmit({.from = self,
              .to = peer,
              .origin = self,
              .cluster = shortId(w_.member(w_.process(self)).clusterId()),
              .body = std::move(message)});
}

bool Carrier::sendToKubelet(network::ProcessId self, std::string_view node,
                            api::MetricsScrape question) {
    const network::MachineId machine = w_.findMachine(node);
    const network::ProcessId kubelet =
        machine.valid() ? w_.findProcess(machine, ProcessKind::Kubelet) : network::ProcessId{};
    if (!kubelet.valid()) return false;
    transmit({.from = self, .to = kubelet, .origin = self, .body = question});
    return true;
}

// Whether this is the first that the machine hears of a connection of the sender's own.
bool Carrier::dialled(const Envelope& e) const {
    if (e.from != e.origin || !e.connection.id.valid()) return false;
    const Connection& c = w_.connection(e.connection.id);
    const bool stood = w_.process(e.to.process()).kind == ProcessKind::LoadBalancer
                           ? c.server.valid()
                           : c.accepted == e.connection.number;
    return !stood;
}

void Carrier::deliver(Envelope&& envelope) {
    step_.setCause(envelope.seq);
    const Process& to = w_.process(envelope.to.process());
    if (!getsThrough(envelope)) return stall(envelope);
    if (!to.running || isAtOtherPort(w_, envelope)) {
        const bool answerable = !std::holds_alternative<ConnectionReset>(envelope.body) &&
                                !std::holds_alternative<store::PeerMessage>(envelope.body);
        if (answerable)
            transmit({.from = envelope.to,
                      .to = envelope.from,
                      .origin = envelope.origin,
                      .connection = envelope.connection,
                      .body = ConnectionReset{.refused = dialled(envelope)}});
        return;
    }
    if (observer().wantsMessages()) observer().onArrived(envelope);
    switch (to.kind) {
    case ProcessKind::LoadBalancer: return deliverToBalancer(envelope);
    case ProcessKind::ApiServer: return deliverToServer(envelope);
    case ProcessKind::Etcd: return deliverToMember(envelope);
    case ProcessKind::Scheduler:
    case ProcessKind::ControllerManager:
    case ProcessKind::Kubelet:
    case ProcessKind::Client: return deliverToClient(envelope);
    }
}

// A server hears from a client: on a connection that it knows, on a new one, or on one that it does
// not know any more.
bool Carrier::accept(const Envelope& envelope) {
    const Connection& c = w_.connection(envelope.connection.id);
    const network::ProcessId self = envelope.to.process();
    if (envelope.connection != c.life) return false;
    if (!c.isAccepted()) {
        serverSideLost(envelope.origin.process(), self);
        Connection& fresh = own_.connections.write(envelope.connection.id.value);
        fresh.accepted = envelope.connection.number;
        fresh.serverEpoch = w_.process(self).epoch;
        fresh.server = envelope.to;
        return true;
    }
    const bool known =
        c.server == envelope.to && c.serverEpoch == w_.process(self).epoch && !c.isClosed();
    if (known) return true;
    sendReset(envelope.to, envelope.from, envelope.connection);
    return false;
}

void Carrier::deliverToServer(Envelope& envelope) {
    const network::ProcessId self = envelope.to.process();
    api::ApiServer& server = supervisor().apiServer(self);
    ApiServerOutbox out(step_, self);
    if (std::holds_alternative<HealthProbe>(envelope.body))
        return transmit({.from = self,
                         .to = envelope.from,
                         .origin = envelope.origin,
                         .body = HealthAnswer{server.ready()}});
    if (w_.process(envelope.from.process()).kind == ProcessKind::Kubelet &&
        envelope.origin == network::End(self)) {
        if (auto* sample = std::get_if<api::MetricsSample>(&envelope.body))
            server.onMetrics(*sample, out);
        else
            server.onScrapeRefused(w_.machine(w_.machineOf(envelope.from)).spec.name, out);
        return;
    }
    const bool ofItsOwn = envelope.origin == network::End(self); // its connection to the store
    if (ofItsOwn && envelope.connection != w_.connectionOf(w_.process(self)).life) return;
    if (std::holds_alternative<ConnectionReset>(envelope.body))
        return ofItsOwn ? onConnectionReset(envelope)
                        : serverSideLost(envelope.origin.process(), self);
    if (!ofItsOwn && !accept(envelope)) return;
    const auto fromClient = [&](auto& m) { server.onClient(envelope.origin.process(), m, out); };
    const auto fromStore = [&](auto& m) { server.onStore(m, out); };
    std::visit(base::Overloaded{
                   [&](api::CallMessage& m) { fromClient(m); },
                   [&](api::WatchStart& m) { fromClient(m); },
                   [&](api::WatchStop& m) { fromClient(m); },
                   [&](store::AnswerMessage& m) { fromStore(m); },
                   [&](store::WatchMessage& m) { fromStore(m); },
                   NeverSentHere<std::monostate, store::CallMessage, store::WatchCreateMessage,
                                 store::WatchCancelMessage, store::PeerMessage, api::ReplyMessage,
                                 api::WatchMessage, api::MetricsScrape, api::MetricsSample,
                                 HealthProbe, HealthAnswer, ConnectionReset>{}},
               envelope.body);
}

void Carrier::deliverToMember(Envelope& envelope) {
    const network::ProcessId self = envelope.to.process();
    MemberOutbox out(step_, self);
    store::Member& member = supervisor().member(self);
    if (auto* peer = std::get_if<store::PeerMessage>(&envelope.body)) {
        if (envelope.cluster != shortId(member.clusterId()))
            return ComponentLog(step_, self).onClusterMismatch(envelope.from.process());
        member.onPeer(std::move(*peer), out);
        return supervisor().afterMember(self);
    }
    if (std::holds_alternative<ConnectionReset>(envelope.body))
        return serverSideLost(envelope.origin.process(), self);
    if (!accept(envelope)) return;
    const auto fromClient = [&](auto& m) { member.onClient(envelope.origin.process(), m, out); };
    std::visit(
        base::Overloaded{
            [&](store::CallMessage& m) { fromClient(m); },
            [&](store::WatchCreateMessage& m) { fromClient(m); },
            [&](store::WatchCancelMessage& m) { fromClient(m); },
            NeverSentHere<std::monostate, store::AnswerMessage, store::WatchMessage,
                          store::PeerMessage, api::CallMessage, api::ReplyMessage, api::WatchStart,
                          api::WatchStop, api::WatchMessage, api::MetricsScrape, api::MetricsSample,
                          HealthProbe, HealthAnswer, ConnectionReset>{}},
        envelope.body);
    supervisor().afterMember(self);
}

void Carrier::deliverToClient(Envelope& envelope) {
    const network::ProcessId self = envelope.to.process();
    if (auto* scrape = std::get_if<api::MetricsScrape>(&envelope.body)) {
        sandboxes().shareLoads();
        const Process& p = w_.process(self);
        const sim::Time now = w_.localTime(p.machine);
        const node::Runtime& runtime = w_.runtime(p.machine);
        return transmit(
            {.from = self,
             .to = envelope.from,
             .origin = envelope.origin,
             .body = api::MetricsSample{scrape->round, w_.kubelet(p).usage(runtime, now),
                                        runtime.podUsages(now)}});
    }
    const Connection& c = w_.connectionOf(w_.process(self));
    if (!c.open || envelope.connection != c.life) return;
    if (std::holds_alternative<ConnectionReset>(envelope.body)) return onConnectionReset(envelope);
    const auto hear = [&](auto& m) {
        supervisor().clientPart(self,
                                [&](auto& part, auto&... rest) { part.onMessage(m, rest...); });
    };
    std::visit(base::Overloaded{
                   [&](api::ReplyMessage& m) { hear(m); }, [&](api::WatchMessage& m) { hear(m); },
                   NeverSentHere<std::monostate, store::CallMessage, store::AnswerMessage,
                                 store::WatchCreateMessage, store::WatchCancelMessage,
                                 store::WatchMessage, store::PeerMessage, api::CallMessage,
                                 api::WatchStart, api::WatchStop, api::MetricsScrape,
                                 api::MetricsSample, HealthProbe, HealthAnswer, ConnectionReset>{}},
               envelope.body);
    supervisor().afterPart(self);
}

// --- the load balancer ---------------------------------------------------------------------------

void Carrier::deliverToBalancer(Envelope& envelope) {
    const network::ProcessId self = envelope.to.process();
    const bool fromServer = w_.process(envelope.from.process()).kind == ProcessKind::ApiServer;
    LoadBalancer& balancer = supervisor().balancer(self);
    if (fromServer && envelope.origin == network::End(self)) { // about its own probe
        const auto* answer = std::get_if<HealthAnswer>(&envelope.body);
        const bool good = answer && answer->ready;
        const network::ProcessId server = envelope.from.process();
        const auto verdict = balancer.onAnswer(server, good, w_.configuration().loadBalancer);
        if (verdict != LoadBalancer::Change::Same)
            backendChanged(self, server, good,
                           text(answer ? BackendFailure::NotReady : BackendFailure::Refuses));
        return;
    }
    const Connection& c = w_.connection(envelope.connection.id);
    // A connection of an earlier life of this process: nobody here knows it.
    const bool unknown = c.closed == envelope.connection.number ||
                         (c.server.valid() && c.balancerEpoch != w_.process(self).epoch);
    if (fromServer) {
        if (envelope.connection != c.life) return;
        if (unknown) return sendReset(self, envelope.from, envelope.connection);
        envelope.from = self;
        envelope.to = envelope.origin;
        return transmit(std::move(envelope));
    }
    if (std::holds_alternative<ConnectionReset>(envelope.body)) { // the client hung up
        if (c.server.valid() && w_.process(c.server.process()).kind == ProcessKind::ApiServer) {
            envelope.from = self;
            envelope.to = c.server;
            transmit(std::move(envelope));
        }
        return;
    }
    if (envelope.connection != c.life) return;
    if (unknown) return sendReset(self, envelope.origin, envelope.connection);
    network::ProcessId server = c.server.process();
    if (!server.valid()) {
        server = balancer.choose();
        if (!server.valid()) return sendReset(self, envelope.origin, envelope.connection);
        Connection& chosen = own_.connections.write(envelope.connection.id.value);
        chosen.server = server;
        chosen.balancerEpoch = w_.process(self).epoch;
    }
    forwardToServer(self, std::move(envelope), server);
}

void Carrier::forwardToServer(network::ProcessId balancer, Envelope envelope,
                              network::ProcessId server) {
    envelope.from = balancer;
    envelope.to = server;
    if (w_.connection(envelope.connection.id).accepted != envelope.connection.number) {
        // The server has not answered this connection yet: keep the message until it did.
        const std::uint32_t slot = own_.envelopes.put(envelope);
        scheduleFor(balancer, EventKind::ConnectTimeout,
                    now() + w_.configuration().loadBalancer.connectTimeout, slot);
    }
    transmit(std::move(envelope));
}

void Carrier::connectTimeout(network::ProcessId balancer, std::uint32_t slot) {
    Envelope waiting = own_.envelopes.take(slot);
    const Connection& c = w_.connection(waiting.connection.id);
    if (!c.open || c.life != waiting.connection) return;
    network::ProcessId server = c.server.process();
    const network::ProcessId asked = waiting.to.process();
    const bool accepted = c.isAccepted();
    if (accepted && server == asked) return;
    // This message was sent after another one to a server that never answered. It goes to the
    // server that the other one was given to.
    if (!accepted && server == asked) server = supervisor().balancer(balancer).choose(asked);
    if (!server.valid()) return sendReset(balancer, waiting.origin, waiting.connection);
    own_.connections.write(waiting.connection.id.value).server = server;
    forwardToServer(balancer, std::move(waiting), server);
}

void Carrier::probeRound(network::ProcessId balancer) {
    LoadBalancer& part = supervisor().balancer(balancer);
    const auto takenOut = part.beginRound(w_.configuration().loadBalancer);
    for (const network::ProcessId server : takenOut)
        backendChanged(balancer, server, false, text(BackendFailure::Silent));
    for (const LoadBalancer::Backend& b : w_.balancer(w_.process(balancer)).backends())
        transmit({.from = balancer, .to = b.server, .origin = balancer, .body = HealthProbe{}});
    scheduleFor(balancer, EventKind::ProbeRound,
                now() + w_.configuration().loadBalancer.checkInterval);
}

void Carrier::backendChanged(network::ProcessId balancer, network::ProcessId server, bool up,
                             std::string_view why) {
    const std::string name = w_.hostOf(server).spec.name;
    const bool again = w_.balancer(w_.process(balancer)).wasUp(server);
    Beat b = reporter().partBeat(balancer, up ? BeatKind::BackendUp : BeatKind::BackendDown,
                                 "load-balancer", {},
                                 up ? "sends requests to " + name + (again ? " again" : "")
                                    : "takes " + name + " out: its API server " + std::string(why));
    b.fields = {{field::machine, name},
                {field::again, up && again},
                {field::reason, std::string(up ? std::string_view() : why)}};
    // Connections that stand stay: HAProxy closes them only with on-marked-down shutdown-sessions.
    beat(std::move(b));
}

} // namespace maqueta::cluster
