// The layout of the control plane reads from the desired state down to what runs: etcd's records,
// the machines of external etcd, the control-plane machines with the snapshot beside them, the
// network with the client and the load balancer on it, and the workers.
#pragma once

#include "diagram/layout/subjects/record_cards.h"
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
// The chips of etcd and of the API server keep their right end free for the card's inner road.
inline constexpr double innerRoadRoom = 26;

// A control-plane machine, or one that hosts a member of external etcd and nothing else.
struct ControlPlaneCard {
    std::uint32_t machine = 0; // index into Picture::machines
    Box box;
    bool slim = false;  // Chips stand in one column, a line each.
    bool low = false;   // The picture is folded, so each chip has room for its name alone.
    bool store = false; // A card of external etcd has one chip.
    std::array<Box, chipCount> chips; // empty where the machine has no such process
    Box power;                        // the switch and its power light
    double innerRoad = 0; // Its x. It leads from etcd through the API server to the network.
    Road ramp;            // From the inner road's lower end to the network.
    Road riser;           // From its upper end to the records. It is empty without etcd.

    const Box& chip(Chip which) const { return chips.at(static_cast<std::size_t>(which)); }
};

struct ControlPlaneLayout {
    RecordBand records; // A page has none.
    Box client;
    std::int32_t clientMachine = -1;
    Box loadBalancer;
    std::int32_t loadBalancerMachine = -1;
    Box shelf; // The camera, or below a snapshot the number of the others.
    Box camera;
    Box photo;                // The snapshot of the story, or else the newest. It may be empty.
    Box restore;              // The button on it.
    std::size_t snapshot = 0; // Its index into Picture::snapshots.
    std::vector<ControlPlaneCard> cards;
    Box rail;
    Tray tray;
};

void layOutControlPlane(FrameBuilder& frame);

} // namespace maqueta::diagram
