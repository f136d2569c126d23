// Keeps etcd's membership equal to the machines that host it, as an operator with kubeadm and
// etcdctl does: a new machine's member joins as a learner, catches up, and is promoted; that of a
// machine that is to go leaves first, and then the machine goes. One change at a time, each
// proposed to the leader; without a leader nothing happens.
#include "machines/etcd/member_ids.h"
#include "machines/etcd/peer_urls.h"
#include "machines/parts.h"
#include "machines/static_pods/kubeadm_files.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

constexpr sim::Duration betweenLooks = sim::milliseconds(500);

} // namespace

// Of two that believe they lead, the one of the newer term; invalid when nobody does, or when it
// does not answer.
network::ProcessId Machines::etcdLeader() const {
    network::ProcessId leader;
    for (const network::ProcessId id : processesOf(ProcessKind::Etcd)) {
        const Process& p = process(id);
        if (!p.running || p.paused || isApart(id)) continue;
        const store::Member& m = member(p);
        if (!m.leads()) continue;
        if (!leader.valid() || m.term() > member(process(leader)).term()) leader = id;
    }
    return leader;
}

// The membership as the leader applied it; without one, as the member that applied most.
Machines::Electorate Machines::electorate() const {
    Electorate out;
    out.leader = etcdLeader();
    if (out.leader.valid()) {
        out.conf = member(process(out.leader)).membership();
        return out;
    }
    store::Index best = 0;
    for (const network::ProcessId id : processesOf(ProcessKind::Etcd)) {
        const Process& p = process(id);
        if (!machine(p.machine).exists || isApart(id)) continue;
        const store::Disk& disk = restingDisk(p);
        const store::Index applied = p.running ? member(p).appliedIndex() : disk.applied;
        if (applied <= best) continue;
        best = applied;
        out.conf = p.running ? member(p).membership() : disk.conf;
    }
    if (best == 0) out.conf.voters = *supervisor_.initialMembers; // none has started yet
    return out;
}

MemberView Machines::viewOf(const Electorate& electorate, std::uint64_t raftId) const {
    MemberView out;
    if (base::isAmong(raftId, electorate.conf.voters))
        out.membership = Membership::Voter;
    else if (base::isAmong(raftId, electorate.conf.learners))
        out.membership = Membership::Learner;
    if (electorate.leader.valid()) {
        const Process& p = process(electorate.leader);
        out.answers = member(p).hears(raftId, localTime(p.machine));
        return out;
    }
    const network::ProcessId id = memberProcess(raftId);
    out.answers = id.valid() && process(id).running && !process(id).paused && !isApart(id);
    return out;
}

Quorum Machines::quorum(const Electorate& electorate) const {
    Quorum out;
    out.led = electorate.leader.valid();
    out.voters = electorate.conf.voters.size();
    out.learners = electorate.conf.learners.size();
    for (const store::MemberId id : electorate.conf.voters)
        out.answering += viewOf(electorate, id).answers;
    return out;
}

void EtcdOperator::watchMembership() {
    if (own_.membershipWatched) return;
    own_.membershipWatched = true;
    schedule(EventKind::MembershipLook, now() + betweenLooks);
}

bool EtcdOperator::mayAdd(const Machines::Electorate& now, network::MachineId machine) {
    const Quorum quorum = w_.quorum(now);
    const bool unhealthy = quorum.answering < quorum.voters;
    if (!std::exchange(own_.toldUnhealthy, unhealthy) && unhealthy)
        reporter().etcdRefuses(
            machine,
            {MAQUETA_TEXT("Interventions",
                          "unhealthy cluster: {machine} cannot join etcd while a member is down")});
    return !unhealthy;
}

network::ProcessId EtcdOperator::memberAt(const std::string& url) const {
    for (const network::ProcessId id : w_.processesOf(ProcessKind::Etcd))
        if (w_.hostOf(id).exists && peerUrlOf(w_.hostOf(id)) == resolvedUrl(w_, url)) return id;
    return {};
}

store::MemberId EtcdOperator::reserveId(const std::string& url) {
    const network::ProcessId there = memberAt(url);
    // The members that actions replace stay below these generations.
    const store::MemberId id = (own_.reservedIds.size() + 1) * memberGeneration * memberGeneration +
                               (there.valid() ? w_.hostOf(there).raftId % memberGeneration : 0);
    own_.reservedIds.set(id, url);
    own_.byHand.set(id, true);
    return id;
}

