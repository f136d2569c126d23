// Faults that last: what each does to the world, and how it is healed.
#include "cluster/parts.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

using base::Status;

constexpr sim::Duration heldUpTo = sim::milliseconds(50);

network::Trouble troubleOf(const Fault& f) {
    network::Trouble t;
    const int perMillion = static_cast<int>(f.amount) * 10'000;
    switch (f.kind) {
    case FaultKind::Latency: t.latency = sim::milliseconds(f.amount); break;
    case FaultKind::Loss: t.lossPerMillion = perMillion; break;
    case FaultKind::Duplication:
        t.duplicatePerMillion = perMillion;
        t.heldUpTo = heldUpTo;
        break;
    case FaultKind::Reordering:
        t.heldPerMillion = perMillion;
        t.heldUpTo = heldUpTo;
        break;
    case FaultKind::Bandwidth: t.bytesPerSecond = f.amount * 1000; break;
    default: break;
    }
    return t;
}

} // namespace

Status Hands::checkFault(const Fault& f) const {
    const FaultInfo& row = info(f.kind);
    const auto refuse = [&](const char* pattern, base::SentenceFields more = {}) {
        more.emplace_back("machine", f.machine);
        return base::refusal({pattern, std::move(more)});
    };
    const network::MachineId machine = w_.findMachine(f.machine);
    if (!machine.valid())
        return refuse(MAQUETA_TEXT("Refusals", "there is no machine called {machine}"));
    if (!w_.machine(machine).on)
        return refuse(
            MAQUETA_TEXT("Refusals", "{machine} has no power: there is nothing to disturb"));
    if (!row.unit.empty() && (f.amount < row.least || f.amount > row.most))
        return refuse(MAQUETA_TEXT("Refusals",
                                   "the amount of {fault} lies between {least} and {most} {unit}"),
                      {{"fault", std::string(row.name)},
                       {"least", std::to_string(row.least)},
                       {"most", std::to_string(row.most)},
                       {"unit", std::string(row.unit)}});
    if (row.place == FaultPlace::Link && !f.other.empty()) {
        const network::MachineId other = w_.findMachine(f.other);
        if (!other.valid())
            return base::refusal({MAQUETA_TEXT("Refusals", "there is no machine called {machine}"),
                                  {{"machine", f.other}}});
        if (f.other == f.machine)
            return refuse(MAQUETA_TEXT("Refusals", "a way leads from one machine to another one"));
        if (!w_.machine(other).on)
            return base::refusal(
                {MAQUETA_TEXT("Refusals", "{machine} has no power: there is nothing to disturb"),
                 {{"machine", f.other}}});
    }
    for (const Fault& there : *w_.faults_)
        if (samePlace(there, f) && there.amount == f.amount)
            return base::refusal({MAQUETA_TEXT("Refusals", "it is so already: {fault}"),
                                  {},
                                  {{"fault", sentenceOf(there)}}});
    if (row.place == FaultPlace::Process) {
        const network::ProcessId p = w_.findProcess(machine, f.process);
        if (!p.valid())
            return refuse(MAQUETA_TEXT("Refusals", "{machine} has no {what}"),
                          {{"what", std::string(text(f.process))}});
        if (!w_.process(p).running)
            return refuse(MAQUETA_TEXT("Refusals", "the {what} of {machine} does not run"),
                          {{"what", std::string(text(f.process))}});
    }
    const bool ofEtcd = row.place == FaultPlace::Machine && f.kind != FaultKind::ClockSkew;
    if (ofEtcd && !w_.findProcess(machine, ProcessKind::Etcd).valid())
        return refuse(MAQUETA_TEXT(
            "Refusals", "{machine} has no etcd member: nothing of the cluster is on its disk"));
    if (f.kind == FaultKind::CorruptLog) {
        const World::Process& p = w_.process(w_.findProcess(machine, ProcessKind::Etcd));
        const store::Disk& disk = w_.restingDisk(p);
        if (p.running ? w_.member(p).disk().log.empty() : disk.log.empty())
            return refuse(MAQUETA_TEXT("Refusals", "etcd's log on {machine} is empty"));
    }
    return {};
}

