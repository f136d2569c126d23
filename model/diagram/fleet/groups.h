// Sorts workers into zones and pools by the labels of their Nodes (api/selectors/node_place.h).
// Outside a what-if, a machine whose Node is deleted loses its labels and may change its pool.
#pragma once

#include "diagram/fleet/fleet_labels.h"
#include "picture/picture.h"

#include <span>

namespace maqueta::diagram {

struct FleetGroup {
    std::string name = {}; // Empty for the nodes that lack the label.
    std::string size = {}; // "16 CPU · 64 GiB"; empty unless all its nodes have that size.
    std::size_t nodes = 0;
    bool urgent = false;    // A silent zone or a full pool, which is merged last.
    std::size_t added = 0;  // Nodes that a what-if has added.
    std::size_t merged = 0; // Number of groups merged into this one for lack of room.
};

// The columns, or the rows.
struct FleetAxis {
    std::vector<FleetGroup> groups;
    std::vector<std::uint32_t> groupOf; // One per worker.

    // Returns at most `count` groups. If there are more, the smallest are merged into the last.
    FleetAxis atMost(std::size_t count) const;
};

struct FleetGroups {
    FleetLabels labels;
    std::vector<std::uint32_t> workers; // Indices into Picture::machines.
    FleetAxis zones;                    // Sorted by name.
    FleetAxis pools;                    // The largest comes first.
};

// Returns the label that determines the node's column, or an empty label.
cluster::LabelsPicture::Label columnLabelOf(const cluster::MachinePicture& node,
                                            const FleetLabels& labels);

// A node that also exists in `today` keeps the zone and pool that it has there. `today` may be
// null.
FleetGroups groupsOf(const cluster::Picture& picture, std::span<const std::uint32_t> workers,
                     const FleetLabels& labels, const cluster::Picture* today = nullptr);

} // namespace maqueta::diagram
