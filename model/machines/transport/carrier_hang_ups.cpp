// How the ends of a connection learn that it is over: resets, ways that do not work any more, and
// everybody who hangs up with a process that ends.
#include "cluster/outboxes.h"
#include "cluster/parts.h"

namespace maqueta::cluster {

void Carrier::serverSideLost(network::ProcessId client, network::ProcessId server) {
    const World::Process& s = w_.process(server);
    if (!s.running) return;
    if (s.kind == ProcessKind::ApiServer) {
        ApiServerOutbox out(step_, server);
        w_.apiServers_.write(s.index).write().onClientLost(client, out);
    } else if (s.kind == ProcessKind::Etcd) {
        MemberOutbox out(step_, server);
        w_.members_.write(s.index).write().onConnectionLost(client, out);
    }
}

void Carrier::clientSideLost(network::ProcessId client, api::ConnectionEnd how) {
    const World::Process& c = w_.process(client);
    Connection& over = w_.connections_.write(c.connection.value);
    over.open = false;
    over.server = {};
    if (!c.running) return;
    if (c.kind == ProcessKind::ApiServer) {
        ApiServerOutbox out(step_, client);
        w_.apiServers_.write(c.index).write().onStoreLost(out);
    } else {
        supervisor().clientPart(client, [&](auto& part, auto& out) { part.lost(how, out); });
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
    const World::Process& client = w_.process(c.client.process());
    if (!client.running || client.paused || !c.server.valid() || c.isClosed()) return false;
    const World::Process& server = w_.process(c.server.process());
    if (!server.running || server.paused) return false;
    if (c.isAccepted() && c.serverEpoch != server.epoch) return false;
    const auto both = [&](network::MachineId a, network::MachineId b) {
        return w_.fabric_.stillArrives(a, b) == network::Loss::None &&
               w_.fabric_.stillArrives(b, a) == network::Loss::None;
    };
    const network::ProcessId balancer = balancerOf(c);
    if (!balancer.valid()) return both(client.machine, server.machine);
    const World::Process& middle = w_.process(balancer);
    return middle.running && !middle.paused && c.balancerEpoch == middle.epoch &&
           both(client.machine, middle.machine) && both(middle.machine, server.machine);
}

void Carrier::watchBrokenConnections() {
    for (std::uint32_t i = 0; i < w_.connections_.size(); ++i) {
        const Connection& c = w_.connections_[i];
        const bool connected = c.life.number != 0 && (c.open || c.isAccepted());
        if (!connected || pathWorks(c)) continue;
        checkLater(c.life, c.client, silence(c.client));
    }
}

sim::Duration Carrier::pingTimeout(const network::End& client) const {
    const MachineOptions& options = w_.configuration_.machines;
    return w_.process(client.process()).kind == ProcessKind::ApiServer ? options.storePingTimeout
                                                                       : options.pingTimeout;
}

sim::Duration Carrier::silence(const network::End& client) {
    const sim::Duration least = pingTimeout(client);
    const sim::Duration most = least + w_.configuration_.machines.idleUntilPing;
    return sim::nanoseconds(w_.rng_.between(least.ns, most.ns));
}

void Carrier::checkLater(ConnectionLife life, const network::End& client, sim::Duration after) {
    w_.queue_.push({.at = now() + after,
                    .target = client.process().value,
                    .kind = static_cast<std::uint16_t>(World::EventKind::ConnectionCheck),
                    .payload = static_cast<std::uint64_t>(life.id.value) << 16 | life.number});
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

void Carrier::hangUp(const Connection& c) {
    const network::ProcessId balancer = balancerOf(c);
    transmit({.from = c.client,
              .to = balancer.valid() ? network::End(balancer) : c.server,
              .origin = c.client,
              .connection = c.life,
              .body = ConnectionReset{}});
}

void Carrier::disconnect(network::ProcessId client) {
    const Connection c = w_.connectionOf(w_.process(client));
    if (!c.open) return;
    hangUp(c);
    transmit({.from = client,
              .to = client,
              .origin = client,
              .connection = c.life,
              .body = ConnectionReset{}});
}

// The load balancer's process ended, and its machine closes what it had open on both sides.
void Carrier::resetBothSides(network::ProcessId balancer) {
    for (std::uint32_t i = 0; i < w_.connections_.size(); ++i) {
        const Connection c = w_.connections_[i];
        if (!c.open || !c.server.valid() || !isBalanced(w_, c)) continue;
        for (const network::End& side : {c.client, c.server})
            transmit({.from = balancer,
                      .to = side,
                      .origin = c.client,
                      .connection = c.life,
                      .body = ConnectionReset{}});
    }
}

void Carrier::resetClientsOf(network::ProcessId server) {
    for (std::uint32_t i = 0; i < w_.connections_.size(); ++i) {
        const Connection c = w_.connections_[i];
        if (!c.open || c.server != network::End(server)) continue;
        const network::ProcessId balancer = balancerOf(c);
        transmit({.from = server,
                  .to = balancer.valid() ? network::End(balancer) : c.client,
                  .origin = c.client,
                  .connection = c.life,
                  .body = ConnectionReset{}});
    }
}

} // namespace maqueta::cluster
