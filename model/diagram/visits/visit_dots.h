// The dots of visitors are a pure function of a picture, its layout and the film's time.
//
// They set out at a steady beat of the film's clock, however fast the cluster's time runs. Each is
// drawn from the steps that visits really took in the second before it set out.
#pragma once

#include "diagram/layout/layout.h"
#include "diagram/motion/film.h"

namespace maqueta::diagram {

struct VisitDot {
    Point at;
    std::int32_t pod = -1; // It goes to this pod of the picture.
    bool call = false;     // A pod sent it, for a visit that it had got.
    // It has ended without an answer. This grows from 0 to 1 while its sign fades.
    std::optional<double> lost = {};
};

// So many visits a second are one dot a second.
std::int64_t visitsPerDot(const cluster::Picture& picture);

// A film that is played at a `speed` above 1 keeps the dots at their usual pace.
std::vector<VisitDot> visitDotsAt(const cluster::Picture& picture, const Layout& layout,
                                  const MovieMap& film, double movie, double speed);

} // namespace maqueta::diagram
