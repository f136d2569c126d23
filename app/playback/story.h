// What has happened since the last action, and what came of it. It is a function of the moment, so
// it also holds after going back in time.
#pragma once

#include "app/playback/moment.h"
#include "views/guide/what_happened_panel.h"

namespace maqueta::app {

struct Conclusion {
    QString verdict; // Does the cluster work?
    QString pods;    // Each of these four is empty where it has nothing to say.
    QString visitors;
    QString duration;
    QString nextFailure;
    bool workloadsAreWhole = true;
};

// Nothing unless the last action broke, repaired or restored something.
std::optional<Conclusion> conclusionOf(const Moment& moment);
views::Story storyOf(const Moment& moment);

} // namespace maqueta::app
