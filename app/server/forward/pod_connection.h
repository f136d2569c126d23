// A client's connection to a pod is one act, whose result comes when the cluster has run on.
#pragma once

#include "app/server/forward/outside_gate.h"

namespace maqueta::app {

class PodConnection {
public:
    // Gives the action its ticket. A refused action has its result at once.
    PodConnection(ServedCluster& cluster, OutsideGate& gate, cluster::ConnectToPod act);

    // Returns nothing while it is under way.
    std::optional<shell::DialResult> result(const cluster::World& world) const;

private:
    std::string ticket_;
    sim::Time givesUpAt_;
    bool refused_;
};

// Returns Go's words for a connection that got no answer.
std::string dialErrorOf(shell::DialResult::Fate fate, const std::string& address, int port);

} // namespace maqueta::app
