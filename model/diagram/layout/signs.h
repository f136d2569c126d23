// A band of signs has the visitors at its left, and a sign for each Service and Ingress. A caller
// stands left of whom it calls, as far as that is possible.
#pragma once

#include "cluster/picture/picture.h"
#include "diagram/layout/flow.h"

#include <string>
#include <vector>

namespace maqueta::application {
struct Graph;
}

namespace maqueta::diagram {

struct Sign {
    enum class Kind : std::uint8_t { Visitors, Service, Ingress };

    Kind kind = Kind::Service;
    std::string ns; // Visitors have none.
    std::string name;
    std::size_t number = 0; // A Service or an Ingress has this number in Asking (calls.h).
    Box box = {};

    std::string kindName() const;
};

// The arrow is straight where the two signs stand side by side. Else it passes over those between.
struct CallEdge {
    std::size_t from = 0, to = 0; // These are indices into SignBand::signs.
    Road road;
    std::vector<Point> gaps = {}; // Another arrow crosses it here.
};

struct SignBand {
    std::vector<Sign> signs; // Visitors come first.
    std::vector<CallEdge> callEdges;
    std::size_t callEdgesUnseen = 0; // Signs that fill several rows have no arrows.
    double bottom = 0;
};

// Adds a note to `more` when some signs find no room.
SignBand placeSigns(const cluster::Picture& picture, const Band& band, std::vector<MoreNote>& more);
// On a page every sign and every call has room: they stand in the columns of the layered layout.
// The calls are those of the graph where there is one, so that addresses count, too.
SignBand placeSignsOnPage(const cluster::Picture& picture, const application::Graph* graph,
                          const Band& band);

} // namespace maqueta::diagram
