// The layout of workloads has a plate for each thing that keeps pods running, and the tray of
// waiting pods below the plates. The network and the workers follow.
#pragma once

#include "cluster/picture/picture.h"
#include "diagram/layout/workers/pod_slot.h"

#include <string>

namespace maqueta::diagram {

class FrameBuilder;

struct WorkloadPlate {
    std::string ns;
    std::string name;
    // Any kind may own pods, a custom one too. A pod that nobody owns has the kind "Pod".
    std::string kind;
    Box box = {};
    std::vector<std::uint32_t> pods = {}; // These are indices into Picture::pods.
};

// The area lies behind those plates of a namespace that stand in one row.
struct NamespaceArea {
    std::string name;
    Box box;
};

struct WorkloadsLayout {
    std::vector<WorkloadPlate> plates;
    std::vector<NamespaceArea> namespaces; // There are two at least, or none.
    Tray tray;
};

void layOutWorkloads(FrameBuilder& frame);

// Returns the plates without their places: Deployments in their order, then all others that make
// pods, then pods that nobody owns.
std::vector<WorkloadPlate> platesOf(const cluster::Picture& picture);

} // namespace maqueta::diagram
