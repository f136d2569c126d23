// The input of `maqueta whatif --report`. Only a build with the window can draw a report.
#pragma once

#include "whatif/weak_spots/weak_spots.h"

namespace maqueta::cluster {
class World;
}
namespace maqueta::document {
struct Origin;
}

namespace maqueta::app {

// What was not asked for is null.
struct ReportRequest {
    std::string path;
    std::string language;
    std::string name;
    const document::Origin* origin = nullptr;
    const cluster::World* today = nullptr;
    const cluster::World* afterwards = nullptr;
    const whatif::Answer* answer = nullptr;
    const whatif::WeakSpots* weakSpots = nullptr;
};

// Returns the exit status.
using WriteReport = int (*)(const ReportRequest& wish);

} // namespace maqueta::app
