// Makes, copies, compares and destroys an Intervention, once for the whole program.
#include "acts/intervention.h"

namespace maqueta::cluster {

Intervention::Intervention() = default;
Intervention::Intervention(const Intervention&) = default;
Intervention::Intervention(Intervention&&) noexcept = default;
Intervention::~Intervention() = default;
Intervention& Intervention::operator=(const Intervention&) = default;
Intervention& Intervention::operator=(Intervention&&) noexcept = default;

bool Intervention::operator==(const Intervention& other) const {
    return static_cast<const InterventionVariant&>(*this) ==
           static_cast<const InterventionVariant&>(other);
}

template <class Act, std::enable_if_t<isAlternativeOf<Act, InterventionVariant>, int>>
Intervention::Intervention(Act act)
    : InterventionVariant(std::in_place_type<Act>, std::move(act)) {}

template Intervention::Intervention(AddMachine);
template Intervention::Intervention(RemoveMachine);
template Intervention::Intervention(PowerOff);
template Intervention::Intervention(PowerOn);
template Intervention::Intervention(CrashProcess);
template Intervention::Intervention(StartProcess);
template Intervention::Intervention(PullCable);
template Intervention::Intervention(PlugCable);
template Intervention::Intervention(CutNetwork);
template Intervention::Intervention(HealNetwork);
template Intervention::Intervention(HealCut);
template Intervention::Intervention(InjectFault);
template Intervention::Intervention(HealFault);
template Intervention::Intervention(HealEverything);
template Intervention::Intervention(SetUsage);
template Intervention::Intervention(Misbehave);
template Intervention::Intervention(SetVisitors);
template Intervention::Intervention(SendRequest);
template Intervention::Intervention(SaveSnapshot);
template Intervention::Intervention(LoadSnapshot);
template Intervention::Intervention(MoveLeader);
template Intervention::Intervention(RestoreSnapshot);
template Intervention::Intervention(ApplyObjects);
template Intervention::Intervention(ScaleObject);
template Intervention::Intervention(SetImage);
template Intervention::Intervention(UndoRollout);
template Intervention::Intervention(DeleteObject);
template Intervention::Intervention(Cordon);
template Intervention::Intervention(Drain);
template Intervention::Intervention(ClientRequest);
template Intervention::Intervention(EditObjects);
template Intervention::Intervention(ChangeMachine);
template Intervention::Intervention(ExecInContainer);
template Intervention::Intervention(WriteToContainer);
template Intervention::Intervention(ConnectToPod);
template Intervention::Intervention(PublishImage);
template Intervention::Intervention(DisarmAlarms);
template Intervention::Intervention(CommandOutput);
template Intervention::Intervention(ResizePod);
template Intervention::Intervention(RemoveWorker);

} // namespace maqueta::cluster