Status Hands::injectFault(Fault f) {
    if (f.amount == 0) f.amount = info(f.kind).usual;
    if (Status status = checkFault(f); !status) return status;
    std::vector<Fault>& list = w_.faults_.write();
    std::erase_if(list, [&](const Fault& there) { return samePlace(there, f); });
    list.push_back(f);
    Beat b;
    b.kind = BeatKind::FaultInjected;
    b.machine = w_.findMachine(f.machine);
    b.part = f.machine;
    b.setSentence(sentenceOf(f));
    b.fields.emplace_back(field::fault, info(f.kind).name);
    beat(std::move(b));
    return beginFault(f);
}

Status Hands::beginFault(const Fault& f) {
    const network::MachineId machine = w_.findMachine(f.machine);
    World::Machine& m = w_.machines_.write(machine.value);
    const network::ProcessId process = w_.findProcess(
        machine, info(f.kind).place == FaultPlace::Process ? f.process : ProcessKind::Etcd);
    switch (f.kind) {
    case FaultKind::Pause: supervisor().pause(process, true); break;
    case FaultKind::CrashLoop: supervisor().beginFaultsOf(process); break;
    case FaultKind::ClockSkew:
        w_.anyClockTrouble_ = true;
        m.clock.skew(static_cast<int>(f.amount), now());
        break;
    case FaultKind::SlowDisk: m.syncTrouble = sim::milliseconds(f.amount); break;
    case FaultKind::FullDisk:
        m.diskFull = true;
        if (w_.process(process).running)
            w_.members_.write(w_.process(process).index).write().setDiskFull(true);
        break;
    case FaultKind::FullStore:
        m.storeFull = true;
        if (w_.process(process).running) {
            MemberOutbox out(step_, process);
            w_.members_.write(w_.process(process).index).write().setStoreFull(true, out);
        }
        break;
    case FaultKind::LostDisk:
        m.diskLost = true;
        if (w_.process(process).running) supervisor().crash(process, false);
        w_.memberDisks_.write(w_.process(process).index) = store::Disk{};
        break;
    case FaultKind::CorruptLog:
        if (w_.process(process).running)
            w_.members_.write(w_.process(process).index).write().damageLog();
        else
            w_.memberDisks_.write(w_.process(process).index).damage();
        break;
    case FaultKind::Latency:
    case FaultKind::Loss:
    case FaultKind::Duplication:
    case FaultKind::Reordering:
    case FaultKind::Bandwidth: troubleWays(); break;
    }
    return {};
}

Status Hands::healFault(const Fault& wanted) {
    const std::vector<Fault>& list = *w_.faults_;
    const auto found = std::find_if(list.begin(), list.end(),
                                    [&](const Fault& f) { return samePlace(f, wanted); });
    if (found == list.end())
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "there is no such fault to heal: {fault} on {machine}"),
             {{"fault", std::string(info(wanted.kind).name)}, {"machine", wanted.machine}}});
    const Fault fault(*found); // it goes from the list
    if (Status status = endFault(fault); !status) return status;
    std::erase_if(w_.faults_.write(), [&](const Fault& f) { return samePlace(f, fault); });
    if (info(fault.kind).place == FaultPlace::Link) troubleWays();
    Beat b;
    b.kind = BeatKind::FaultHealed;
    b.machine = w_.findMachine(fault.machine);
    b.part = fault.machine;
    b.setSentence({MAQUETA_TEXT("Interventions", "no longer: {sentence}"),
                   {},
                   {{"sentence", sentenceOf(fault)}}});
    b.fields.emplace_back(field::fault, info(fault.kind).name);
    beat(std::move(b));
    return {};
}

Status Hands::endFault(const Fault& f) {
    const network::MachineId machine = w_.findMachine(f.machine);
    World::Machine& m = w_.machines_.write(machine.value);
    const network::ProcessId process = w_.findProcess(
        machine, info(f.kind).place == FaultPlace::Process ? f.process : ProcessKind::Etcd);
    switch (f.kind) {
    case FaultKind::Pause: supervisor().pause(process, false); break;
    case FaultKind::CrashLoop:
        w_.processes_.write(process.value).crashes = 0;
        if (!w_.process(process).running) supervisor().startWanted(process);
        break;
    case FaultKind::ClockSkew: m.clock.heal(now()); break;
    case FaultKind::SlowDisk: m.syncTrouble = {}; break;
    case FaultKind::FullDisk:
        m.diskFull = false;
        w_.processes_.write(process.value).crashes = 0;
        if (w_.process(process).running)
            w_.members_.write(w_.process(process).index).write().setDiskFull(false);
        else if (w_.process(process).wanted)
            supervisor().startWanted(process);
        break;
    case FaultKind::FullStore:
        m.storeFull = false;
        if (w_.process(process).running) {
            MemberOutbox out(step_, process);
            w_.members_.write(w_.process(process).index).write().setStoreFull(false, out);
        }
        break;
    case FaultKind::LostDisk:
    case FaultKind::CorruptLog: return etcdOperator().replaceMember(machine);
    case FaultKind::Latency:
    case FaultKind::Loss:
    case FaultKind::Duplication:
    case FaultKind::Reordering:
    case FaultKind::Bandwidth: break;
    }
    return {};
}

