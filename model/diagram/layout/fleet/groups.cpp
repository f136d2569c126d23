#include "diagram/layout/fleet/groups.h"

#include "api/names.h"
#include "diagram/layout/fleet/census.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>

namespace maqueta::diagram {
namespace {

using cluster::MachinePicture;

constexpr std::string_view poolLabels[] = {"cloud.google.com/gke-nodepool",
                                           "eks.amazonaws.com/nodegroup",
                                           "alpha.eksctl.io/nodegroup-name",
                                           "kubernetes.azure.com/agentpool",
                                           "agentpool",
                                           "karpenter.sh/nodepool",
                                           "karpenter.sh/provisioner-name",
                                           "kops.k8s.io/instancegroup"};
constexpr std::string_view typeLabels[] = {"node.kubernetes.io/instance-type",
                                           "beta.kubernetes.io/instance-type"};

std::string_view firstLabelOf(const MachinePicture& node, std::span<const std::string_view> keys) {
    for (const std::string_view key : keys)
        if (const std::string_view value = node.labels.valueOf(key); !value.empty()) return value;
    return {};
}

std::string_view usualPoolOf(const MachinePicture& node) {
    if (const std::string_view pool = firstLabelOf(node, poolLabels); !pool.empty()) return pool;
    return node.nodeGroup.empty() ? firstLabelOf(node, typeLabels) : node.nodeGroup;
}

std::string_view usualZoneOf(const MachinePicture& node) {
    const std::string_view zone = node.labels.valueOf(api::names::labelZone);
    return zone.empty() ? node.spec.zone : zone;
}

std::string inTenths(std::int64_t amount, std::int64_t unit) {
    const std::int64_t tenths = std::llround(10 * static_cast<double>(amount) / double(unit));
    return std::to_string(tenths / 10) + (tenths % 10 ? "." + std::to_string(tenths % 10) : "");
}

// Thousands of nodes have a few sizes, so each is written once.
class NodeSizes {
public:
    std::string_view of(const MachinePicture& node) {
        const auto size = node.exists ? std::pair(node.spec.cpuMilli, node.spec.memoryBytes)
                                      : std::pair(node.allocatableCpuMilli, node.allocatableMemory);
        std::string& text = texts_[size];
        if (text.empty())
            text = inTenths(size.first, 1000) + " CPU · " + inTenths(size.second, 1 << 30) + " GiB";
        return text;
    }

private:
    std::map<std::pair<std::int64_t, std::int64_t>, std::string> texts_;
};

struct GroupMember {
    std::string_view group;
    std::string_view size;
    bool urgent = false;
};

// "zone-2" comes before "zone-10", "8 CPU" before "16 CPU", and those without a name come last.
bool beforeByName(std::string_view a, std::string_view b) {
    const auto key = [](std::string_view name) {
        const std::size_t digits = name.find_last_not_of("0123456789") + 1;
        const std::size_t leading = std::min(name.find_first_not_of("0123456789"), name.size());
        return std::tuple(name.empty(), leading, name.substr(0, digits), name.size(), name);
    };
    return key(a) < key(b);
}

FleetAxis axisOf(const std::vector<GroupMember>& members, bool largestFirst) {
    std::map<std::string_view, FleetGroup> byName;
    for (const GroupMember& member : members) {
        FleetGroup& group = byName[member.group];
        if (group.nodes++ == 0)
            group = {std::string(member.group), std::string(member.size), 1, true};
        if (group.size != member.size) group.size.clear();
        group.urgent = group.urgent && member.urgent;
    }
    FleetAxis axis;
    for (auto& [name, group] : byName) axis.groups.push_back(std::move(group));
    std::sort(axis.groups.begin(), axis.groups.end(), [&](const auto& a, const auto& b) {
        return largestFirst && a.nodes != b.nodes ? a.nodes > b.nodes
                                                  : beforeByName(a.name, b.name);
    });
    std::map<std::string_view, std::uint32_t> places;
    for (std::uint32_t i = 0; i < axis.groups.size(); ++i) places[axis.groups[i].name] = i;
    for (const GroupMember& member : members) axis.groupOf.push_back(places[member.group]);
    return axis;
}

} // namespace

FleetAxis FleetAxis::atMost(std::size_t count) const {
    if (groups.size() <= count) return *this;
    std::vector<std::uint32_t> kept(groups.size());
    std::iota(kept.begin(), kept.end(), 0);
    std::stable_sort(kept.begin(), kept.end(), [&](std::uint32_t a, std::uint32_t b) {
        return std::pair(groups[a].urgent, groups[a].nodes) >
               std::pair(groups[b].urgent, groups[b].nodes);
    });
    kept.resize(count - 1);
    std::sort(kept.begin(), kept.end());
    FleetAxis fewer;
    FleetGroup rest{.nodes = groupOf.size(), .merged = groups.size() - kept.size()};
    std::vector<std::uint32_t> places(groups.size(), static_cast<std::uint32_t>(kept.size()));
    for (const std::uint32_t group : kept) {
        places[group] = static_cast<std::uint32_t>(fewer.groups.size());
        fewer.groups.push_back(groups[group]);
        rest.nodes -= groups[group].nodes;
    }
    fewer.groups.push_back(rest);
    for (const std::uint32_t group : groupOf) fewer.groupOf.push_back(places[group]);
    return fewer;
}

FleetGroups groupsOf(const cluster::Picture& picture, std::span<const std::uint32_t> workers,
                     const FleetLabels& labels) {
    NodeSizes sizes;
    std::vector<GroupMember> zones, pools;
    std::map<std::string_view, std::string_view> poolOfSize;
    for (const std::uint32_t worker : workers) {
        const MachinePicture& node = picture.machines[worker];
        const std::string_view size = sizes.of(node);
        std::string_view pool =
            labels.rows.empty() ? usualPoolOf(node) : node.labels.valueOf(labels.rows);
        if (pool.empty() && labels.rows.empty()) pool = size;
        // A machine that joins has no labels yet. It must not open a row for those few seconds.
        if (node.registered)
            poolOfSize.emplace(size, pool);
        else if (const auto like = poolOfSize.find(size);
                 like != poolOfSize.end() && node.nodeGroup.empty())
            pool = like->second;
        pools.push_back({pool, size, isFull(node)});
        zones.push_back(
            {labels.columns.empty() ? usualZoneOf(node) : node.labels.valueOf(labels.columns), size,
             isSilent(node)});
    }
    return {labels, {workers.begin(), workers.end()}, axisOf(zones, false), axisOf(pools, true)};
}

} // namespace maqueta::diagram
