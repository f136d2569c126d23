// The layout of workloads has a plate for each thing that keeps pods running, and the tray of
// waiting pods below the plates. The network and the workers follow.
#pragma once

#include "diagram/layout/subjects/plate.h"
#include "diagram/layout/workers/pod_slot.h"

#include <string>

namespace maqueta::diagram {

class FrameBuilder;

// The area lies behind all plates of a namespace.
struct NamespaceArea {
    std::string name;
    Box box;
    Box heading = {};        // It holds the name and the quota's bar.
    std::int32_t quota = -1; // It counts Picture::quotas, and is the tightest of the namespace.
};

struct WorkloadsLayout {
    std::vector<WorkloadPlate> plates;
    std::vector<NamespaceArea> namespaces; // A single namespace has an area only with a quota.
    Tray tray;
};

void layOutWorkloads(FrameBuilder& frame);

} // namespace maqueta::diagram
