// Turns what an earlier version saved into today's format, before anything reads it. A default that
// has changed since is written into the file, so that it keeps its meaning.
//
// Each function leaves alone what is of today's format or a newer one, and what is damaged: the
// reader says why it refuses that.
//
// Simulation 1  Topology, settings, seed, journal, cursor and layout.
//            2  Adds `model`, and a save point for each branch.
//            3  Adds all optional members but `builtIn` of an action.
//            4  A missing `kubernetesVersion` is the newest, and no longer 1.32. Requests have no
//               cookies. Every `apply` is strict. `assumedImages` takes the place of the setting
//               `kubelet.readsCommands`.
//            5  A new cluster checks official names, and a new course cluster is as in courses.
// Lesson     2  Its stage starts a new cluster (newCluster()). In 1 it had Kubernetes 1.32, and
//               CoreDNS stayed on a control plane. Its actions and settings change as above.
//            3  Its stage has the defaults of simulation 5.
// Submission 2  Holds a lesson of format 2 or later.
// Snapshot   2  Adds `assumedImages`.
#pragma once

#include "base/json.h"

#include <string>

namespace maqueta::history {
struct SavePoint;
}

namespace maqueta::document {

// Such a simulation has no past, and gets today's defaults whichever format it names.
bool isHandWritten(const base::Json& simulation);

// A submission is upgraded with its simulation.
void upgradeSimulation(base::Json& simulation);
void upgradeLesson(base::Json& lesson);
// Takes any file's bytes, and changes only those of a snapshot.
void upgradeSnapshot(std::string& bytes);
// A save point is packed inside its simulation, so it is upgraded when it is unpacked.
void upgradeSavePoint(history::SavePoint& savePoint);

} // namespace maqueta::document
