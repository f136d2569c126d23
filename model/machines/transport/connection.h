// Connections. The world keeps them in one table, and each message names its connection. A process
// has one of its own: to an API server or, for an API server, to its etcd member. An end may also
// be a pod.
#pragma once

#include "base/id.h"
#include "network/address.h"

#include <cstdint>

namespace maqueta::cluster {

using ConnectionId = base::Id<struct ConnectionTag>;

// One life of a connection: it is dialled anew after it broke, and what belongs to an earlier life
// is dropped.
struct ConnectionLife {
    ConnectionId id; // none: the message belongs to no connection
    std::uint16_t number = 0;

    friend bool operator==(const ConnectionLife&, const ConnectionLife&) = default;
};

struct Connection {
    network::End client;
    network::End server; // none until the load balancer chose
    ConnectionLife life; // the current one; number 0 = it was never dialled
    // Lives, by their number.
    std::uint16_t accepted = 0; // that the server knows
    std::uint16_t closed = 0;   // that the other end closed, whether the client heard of it or not
    // Which lives of the processes carry it.
    std::uint16_t serverEpoch = 0;
    std::uint16_t balancerEpoch = 0;
    bool open = false;

    bool isAccepted() const { return accepted == life.number; }
    bool isClosed() const { return closed == life.number; }
};

} // namespace maqueta::cluster
