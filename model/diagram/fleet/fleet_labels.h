// A person may choose the labels that sort many workers into columns and rows.
#pragma once

#include <string>

namespace maqueta::diagram {

struct FleetLabels {
    std::string columns = {}; // Empty: zones.
    std::string rows = {};    // Empty: pools.
    friend bool operator==(const FleetLabels&, const FleetLabels&) = default;
};

} // namespace maqueta::diagram
