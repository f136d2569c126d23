// Saves the rules of nodes. They lag behind etcd where kube-proxy hears of no changes, so a cluster
// that is reopened cannot make them from etcd's data alone.
#pragma once

#include "machines/saved_state.h"
#include "visits/visitors.h"

namespace maqueta::cluster {

// `state` must have the machines and the store already.
void saveRules(const Machines& machines, const VisitsState& visits, SavedState& state);
// Returns the objects from which those rules were made.
store::Table heardObjects(const SavedRules& rules, const SavedState& state);

} // namespace maqueta::cluster
