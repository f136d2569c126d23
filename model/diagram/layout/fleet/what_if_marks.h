// The canvas is told this to show a what-if: how the cluster stands today, and which weak spots are
// hit. The frame's own picture is the cluster afterwards.
#pragma once

#include "cluster/picture/picture.h"

#include <memory>
#include <string>
#include <vector>

namespace maqueta::diagram {

// The nodes on which the workload's pods ran today, and which are lost or drained, wear its rank.
struct RankedWorkload {
    int rank = 0;
    std::string kind = {}; // "Deployment"
    std::string ns = {};
    std::string name = {};
};

struct WhatIfMarks {
    // It has the same scope as the frame's picture. It is null while the frame shows today itself.
    std::shared_ptr<const cluster::Picture> today = {};
    std::vector<RankedWorkload> ranks = {};
    bool alwaysTiles = false; // Even a few workers stand as tiles, as a report wants them.
};

} // namespace maqueta::diagram
