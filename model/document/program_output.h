// A program can turn a Secret's value into anything, so no search would find it. A document without
// the values therefore has nothing that programs wrote, and nothing that people gave them.
// Passwords are also typed where no Secret exists, so the work in shells is left out in any case.
#pragma once

#include "cluster/world.h"
#include "machines/saved_state.h"

namespace maqueta::document {

void leaveOutWhatProgramsWrote(cluster::SavedState& state);
// Drops logs, and the files of machines that the cluster does not need. Pods keep their files.
void leaveOutWorkInShells(cluster::SavedState& state);
// Returns null when the object repeats nothing that a probe, a hook or a container printed.
base::Ref<api::Object> withoutProgramOutput(const api::Object& object);

} // namespace maqueta::document
