// Who looks after etcd: its membership follows the machines, snapshots are saved, loaded and
// restored.
//
// As with `kubeadm reset`, a machine is removed only after the leader has applied its member's
// removal. The rule in quorum.h is checked before the action and again when the change is proposed.
// Removal by force is a separate action. Replacing a member that still answers also leaves first:
// of two members, one that just ended would leave the other without a majority for ever.
//
// A snapshot whose cluster id this cluster never had is refused unless `anyCluster` is set. etcd
// would accept it, but in a classroom it is the wrong file. The first id is made of the first
// members and the seed; each restore gives a new one.
#pragma once

#include "machines/step.h"

namespace maqueta::cluster {

class EtcdOperator final : public OwnerOf<EtcdOperatorState> {
public:
    using OwnerOf::OwnerOf;

    void watchMembership(); // look at it from now on until it equals the machines
    void lookAtMembership();
    // The machine goes as soon as its member has left; refused when etcd would not let it go.
    base::Status beginLeaving(network::MachineId machine);
    base::Status moveLeader(network::ProcessId to);
    // Call it before a process stops cleanly. Only etcd's leader does anything then.
    void handOver(network::ProcessId stopping);
    base::Status saveSnapshot(const std::string& machine);
    base::Status loadSnapshot(const LoadSnapshot& act);
    void beginRestore(const RestoreSnapshot& act); // It replaces one that waits.
    // Whether the restore under way goes on only when members have power, or elect a leader.
    bool restoreWaits() const;
    void continueRestore();
    // Does nothing unless the member awaits a restore. Its machine must have power.
    void handOverSnapshot(network::ProcessId member);
    // The member has started from other data. That is a restore once readers get this data.
    void noticeRestoreByHand(network::ProcessId member, const store::Root& before);
    bool restoreLets(ProcessKind kind) const;
    base::Status replaceMember(network::MachineId machine);
    void shelve(ShelfSnapshot snapshot);

    void disarm(); // as soon as there is a leader
    void disarmAt(network::ProcessId member);
    void changeByHand(network::ProcessId at, store::ConfChangeType type, store::MemberId id);
    void followMachine(store::MemberId id) { own_.byHand.erase(id); }
    // Invalid when no machine has that peer URL.
    network::ProcessId memberAt(const std::string& url) const;
    // For a member that has not started yet, and perhaps never will.
    store::MemberId reserveId(const std::string& url);
    // Of several clusters, readers get the one with a quorum, or else with most running members.
    void chooseCluster();

private:
    network::ProcessId memberToSave(const std::string& machineName) const;
    Fields comparedWithSnapshot() const;
    store::Snapshot restoredContent() const;
    void rebuildMembers();
    Names membersWithOtherData() const;
    std::uint32_t numberOnShelf(const store::Mvcc& data) const;
    bool storeLeads() const; // some member is Raft leader
    store::ConfChangeRef nextMembershipChange(const Machines::Electorate& now, bool& settled);
    bool mayAdd(const Machines::Electorate& now, network::MachineId machine);
    bool improveMembership(); // true when it equals the machines
    void afterParting(const store::ConfState& conf);
};

inline EtcdOperator Step::etcdOperator() {
    return {*this, w_.etcd_};
}
inline EtcdOperator StepPart::etcdOperator() const {
    return step_.etcdOperator();
}

} // namespace maqueta::cluster
