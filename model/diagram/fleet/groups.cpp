#include "diagram/fleet/groups.h"

#include "api/names.h"
#include "api/selectors/node_place.h"
#include "diagram/fleet/census.h"
#include "diagram/fleet/group_members.h"
#include "picture/indices.h"

#include <algorithm>
#include <map>

namespace maqueta::diagram {
namespace {

using cluster::MachinePicture;

api::NodePlace placeOfMachine(const MachinePicture& node) {
    api::NodePlace place;
    for (const auto& [key, value] : node.labels) place.read(key, value);
    return place;
}

std::string_view usualPoolOf(const MachinePicture& node, const api::NodePlace& place) {
    return place.pool.name.empty() && !node.nodeGroup.empty() ? node.nodeGroup
                                                              : place.poolOrType().name;
}

std::string_view usualZoneOf(const MachinePicture& node, const api::NodePlace& place) {
    return place.zone.name.empty() ? node.spec.zone : place.zone.name;
}

// Thousands of nodes have a few sizes, so each is written once.
class NodeSizes {
public:
    std::string_view of(const MachinePicture& node) {
        const auto size = node.exists ? std::pair(node.spec.cpuMilli, node.spec.memoryBytes)
                                      : std::pair(node.allocatableCpuMilli, node.allocatableMemory);
        std::string& text = texts_[size];
        if (text.empty()) text = api::nodeSizeText(size.first, size.second);
        return text;
    }

private:
    std::map<std::pair<std::int64_t, std::int64_t>, std::string> texts_;
};

} // namespace

FleetAxis FleetAxis::atMost(std::size_t count) const {
    if (groups.size() <= count) return *this;
    std::vector<std::size_t> kept = cluster::indicesBy(
        groups.size(), [&](std::size_t i) { return std::pair(groups[i].urgent, groups[i].nodes); },
        std::greater());
    kept.resize(count - 1);
    std::sort(kept.begin(), kept.end());
    FleetAxis fewer;
    FleetGroup rest{.nodes = groupOf.size(), .merged = groups.size() - kept.size()};
    std::vector<std::uint32_t> places(groups.size(), static_cast<std::uint32_t>(kept.size()));
    for (const std::size_t group : kept) {
        places[group] = static_cast<std::uint32_t>(fewer.groups.size());
        fewer.groups.push_back(groups[group]);
        rest.nodes -= groups[group].nodes;
    }
    fewer.groups.push_back(rest);
    for (const std::uint32_t group : groupOf) fewer.groupOf.push_back(places[group]);
    return fewer;
}

cluster::LabelsPicture::Label columnLabelOf(const MachinePicture& node, const FleetLabels& labels) {
    if (!labels.columns.empty())
        return {labels.columns, std::string(node.labels.valueOf(labels.columns))};
    const api::NodePlace place = placeOfMachine(node);
    return {std::string(place.zone.key.empty() ? api::names::labelZone : place.zone.key),
            std::string(usualZoneOf(node, place))};
}

FleetGroups groupsOf(const cluster::Picture& picture, std::span<const std::uint32_t> workers,
                     const FleetLabels& labels, const cluster::Picture* today) {
    NodeSizes sizes;
    std::vector<GroupMember> zones, pools;
    std::map<std::string_view, std::string_view> poolOfSize;
    for (const std::uint32_t worker : workers) {
        const MachinePicture& now = picture.machines[worker];
        const MachinePicture* before = today ? today->machine(now.spec.name) : nullptr;
        const MachinePicture& node = before ? *before : now;
        const api::NodePlace place = placeOfMachine(node);
        const std::string_view size = sizes.of(node);
        std::string_view pool =
            labels.rows.empty() ? usualPoolOf(node, place) : node.labels.valueOf(labels.rows);
        if (pool.empty() && labels.rows.empty()) pool = size;
        // A machine that joins has no labels yet. It must not open a row for those few seconds.
        if (node.registered)
            poolOfSize.emplace(size, pool);
        else if (const auto like = poolOfSize.find(size);
                 like != poolOfSize.end() && node.nodeGroup.empty())
            pool = like->second;
        pools.push_back({pool, size, isFull(now), today && !before});
        zones.push_back({labels.columns.empty() ? usualZoneOf(node, place)
                                                : node.labels.valueOf(labels.columns),
                         size, isSilent(now)});
    }
    return {labels, {workers.begin(), workers.end()}, axisOf(zones, false), axisOf(pools, true)};
}

} // namespace maqueta::diagram
