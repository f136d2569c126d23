// How many visits make an autoscaler add a pod.
#pragma once

#include "picture/picture.h"

namespace maqueta::cluster {

// Returns how many visits a second the target's pods must get together. Empty if the autoscaler
// does not measure CPU, may add no pod, or aims above the pods' limit.
std::optional<double> visitsToGrow(const World& world, const Picture& picture,
                                   const AutoscalerPicture& scaler, double tolerance);

struct NextGrowth {
    std::string workload;
    std::int64_t visitors = 0; // A second, rounded to two digits.
};
// Looks at the autoscaler that the group would wake first. One visit may cause several calls.
std::optional<NextGrowth> nextGrowthOf(const Picture& picture, const VisitorsPicture& group);

} // namespace maqueta::cluster
