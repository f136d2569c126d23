// The list says which signs a band has, in which order, and what joins them. Nothing in it has a
// place yet, so it is made once for all the sizes at which a layout is tried.
//
// Calls and problems come from the application's graph, so the Traffic and Application views agree.
// At most four groups of visitors are shown. A window has at most 240 signs, a diagram without a
// room 60, and a print layout all.
#pragma once

#include "diagram/layout/signs.h"
#include "picture/picture.h"

namespace maqueta::application {
struct Graph;
}

namespace maqueta::diagram {

// No more signs than these stand in one row with all their arrows.
inline constexpr std::size_t mostSignsInRow = 8;

struct SignList {
    // The visitors come first. The others follow by namespace, as a request comes to them.
    std::vector<Sign> signs;
    std::size_t pills = 0; // How many of `signs` are visitors.
    std::vector<CallEdge> calls;
    std::vector<PolicySign> policies;
    std::vector<int> urgency; // One per sign. The highest stay where room is short.
    std::size_t namespaces = 0;
    std::size_t leftOut = 0;

    // Keeps at most this many visitors, other signs and policies, and counts the rest.
    SignList only(std::size_t mostPills, std::size_t mostSigns, std::size_t mostPolicies) const;
    // Without visitors it adds a sign for them, which points at every entry, if there is one.
    SignList withWayIn(const cluster::Picture& picture) const;
    // Keeps the Gateways, their routes and the Services that these lead to.
    SignList behindGateways() const;
};

SignList signListOf(const cluster::Picture& picture, const application::Graph& graph);

} // namespace maqueta::diagram
