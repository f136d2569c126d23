// The zone and the pool of a Node, read from its labels. The diagram and the what-ifs share this
// code, so that both mean the same nodes by a pool.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace maqueta::api {

struct Node;

// The views point into the labels. All are empty when the Node has no such label.
struct PlaceLabel {
    std::string_view key = {};
    std::string_view value = {};
    std::string_view name = {}; // The value, or the role that the key names.
};

struct NodePlace {
    PlaceLabel zone = {};
    PlaceLabel pool = {}; // From a provider's label, or else a role such as "infra".
    PlaceLabel instanceType = {};

    // Takes one label of the Node into account. Their order does not matter.
    void read(std::string_view key, std::string_view value);
    // Without either label a pool is the nodes of one size (nodeSizeText).
    const PlaceLabel& poolOrType() const { return pool.name.empty() ? instanceType : pool; }
};

NodePlace placeOf(const Node& node);
// Returns "16 CPU · 64 GiB".
std::string nodeSizeText(std::int64_t cpuMilli, std::int64_t memoryBytes);
// Returns the name of its pool, or its instance type, or the size of its capacity.
std::string poolNameOf(const Node& node);

} // namespace maqueta::api
