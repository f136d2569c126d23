// Tells which workload a folder, a file or a host is named after.
#pragma once

#include "application/graph.h"

#include <array>

namespace maqueta::application {

// "Order.API" and "order-api" give "orderapi".
std::string lettersOfName(std::string_view name);
// "Order.API", "orders" and "order-service-deployment" all give "order".
std::string stemOfName(std::string_view name);
// "orders-db", "ordersdb" and "mysql-orders" give "order", and "postgres" gives nothing.
std::string stemOfStore(std::string_view name);

// It goes by names and labels such as "frontend".
bool runsInBrowser(const Node& workload);
// Browsers go to a workload of such a name, and others have its address only to send them there.
bool mayHavePages(std::string_view name);
bool isGateway(std::string_view name);
// Many different programs run in an image of such a name, as in "python".
bool isBaseImage(std::string_view name);

class WorkloadNames {
public:
    // A folder called "redis" or "db" holds the code of a client, so folders are not of stores.
    enum class Stores : std::uint8_t { Without, With };

    explicit WorkloadNames(const Graph& graph, Stores stores = Stores::Without);

    // Returns nothing unless exactly one workload has such a name.
    ObjectId named(std::string_view name) const;
    // `path` has slashes, and begins with the name of the folder that is searched.
    ObjectId ownerOf(std::string_view path) const;

    // Returns the workloads that run the same image as this one, and so have the same sources.
    std::vector<ObjectId> twinsOf(const ObjectId& workload) const;
    // Returns nothing unless there is one, or, with `takesTwins`, all run one image.
    ObjectId onlyOf(std::set<ObjectId> workloads, bool takesTwins) const;
    // Returns a workload of the application's only server program, or nothing if there are more.
    ObjectId onlyProgram() const { return onlyProgram_; }

private:
    void add(std::string_view name, const ObjectId& workload, std::size_t firstTable = 0);
    void addNamesOfRole(const Node& node);
    void addShortNames(const std::vector<const Node*>& workloads);
    void addPrograms(const std::vector<const Node*>& workloads);
    ObjectId lookUp(std::string_view name, bool takesTwins) const;
    ObjectId resembling(std::string_view folder) const;

    // By the letters of a name, and by its stem. The last two have the names without a prefix that
    // most share, as a figure shows them.
    std::array<std::map<std::string, std::set<ObjectId>>, 4> tables_;
    std::map<ObjectId, std::string> images_;                // Of those that have own sources.
    std::map<std::string, std::vector<ObjectId>> programs_; // By image.
    ObjectId onlyProgram_;
};

} // namespace maqueta::application
