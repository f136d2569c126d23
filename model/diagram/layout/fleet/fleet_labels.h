// A person may choose the labels that sort many workers into columns and rows.
#pragma once

#include <string>

namespace maqueta::diagram {

struct FleetLabels {
    std::string columns = {}; // Zones are the columns when it is empty.
    std::string rows = {};    // Pools are the rows when it is empty.
    friend bool operator==(const FleetLabels&, const FleetLabels&) = default;
};

} // namespace maqueta::diagram
