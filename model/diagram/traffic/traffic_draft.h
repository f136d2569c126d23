// A layout of the Traffic view under construction. Its parts are added in the order of the
// functions below, and each may read what those before it have placed.
#pragma once

#include "diagram/machine/card_content.h"
#include "diagram/shapes/shape_sketch.h"
#include "diagram/traffic/records.h"
#include "diagram/visits/visit_rates.h"

namespace maqueta::diagram {

struct TrafficDraft {
    const cluster::Picture& picture;
    const LayoutOptions& options;
    Layout& layout;
    TrafficLayout& traffic;
    ShapeSketch sketch;
    double roomy = 1; // The available height, from 0 (tightest) to 1 (ample).

    std::optional<ToldRequest> request = {};
    VisitRates rates = {};                                     // Empty while a request is shown.
    std::vector<const cluster::ServicePicture*> services = {}; // The Services in focus.
    Box middle = {}; // What is still free between the records and the network.
    std::map<std::uint32_t, Box> dns = {}; // Where CoreDNS stands on each machine.
    std::vector<Box> podLabels = {};

    // Interpolates by `roomy` between two multiples of the small font size. Returns scene units.
    double size(double low, double full) const {
        return sketch.words() * (low + roomy * (full - low));
    }
    // Null for a machine without a card.
    const WorkerCard* cardOf(std::string_view machine) const {
        return layout.workerOrNone(picture.machineIndex(machine));
    }
    // Returns the y at which paths run between a card's rules and its pods.
    double laneOf(const WorkerCard& card) const { return card.proxy.bottom() + size(0.4, 0.7); }
};

// node_cards.cpp. Takes as few of the rows as it needs, and returns their number.
std::size_t addNodeCards(TrafficDraft& draft, std::span<const Box> rows);
// Returns the way from a point on a card to the height `y` of the network. It leaves the card
// vertically, and passes the cards of other rows where its cable does.
Road wayToNetwork(const WorkerCard& card, Point from, double y);
void addRules(TrafficDraft& draft, const WorkerCard& card, DrawnShape::Look look);
// pod_row.cpp
void addPodRow(TrafficDraft& draft, WorkerCard& card, const CardContent& content);
bool isEndpoint(const TrafficDraft& draft, const cluster::PodPicture& pod);
// Returns null if the pod is only counted, not drawn.
const PodSlot* slotOfPod(const TrafficDraft& draft, std::int32_t pod);
// Writes below the pod's name, unless an earlier label is in the way.
void addPodLabel(TrafficDraft& draft, std::int32_t pod, const std::string& text,
                 const DrawnText::Style& style);
// request_shapes.cpp
void addRequest(TrafficDraft& draft, const ToldRequest& told);
// close_up_box.cpp
void addCloseUp(TrafficDraft& draft, const ToldRequest& told, const Road& road);
// streams.cpp
void addStreams(TrafficDraft& draft);

} // namespace maqueta::diagram
