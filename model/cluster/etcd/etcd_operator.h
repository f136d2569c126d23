// Who looks after etcd: its membership follows the machines, snapshots are saved, loaded and
// restored.
#pragma once

#include "cluster/step.h"

namespace maqueta::cluster {

class EtcdOperator final : public StepPart {
public:
    using StepPart::StepPart;

    void watchMembership(); // look at it from now on until it equals the machines
    void lookAtMembership();
    // The machine goes as soon as its member has left; refused when etcd would not let it go.
    base::Status beginLeaving(network::MachineId machine);
    base::Status moveLeader(network::ProcessId to);
    base::Status saveSnapshot(const std::string& machine);
    base::Status loadSnapshot(const LoadSnapshot& act);
    void beginRestore(const RestoreSnapshot& act);
    void continueRestore();
    bool restoreLets(ProcessKind kind) const;
    base::Status replaceMember(network::MachineId machine);

private:
    network::ProcessId memberToSave(const std::string& machineName) const;
    void stopAll(ProcessKind kind);
    void startAll(ProcessKind kind);
    Fields comparedWithSnapshot() const;
    store::Snapshot restoredContent() const;
    void rebuildMembers();
    bool storeLeads() const; // some member is Raft leader
    store::ConfChangeRef nextMembershipChange(const World::Electorate& now, bool& settled) const;
    bool improveMembership(); // true when it equals the machines
    void afterParting(const store::ConfState& conf);
    void startEmptyMember(network::MachineId machine); // under a new id
};

inline EtcdOperator Step::etcdOperator() {
    return EtcdOperator(*this);
}
inline EtcdOperator StepPart::etcdOperator() const {
    return EtcdOperator(step_);
}

} // namespace maqueta::cluster
