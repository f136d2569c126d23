// A storyboard of an update, an autoscaler or a drain has panels of the grid, because the control
// plane is idle in those. Rows and words tell the pods apart, so it needs no colours.
#pragma once

#include "diagram/figure/sketch.h"
#include "diagram/layout/workload_order.h"
#include "story/storyboard.h"

#include <set>

namespace maqueta::diagram {

// The rows and columns, which all panels share.
struct PanelGrid {
    struct Row {
        story::WorkloadId workload;
        std::string revision = {}; // Empty for all its pods.
        std::int64_t version = 0;
        std::string image = {};
        std::set<std::string> volumeNodes = {}; // A volume stays when its pod goes.
    };

    std::vector<Row> rows; // None for a story that needs the control plane.
    std::size_t rowsLeftOut = 0;
    std::vector<std::string> workers;
    bool hasOtherWorkers = false; // They share one more column.
};

PanelGrid panelGridOf(const story::Storyboard& board, const HueOf& hueOf = {});
// Returns its lower edge.
double addGridPanel(Sketch& sketch, const PanelGrid& grid, const story::Panel& panel, double top,
                    double width);

} // namespace maqueta::diagram
