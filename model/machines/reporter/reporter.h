// Writes the beats of the trace from what the parts note.
#pragma once

#include "machines/step.h"
#include "node/note.h"

namespace maqueta::cluster {

class Reporter final : public OwnerOf<ReporterState> {
public:
    using OwnerOf::OwnerOf;

    // The Leases that processes on the machine hold.
    Names leasesHeldOn(network::MachineId machine) const;
    // Milliseconds since the machine's kubelet last renewed its Lease; nothing when it never did.
    std::optional<std::int64_t> sinceRenewalOn(network::MachineId machine) const;
    // Whether the API says so of the machine's Node.
    bool saidReady(network::MachineId machine) const;
    // The control planes that the network lets write to etcd.
    std::vector<network::MachineId> servingPlanes() const;
    // The Ready nodes whose heartbeats reach none of those. Empty if there is none to miss them.
    Names unreachableNodes() const;
    void note(network::ProcessId self, const store::Note& note);
    void note(network::ProcessId self, const api::Note& note);
    void note(network::ProcessId self, const scheduler::Note& note);
    void note(network::ProcessId self, const controllers::Note& note);
    void note(network::ProcessId self, const node::Note& note);
    void note(network::ProcessId self, const KubectlRequestEnd& end);
    void note(network::ProcessId self, const EvictionBlocked& blocked); // drains.cpp
    void note(network::ProcessId, const NodeDrained&) {} // The machine's removal has a beat.
    void note(network::ProcessId self, const PersonNote& any) {
        std::visit([&](const auto& one) { note(self, one); }, any);
    }
    void started(network::ProcessId id);
    // The sentence may use {machine}.
    void maintenance(network::MachineId machine, base::Sentence what, const Fields& facts = {});
    // The same for what etcd refuses by itself, which is nobody's action.
    void etcdRefuses(network::MachineId machine, base::Sentence what);
    void repeatBeat(network::ProcessId self, const api::Repeat& repeat);
    // Tells when nothing can be changed any more, and when it can again: after each act, and after
    // a member of etcd or an API server has started or ended.
    void watchWrites();
    // A beat of a process has the field `machine`, and then these.
    Beat partBeat(network::ProcessId self, BeatKind kind, std::string part, std::string object,
                  std::string what, Fields fields = {}) const;
    // A beat of a machine has the fields `machine` and `role`.
    Beat machineBeat(network::MachineId id, BeatKind kind, std::string what) const;

private:
    // Adds the fields `via` and `store` for a client of the API, or `store` for an API server.
    void addWay(Beat& beat, network::ProcessId process) const;
    void decided(network::ProcessId self, const scheduler::Decided& d);
    void scaled(network::ProcessId self, const controllers::ReplicaSetScaled& s);
    std::string imageOf(const base::Text& ns, const base::Text& replicaSet) const;
    std::optional<std::int64_t> deadlineOf(const base::Text& ns,
                                           const base::Text& deployment) const;
    std::optional<std::int64_t> deadlineOf(const node::PodName& pod) const;
    void rejoined(network::ProcessId self, std::uint64_t leaderId, std::uint64_t term);
    std::string whyUnserved(network::ProcessId client, const KubectlRequestEnd& end,
                            const Quorum& quorum) const;
    std::optional<sim::Duration> sinceRenewal(std::string_view node) const;
    Names silentNodes() const;
    // Voting members that hear each other, of the side that has most of them.
    std::size_t largestSide(const store::ConfState& conf) const;
    void leaseBeat(network::ProcessId self, const api::LeaseTaken& taken);
    void leaseBeat(network::ProcessId self, const api::LeaseLost& lost);
};

inline Reporter Step::reporter() {
    return {*this, w_.reporter_};
}
inline Reporter StepPart::reporter() const {
    return step_.reporter();
}

} // namespace maqueta::cluster
