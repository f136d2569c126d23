// A worker's card has these places, in scene units.
#pragma once

#include "diagram/layout/room.h"
#include "diagram/layout/workers/pod_slot.h"

namespace maqueta::diagram {

enum class WorkerLook : std::uint8_t { Cards, Tiles };

// The row of kube-proxy keeps this width free for the CoreDNS pod.
inline constexpr double dnsRoom = 66;

// A subject may ask for more on each card.
struct WorkerRows {
    bool proxyRow = false;     // It says what the worker's kube-proxy knows.
    bool secondPodRow = false; // A picture without a room has space for it.
    bool kubelet = false;      // The control plane is the subject, so the kubelet has its sign.
};

struct WorkerCard {
    std::uint32_t machine = 0;
    Box box;
    WorkerLook look = WorkerLook::Cards;
    WorkerRows rows;
    bool onPage = false;
    Point entry; // The ramp from the highway ends here.
    Road ramp;   // It leads from the entry to the highway.
    Point ear;   // Messages for the kubelet arrive here, above its sign.

    // The rest is placed for small words of this size. A box is empty where the card lacks a part.
    double words = smallWords;
    Box head;
    Box power;
    Box proxy;        // This row says what its kube-proxy knows, while the board shows traffic.
    bool dns = false; // That row also shows a pod of the cluster's DNS.
    Box load;         // It has two bars, or one line of numbers.
    bool bars = false;
    Box why; // A node that is not Ready says why here, in the place of its load.
    Box podArea;
    std::vector<PodSlot> pods;
    std::size_t podsUnseen = 0; // So many found no room.
    Box more;                   // Their number stands here.
    std::vector<TroubleNote> notes;
    std::vector<std::string> taints; // The badge does not say these.
    Box taintBox;
    Box floor; // The pods of DaemonSets stand here.
};

} // namespace maqueta::diagram
