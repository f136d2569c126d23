// What has happened since the last action, and what came of it. It is a function of the moment, so
// it also holds after going back in time.
//
// The conclusion replaces the caption when the last step has stood for 8 s. Lost requests are
// summed from the charts' samples, and so are approximate. An exercise has no conclusion, which
// would give its causes away.
#pragma once

#include "app/playback/moment.h"
#include "views/guide/what_happened_panel.h"

namespace maqueta::app {

struct Conclusion {
    QString verdict; // Does the cluster work?
    QString pods;    // Each of these four texts may be empty.
    QString visitors;
    QString duration;
    QString nextFailure;
    bool workloadsAreWhole = true;
};

// Nothing unless the last action broke, repaired or restored something.
std::optional<Conclusion> conclusionOf(const Moment& moment);
views::Story storyOf(const Moment& moment);

} // namespace maqueta::app
