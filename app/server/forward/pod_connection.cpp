#include "app/server/forward/pod_connection.h"

#include "cluster/world.h"
#include "visits/exchanges/exchange.h"

namespace maqueta::app {

// A program may never answer, and playback must not wait for it for ever.
PodConnection::PodConnection(ServedCluster& cluster, OutsideGate& gate, cluster::ConnectToPod act)
    : ticket_("client-" + std::to_string(cluster.history().journal().nextNumber()))
    , givesUpAt_(cluster.world().now() + sim::minutes(3)) {
    act.ticket = ticket_;
    refused_ = !gate.connect(cluster, std::move(act));
}

std::optional<shell::DialResult> PodConnection::result(const cluster::World& world) const {
    if (refused_) return shell::DialResult{shell::DialResult::Fate::Refused};
    if (const shell::DialResult* known = cluster::resultOf(world, ticket_)) return *known;
    if (world.now() < givesUpAt_) return std::nullopt;
    return shell::DialResult{shell::DialResult::Fate::TimedOut};
}

std::string dialErrorOf(shell::DialResult::Fate fate, const std::string& address, int port) {
    using Fate = shell::DialResult::Fate;
    const std::string where = address + ":" + std::to_string(port);
    if (fate == Fate::Reset) return "read tcp " + where + ": read: connection reset by peer";
    return "dial tcp " + where +
           (fate == Fate::TimedOut ? ": i/o timeout" : ": connect: connection refused");
}

} // namespace maqueta::app
