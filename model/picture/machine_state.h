// A machine's state and its words, for every view and export.
#pragma once

#include "base/sentence.h"
#include "picture/machine_picture.h"

namespace maqueta::cluster {

// The first that applies counts. Up to CutOff they tell what is, and then what the API says.
enum class MachineState : std::uint8_t { Gone, Off, Unplugged, CutOff, NotReady, Cordoned, Well };

MachineState stateOf(const MachinePicture& machine);
// Whether it can take no part in the cluster, whatever the API says by now.
bool isOutOfReach(const MachinePicture& machine);
// Whether it is out of reach or NotReady.
bool hasFailed(const MachinePicture& machine);

// Both are empty for a machine that is well.
base::Sentence wordsFor(MachineState state);
base::Sentence shortWordsFor(MachineState state);

} // namespace maqueta::cluster
