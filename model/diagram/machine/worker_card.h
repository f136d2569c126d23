// The parts of a worker's card, in scene units. Each problem is told once: a node that is not Ready
// gives its reason, and the problems of its pods get only the room that is left.
#pragma once

#include "diagram/layout/room.h"
#include "diagram/machine/pod_slot.h"

namespace maqueta::diagram {

enum class WorkerLook : std::uint8_t { Cards, Tiles };

// A view's options for the workers' cards.
struct WorkerRows {
    bool tiles = false;   // Draws tiles even if there are few workers.
    bool kubelet = false; // Shows the kubelet, in the Control plane view.
};

struct WorkerCard {
    std::uint32_t machine = 0;
    Box box;
    WorkerLook look = WorkerLook::Cards;
    WorkerRows rows;
    // It lies in the card of its control plane, which has the frame, name, switch and cable.
    bool isInside = false;
    Point entry; // Where the link from the network ends.
    Road ramp;   // From `entry` to the network.
    Point ear;   // Messages for the kubelet arrive here, above its symbol.

    // The small font size for which the parts below are placed. A missing part has an empty box.
    double words = smallWords;
    Box head;
    std::string nameAbove, name; // In the grid: the two lines of its name. The first may be empty.
    Box power;
    Box kubelet; // Its own line below the head, in the window's Control plane view.
    Box mark;    // For the first mark, on a card in Traffic that has no room above it.
    Box proxy;   // kube-proxy's rules, in the Traffic view.
    Box load;    // Two bars, or one line of numbers.
    bool bars = false;
    Box why; // A node that is not Ready says why here, in the place of its load.
    Box podArea;
    std::vector<PodSlot> pods;
    std::size_t podsUnseen = 0; // Pods that found no room.
    Box more;                   // Shows `podsUnseen`.
    std::vector<TroubleNote> notes;
    std::vector<std::string> taints; // Those that the status does not imply.
    Box taintBox;
    Box floor; // The pods of DaemonSets stand here.
};

} // namespace maqueta::diagram
