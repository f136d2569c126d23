// Who calls whom: visitors call a router or a Service, a router its backends, and programs the
// Services in maqueta.dev/calls.
#pragma once

#include "picture/picture.h"

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace maqueta::application {
struct Graph;
}

namespace maqueta::diagram {

// Signs are numbered: first the picture's Services, then its routers.
struct Asking {
    // From sign to sign, each once; those of one sign in the order in which it asks them.
    std::vector<std::pair<std::size_t, std::size_t>> asks;
    std::vector<std::optional<std::size_t>> visitors; // whom each of the picture's visitors ask
    std::set<std::pair<std::size_t, std::size_t>> refused;       // Calls that policies block.
    std::map<std::pair<std::size_t, std::size_t>, int> percents; // Calls that get only a share.
};
Asking whoAsks(const cluster::Picture& picture);
// Uses the graph, which knows more calls than the pods do and omits broken references.
Asking whoAsks(const cluster::Picture& picture, const application::Graph& graph);

// Returns the router of that number, or null for a Service.
const cluster::RouterPicture* routerAt(const cluster::Picture& picture, std::size_t sign);

} // namespace maqueta::diagram
