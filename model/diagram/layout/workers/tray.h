// Pods that are stuck stand first in the tray, each workload with its reason. Pods that only pass
// through stand behind them, without words.
#pragma once

#include "diagram/layout/band.h"
#include "diagram/layout/workers/pod_slot.h"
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

WaitingPods waitingPodsOf(const cluster::Picture& picture);

// Gives the tray its box at the top of the band, which is as wide as the tray may be, and returns
// the y below it. A folded picture has a tray only while a pod is stuck in it, with three lines at
// most.
double sizeTray(const WaitingPods& waiting, const Band& band, Tray& tray);
// Places the pods and their words in the tray's box, for small words of that size.
void fillTray(const WaitingPods& waiting, double words, Tray& tray);

} // namespace maqueta::diagram
