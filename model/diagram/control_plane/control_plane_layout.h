// The layout of the Control plane view. From top to bottom: etcd's records, the machines of
// external etcd, the control-plane machines with the snapshot beside them, the network with the
// client and the load balancer, and the workers.
#pragma once

#include "diagram/control_plane/record_cards.h"
#include "diagram/machine/fact_lines.h"
#include "diagram/machine/pod_slot.h"
#include "picture/picture.h"

#include <array>

namespace maqueta::diagram {

class FrameBuilder;

// A chip is the box of one process on a control-plane card. They are drawn in this order.
enum class Chip : std::uint8_t { ApiServer, Etcd, Scheduler, ControllerManager };
inline constexpr std::size_t chipCount = 4;
inline constexpr std::array processOfChip{
    cluster::ProcessKind::ApiServer, cluster::ProcessKind::Etcd, cluster::ProcessKind::Scheduler,
    cluster::ProcessKind::ControllerManager};
// Width kept free for ControlPlaneCard::innerRoad, at the right of etcd and the API server.
inline constexpr double innerRoadRoom = 26;

// A control-plane machine, or one that hosts a member of external etcd and nothing else.
struct ControlPlaneCard {
    std::uint32_t machine = 0; // index into Picture::machines
    Box box;
    Box plane; // The part with the name and the chips. The rest has the kubelet and its pods.
    bool slim = false;  // Chips stand in one column, a line each.
    bool low = false;   // The picture is folded, so each chip has room for its name alone.
    bool store = false; // A machine of external etcd, with a single chip.
    std::array<Box, chipCount> chips; // empty where the machine has no such process
    Box power;                        // the switch and its power light
    std::vector<FactLine> lines;      // For placeFacts().
    double innerRoad = 0; // The x of the line from etcd through the API server to the network.
    Road cable;           // From the inner road's lower end to the network.
    Road riser;           // From the inner road's upper end to the records. Empty without etcd.

    const Box& chip(Chip which) const { return chips.at(static_cast<std::size_t>(which)); }
};

struct ControlPlaneLayout {
    RecordBand records; // Empty on a page.
    Box client;
    std::int32_t clientMachine = -1;
    Box loadBalancer;
    std::int32_t loadBalancerMachine = -1;
    Box shelf;                // The count of further snapshots. Equals `camera` if there are none.
    Box camera;               // The button that takes a snapshot.
    Box snapshotCard;         // The story's snapshot, or else the newest. Empty if none is shown.
    Box snapshotPlace;        // Where that card is, or where the first one will be.
    Box restore;              // The button on that card.
    std::size_t snapshot = 0; // That card's index into Picture::snapshots.
    std::vector<ControlPlaneCard> cards;
    Box etcdState;
    Tray tray;
};

void layOutControlPlane(FrameBuilder& frame);

} // namespace maqueta::diagram
