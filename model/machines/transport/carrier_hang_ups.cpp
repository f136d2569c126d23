// How the ends of a connection learn that it is over: resets, ways that do not work any more, and
// everybody who hangs up with a process that ends.
#include "machines/parts.h"

namespace maqueta::cluster {

void Carrier::serverSideLost(network::ProcessId client, network::ProcessId server) {
    const Process& s = w_.process(server);
    if (!s.running) return;
    if (s.kind == ProcessKind::ApiServer) {
        ApiServerOutbox out(step_, server);
        supervisor().apiServer(server).onClientLost(client, out);
    } else if (s.kind == ProcessKind::Etcd) {
        MemberOutbox out(step_, server);
        supervisor().member(server).onConnectionLost(client, out);
    }
}

void Carrier::clientSideLost(network::ProcessId client, api::ConnectionEnd how) {
    const Process& c = w_.process(client);
    forgetServer(client);
    if (!c.running) return;
    if (c.kind == ProcessKind::ApiServer) {
        ApiServerOutbox out(step_, client);
        supervisor().apiServer(client).onStoreLost(out);
    } else {
        supervisor().clientPart(
            client, [&](auto& part, auto&... rest) { part.onConnectionLost(how, rest...); });
        supervisor().afterPart(client);
    }
}

void Carrier::onConnectionReset(const Envelope& envelope) {
    const Connection& c = w_.connection(envelope.connection.id);
    if (!c.open || c.life != envelope.connection) return;
    const bool refused = std::get<ConnectionReset>(envelope.body).refused;
    clientSideLost(envelope.to.process(),
                   refused ? api::ConnectionEnd::Refused : api::ConnectionEnd::Reset);
}

network::ProcessId Carrier::balancerOf(const Connection& c) const {
    return isBalanced(w_, c) ? w_.balancerProcess() : network::ProcessId{};
}

bool Carrier::pathWorks(const Connection& c) const {
    const Process& client = w_.process(c.client.process());
    if (!client.running || client.paused || !c.server.valid() || c.isClosed()) return false;
    const Process& server = w_.process(c.server.process());
    if (!server.running || server.paused) return false;
    if (c.isAccepted() && c.serverEpoch != server.epoch) return false;
    const network::ProcessId balancer = balancerOf(c);
    if (!balancer.valid()) return w_.linked(client.machine, server.machine);
    const Process& middle = w_.process(balancer);
    return middle.running && !middle.paused && c.balancerEpoch == middle.epoch &&
           w_.linked(client.machine, middle.machine) && w_.linked(middle.machine, server.machine);
}

void Carrier::watchBrokenConnections() {
    for (std::uint32_t i = 0; i < own_.connections.size(); ++i) {
        const Connection& c = own_.connections[i];
        const bool connected = c.life.number != 0 && (c.open || c.isAccepted());
        if (!connected || pathWorks(c)) continue;
        checkLater(c.life, c.client, silence(c.client));
    }
}

sim::Duration Carrier::pingTimeout(const network::End& client) const {
    const MachineOptions& options = w_.configuration().machines;
    return w_.process(client.process()).kind == ProcessKind::ApiServer ? options.storePingTimeout
                                                                       : options.pingTimeout;
}

sim::Duration Carrier::silence(const network::End& client) {
    const sim::Duration least = pingTimeout(client);
    const sim::Duration most = least + w_.configuration().machines.idleUntilPing;
    return sim::nanoseconds(step_.rng().between(least.ns, most.ns));
}

void Carrier::checkLater(ConnectionLife life, const network::End& client, sim::Duration after) {
    schedule(EventKind::ConnectionCheck, now() + after,
             static_cast<std::uint64_t>(life.id.value) << 16 | life.number, client.process().value);
}

void Carrier::connectionCheck(std::uint64_t payload) {
    const ConnectionLife life{{static_cast<std::uint32_t>(payload >> 16)},
                              static_cast<std::uint16_t>(payload)};
    if (!life.id.valid()) return;
    const Connection c = w_.connection(life.id);
    if (c.life != life || (pathWorks(c) && !stalledLong(life))) return;
    const network::ProcessId client = c.client.process(), server = c.server.process();
    if (server.valid() && c.isAccepted() && w_.process(server).epoch == c.serverEpoch)
        serverSideLost(client, server);
    if (w_.connection(life.id).open) clientSideLost(client, api::ConnectionEnd::Silence);
}

void Carrier::sendReset(network::End from, network::End to, ConnectionLife life) {
    transmit({.from = from,
              .to = to,
              .origin = w_.connection(life.id).client,
              .connection = life,
              .body = ConnectionReset{}});
}

void Carrier::hangUp(const Connection& c) {
    const network::ProcessId balancer = balancerOf(c);
    const network::End peer = balancer.valid() ? network::End(balancer) : c.server;
    // Without a balancer, a connection that no server has accepted has no other end.
    if (peer.valid()) sendReset(c.client, peer, c.life);
}

void Carrier::disconnect(network::ProcessId client) {
    const Connection c = w_.connectionOf(w_.process(client));
    if (!c.open) return;
    hangUp(c);
    sendReset(client, client, c.life);
}

// The load balancer's process ended, and its machine closes what it had open on both sides.
void Carrier::resetBothSides(network::ProcessId balancer) {
    for (std::uint32_t i = 0; i < own_.connections.size(); ++i) {
        const Connection c = own_.connections[i];
        if (!c.open || !c.server.valid() || !isBalanced(w_, c)) continue;
        for (const network::End& side : {c.client, c.server}) sendReset(balancer, side, c.life);
    }
}

void Carrier::resetClientsOf(network::ProcessId server) {
    for (std::uint32_t i = 0; i < own_.connections.size(); ++i) {
        const Connection c = own_.connections[i];
        if (!c.open || c.server != network::End(server)) continue;
        const network::ProcessId balancer = balancerOf(c);
        sendReset(server, balancer.valid() ? network::End(balancer) : c.client, c.life);
    }
}

ConnectionId Carrier::addConnection(network::ProcessId id) {
    const ConnectionId connection{static_cast<std::uint32_t>(own_.connections.size())};
    own_.connections.push_back({.client = id, .server = {}, .life = {connection}});
    return connection;
}

void Carrier::close(network::ProcessId client) {
    own_.connections.write(w_.process(client).connection.value).open = false;
}

void Carrier::forgetServer(network::ProcessId client) {
    close(client);
    own_.connections.write(w_.process(client).connection.value).server = {};
}

} // namespace maqueta::cluster
