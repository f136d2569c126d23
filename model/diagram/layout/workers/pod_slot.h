// A slot is the place of one pod: on a worker's card, or in the tray of pods that wait for a node.
#pragma once

#include "diagram/layout/geometry.h"

#include <cstdint>
#include <vector>

namespace maqueta::diagram {

// Where the name of its workload stands beside a pod.
enum class PodName : std::uint8_t { None, Below, Behind };

struct PodSlot {
    std::uint32_t pod = 0; // index into Picture::pods
    Point at;
    double radius = 0;
    // In a row only the last pod has a name.
    PodName name = PodName::None;
    double nameRoom = 0;       // how wide it may be
    std::size_t standsFor = 1; // pods of its workload: "web × 7"
};

struct Tray {
    Box box;
    std::vector<PodSlot> waiting = {};
    std::size_t unseen = 0; // So many pods found no room.

    Point placeOf(std::size_t nth) const;
};

} // namespace maqueta::diagram
