// A worker's card has these places, in scene units.
#pragma once

#include "diagram/layout/workers/pod_slot.h"

namespace maqueta::diagram {

enum class WorkerLook : std::uint8_t { Cards, Tiles };

// The row of kube-proxy keeps this width free for the CoreDNS pod.
inline constexpr double dnsRoom = 66;

struct WorkerCard {
    std::uint32_t machine = 0;
    Box box;
    WorkerLook look = WorkerLook::Cards;
    Box power;
    Point ear; // where messages for the kubelet arrive: above its sign, at the card's edge
    Box cpu;   // the troughs of the bars
    Box memory;
    Box proxy;        // the row that says what its kube-proxy knows, while the board shows traffic
    bool dns = false; // that row also shows a pod of the cluster's DNS
    Box podArea;
    // The pods of DaemonSets stand here. It is empty where there are none.
    Box floor;
    Point entry; // where the ramp from the highway ends
    Road ramp;   // from entry to the highway
    std::vector<PodSlot> pods;
    std::size_t podsUnseen = 0; // that found no room
};

} // namespace maqueta::diagram
