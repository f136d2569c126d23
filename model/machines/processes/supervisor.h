// Power and the lives of processes: machines that are switched on and off, processes that start,
// end, crash, stand still and are started again, and their timers.
//
// As with static pods, a crashed process starts again after 1 s, then after 10 s, and the pause
// doubles up to 300 s.
#pragma once

#include "machines/step.h"
#include "node/kubelet.h"

namespace maqueta::cluster {

struct SavedMachine;

class Supervisor final : public OwnerOf<SupervisorState> {
public:
    using OwnerOf::OwnerOf;

    enum class Ending : std::uint8_t { Crash, PowerCut };
    // supervisor_machines.cpp. An installed machine makes no beat, and starts no process.
    network::MachineId install(const MachineSpec& spec);
    void install(const SavedMachine& saved);
    // `who` names the component that did it; empty for the user.
    network::MachineId addMachine(const MachineSpec& spec, std::string_view who = {});
    void removeMachine(network::MachineId machine, std::string_view who = {});
    // Does nothing if the machine has gone already. `act` is the number of a RemoveWorker.
    void removeDrained(std::string_view worker, std::uint64_t act);
    void changeMachine(network::MachineId id, const ChangeMachine& act);
    void serve(const controllers::CloudRequest& request); // as the cloud
    std::vector<base::Text> renewEndpointLease(network::ProcessId server);
    void setParting(network::MachineId id, Parting parting) {
        own_.machines.write(id.value).parting = parting;
    }
    // Every member that has its disk gets that store, and a log that begins there.
    void restoreMembers(const store::Snapshot& content);
    // The members that exist become the first voters of a new cluster. Returns them.
    const std::vector<store::MemberId>& foundCluster();
    void replaceDisk(network::ProcessId member); // by an empty one, without the old one's faults
    // The member must not run during these two.
    void setDisk(network::ProcessId member, store::Disk disk);
    void setMemberId(network::ProcessId member, store::MemberId id);
    void freeStore(network::ProcessId id); // Ends the fault full-store, and leaves its alarm.
    void startEmptyMember(network::MachineId machine); // under a new id

    base::Status ask(std::vector<KubectlRequest> requests); // supervisor_terminals.cpp
    // Runs the fault's effect, or undoes it (fault_effects.cpp).
    base::Status applyFault(const Fault& f, bool active);

    // The component that a process runs, to give it an input.
    store::Member& member(network::ProcessId id) { return partIn(own_.members, id); }
    api::ApiServer& apiServer(network::ProcessId id) { return partIn(own_.apiServers, id); }
    LoadBalancer& balancer(network::ProcessId id) { return partIn(own_.balancers, id); }
    node::Kubelet& kubelet(network::ProcessId id) { return partIn(own_.kubelets, id); }

    void setTimer(network::ProcessId self, sim::Time at, std::uint64_t token);
    void syncDisk(network::ProcessId self, std::size_t bytes, std::uint64_t token);
    void powerOn(network::MachineId machine);
    void powerOff(network::MachineId machine);
    void buildPart(network::ProcessId id); // a fresh part, knowing only its disk
    void startProcess(network::ProcessId id);

    void stopProcess(network::ProcessId id, Ending ending);
    void crash(network::ProcessId id, bool staysDown);
    void startWanted(network::ProcessId id); // repairs its manifest first
    void restart(network::ProcessId id);     // at once, and without its back-off
    void stopAll(ProcessKind kind);
    void startAll(ProcessKind kind);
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
    void takeAway(network::MachineId id, Fields facts);
    template <class Part, std::size_t chunk>
    Part& partIn(sim::CowVector<sim::Cow<Part>, chunk>& parts, network::ProcessId id) {
        return parts.write(w_.process(id).index).write();
    }
    network::ProcessId addProcess(network::MachineId machine, ProcessKind kind);
    void unlist(network::MachineId id);
    network::ProcessId openTerminal(network::MachineId machine);
    void goOnBehindDrain(network::ProcessId terminal);
    void startAfter(network::ProcessId id, sim::Duration delay);
    // The supervisor's part: starts an ended process again after its back-off.
    void restartLater(network::ProcessId id);
    void dropHeld(network::ProcessId id); // the process ended: nobody waits for it any more
    void pushTimer(sim::Event event, sim::Time local);
    bool canStart(network::ProcessId id);
    bool isOfWrites(network::ProcessId id) const; // without it nothing may be writable
};

inline Supervisor Step::supervisor() {
    return {*this, w_.supervisor_};
}
inline Supervisor StepPart::supervisor() const {
    return step_.supervisor();
}

} // namespace maqueta::cluster
