// Makes the ports of `kubectl port-forward` and `kubectl proxy`, which listen on the real computer,
// reachable from the simulated one. Replies are recorded as actions, so a replay needs no port.
#pragma once

#include "acts/container_acts.h"
#include "app/server/transport/loopback_call.h"
#include "shell/process/external_command.h"

#include <set>

namespace maqueta::app {

class PortRelay {
public:
    // `mark` tells the server that a request was typed in the simulation (outside_gate.h).
    PortRelay(bool isProxy, std::string mark, std::function<void()> wake)
        : isProxy_(isProxy), mark_(std::move(mark)), wake_(std::move(wake)) {}

    // Scans kubectl's output for the ports it listens on. The relay connects to no other port.
    void hear(const std::string& printed);
    void feed(const shell::ExternalCommand& command);
    // Returns a new port or a reply.
    std::optional<cluster::CommandOutput> take();

private:
    bool isProxy_;
    std::string mark_;
    std::function<void()> wake_;
    std::set<std::uint16_t> ports_;
    std::set<std::uint16_t> unreportedPorts_;
    std::uint32_t lastRequest_ = 0;
    std::map<std::uint32_t, LoopbackCall> calls_;
};

} // namespace maqueta::app
