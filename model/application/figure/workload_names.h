// Tells which workload a folder, a file or a host is named after.
#pragma once

#include "application/graph.h"

#include <array>

namespace maqueta::application {

// "Order.API", "orders" and "order-service-deployment" all give "order".
std::string stemOfName(std::string_view name);

// Stores have no names here, because a folder called "redis" or "db" holds the code of a client.
class WorkloadNames {
public:
    explicit WorkloadNames(const Graph& graph);

    // Returns nothing unless exactly one workload has such a name.
    ObjectId named(std::string_view name) const;
    // `path` has slashes, and begins with the name of the folder that is searched.
    ObjectId ownerOf(std::string_view path) const;

private:
    void add(std::string_view name, const ObjectId& workload, std::size_t firstTable = 0);
    void addShortNames(const std::vector<const Node*>& workloads);

    // By the letters of a name, and by its stem. The last two have the names without a prefix that
    // most share, as a figure shows them.
    std::array<std::map<std::string, std::set<ObjectId>>, 4> tables_;
};

} // namespace maqueta::application
