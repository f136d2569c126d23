// The layout of the Traffic view. From top to bottom: Services, routers and policies, then CoreDNS
// with a close-up or the visitors, the network, and the workers with their rules.
#pragma once

#include "diagram/shapes/shapes.h"
#include "diagram/traffic/told_request.h"

namespace maqueta::application {
struct Graph;
}

namespace maqueta::diagram {

struct Layout;
struct LayoutOptions;

// What a lesson, a story or the person looks at.
struct TrafficFocus {
    std::vector<api::ObjectId> objects = {}; // The first that has a TrafficRecord is expanded.
    std::vector<std::string> machines = {};
    RequestMoment request = {};
    bool asks = false; // A lesson asks a question, so the diagram must not reveal the answer.

    friend bool operator==(const TrafficFocus&, const TrafficFocus&) = default;
};

// The view's shapes are in Layout::shapes.
struct TrafficLayout {
    api::ObjectId open;
    std::vector<std::uint32_t> folded; // Workers without a card.
    Box foldedBox;
    // The pods and machines that the shown request involves. All others are dimmed.
    std::vector<std::uint32_t> litPods;
    std::vector<std::string> litMachines;
    std::string spoken; // The close-up, for a screen reader.
};

Layout trafficLayoutOf(const cluster::Picture& picture, const LayoutOptions& options,
                       const application::Graph* graph);

} // namespace maqueta::diagram