void EtcdOperator::changeByHand(network::ProcessId at, store::ConfChangeType type,
                                store::MemberId id) {
    own_.byHand.set(id, true);
    MemberOutbox out(step_, at);
    supervisor().member(at).proposeMembership(membershipChange(type, id), out);
    supervisor().afterMember(at);
    watchMembership();
}

void EtcdOperator::disarm() {
    own_.disarming = true;
    if (w_.hasAlarm()) disarmAt(w_.etcdLeader());
    watchMembership();
}

void EtcdOperator::disarmAt(network::ProcessId member) {
    MemberOutbox out(step_, member);
    const auto alarms = w_.member(w_.process(member)).store().state().alarms;
    for (const auto& [id, raised] : alarms) {
        const auto request = base::makeRef<store::Request>();
        request->body = store::AlarmRequest{id, false};
        supervisor().member(member).submit(request, out);
    }
    supervisor().afterMember(member);
}

// The next change that brings the membership nearer to the machines; empty when there is none to
// make now, and `settled` tells whether they are equal.
store::ConfChangeRef EtcdOperator::nextMembershipChange(const Machines::Electorate& now,
                                                        bool& settled) {
    const store::ConfState& conf = now.conf;
    const store::Member& leader = w_.member(w_.process(now.leader));
    settled = false;
    if (!conf.votersOutgoing.empty()) return {};
    // The member whose data was lost, once another one has taken its machine over.
    for (const store::MemberId id : membersOf(conf))
        if (!w_.memberProcess(id).valid() && !w_.isManagedByHand(id))
            return membershipChange(store::ConfChangeType::RemoveNode, id);
    bool waits = false;
    for (std::uint32_t i = 0; i < w_.machineCount(); ++i) {
        const Machine& m = w_.machine({i});
        if (!w_.findProcess(network::MachineId{i}, ProcessKind::Etcd).valid()) continue;
        const std::uint64_t id = m.raftId;
        const MemberView member = w_.viewOf(now, id);
        const bool in = member.membership != Membership::None;
        if (!m.exists && in) return membershipChange(store::ConfChangeType::RemoveNode, id);
        if (!m.exists) continue;
        if (m.parting != Parting::None) {
            waits = true; // for what comes after that
            if (!in || whyItStays(w_.quorum(now), member, m.spec.name)) continue;
            return membershipChange(store::ConfChangeType::RemoveNode, id);
        }
        if (member.membership == Membership::Voter || w_.isManagedByHand(id) ||
            w_.isApart(w_.memberProcess(id)))
            continue;
        waits = true;
        if (!in && conf.learners.empty() && !m.diskLost && mayAdd(now, {i}))
            return membershipChange(store::ConfChangeType::AddLearnerNode, id);
        // kubeadm asks for the promotion on the machine that joins, so that one must answer.
        if (in && leader.isInSync(id) && member.answers)
            return membershipChange(store::ConfChangeType::AddNode, id);
    }
    settled = !waits;
    return {};
}

// Those whose members have left: the leader has applied it, so it is committed.
void EtcdOperator::afterParting(const store::ConfState& conf) {
    for (std::uint32_t i = 0; i < w_.machineCount(); ++i) {
        const Machine& m = w_.machine({i});
        if (!m.exists || m.parting == Parting::None || conf.contains(m.raftId)) continue;
        if (m.parting == Parting::MachineGoes) {
            // Its processes end, and so hang up: a member that was removed ends itself.
            const std::vector<network::ProcessId> processes = m.processes;
            for (const network::ProcessId p : processes)
                supervisor().stopProcess(p, Supervisor::Ending::Crash);
            supervisor().removeMachine(network::MachineId{i});
        } else
            supervisor().startEmptyMember(network::MachineId{i});
    }
}

void EtcdOperator::lookAtMembership() {
    own_.membershipWatched = false;
    for (const network::ProcessId id : w_.processesOf(ProcessKind::Etcd))
        if (w_.process(id).running && dataFolders().isRemoved(id)) supervisor().crash(id, false);
    if (const network::ProcessId leader = w_.etcdLeader(); own_.disarming && leader.valid()) {
        // An alarm may still be on its way through the log.
        const store::Member& m = w_.member(w_.process(leader));
        own_.disarming = (w_.hasAlarm() || m.appliedIndex() < m.lastIndex()) &&
                         !base::findBy(w_.faults(), &Fault::kind, FaultKind::FullStore);
        disarmAt(leader);
    }
    if (!improveMembership() || own_.disarming) watchMembership();
}

