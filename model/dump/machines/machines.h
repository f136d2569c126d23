// Builds the machines of an imported cluster from the Nodes and Pods of its dump.
//
// MachineSpec::like names the Node whose labels, taints, resources, versions and conditions the
// kubelet reports, also after a restart. They are not stored in MachineSpec, because every Picture
// would copy them for each node. A machine with another name is a healthy, uncordoned copy without
// the controllers' temporary taints. A node whose Ready is Unknown starts powered off, and is
// healthy once powered on.
//
// A role label, a role taint or a kube-apiserver mirror pod marks a control-plane node. At most
// seven become one, and etcd_places.h finds the members. If none of them is alive,
// one machine without kubelet or zone stands in: three would give the same answers for three times
// the messages. A mirror pod runs like any other pod, independently of the model's process of that
// name, and comes back when deleted.
#pragma once

#include "api/object.h"
#include "base/sentence.h"

#include <vector>

namespace maqueta::cluster {
struct SavedState;
}

namespace maqueta::dump {

// Fills `state.machines` and `state.imported`, and returns what it has assumed.
//
// `objects` are all that the store will hold, with their uids, and with their times as the model
// counts them: `state.at` is the moment of the dump. There is at least one Node. Nodes and Pods
// that must be put right are replaced in place, and a Node that only pods name is appended, without
// a uid.
std::vector<base::Sentence> addMachines(std::vector<api::ObjectRef>& objects,
                                        const std::vector<std::string>& etcdMembers,
                                        cluster::SavedState& state);

} // namespace maqueta::dump
