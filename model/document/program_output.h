// A program can turn a Secret's value into anything, so no search would find it. A document without
// the values therefore has nothing that programs wrote, and nothing that people gave them.
#pragma once

#include "cluster/world.h"
#include "machines/saved_state.h"

namespace maqueta::document {

void leaveOutWhatProgramsWrote(cluster::SavedState& state);
void leaveOutWhatWasTyped(cluster::Intervention& act);
// Returns null when the object repeats nothing that a probe, a hook or a container printed.
base::Ref<api::Object> withoutProgramOutput(const api::Object& object);

} // namespace maqueta::document
