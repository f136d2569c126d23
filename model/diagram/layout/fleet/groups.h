// Workers are sorted into zones and pools by the labels of their Nodes.
#pragma once

#include "cluster/picture/picture.h"
#include "diagram/layout/fleet/fleet_labels.h"

#include <span>

namespace maqueta::diagram {

struct FleetGroup {
    std::string name = {}; // It is empty for the nodes that lack the label.
    std::string size = {}; // All its nodes have this size, "16 CPU · 64 GiB", or it is empty.
    std::size_t nodes = 0;
    bool urgent = false;    // A silent zone and a full pool are the last to give way.
    std::size_t added = 0;  // A what-if has added so many of its nodes.
    std::size_t merged = 0; // It stands for so many groups that found no room.
};

// These are the columns, or the rows.
struct FleetAxis {
    std::vector<FleetGroup> groups;
    std::vector<std::uint32_t> groupOf; // It has an entry for each worker.

    // Returns `count` groups at most. The last one then stands for the smallest ones.
    FleetAxis atMost(std::size_t count) const;
};

struct FleetGroups {
    FleetLabels labels;
    std::vector<std::uint32_t> workers; // These are indices into Picture::machines.
    FleetAxis zones;                    // They are sorted by name.
    FleetAxis pools;                    // The largest comes first.
};

// Returns the label by which the node stands in its column, or nothing.
cluster::LabelsPicture::Label columnLabelOf(const cluster::MachinePicture& node,
                                            const FleetLabels& labels);

// A node that `today` has stays in the zone and the pool that it has there. It may be null.
FleetGroups groupsOf(const cluster::Picture& picture, std::span<const std::uint32_t> workers,
                     const FleetLabels& labels, const cluster::Picture* today = nullptr);

} // namespace maqueta::diagram
