// Says for each kind of action whether it holds text that a person may not want to share. An action
// that is in none of the three lists does not compile.
#pragma once

#include "acts/intervention.h"

namespace maqueta::cluster {

// These hold only names, addresses and numbers, which the diagram shows anyway.
template <class Act>
concept HoldsOnlyNames = isAlternativeOf<
    Act,
    std::variant<AddMachine, RemoveMachine, ChangeMachine, PowerOff, PowerOn, CrashProcess,
                 StartProcess, PullCable, PlugCable, CutNetwork, HealNetwork, HealCut, InjectFault,
                 HealFault, HealEverything, SetUsage, Misbehave, SetVisitors, SendRequest,
                 SaveSnapshot, MoveLeader, DisarmAlarms, RestoreSnapshot, ScaleObject, SetImage,
                 ResizePod, UndoRollout, DeleteObject, Cordon, Drain, RemoveWorker, PublishImage>>;

// These hold whole objects. Pictures keep them, without the values of Secrets.
template <class Act>
concept HoldsObjects =
    isAlternativeOf<Act, std::variant<ApplyObjects, EditObjects, ClientRequest, LoadSnapshot>>;

// These hold what a person typed or sent, or the answer to it. Pictures leave that out.
template <class Act>
concept HoldsTypedText =
    isAlternativeOf<Act,
                    std::variant<ExecInContainer, WriteToContainer, CommandOutput, ConnectToPod>>;

template <class Act>
concept DeclaresItsText = (HoldsOnlyNames<Act> + HoldsObjects<Act> + HoldsTypedText<Act> == 1);

// Returns whether there was any.
bool leaveOutTypedText(Intervention& act);

} // namespace maqueta::cluster
