// A slot is the place of one pod: on a worker's card, or in the tray of pods that wait for a node.
#pragma once

#include "diagram/layout/geometry.h"

#include <cstdint>
#include <string>
#include <vector>

namespace maqueta::diagram {

// Where the name of its workload stands beside a pod.
enum class PodName : std::uint8_t { None, Below, Behind };

// The fence of a policy may stand so far outside the radius of a large pod.
inline constexpr double fenceRoom = 4;

// A line of small words is so many times as high as they are large.
inline constexpr double linePitch = 1.15;

// A disk may reach 1.2 radii below `at`. A pod with its name below is large enough to wear its
// version.
struct PodSlot {
    std::uint32_t pod = 0; // index into Picture::pods
    Point at;
    double radius = 0;
    // In a row only the last pod has a name.
    PodName name = PodName::None;
    // The name is centred in this box below a pod, and begins at its left edge behind one. The box
    // is one or two lines high.
    Box nameBox = {};
    // The visits a second stand here, aligned as the name is. In a row they are those of all its
    // pods. The box is empty where they have no room.
    Box figure = {};
    std::size_t standsFor = 1;  // pods of its workload: "web × 7"
    std::int64_t version = 0;   // A row says it behind the name: "web v2".
    bool withNamespace = false; // Another namespace has a workload of this name.
};

// These words say what is wrong with a pod, and with all beside it that have the same trouble.
struct TroubleNote {
    std::uint32_t pod = 0; // index into Picture::pods
    std::string who;       // It names their workloads: "report × 3".
    Box box = {};
};

struct Tray {
    Box box;        // It has no height where a folded picture does without the tray.
    Box title = {}; // It is empty when the pods need the room.
    std::vector<PodSlot> waiting = {};
    std::vector<TroubleNote> notes = {};
    std::size_t unseen = 0; // So many pods found no room.

    // A pod that is not there yet stands behind the others.
    Point placeOf(std::size_t nth) const;
};

} // namespace maqueta::diagram
