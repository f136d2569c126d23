// The parts of a machine that has its pods on it, in scene units. Each problem is told once: a node
// that is not Ready gives its reason, and the problems of its pods get only the room that is left.
#pragma once

#include "diagram/machine/fact_lines.h"
#include "diagram/machine/pod_slot.h"

namespace maqueta::diagram {

enum class MachineForm : std::uint8_t { Card, Column, Strip, Tile };

// A view's options for the workers' cards.
struct WorkerRows {
    bool tiles = false;   // Draws tiles even if there are few workers.
    bool kubelet = false; // Shows the kubelet, in the Control plane view.
};

// A missing part has an empty box.
struct WorkerCard {
    std::uint32_t machine = 0;
    Box box;
    MachineForm form = MachineForm::Card;
    WorkerRows rows;
    // It lies in the card of its control plane, which has the frame, name, switch and cable.
    bool isInside = false;
    Point entry; // Where the link from the network ends.
    Road cable;  // From `entry` to the network.

    double words = smallWords;   // The small font size for which the parts below are placed.
    std::vector<FactLine> lines; // For placeFacts().
    bool saysFault = false;      // As in FactSource.
    Box head;
    Box power;
    Box kubelet;
    Box proxy;  // kube-proxy's rules, in the Traffic view.
    Box badges; // Those of its faults, if they do not stand on its upper edge.
    Box load;   // Bars, one line of numbers, or a countdown.
    bool bars = false;
    Box why; // A node that is not Ready says why here, in the place of its load.
    Box podArea;
    std::vector<PodSlot> pods;
    std::size_t podsUnseen = 0; // Pods that found no room.
    Box more;                   // Shows `podsUnseen`.
    std::vector<TroubleNote> notes;
    Box floor; // The pods of DaemonSets stand here.

    bool isTile() const { return form == MachineForm::Tile; }
};

} // namespace maqueta::diagram
