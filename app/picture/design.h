// A design is a set of manifests that is only to be drawn. It may be one file of a larger
// application, and was not written for the model's small cluster. Neither should look like a fault
// in the picture. The command line and the window apply a design in the same way, and then draw
// document::applicationGraphOf().
#pragma once

#include "application/figure/side_file.h"
#include "history/history.h"
#include "manifest/review.h"

#include <QStringList>

#include <atomic>

namespace maqueta::app {

// Adds the namespaces and accounts that nobody has, and gives the objects an order of their own, so
// that the order of the files changes nothing. An object without a definition is a warning, and no
// refusal. `cluster` is empty when none runs yet.
manifest::Review reviewOfDesign(std::vector<manifest::ManifestObject> objects,
                                const store::Root& cluster, api::Version version);
// The same, but the objects keep their order, so that pods get the nodes that `maqueta run` gives
// them.
manifest::Review reviewInOwnOrder(std::vector<manifest::ManifestObject> objects,
                                  const store::Root& cluster, api::Version version);

// Runs until the pods are ready, for four minutes at most. Returns the workers that it has added
// while pods waited for room.
std::vector<cluster::MachineSpec> runUntilSettled(history::History& history,
                                                  const std::atomic<bool>* stop = nullptr);
// Returns the workers that a default cluster lacks for the design.
std::vector<cluster::MachineSpec> workersLackingFor(const manifest::Review& design,
                                                    const std::atomic<bool>* stop);
QString moreWorkersText(std::size_t added);
// The workloads that do not get ready, with their reasons. The model lacks their operators, disks
// and programs, so that says nothing of the design. Empty if a pod could not run anywhere.
QStringList waitingInModelOnly(const cluster::World& world);

base::Result<application::SideFile> loadSideFile(const std::string& path);

} // namespace maqueta::app
