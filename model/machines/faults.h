// Hardware actions: machines, cables, lasting faults and the user's terminals.
#pragma once

#include "cluster/step.h"

#include <functional>

namespace maqueta::cluster {

class HardwareActs final : public StepPart {
public:
    using StepPart::StepPart;

    // `who` names the component that did it; empty for the user.
    network::MachineId addMachine(const MachineSpec& spec, std::string_view who = {});
    void removeMachine(network::MachineId machine, std::string_view who = {});
    void changeMachine(network::MachineId id, const ChangeMachine& act);
    void serve(const controllers::CloudRequest& request); // as the cloud
    bool plugged(network::MachineId machine) const { return w_.fabric_.plugged(machine); }
    void plug(network::MachineId machine, bool plugged);
    void cut(const CutNetwork& cut);
    bool networkBroken() const; // a cut, a pulled cable or a faulty link
    void healNetwork();
    // hardware_acts_applications.cpp
    struct RunningPod {
        network::MachineId machine;
        base::Text uid;
    };
    std::vector<RunningPod> runningPods(const std::string& ns, const std::string& pod,
                                        const std::string& workload) const;
    base::Status refuseTarget(const std::string& ns, const std::string& pod,
                              const std::string& workload) const;
    base::Status setUsage(const SetUsage& act);
    base::Status misbehave(const Misbehave& act);
    void shareLoads();
    base::Status
    ask(std::vector<KubectlRequest> requests); // in a terminal (hardware_acts_terminals.cpp)
    void goOnBehindDrain(network::ProcessId terminal);
    base::Status injectFault(Fault fault);
    base::Status healFault(const Fault& fault);
    // Runs the fault's effect, or undoes it. troubleWays() applies the faults of links.
    base::Status applyFault(const Fault& fault, bool active);
    void applyFaultsAtStart(network::ProcessId id);
    base::Status healCut(const CutNetwork& cut);
    base::Status healEverything();
    void troubleWays(); // Passes all cuts and link faults to the fabric again.

private:
    bool changeContainer(
        const RunningPod& pod, const std::string& container,
        const std::function<void(node::Runtime&, const base::Text&, sim::Time)>& change);
    network::ProcessId openTerminal(network::MachineId machine);
    void forgetFaultsOf(std::string_view machine);
    base::Status checkFault(const Fault& fault) const;
};

inline HardwareActs Step::hardware() {
    return HardwareActs(*this);
}
inline HardwareActs StepPart::hardware() const {
    return HardwareActs(step_);
}

} // namespace maqueta::cluster
