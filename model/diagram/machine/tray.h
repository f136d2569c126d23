// Lays out the tray, the row of pods that wait for a node. Stuck pods come first, grouped by
// workload and with their reason. Pods without a problem follow, unlabelled.
#pragma once

#include "diagram/layout/band.h"
#include "diagram/machine/pod_slot.h"
#include "picture/picture.h"

namespace maqueta::diagram {

// Pods of one version of a workload that have the same problem.
struct StuckPods {
    std::vector<std::uint32_t> pods; // Indices into Picture::pods.
    cluster::Trouble trouble;
    std::string who = {};
};

struct WaitingPods {
    std::vector<StuckPods> stuck;
    std::vector<std::uint32_t> passing;
    std::size_t all = 0;
};

WaitingPods waitingPodsOf(const cluster::Picture& picture, const story::Named& held = {});

// Places the pods and their notes in the tray's box. `words` is the small font size.
void fillTray(const WaitingPods& waiting, double words, Tray& tray);

} // namespace maqueta::diagram
