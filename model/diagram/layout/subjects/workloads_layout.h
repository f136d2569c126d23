// The layout of workloads has a plate for each thing that keeps pods running, and the tray of
// waiting pods below the plates. The network and the workers follow.
//
// A window shows at most 120 plates, and counts the others. A page shows all.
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
    Box heading = {}; // The name and the quota's bar.
    // Index into Picture::quotas: the namespace's tightest. Its bar shows the resource of which
    // least is left; a limit of 0 on anything but pods comes last, because it is always full.
    std::int32_t quota = -1;
};

struct WorkloadsLayout {
    std::vector<WorkloadPlate> plates;
    std::vector<NamespaceArea> namespaces; // A single namespace has an area only with a quota.
    Tray tray;
};

void layOutWorkloads(FrameBuilder& frame);

} // namespace maqueta::diagram
