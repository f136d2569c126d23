// Draws a storyboard's panel as a grid of pods, with workloads as rows and workers as columns. It
// is used for updates, autoscaling and drains, where the control plane shows little. Rows and
// labels tell the pods apart, so the grid needs no colours.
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
        std::string revision = {}; // Empty if the row has the pods of all revisions.
        std::int64_t version = 0;
        std::string image = {};
        // Nodes that hold a volume of the row, even after its pod is gone.
        std::set<std::string> volumeNodes = {};
    };

    std::vector<Row> rows; // None for a story that needs the control plane.
    std::size_t rowsLeftOut = 0;
    std::vector<std::string> workers;
    bool hasOtherWorkers = false; // The remaining workers share one more column.
};

PanelGrid panelGridOf(const story::Storyboard& board, const RunOrder& order = {});
// Returns the y of the panel's bottom.
double addGridPanel(Sketch& sketch, const PanelGrid& grid, const story::Panel& panel, double top,
                    double width);

} // namespace maqueta::diagram
