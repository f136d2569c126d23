// A census holds the state of each tile of a Fleet, and the totals of its zones and pools. It is
// separate from the Fleet's positions, because it changes with every pod.
//
// A tile fills with the resource that is scarcest among the Ready nodes of its pool. A nearly empty
// tile shows its number of pods, because pods that request nothing fill nothing. A node shows one
// extended resource, GPUs first, and all extended requests count against it.
#pragma once

#include "diagram/fleet/fleet.h"

#include <array>
#include <optional>

namespace maqueta::diagram {

struct WhatIfMarks;

enum class NodeResource : std::uint8_t { Cpu, Memory, Pods, Gpus, Devices };
inline constexpr std::size_t nodeResourceCount = 5;

// Returns the part of the resource that the node's pods request.
double requestedOf(const cluster::MachinePicture& node, NodeResource resource);
// Returns whether the node is registered but not Ready.
bool isSilent(const cluster::MachinePicture& node);
// A node is full from 95 % of any resource.
bool isFull(const cluster::MachinePicture& node);

struct TileState {
    double load = 0;      // The requested share of its pool's scarcest resource.
    double loadToday = 0; // Meaningful only with `tookOver`.
    // The pods shown, as in the status bar. A what-if counts all that have not ended.
    std::size_t pods = 0;
    int rank = 0;          // Best rank of the weak spots hit here; 0 = none.
    bool tookOver = false; // In a what-if, the node has more load than today.
    bool full = false;
    bool silent = false;
    bool joining = false;
    bool off = false;
    bool cutOff = false;   // Its cable is out, or it is cut off from the API.
    bool faulty = false;   // Any other fault.
    bool troubled = false; // Something is wrong with one of its pods.
    bool cordoned = false;
    bool tainted = false; // Ignores taints that only repeat one of the states above.
    friend bool operator==(const TileState&, const TileState&) = default;
};

// The request of an unschedulable pod that no available node of a cell (one pool in one zone) can
// satisfy. It is shown in the pools where the workload runs today, whose tiles count as full.
struct Shortage {
    NodeResource resource = NodeResource::Cpu;
    std::int64_t amount = 0; // Millicores, bytes or devices.
};

struct FleetCount {
    std::size_t nodes = 0, pods = 0;
    std::size_t full = 0, silent = 0, off = 0, cutOff = 0, faulty = 0, troubled = 0, cordoned = 0;
    std::size_t powered = 0; // A Node without a machine counts as neither powered nor off.
    // Only the nodes that are Ready count here. Both are indexed by NodeResource.
    std::array<double, nodeResourceCount> requested = {}, allocatable = {};
    std::optional<Shortage> shortage = {}; // Set only in FleetCensus::cells.
    std::vector<int> ranks = {};           // The ranks on its tiles, sorted.

    double load(NodeResource resource) const;
    NodeResource scarcest() const;
    bool dark() const { return off > 0 && powered == 0; }
};

struct FleetCensus {
    std::vector<TileState> tiles; // One per Layout::workers.
    std::vector<FleetCount> zones, pools, cells;
    std::vector<NodeResource> scarcest;             // Per pool: the resource that fills its tiles.
    std::vector<FleetCount> zonesToday, cellsToday; // Empty outside a what-if.

    const FleetCount& cell(std::size_t zone, std::size_t pool) const {
        return cells[pool * zones.size() + zone];
    }
    // Null outside a what-if.
    const FleetCount* zoneToday(std::size_t zone) const {
        return zonesToday.empty() ? nullptr : &zonesToday[zone];
    }
    const FleetCount* cellToday(std::size_t zone, std::size_t pool) const {
        return cellsToday.empty() ? nullptr : &cellsToday[pool * zones.size() + zone];
    }
};

FleetCensus censusOf(const cluster::Picture& picture, const Fleet& fleet,
                     std::span<const WorkerCard> tiles, const WhatIfMarks* whatIf = nullptr);

// Returns for each machine the best rank of the weak spots that are hit there, or 0.
std::vector<int> ranksOfMachines(const cluster::Picture& picture, const WhatIfMarks& whatIf);

} // namespace maqueta::diagram
