// The layout of the control plane has client, load balancer and snapshots on top, then the
// control-plane machines, those of external etcd below them, the etcd rail and the tray of waiting
// pods. The network and the workers follow.
#pragma once

#include "diagram/layout/workers/pod_slot.h"
#include "picture/picture.h"

#include <array>

namespace maqueta::diagram {

class FrameBuilder;

// The four chips of a control-plane card, in their order.
enum class Chip : std::uint8_t { ApiServer, Etcd, Scheduler, ControllerManager };
inline constexpr std::size_t chipCount = 4;
inline constexpr std::array processOfChip{
    cluster::ProcessKind::ApiServer, cluster::ProcessKind::Etcd, cluster::ProcessKind::Scheduler,
    cluster::ProcessKind::ControllerManager};
inline constexpr std::size_t mostPhotos = 3;

// A control-plane machine, or one that hosts a member of external etcd and nothing else.
struct ControlPlaneCard {
    std::uint32_t machine = 0; // index into Picture::machines
    Box box;
    bool slim = false; // four or more machines: chips in one column, a line each
    bool low = false;  // The picture is folded, so each chip has room for its name alone.
    // A card of external etcd: one chip, and no link from the load balancer.
    bool store = false;
    std::array<Box, chipCount> chips; // empty where the machine has no such process
    Box power;                        // the switch and its power light
    Point entry;                      // where the link from the load balancer ends
    Point exit;                       // where the link to the network begins
    Road ramp;                        // from exit to the network
    Road feeder;                      // from the load balancer to entry
};

struct ControlPlaneLayout {
    Box client;
    std::int32_t clientMachine = -1;
    Box loadBalancer;
    std::int32_t loadBalancerMachine = -1;
    Box shelf;
    Box camera;
    std::vector<Box> photos;    // The newest snapshots, oldest first.
    std::vector<Box> restores;  // the button on each snapshot
    std::size_t firstPhoto = 0; // Index into Picture::snapshots.
    std::vector<ControlPlaneCard> cards;
    Box rail;
    Box gauge; // A rollout's progress (motion/gauge.h), between the rail and the tray.
    Tray tray;
    Road clientRoad; // From the client to the load balancer.
    Road bypass;     // The kubelets' link from the end of the network to the load balancer.
};

void layOutControlPlane(FrameBuilder& frame);

} // namespace maqueta::diagram
