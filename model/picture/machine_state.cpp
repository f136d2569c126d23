#include "picture/machine_state.h"

namespace maqueta::cluster {

MachineState stateOf(const MachinePicture& machine) {
    using enum MachineState;
    if (!machine.exists) return Gone;
    if (!machine.on) return Off;
    if (!machine.plugged) return Unplugged;
    if (machine.health.cutOff) return CutOff;

    if (machine.spec.isNode() && !machine.ready) return NotReady;
    return machine.unschedulable ? Cordoned : Well;
}

bool isOutOfReach(const MachinePicture& machine) {
    return stateOf(machine) <= MachineState::CutOff;
}

bool hasFailed(const MachinePicture& machine) {
    return stateOf(machine) <= MachineState::NotReady;
}

base::Sentence wordsFor(MachineState state) {
    switch (state) {
    case MachineState::Gone: return {MAQUETA_TEXT("Board", "a Node without a machine")};
    case MachineState::Off: return {MAQUETA_TEXT("Board", "no power")};
    case MachineState::Unplugged: return {MAQUETA_TEXT("Board", "cable pulled")};
    case MachineState::CutOff: return {MAQUETA_TEXT("Board", "cut off")};
    case MachineState::NotReady: return base::verbatim("NotReady");
    case MachineState::Cordoned: return {MAQUETA_TEXT("Board", "cordoned")};
    case MachineState::Well: break;
    }
    return {};
}

base::Sentence shortWordsFor(MachineState state) {
    switch (state) {
    case MachineState::Gone: return {MAQUETA_TEXT("Board", "gone")};
    case MachineState::Off: return {MAQUETA_TEXT("Board", "off")};
    case MachineState::Unplugged: return {MAQUETA_TEXT("Board", "no cable")};
    default: return wordsFor(state);
    }
}

} // namespace maqueta::cluster
