// Writes that a client repeats every few seconds to keep a Lease. They follow the client's clock,
// which runs on while the cluster's stands or goes through its past, so the handler answers some of
// them without storing them.
//
// During playback in the present, a renewal is an action without a beat or an undo step. While
// paused it is answered as a dry run. In the past, in a lesson and in "Run until…", so is creating,
// taking or giving up the Lease. Renewals cannot all be dropped: a node's Lease would expire and
// make it NotReady.
#pragma once

#include "acts/intervention.h"

#include <cstdint>
#include <map>
#include <string>

namespace maqueta::app {

enum class LeaseWrite : std::uint8_t {
    None,    // any other request, or a person's change of a Lease
    Claim,   // a leader election creates the Lease, takes it or gives it up
    Renewal, // its holder says that it is still there
};
// Looks at the request alone, so that the actions of a document are classified the same way.
LeaseWrite leaseWriteOf(const cluster::ClientRequest& request);
bool renewsLease(const cluster::Intervention& act);

// Who holds a Lease by a write that was answered and not stored. The stored Lease may look free to
// a second client meanwhile, and two leaders would be the result. Times are the clients', in
// seconds since 1970.
class UnstoredLeases {
public:
    void hold(const cluster::ClientRequest& write, std::int64_t now);
    void forget(const cluster::ClientRequest& write);
    bool heldByAnother(const cluster::ClientRequest& write, std::int64_t now) const;

private:
    struct Holder {
        std::string identity;
        std::int64_t until = 0;
    };
    std::map<std::string, Holder> holders_; // by "namespace/name"
};

} // namespace maqueta::app
