// A save point has no processes, but a demonstration may go on in a shell that was opened before
// it. Only the earlier lines tell where that shell is and what it has defined. So they are repeated
// in a cluster that is thrown away, and the saved cluster takes nothing but the shell from it.
#pragma once

#include "history/journal.h"
#include "history/save_point.h"

namespace maqueta::history {

// Returns the numbers of those among the first `done` actions that opened a shell which a later
// action uses. If the run `goesOn` from there, a command may still be at work in a shell of the
// window, so those count too.
std::vector<std::uint64_t> shellsStillUsed(const std::vector<const Act*>& path, std::size_t done,
                                           bool goesOn);

// Opens SavePoint::openShells in `resumed`. `scratch` is the same cluster at power-on. A shell in a
// pod gets only its folder back, because the pod's other processes must stay as they are.
void reopenShells(const std::vector<const Act*>& path, const SavePoint& at, cluster::World scratch,
                  cluster::World& resumed);

} // namespace maqueta::history
