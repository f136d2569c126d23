// The dots of visitors are a pure function of a picture, its layout and the playback time.
//
// Dots start at a steady rate of playback time, however fast the simulation runs. Each is sampled
// from the steps that visits took in the second before. A real visit takes milliseconds, so one dot
// per visit would leave the links empty during a step and flood them during a shortened wait. So "1
// dot = 5 visits" is exact only in real time.
//
// Limits:
// * A dot goes straight to its pod, or among tiles to its zone. Only a followed request shows the
//   entry node, DNS and the way back.
// * Calls between pods are smaller dots, at most 30 a second, and do not wait for their cause.
// * The log lags by up to two seconds, so a pod that has just left its Service still gets dots.
// * A dot whose pod is deleted disappears. When a long wait begins, dots may change their goal
//   once.
#pragma once

#include "diagram/layout/layout.h"
#include "diagram/motion/film.h"

namespace maqueta::diagram {

struct VisitDot {
    Point at;
    std::int32_t pod = -1; // The destination; index into Picture::pods.
    bool call = false;     // A call from one pod to another.
    // Set when unanswered; grows from 0 to 1 while its symbol fades.
    std::optional<double> lost = {};
};

// Returns how many visits one dot stands for.
std::int64_t visitsPerDot(const cluster::Picture& picture);

// At a `speed` above 1 the dots keep their usual pace.
std::vector<VisitDot> visitDotsAt(const cluster::Picture& picture, const Layout& layout,
                                  const MovieMap& film, double movie, double speed);

} // namespace maqueta::diagram
