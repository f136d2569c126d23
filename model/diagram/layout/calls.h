// Who calls whom among the signs. All calls but the visitors' come from the application's graph.
#pragma once

#include "application/graph.h"
#include "picture/picture.h"

#include <cstddef>
#include <map>
#include <optional>
#include <utility>
#include <vector>

namespace maqueta::diagram {

struct CallEdge {
    std::size_t from = 0, to = 0;
    bool refused = false;            // A policy does not let the call through.
    std::optional<int> percent = {}; // Its share of a rule's requests.
};

// Signs are numbered: first the picture's Services, then its routers.
struct Asking {
    // From sign to sign, each once; those of one sign in the order in which it asks them.
    std::vector<CallEdge> asks;
    std::vector<std::optional<std::size_t>> visitors; // whom each of the picture's visitors ask
    // The sign of a Service or router, and the Services of a workload.
    std::map<application::ObjectId, std::vector<std::size_t>> signsOf;
};
Asking whoAsks(const cluster::Picture& picture, const application::Graph& graph);

// Returns the router of that number, or null for a Service.
const cluster::RouterPicture* routerAt(const cluster::Picture& picture, std::size_t sign);

// Whether requests from outside the cluster can come in at this sign.
bool isEntry(const cluster::Picture& picture, std::size_t sign);

application::ObjectId idOfSign(const cluster::Picture& picture, std::size_t sign);
// The sign at which visitors with this aim come in.
std::optional<std::size_t> aimedAt(const cluster::Picture& picture, std::string_view to);
// Whether the line's Service exists and has its port.
bool leadsToService(const cluster::Picture& picture, const cluster::RouterLine& line);

} // namespace maqueta::diagram
