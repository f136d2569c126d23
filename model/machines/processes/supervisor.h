// Power and the lives of processes: machines that are switched on and off, processes that start,
// end, crash, stand still and are started again, and their timers.
//
// As with static pods, a crashed process starts again after 1 s, then after 10 s, and the pause
// doubles up to 300 s.
#pragma once

#include "cluster/step.h"

namespace maqueta::cluster {

class Supervisor final : public StepPart {
public:
    using StepPart::StepPart;

    enum class Ending : std::uint8_t { Crash, PowerCut };
    void setTimer(network::ProcessId self, sim::Time at, std::uint64_t token);
    void syncDisk(network::ProcessId self, std::size_t bytes, std::uint64_t token);
    void powerOn(network::MachineId machine);
    void powerOff(network::MachineId machine);
    void startProcesses(network::MachineId machine); // as its system does once it is up
    void buildPart(network::ProcessId id);           // a fresh part, knowing only its disk
    void startProcess(network::ProcessId id);
    void tellStaticPods(network::MachineId machine);
    void stopProcess(network::ProcessId id, Ending ending);
    void crash(network::ProcessId id, bool staysDown);
    void startWanted(network::ProcessId id);
    // An event ended in an exception. The process that was handling it crashes, as a Go program
    // does that panics, so that nothing goes on from a state that is half changed.
    void panic(const sim::Event& event);
    void loopCrash(network::ProcessId id);
    template <class F>
    void clientPart(network::ProcessId id, F&& f); // parts.h
    // Calls f(kubelet, runtime, outbox) when a kubelet runs on the machine (parts.h).
    template <class F>
    void withKubelet(network::MachineId machine, F&& f);
    // After a part has run: it may have asked to be ended.
    void afterPart(network::ProcessId id);
    store::MemberOptions memberOptions(network::ProcessId id) const;
    void pause(network::ProcessId id, bool paused);
    bool heldBack(const sim::Event& event);
    bool notYet(const sim::Event& event);
    // An etcd member's process after any input: one that found its log damaged ends.
    void afterMember(network::ProcessId id);
    void partTimer(network::ProcessId id, std::uint64_t token);
    void diskSynced(network::ProcessId id, std::uint64_t token);

private:
    void startAfter(network::ProcessId id, sim::Duration delay);
    // The supervisor's part: starts an ended process again after its back-off.
    void restartLater(network::ProcessId id);
    void dropHeld(network::ProcessId id); // the process ended: nobody waits for it any more
    void pushTimer(sim::Event event, sim::Time local);
    bool storeCanStart(network::ProcessId id);
    bool isOfWrites(network::ProcessId id) const; // without it nothing may be writable
};

inline Supervisor Step::supervisor() {
    return Supervisor(*this);
}
inline Supervisor StepPart::supervisor() const {
    return Supervisor(step_);
}

} // namespace maqueta::cluster
