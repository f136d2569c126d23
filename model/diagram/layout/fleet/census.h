// The census says what each tile shows and what zones and pools count. It changes with every pod,
// while the places of the fleet stay.
#pragma once

#include "diagram/layout/fleet/fleet.h"

#include <array>

namespace maqueta::diagram {

enum class NodeResource : std::uint8_t { Cpu, Memory, Pods };

// Returns the part of the resource that the node's pods request.
double requestedOf(const cluster::MachinePicture& node, NodeResource resource);
bool isSilent(const cluster::MachinePicture& node);
// A node is full when hardly anything is left of one resource, whichever that is.
bool isFull(const cluster::MachinePicture& node);

struct TileState {
    double load = 0;      // So much is requested of the resource that runs out first in its pool.
    std::size_t pods = 0; // It counts those that the picture shows, as the status bar does.
    bool full = false;
    bool silent = false;
    bool joining = false;
    bool off = false;
    bool cutOff = false;   // Its cable is out, or it is on the weaker side of a cut.
    bool faulty = false;   // It has any other fault.
    bool troubled = false; // Something is wrong with one of its pods.
    bool cordoned = false;
    bool tainted = false; // The taints that follow from the other states do not count.
};

struct FleetCount {
    std::size_t nodes = 0, pods = 0;
    std::size_t full = 0, silent = 0, off = 0, cutOff = 0, faulty = 0, troubled = 0, cordoned = 0;
    std::size_t powered = 0; // A Node without a machine is neither this nor off.
    // Only the nodes that are Ready count here. Both are indexed by NodeResource.
    std::array<double, 3> requested = {}, allocatable = {};

    double load(NodeResource resource) const;
    NodeResource scarcest() const;
    bool dark() const { return off > 0 && powered == 0; }
};

struct FleetCensus {
    std::vector<TileState> tiles; // It has an entry for each of Layout::workers.
    std::vector<FleetCount> zones, pools, cells;

    const FleetCount& cell(std::size_t zone, std::size_t pool) const {
        return cells[pool * zones.size() + zone];
    }
};

FleetCensus censusOf(const cluster::Picture& picture, const Fleet& fleet,
                     std::span<const WorkerCard> tiles);

} // namespace maqueta::diagram
