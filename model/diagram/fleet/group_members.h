// Groups nodes into the columns or the rows of a Fleet.
#pragma once

#include "diagram/fleet/groups.h"

namespace maqueta::diagram {

struct GroupMember {
    std::string_view group;
    std::string_view size;
    bool urgent = false;
    bool added = false;
};

FleetAxis axisOf(const std::vector<GroupMember>& members, bool largestFirst);

} // namespace maqueta::diagram
