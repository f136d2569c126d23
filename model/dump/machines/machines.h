// The machines of an imported cluster are made of the Nodes and Pods of its dump.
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
                                        cluster::SavedState& state);

} // namespace maqueta::dump