bool EtcdOperator::improveMembership() {
    const Machines::Electorate electorate = w_.electorate();
    if (!electorate.leader.valid()) return false;
    afterParting(electorate.conf);
    bool settled = false;
    const Process& leader = w_.process(electorate.leader);
    if (!leader.running) return false; // it was the one that went
    if (const auto next = nextMembershipChange(electorate, settled)) {
        MemberOutbox out(step_, electorate.leader);
        supervisor().member(electorate.leader).proposeMembership(next, out);
    }
    return settled;
}

// As `kubeadm reset` does: first the member leaves etcd, then the machine goes.
base::Status EtcdOperator::beginLeaving(network::MachineId id) {
    const Machine& m = w_.machine(id);
    if (m.parting == Parting::MachineGoes)
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "{machine} is leaving already"), {{"machine", m.spec.name}}});
    Machines::Electorate electorate = w_.electorate();
    // Those that are about to leave do not count any more.
    for (std::uint32_t i = 0; i < w_.machineCount(); ++i)
        if (w_.machine({i}).parting == Parting::MachineGoes)
            std::erase(electorate.conf.voters, w_.machine({i}).raftId);
    const MemberView member = w_.viewOf(electorate, m.raftId);
    if (auto stays = whyItStays(w_.quorum(electorate), member, m.spec.name))
        return base::refusal(*std::move(stays));
    if (member.membership == Membership::None) {
        supervisor().removeMachine(id);
        return {};
    }
    supervisor().setParting(id, Parting::MachineGoes);
    beat(reporter().machineBeat(id, BeatKind::MachineLeaving,
                                "is to go: its etcd member leaves first"));
    improveMembership();
    watchMembership();
    return {};
}

base::Status EtcdOperator::moveLeader(network::ProcessId to) {
    const std::string& name = w_.hostOf(to).spec.name;
    const auto refuse = [&](const char* why) { return base::refusal({why, {{"machine", name}}}); };
    const network::ProcessId from = w_.etcdLeader();
    if (!from.valid())
        return refuse(MAQUETA_TEXT("Refusals", "etcd has no leader that could hand over"));
    if (to == from)
        return refuse(MAQUETA_TEXT("Refusals", "the member of {machine} leads already"));
    const store::ConfState& conf = w_.member(w_.process(from)).membership();
    const std::uint64_t id = w_.raftIdOf(w_.process(to).machine);
    if (base::isAmong(id, conf.learners))
        return refuse(
            MAQUETA_TEXT("Refusals", "the member of {machine} is a learner: it cannot lead"));
    if (!base::isAmong(id, conf.voters))
        return refuse(
            MAQUETA_TEXT("Refusals", "the member of {machine} is not part of the cluster"));
    MemberOutbox out(step_, from);
    supervisor().member(from).transferLeadership(id, out);
    return {};
}

void EtcdOperator::handOver(network::ProcessId stopping) {
    if (stopping != w_.etcdLeader()) return;
    for (const network::ProcessId other : w_.processesOf(ProcessKind::Etcd)) {
        const Process& its = w_.process(other);
        const bool isHeard =
            its.running && !its.paused && w_.linked(w_.process(stopping).machine, its.machine);
        if (isHeard && moveLeader(other)) return;
    }
}

// `etcdctl member remove` and `member add`: the old member is no part of the cluster any more, and
// an empty one under a new id joins as a learner (etcd_operator_membership.cpp proposes both).
base::Status EtcdOperator::replaceMember(network::MachineId id) {
    const auto damaged = [&](const std::string& name) {
        return std::ranges::any_of(w_.faults(), [&](const Fault& f) {
            return f.machine == name && info(f.kind).destroysData;
        });
    };
    const auto holdsData = [&](network::MachineId other) {
        const MachineSpec& spec = w_.machine(other).spec;
        return other != id && spec.hostsMember(w_.etcdRole()) && !damaged(spec.name);
    };
    if (std::ranges::none_of(w_.existingMachines(), holdsData))
        return base::refusal({MAQUETA_TEXT(
            "Refusals",
            "no other member holds the data: only a restore from a snapshot brings it back")});
    // One that still answers leaves in order, so that its vote is not missed meanwhile.
    const Machines::Electorate electorate = w_.electorate();
    const Machine& machine = w_.machine(id);
    const MemberView member = w_.viewOf(electorate, machine.raftId);
    if (!member.answers || whyItStays(w_.quorum(electorate), member, machine.spec.name)) {
        supervisor().startEmptyMember(id);
    } else if (machine.parting == Parting::None) {
        supervisor().setParting(id, Parting::MemberIsReplaced);
        improveMembership();
    }
    watchMembership();
    return {};
}

} // namespace maqueta::cluster
