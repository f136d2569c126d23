#include "diagram/fleet/census.h"

#include "diagram/fleet/what_if_marks.h"
#include "diagram/machine/card_content.h"
#include "picture/pod_table.h"

#include <algorithm>
#include <set>

namespace maqueta::diagram {
namespace {

using cluster::MachinePicture;

constexpr NodeResource nodeResources[] = {NodeResource::Cpu, NodeResource::Memory,
                                          NodeResource::Pods, NodeResource::Gpus,
                                          NodeResource::Devices};

// Returns what is requested, and what there is.
std::pair<double, double> amountsOf(const MachinePicture& node, NodeResource resource) {
    if (resource == NodeResource::Cpu)
        return {double(node.requestedCpuMilli), double(node.allocatableCpuMilli)};
    if (resource == NodeResource::Memory)
        return {double(node.requestedMemory), double(node.allocatableMemory)};
    if (resource == NodeResource::Pods) return {node.pods, node.allocatablePods};
    if (node.device.empty() || node.device.ends_with("gpu") != (resource == NodeResource::Gpus))
        return {};
    return {double(node.requestedDevices), double(node.allocatableDevices)};
}

// Returns a state for each machine, with what its faults and its pods say of it.
std::vector<TileState> statesOfMachines(const cluster::Picture& picture) {
    std::vector<TileState> states(picture.machines.size());
    for (const cluster::FaultPicture& fault : picture.faults) {
        if (fault.kind || fault.process.valid()) {
            for (const auto* side : {&fault.machines, &fault.others})
                for (const std::uint32_t m : *side) states[m].faulty = true;
        }
    }
    const auto table = cluster::podTableOf(picture);
    for (std::size_t m = 0; m < states.size(); ++m) states[m].pods = table->on(m).size();
    for (const std::uint32_t pod : table->unwell()) {
        const cluster::PodRow& row = table->rows()[pod];
        if (row.machine < 0 || row.look == cluster::PodLook::Ready) continue;
        const auto m = static_cast<std::size_t>(row.machine);
        // A node that is down explains its pods by itself.
        if (picture.machines[m].on && picture.machines[m].ready && !states[m].troubled)
            states[m].troubled = !picture.troubleOf(picture.pods[pod]).empty();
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
    if (const auto at = std::ranges::lower_bound(count.ranks, tile.rank);
        tile.rank > 0 && (at == count.ranks.end() || *at != tile.rank))
        count.ranks.insert(at, tile.rank);
    if (!node.ready) return;
    for (const NodeResource resource : nodeResources) {
        const auto [requested, allocatable] = amountsOf(node, resource);
        count.requested[std::size_t(resource)] += requested;
        count.allocatable[std::size_t(resource)] += allocatable;
    }
}

std::int64_t askedBy(const cluster::PodPicture& pod, NodeResource resource) {
    if (resource == NodeResource::Cpu) return pod.cpuMilli;
    if (resource == NodeResource::Memory) return pod.memory;
    return resource == NodeResource::Pods ? 1 : pod.devices;
}

// Returns one pod of each of the first few kinds that the scheduler has found no node for.
std::vector<const cluster::PodPicture*> refusedPodsOf(const cluster::Picture& picture) {
    constexpr std::size_t mostGroups = 16;
    const auto table = cluster::podTableOf(picture);
    std::vector<const cluster::PodPicture*> pods;
    std::set<std::size_t> seenGroups;
    for (const std::uint32_t i : table->unwell()) {
        const cluster::PodRow& row = table->rows()[i];
        if (row.look != cluster::PodLook::Waiting || seenGroups.contains(row.groupHash) ||
            picture.pods[i].reason != "Unschedulable")
            continue;
        seenGroups.insert(row.groupHash);
        pods.push_back(&picture.pods[i]);
        if (pods.size() == mostGroups) break;
    }
    return pods;
}

// Returns for each machine of `now` whether it has a pod of the workload in `then`.
std::vector<bool> hostsOfWorkload(const cluster::Picture& then, const cluster::Picture& now,
                                  std::string_view kind, std::string_view ns,
                                  std::string_view name) {
    const auto table = cluster::podTableOf(then);
    std::vector<bool> hosts(now.machines.size());
    for (const std::uint32_t pod : cluster::podsOfWorkload(then, kind, ns, name)) {
        std::int32_t machine = table->rows()[pod].machine;
        if (machine >= 0 && &then != &now)
            machine = now.machineIndex(then.machineAt(machine)->spec.name);
        if (machine >= 0) hosts[std::size_t(machine)] = true;
    }
    return hosts;
}

using FreeAmounts = std::array<double, nodeResourceCount>;

// Returns, for each cell and resource, the most that one ready, schedulable node has left. Negative
// where no such node has the resource.
std::vector<FreeAmounts> mostLeftInCells(const cluster::Picture& picture, const Fleet& fleet,
                                         std::span<const WorkerCard> tiles, std::size_t cells) {
    std::vector<FreeAmounts> mostLeft(cells, {-1, -1, -1, -1, -1});
    for (std::size_t i = 0; i < tiles.size(); ++i) {
        const MachinePicture& node = picture.machines[tiles[i].machine];
        if (!node.ready || node.unschedulable) continue;
        for (const NodeResource resource : nodeResources) {
            const auto [requested, allocatable] = amountsOf(node, resource);
            double& most = mostLeft[fleet.poolOf[i] * fleet.zones.size() + fleet.zoneOf[i]]
                                   [std::size_t(resource)];
            if (allocatable > 0) most = std::max({most, 0.0, allocatable - requested});
        }
    }
    return mostLeft;
}

// Keeps the first resource that is short, with the smallest request that does not fit.
void noteShortage(const cluster::PodPicture& pod, const FreeAmounts& mostLeft,
                  std::optional<Shortage>& known) {
    for (const NodeResource resource : nodeResources) {
        const std::int64_t asked = askedBy(pod, resource);
        const double left = mostLeft[std::size_t(resource)];
        const bool isShort = left >= 0 && left < double(asked);
        const bool replaces = !known || (known->resource == resource && asked < known->amount);
        if (isShort && replaces) known = {resource, asked};
    }
}

// A pod that waits belongs to the pools in which its workload runs today.
void findShortages(const cluster::Picture& picture, const cluster::Picture& today,
                   const Fleet& fleet, std::span<const WorkerCard> tiles, FleetCensus& census) {
    const auto refused = refusedPodsOf(picture);
    if (refused.empty()) return;

    const std::vector<FreeAmounts> mostLeft =
        mostLeftInCells(picture, fleet, tiles, census.cells.size());
    for (const cluster::PodPicture* pod : refused) {
        const auto hosts =
            hostsOfWorkload(today, picture, pod->workloadKind, pod->ns, pod->workload);
        std::vector<bool> pools(fleet.pools.size());
        for (std::size_t i = 0; i < tiles.size(); ++i)
            if (hosts[tiles[i].machine]) pools[fleet.poolOf[i]] = true;

        for (std::size_t cell = 0; cell < census.cells.size(); ++cell)
            if (pools[cell / fleet.zones.size()])
                noteShortage(*pod, mostLeft[cell], census.cells[cell].shortage);
    }
}

void compareWithToday(const cluster::Picture& picture, const cluster::Picture& today,
                      const Fleet& fleet, std::span<const WorkerCard> tiles, FleetCensus& census) {
    census.zonesToday.resize(census.zones.size());
    census.cellsToday.resize(census.cells.size());
    for (std::size_t i = 0; i < tiles.size(); ++i) {
        const std::size_t zone = fleet.zoneOf[i], pool = fleet.poolOf[i];
        TileState& tile = census.tiles[i];
        if (const MachinePicture* node =
                today.machine(picture.machines[tiles[i].machine].spec.name)) {
            const TileState then{.pods = std::size_t(node->pods), .silent = isSilent(*node)};
            countTile(*node, then, census.zonesToday[zone]);
            countTile(*node, then, census.cellsToday[pool * fleet.zones.size() + zone]);
            tile.loadToday = requestedOf(*node, census.scarcest[pool]);
        }
        tile.tookOver = !tile.silent && tile.load > tile.loadToday;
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
    NodeResource larger = NodeResource::Cpu;
    for (const NodeResource other :
         {NodeResource::Memory, NodeResource::Gpus, NodeResource::Devices})
        if (load(other) > load(larger)) larger = other;
    return load(NodeResource::Pods) > std::max(fewPods, load(larger)) ? NodeResource::Pods : larger;
}

FleetCensus censusOf(const cluster::Picture& picture, const Fleet& fleet,
                     std::span<const WorkerCard> tiles, const WhatIfMarks* whatIf) {
    const std::vector<TileState> states = statesOfMachines(picture);
    const cluster::Picture* today = whatIf ? whatIf->today.get() : nullptr;
    const std::vector<int> ranks = whatIf ? ranksOfMachines(picture, *whatIf) : std::vector<int>();
    FleetCensus census;
    census.zones.resize(fleet.zones.size());
    census.pools.resize(fleet.pools.size());
    census.cells.resize(fleet.zones.size() * fleet.pools.size());
    findShortages(picture, today ? *today : picture, fleet, tiles, census);
    for (std::size_t i = 0; i < tiles.size(); ++i) {
        const MachinePicture& node = picture.machines[tiles[i].machine];
        const std::size_t zone = fleet.zoneOf[i], pool = fleet.poolOf[i];
        TileState& tile = census.tiles.emplace_back(states[tiles[i].machine]);
        if (whatIf) {
            tile.pods = std::size_t(node.pods);
            tile.rank = ranks[tiles[i].machine];
        }
        tile.full =
            isFull(node) || (census.cell(zone, pool).shortage && node.ready && !node.unschedulable);
        tile.silent = isSilent(node);
        tile.joining = !node.registered;
        tile.off = node.exists && !node.on;
        tile.cutOff = node.health.cutOff || (node.exists && !node.plugged);
        tile.cordoned = node.unschedulable;
        tile.tainted = !std::ranges::all_of(node.taints, followsFromStatus);
        countTile(node, tile, census.zones[zone]);
        countTile(node, tile, census.pools[pool]);
        countTile(node, tile, census.cells[pool * fleet.zones.size() + zone]);
    }
    for (const FleetCount& pool : census.pools) census.scarcest.push_back(pool.scarcest());
    for (std::size_t i = 0; i < tiles.size(); ++i) {
        TileState& tile = census.tiles[i];
        tile.load =
            requestedOf(picture.machines[tiles[i].machine], census.scarcest[fleet.poolOf[i]]);
        // The head of the zone says that it has no power.
        if (tile.silent && census.zones[fleet.zoneOf[i]].dark()) tile.off = false;
    }
    if (today) compareWithToday(picture, *today, fleet, tiles, census);
    return census;
}

std::vector<int> ranksOfMachines(const cluster::Picture& picture, const WhatIfMarks& whatIf) {
    std::vector<int> ranks(picture.machines.size());
    if (!whatIf.today) return ranks;
    const auto isHit = [&](const MachinePicture& node) {
        const MachinePicture* today = whatIf.today->machine(node.spec.name);
        return today && today->on && today->ready &&
               (!node.on || !node.ready || (node.unschedulable && !today->unschedulable));
    };
    constexpr std::size_t mostRanks = 30; // More badges would hide the first ones.
    for (const RankedWorkload& spot :
         std::span(whatIf.ranks).first(std::min(mostRanks, whatIf.ranks.size()))) {
        const auto hosts = hostsOfWorkload(*whatIf.today, picture, spot.kind, spot.ns, spot.name);
        for (std::size_t m = 0; m < ranks.size(); ++m)
            if (hosts[m] && (ranks[m] == 0 || spot.rank < ranks[m]) && isHit(picture.machines[m]))
                ranks[m] = spot.rank;
    }
    return ranks;
}

} // namespace maqueta::diagram
