// What the diagram needs to show a what-if: the cluster as it is today, and the weak spots that are
// hit. The frame's own picture is the cluster afterwards.
#pragma once

#include "picture/picture.h"

#include <memory>
#include <string>
#include <vector>

namespace maqueta::diagram {

// The rank is shown on the lost or drained nodes where the workload's pods run today. Only the
// first 30 weak spots get one.
struct RankedWorkload {
    int rank = 0;
    std::string kind = {}; // "Deployment"
    std::string ns = {};
    std::string name = {};
};

struct WhatIfMarks {
    // Same scope as the frame's picture. Null while the frame shows today itself.
    std::shared_ptr<const cluster::Picture> today = {};
    std::vector<RankedWorkload> ranks = {};
    bool alwaysTiles = false; // Draws even a few workers as tiles, for reports.
};

} // namespace maqueta::diagram