Status Hands::healCut(const CutNetwork& wanted) {
    std::vector<CutNetwork>& cuts = w_.cuts_.write();
    if (std::erase(cuts, wanted) == 0)
        return base::refusal({MAQUETA_TEXT("Refusals", "the network is not cut there")});
    troubleWays();
    Beat b;
    b.kind = BeatKind::NetworkHealed;
    b.part = "network";
    b.text = cuts.empty() ? "is not cut any more" : "has one cut less";
    b.fields = {{field::cuts, cuts.size()}};
    beat(std::move(b));
    return {};
}

Status Hands::healEverything() {
    bool healed = networkBroken();
    if (healed) healNetwork();
    Status left = base::refusal({MAQUETA_TEXT("Refusals", "nothing is broken")});
    const std::vector<Fault> present = *w_.faults_;
    // What cannot be healed, because nobody holds the data, stays and says so in the picture.
    for (const Fault& f : present) {
        if (Status done = healFault(f); done)
            healed = true;
        else
            left = done;
    }
    for (std::uint32_t i = 0; i < w_.machines_.size(); ++i) {
        const World::Machine& m = w_.machines_[i];
        if (!m.exists || m.on) continue;
        Beat b;
        b.kind = BeatKind::PowerBack;
        b.machine = network::MachineId{i};
        b.part = m.spec.name;
        b.text = "has power again";
        b.fields = {{field::machine, m.spec.name}};
        beat(std::move(b));
        supervisor().powerOn(network::MachineId{i});
        healed = true;
    }
    for (std::uint32_t i = 0; i < w_.processes_.size(); ++i) {
        const World::Process& p = w_.processes_[i];
        if (!etcdOperator().restoreLets(p.kind)) continue; // a restore starts what it has stopped
        const World::Machine& m = w_.machine(p.machine);
        if (!m.exists || !m.on || p.running || p.wanted) continue;
        supervisor().startWanted(network::ProcessId{i});
        healed = true;
    }
    return healed ? Status() : left;
}

void Hands::forgetFaultsOf(std::string_view machine) {
    const auto concerns = [&](const Fault& f) {
        return f.machine == machine || f.other == machine;
    };
    std::erase_if(w_.faults_.write(), concerns);
    for (CutNetwork& cut : w_.cuts_.write()) {
        std::erase(cut.sideA, machine);
        std::erase(cut.sideB, machine);
    }
    std::erase_if(w_.cuts_.write(),
                  [](const CutNetwork& c) { return c.sideA.empty() || c.sideB.empty(); });
    troubleWays();
}

void Hands::troubleWays() {
    w_.fabric_.healCuts();
    w_.fabric_.healTroubles();
    for (const CutNetwork& cut : *w_.cuts_)
        for (const std::string& a : cut.sideA)
            for (const std::string& b : cut.sideB) {
                const network::MachineId x = w_.findMachine(a), y = w_.findMachine(b);
                w_.fabric_.cut(x, y);
                if (!cut.oneWay) w_.fabric_.cut(y, x);
            }
    for (const Fault& f : *w_.faults_) {
        if (info(f.kind).place != FaultPlace::Link) continue;
        const network::MachineId a = w_.findMachine(f.machine);
        const network::MachineId b =
            f.other.empty() ? network::MachineId{} : w_.findMachine(f.other);
        w_.fabric_.trouble(a, b, troubleOf(f));
        if (!f.oneWay) w_.fabric_.trouble(b, a, troubleOf(f));
    }
}

// --- processes that stand still or keep ending ---------------------------------------------------

} // namespace maqueta::cluster
