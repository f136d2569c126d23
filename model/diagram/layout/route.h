// The road of a message: out of its process, down the cable, along the network and up the other
// cable. Two processes of one machine have a short inner road. Nothing leaves the roads.
#pragma once

#include "diagram/layout/layout.h"
#include "trace/trace.h"

namespace maqueta::diagram {

struct Route {
    Road road;
    double leaves = 0;  // the length at which it has left the sender's cable
    double arrives = 0; // the length at which it takes the receiver's cable
};

class Router {
public:
    Router(const cluster::Picture& picture, const Layout& layout)
        : picture_(picture), layout_(layout) {}

    // Empty when one of the two is not in the picture.
    Route route(network::ProcessId from, network::ProcessId to) const;
    // The way between two machines, from the edge of the one to the edge of the other; empty when
    // there is none in the picture.
    Road between(std::uint32_t from, std::uint32_t to) const;
    // How far a message gets that is lost; 1 = it is not. `route` must begin at `from`.
    double reach(const Route& route, network::ProcessId from, network::Loss loss) const;
    // Null when the process is not in the picture.
    const cluster::ProcessPicture* process(network::ProcessId id) const;
    // Where glyphs of a process are: the chip of a control-plane process; an empty box otherwise.
    Box chipOf(const cluster::ProcessPicture& process) const;

private:
    Road door(const ControlPlaneCard& card, const cluster::ProcessPicture& process) const;
    // From the process to the edge of its machine, towards the network.
    Road wayOut(const cluster::ProcessPicture& process) const;

    const cluster::Picture& picture_;
    const Layout& layout_;
};

// Returns the slot of the pod, or the one that stands for all of its workload. It may be null.
const PodSlot* slotFor(const cluster::Picture& picture, const WorkerCard& card, std::uint32_t pod);
// Leads from above a card's pods to this one, or to its row, clear of names and of other pods.
Road roadToPod(const WorkerCard& card, const PodSlot& slot);

} // namespace maqueta::diagram
