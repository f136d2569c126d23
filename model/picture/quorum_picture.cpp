#include "picture/quorum_picture.h"
#include "base/strings.h"
#include "picture/quorum_picture.h"

#include <algorithm>

namespace maqueta::cluster {

namespace {

using base::Sentence;

// After the change there would be so many voting members.
std::optional<Sentence> warningOfSize(std::size_t voters) {
    if (voters == 1)
        return Sentence{
            MAQUETA_TEXT("Warnings", "with only one member, etcd stops when that member fails")};
    if (voters == 2)
        return Sentence{
            MAQUETA_TEXT("Warnings", "with 2 members, etcd stops when either of them fails")};
    if (voters == 0 || voters % 2 == 1) return {};
    return Sentence{
        MAQUETA_TEXT(
            "Warnings",
            "{voters} members are no safer than {fewer}: either way, etcd can lose only {losses}"),
        {{"voters", std::to_string(voters)},
         {"fewer", std::to_string(voters - 1)},
         {"losses", std::to_string((voters - 1) / 2)}}};
}

const ProcessPicture* memberOn(const Picture& now, const std::string& machine) {
    for (const ProcessPicture& p : now.processes)
        if (p.kind == ProcessKind::Etcd && now.machines[p.machine].spec.name == machine) return &p;
    return nullptr;
}

using MachineList = std::vector<const MachinePicture*>;

// `first`, and those of the others that reach it and each other.
MachineList sideOf(const Picture& now, const MachinePicture* first, const MachineList& all) {
    MachineList side{first};
    for (const MachinePicture* next : all) {
        const auto reaches = [&](const MachinePicture* each) {
            return each != next && now.health.linked(each->id, next->id);
        };
        if (std::ranges::all_of(side, reaches)) side.push_back(next);
    }
    return side;
}

} // namespace

Quorum quorumOf(const Picture& now) {
    Quorum q;
    q.voters = now.etcdMembers;
    q.led = now.etcdLeader >= 0;
    for (const ProcessPicture& p : now.processes) {
        if (p.kind != ProcessKind::Etcd) continue;
        q.answering += p.membership == Membership::Voter && p.heard;
        q.learners += p.membership == Membership::Learner;
    }
    return q;
}

bool leaderReaches(const Picture& now, const ProcessPicture& member) {
    if (now.etcdLeader < 0 || !member.running) return false;
    const std::uint32_t from = now.processes[static_cast<std::size_t>(now.etcdLeader)].machine;
    return now.health.linked(now.machines[from].id, now.machines[member.machine].id);
}

std::size_t inTouch(const Picture& now) {
    std::size_t count = 0;
    for (const ProcessPicture& p : now.processes)
        count += p.kind == ProcessKind::Etcd && p.membership == Membership::Voter &&
                 (now.etcdLeader < 0 ? p.heard && p.running : leaderReaches(now, p));
    return count;
}

std::optional<Sentence> whyItStays(const Picture& now, const std::string& machine) {
    const ProcessPicture* p = memberOn(now, machine);
    if (!p) return {};
    return whyItStays(quorumOf(now), {.membership = p->membership, .answers = p->heard}, machine);
}

std::optional<Survivors> survivorsOf(const Picture& now) {
    MachineList hosts, best;
    for (const MachinePicture& machine : now.machines)
        if (machine.exists && machine.spec.hostsMember(now.etcdRole)) hosts.push_back(&machine);

    // Of two equal sides, the one that the load balancer reaches is worth more.
    const auto balancer = std::ranges::find_if(now.machines, [](const MachinePicture& machine) {
        return machine.spec.role == Role::LoadBalancer;
    });
    const auto isReached = [&](const MachinePicture* host) {
        return balancer == now.machines.end() || now.health.linked(balancer->id, host->id);
    };
    const auto rank = [&](const MachineList& side) {
        return std::pair(side.size(), std::ranges::count_if(side, isReached));
    };
    for (const MachinePicture* host : hosts) {
        if (!host->on || !host->plugged) continue;
        if (MachineList side = sideOf(now, host, hosts); rank(side) > rank(best))
            best = std::move(side);
    }
    if (best.empty() || best.size() > hosts.size() / 2) return {};

    Survivors out;
    for (const MachinePicture* host : hosts)
        (base::isAmong(host, best) ? out.left : out.lost).push_back(host->spec.name);
    return out;
}

std::optional<Sentence> warningBefore(const Picture& now, const AddMachine& act) {
    if (act.spec.role != now.etcdRole) return {};
    const Quorum q = quorumOf(now);
    return warningOfSize(q.voters + q.learners + 1);
}

std::optional<Sentence> warningBefore(const Picture& now, const RemoveMachine& act) {
    const ProcessPicture* p = memberOn(now, act.machine);
    if (!p || p->membership != Membership::Voter) return {};
    const Quorum q = quorumOf(now);
    if (!act.byForce) {
        if (auto stays = whyItStays(now, act.machine)) return stays;
        return warningOfSize(q.voters - 1);
    }
    const std::size_t left = q.answering - (p->heard ? 1 : 0);
    if (left >= q.needed()) return warningOfSize(q.voters - 1);
    base::SentenceFields fields = fieldsOf(q, act.machine);
    fields.emplace_back("left", std::to_string(left));
    if (q.answering == q.voters)
        return Sentence{MAQUETA_TEXT("Warnings",
                                     "without {machine} {left} of {voters} members answer, "
                                     "{needed} are needed: etcd stands still"),
                        std::move(fields)};
    return Sentence{MAQUETA_TEXT("Warnings",
                                 "{down} of {voters} members are down: without {machine} "
                                 "{left} answer, {needed} are needed, and etcd stands still"),
                    std::move(fields)};
}

} // namespace maqueta::cluster
