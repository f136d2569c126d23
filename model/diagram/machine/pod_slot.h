// A slot is the place of one pod: on a worker's card, or in the tray of pods that wait for a node.
#pragma once

#include "diagram/layout/geometry.h"
#include "story/story.h"

#include <cstdint>
#include <string>
#include <vector>

namespace maqueta::diagram {

// Where a pod's label is drawn. Behind means to the right.
enum class PodName : std::uint8_t { None, Below, Behind };

// How far the fence of a policy may stand outside the radius of a large pod.
inline constexpr double fenceRoom = 4;

// Line height of small text, relative to its size.
inline constexpr double linePitch = 1.15;

// A pod's disk symbol may reach 1.2 radii below `at`. A pod with its name below is large enough to
// show its version.
struct PodSlot {
    std::uint32_t pod = 0; // index into Picture::pods
    Point at;
    double radius = 0;
    // In a row only the last pod has a name.
    PodName name = PodName::None;
    // One or two lines high. The name is centred for Below, and left-aligned for Behind.
    Box nameBox = {};
    // The box of the visit rate, aligned like the name; in a row, the rate of all its pods. Empty
    // if there is no room.
    Box figure = {};
    std::size_t standsFor = 1;  // The number of pods merged into this slot: "web × 7".
    std::int64_t version = 0;   // Shown after a row's name: "web v2".
    bool withNamespace = false; // Another namespace has a workload of this name.
    bool withOrdinal = false;   // It has a row of its own, which can name the pod.
    std::size_t prefix = 0;     // The length of Layout::namePrefix, if the name begins with it.
};

// Says what is wrong with a pod, and with all beside it that have the same problem.
struct TroubleNote {
    std::uint32_t pod = 0; // index into Picture::pods
    std::string who;       // Their workloads: "report × 3".
    Box box = {};
};

struct Tray {
    Box box;        // No height where a folded picture does without the tray.
    Box title = {}; // Empty when the pods need the room.
    std::vector<PodSlot> waiting = {};
    std::vector<TroubleNote> notes = {};
    // It has a node, and stays here until a story tells that its kubelet hears of it.
    story::Named held = {};
    std::size_t unseen = 0; // Pods that found no room.

    // Returns the position of the nth pod, or the next free position if there are fewer.
    Point placeOf(std::size_t nth) const;
};

} // namespace maqueta::diagram
