#include "diagram/layout/fleet/census.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using cluster::MachinePicture;

constexpr NodeResource nodeResources[] = {NodeResource::Cpu, NodeResource::Memory,
                                          NodeResource::Pods};

// Returns what is requested, and what there is.
std::pair<double, double> amountsOf(const MachinePicture& node, NodeResource resource) {
    if (resource == NodeResource::Cpu)
        return {double(node.requestedCpuMilli), double(node.allocatableCpuMilli)};
    if (resource == NodeResource::Memory)
        return {double(node.requestedMemory), double(node.allocatableMemory)};
    return {node.pods, node.allocatablePods};
}

bool isOwnTaint(std::string_view taint) {
    constexpr std::string_view ofStates[] = {
        "node.kubernetes.io/not-ready:", "node.kubernetes.io/unreachable:",
        "node.kubernetes.io/unschedulable:"};
    return std::none_of(std::begin(ofStates), std::end(ofStates),
                        [&](std::string_view key) { return taint.starts_with(key); });
}

// It is the side with fewer control planes, and else the smaller one.
const std::vector<std::uint32_t>& weakerSideOf(const cluster::FaultPicture& cut,
                                               const cluster::Picture& picture) {
    const auto strength = [&](const std::vector<std::uint32_t>& side) {
        const auto controls = [&](std::uint32_t m) {
            return picture.machines[m].spec.role == cluster::Role::ControlPlane;
        };
        return std::pair(std::count_if(side.begin(), side.end(), controls), side.size());
    };
    return strength(cut.machines) <= strength(cut.others) ? cut.machines : cut.others;
}

// Returns a state for each machine, with what its faults and its pods say of it.
std::vector<TileState> statesOfMachines(const cluster::Picture& picture) {
    std::vector<TileState> states(picture.machines.size());
    for (const cluster::FaultPicture& fault : picture.faults) {
        if (fault.isCut()) {
            for (const std::uint32_t m : weakerSideOf(fault, picture)) states[m].cutOff = true;
        } else if (fault.kind || fault.process.valid()) {
            for (const auto* side : {&fault.machines, &fault.others})
                for (const std::uint32_t m : *side) states[m].faulty = true;
        }
    }
    for (const cluster::PodPicture& pod : picture.pods) {
        if (pod.machine < 0) continue;
        const auto m = static_cast<std::size_t>(pod.machine);
        ++states[m].pods;
        if (pod.look == cluster::PodLook::Ready) continue;
        // A node that is down explains its pods by itself.
        if (picture.machines[m].on && picture.machines[m].ready && !states[m].troubled)
            states[m].troubled = !picture.troubleOf(pod).empty();
    }
    return states;
}

void countTile(const MachinePicture& node, const TileState& tile, FleetCount& count) {
    ++count.nodes;
    count.pods += tile.pods;
    count.full += tile.full;
    count.silent += tile.silent;
    count.off += tile.off;
    count.cutOff += tile.cutOff;
    count.faulty += tile.faulty;
    count.troubled += tile.troubled;
    count.cordoned += tile.cordoned;
    count.powered += node.on;
    if (!node.ready) return;
    for (const NodeResource resource : nodeResources) {
        const auto [requested, allocatable] = amountsOf(node, resource);
        count.requested[std::size_t(resource)] += requested;
        count.allocatable[std::size_t(resource)] += allocatable;
    }
}

} // namespace

double requestedOf(const MachinePicture& node, NodeResource resource) {
    const auto [requested, allocatable] = amountsOf(node, resource);
    return allocatable > 0 ? requested / allocatable : 0;
}

bool isSilent(const MachinePicture& node) {
    return node.registered && !node.ready;
}

bool isFull(const MachinePicture& node) {
    constexpr double full = 0.95;
    return node.ready && std::any_of(std::begin(nodeResources), std::end(nodeResources),
                                     [&](NodeResource r) { return requestedOf(node, r) >= full; });
}

double FleetCount::load(NodeResource resource) const {
    const auto i = std::size_t(resource);
    return allocatable[i] > 0 ? requested[i] / allocatable[i] : 0;
}

NodeResource FleetCount::scarcest() const {
    // The pods of DaemonSets alone must not make places the subject of an empty pool.
    constexpr double fewPods = 0.1;
    const NodeResource larger = load(NodeResource::Memory) > load(NodeResource::Cpu)
                                    ? NodeResource::Memory
                                    : NodeResource::Cpu;
    return load(NodeResource::Pods) > std::max(fewPods, load(larger)) ? NodeResource::Pods : larger;
}

FleetCensus censusOf(const cluster::Picture& picture, const Fleet& fleet,
                     std::span<const WorkerCard> tiles) {
    const std::vector<TileState> states = statesOfMachines(picture);
    FleetCensus census;
    census.zones.resize(fleet.zones.size());
    census.pools.resize(fleet.pools.size());
    census.cells.resize(fleet.zones.size() * fleet.pools.size());
    for (std::size_t i = 0; i < tiles.size(); ++i) {
        const MachinePicture& node = picture.machines[tiles[i].machine];
        TileState& tile = census.tiles.emplace_back(states[tiles[i].machine]);
        tile.full = isFull(node);
        tile.silent = isSilent(node);
        tile.joining = !node.registered;
        tile.off = node.exists && !node.on;
        tile.cutOff = tile.cutOff || (node.exists && !node.plugged);
        tile.cordoned = node.unschedulable;
        tile.tainted = std::any_of(node.taints.begin(), node.taints.end(), isOwnTaint);
        const std::size_t zone = fleet.zoneOf[i], pool = fleet.poolOf[i];
        countTile(node, tile, census.zones[zone]);
        countTile(node, tile, census.pools[pool]);
        countTile(node, tile, census.cells[pool * fleet.zones.size() + zone]);
    }
    std::vector<NodeResource> scarcest;
    for (const FleetCount& pool : census.pools) scarcest.push_back(pool.scarcest());
    for (std::size_t i = 0; i < tiles.size(); ++i)
        census.tiles[i].load =
            requestedOf(picture.machines[tiles[i].machine], scarcest[fleet.poolOf[i]]);
    return census;
}

} // namespace maqueta::diagram
