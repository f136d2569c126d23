// The rates say how many visits a second each pod got lately, and where visits are lost. They are
// counted from the visitors' flow logs, and change once a second.
#pragma once

#include "cluster/picture/picture.h"

#include <map>
#include <string_view>
#include <vector>

namespace maqueta::diagram {

using VisitStep = cluster::FlowStep<std::string_view>;

// Returns the index of the pod "namespace/name", or -1 when the picture lacks it.
std::int32_t podCalled(const cluster::Picture& picture, std::string_view name);
// Returns the pod that is to blame for the step, or nothing. A pod that waits in vain for another
// one is not.
std::string_view blamedPod(const VisitStep& step);

struct VisitLoss {
    VisitStep step;        // This is the last one that was lost there. It points into the picture.
    std::int32_t pod = -1; // This pod of the picture is to blame.
    double perSecond = 0;
};

struct VisitRates {
    // The keys are indices into Picture::pods. What a pod loses is part of what it gets.
    std::map<std::uint32_t, double> gets;
    std::vector<VisitLoss> losses; // The largest comes first.
    std::vector<const cluster::ServicePicture*> asked;

    // Tells whether visits go to a Service of this pod's workload, so that it might get some.
    bool concern(const cluster::PodPicture& pod) const;
};
VisitRates visitRatesOf(const cluster::Picture& picture);

} // namespace maqueta::diagram
