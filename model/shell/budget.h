// What all containers of a cluster have taken of their common limits (limits.h), in bytes.
#pragma once

#include "shell/limits.h"
#include "sim/time.h"

#include <algorithm>

namespace maqueta::shell {

struct Budget {
    std::int64_t files = 0;
    std::int64_t logs = 0;
    std::int64_t memory = 0;
    std::int64_t written = 0; // to files and logs since the run began
    std::int64_t sent = 0;    // since `sendingFrom`
    sim::Time sendingFrom = {};

    std::int64_t roomForFiles() const {
        return std::max<std::int64_t>(limits::clusterFileBytes - files, 0);
    }
    bool isHalfUsed() const {
        return 2 * files > limits::clusterFileBytes || 2 * logs > limits::clusterLogBytes ||
               2 * memory > limits::clusterMemoryBytes;
    }
    // Estimates what a copy of the cluster holds that a later one no longer shares.
    std::int64_t replacedUntil(const Budget& later) const {
        const std::int64_t had = files + logs;
        const std::int64_t gone = had + later.written - written - later.files - later.logs;
        return std::max<std::int64_t>(std::min(gone, had), 0) + memory;
    }
};

} // namespace maqueta::shell
