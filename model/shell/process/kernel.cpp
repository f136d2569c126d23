#include "shell/process/kernel.h"
#include "base/sentence.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::shell {
namespace {

constexpr sim::Duration stepTime = sim::seconds(1) / limits::stepsPerSecond;
constexpr sim::Duration busyPause = sim::seconds(1);
constexpr sim::Duration measuringTime = sim::seconds(5);
constexpr std::int32_t oneCore = 1000;
// Filling memory costs steps, so a pod that does little is seldom counted.
constexpr std::int64_t stepsBetweenCounts = 500;

void noteWhatWakes(SandboxState& state) {
    constexpr std::size_t programBytes = 1024; // A shell has about so many.
    PrefetchList& list = state.ahead;
    list.clear();
    list.addAll(state.containers);
    list.addAll(state.groups);
    list.addAll(state.sessions);
    list.addAll(state.open);
    if (state.processes.empty()) return;
    const Process &first = state.processes.front(), &last = state.processes.back();
    list.add(&first, sizeof first);
    list.add(&last, sizeof last);
    list.add(first.program.operator->(), programBytes);
    list.add(last.program.operator->());
    list.addAll(last.args);
    list.add(last.user.identity());
    list.add(last.workingDir.identity());
    list.add(&last.environment.all());
    list.addAll(last.environment.all());
    list.addAll(state.groups[last.container].found);
}

} // namespace

std::optional<std::size_t> SandboxState::indexOf(std::string_view container) const {
    for (std::size_t i = 0; i < containers.size(); ++i)
        if (containers[i].config->name == container) return i;
    return std::nullopt;
}

SessionState* SandboxState::session(SessionNumber number) {
    return base::findBy(sessions, &SessionState::number, number);
}

SessionState* SandboxState::session(std::string_view id) {
    return base::findBy(sessions, &Session::id, id);
}

bool SandboxState::seeEachOther(const Process& a, const Process& b) const {
    return groups[a.container].pidSpace == groups[b.container].pidSpace;
}

std::vector<std::uint16_t> SandboxState::openPorts(bool withLoopback) const {
    std::vector<std::uint16_t> ports;
    for (const Process& process : processes)
        for (const Listening& one : process.sockets->ports)
            if (withLoopback || !one.loopbackOnly) ports.push_back(one.port);
    return ports;
}

void SandboxState::tellChange() {
    if (std::exchange(watched, false)) effects.emplace_back(effect::Changed{});
}

FileSystem Kernel::filesOf(std::size_t container, bool onMachine, const User& user,
                           std::string_view workingDir, std::uint16_t umask,
                           const Text& loginVolume) const {
    ContainerState& its = state.containers[container];
    if (onMachine) {
        const MachineRoot& root = its.config->machine;
        state.marks.sawOutside = true;
        const Text& volume = loginVolume.empty() ? root.volume : loginVolume;
        return FileSystem({root.image->files, host.volumes.write(volume), root.mounts,
                           state.volumes, host.volumes, user, workingDir, host.date, state.marks,
                           false, umask, host.budget});
    }
    return FileSystem({its.config->root->files, its.changed, its.config->mounts, state.volumes,
                       host.volumes, user, workingDir, host.date, state.marks,
                       its.config->readOnlyRoot, umask, host.budget});
}

void Kernel::lookedOutside(const Process& process) {
    if (SessionState* session = state.session(process.session)) session->lookedOutside = true;
}

bool Kernel::missedInDoubtedVolume() const {
    return !state.marks.missedIn.empty() && state.doubted.contains(state.marks.missedIn);
}

void Kernel::earnSteps() {
    const std::int64_t earned = (host.now - state.earnedUntil).ns / stepTime.ns;
    state.earnedUntil = state.earnedUntil + stepTime * earned;
    state.steps = std::clamp(state.steps + earned, -limits::savedSteps, limits::savedSteps);
}

bool Kernel::isDue(Process& process) const {
    if (!process.lives()) return false;
    if (process.status) return true;
    if (process.fullPipe != notOpen) {
        const OpenFile& end = state.open[static_cast<std::size_t>(process.fullPipe)];
        if (end.kind == OpenFile::Kind::PipeToWrite && end.otherEnd != notOpen &&
            state.open[static_cast<std::size_t>(end.otherEnd)].pipe.waiting().size() >
                limits::pipeBytes)
            return false;
        process.fullPipe = notOpen;
    }
    return process.state == Process::State::Ready || process.until <= host.now ||
           process.seenChanges != state.changes();
}

void Kernel::step(Process& process) {
    if (process.status) return state.exit(process, *process.status);
    --state.steps;
    process.readsInput = false;
    const std::uint64_t writes = state.marks.writes;
    const bool byItsTimer = process.state == Process::State::Waiting && process.until <= host.now;
    state.marks.missedIn = {};
    System system(*this, process);
    Next next = process.program ? process.program->step(system) : Next::exit(process.run(system));
    if (std::exchange(process.replaced, false)) next = Next::go();
    replacedProgram = {};
    if (missedInDoubtedVolume())
        if (const SessionState* its = state.session(process.session); its && !its->ofPerson)
            system.unknown(
                MAQUETA_TEXT("Remarks", "what another container writes to a shared volume"));
    if (std::exchange(state.marks.sawOutside, false)) lookedOutside(process);
    if (state.marks.writes != writes || (byItsTimer && !process.sockets->ports.empty()))
        state.tellChange();
    if (SessionState* session =
            std::exchange(metUnknown, false) ? state.session(process.session) : nullptr)
        return assume(process, *session);
    if (process.status || next.kind == Next::Kind::Exit)
        return state.exit(process, process.status.value_or(next.status & 0xff));
    process.state = next.kind == Next::Kind::Go ? Process::State::Ready : Process::State::Waiting;
    process.until = next.until;
    process.seenChanges = state.changes();
}

// The model cannot say how this command would go on, so it does not go on.
void Kernel::assume(Process& process, SessionState& session) {
    const std::size_t container = process.container;
    for (Process& other : state.processes) {
        if (other.session != session.number || other.state == Process::State::Gone) continue;
        state.dismantle(other);
        if (other.parent == 0 && session.ownOfContainer) assumeRunning(other);
    }
    if (!session.ownOfContainer) return state.endSession(session, 0);
    for (const Mount& mount : state.containers[container].config->mounts)
        if (!mount.readOnly) state.doubted.insert(mount.volume);
    session.output.add(
        host.now, Channel::Err,
        base::remark(
            MAQUETA_TEXT(
                "Remarks",
                "The model does not know {what}. It assumes that this container does its work."),
            {{"what", session.unknown}}),
        limits::logBytes);
    state.effects.emplace_back(
        effect::Assumed{state.containers[container].config->name, session.unknown});
}

sim::Time Kernel::run() {
    state.ahead.fetch();
    earnSteps();
    for (std::size_t i = 0; i < state.groups.size(); ++i)
        if (state.groups[i].killAt <= host.now) state.stopContainer(i, statusOf(Signal::Kill));
    const std::int64_t stepsBefore = state.steps;
    bool exhausted = false;
    for (bool moved = true; moved;) {
        moved = false;
        // A round is never cut short, so no process starves beside one that is busy.
        const bool hasSteps = state.steps > 0;
        for (Process& process : state.processes) {
            if (!isDue(process)) continue;
            exhausted = !hasSteps;
            if (exhausted && !process.status) continue;
            step(process);
            moved = true;
        }
        state.processes.remove_if([](const Process& p) { return p.state == Process::State::Gone; });
    }
    state.uncountedSteps += stepsBefore - state.steps;
    const bool countIsDue = state.uncountedSteps >= stepsBetweenCounts;
    if (countIsDue) state.uncountedSteps = 0;
    for (std::size_t i = 0; i < state.groups.size(); ++i) {
        if (host.budget && (countIsDue || state.groups[i].countedMemory > 0)) limitMemory(i);
        account(i, exhausted);
    }
    for (SessionState& session : state.sessions)
        session.awaitsInput = std::ranges::any_of(state.processes, [&](const Process& p) {
            return p.readsInput && p.session == session.number && p.lives();
        });
    noteWhatWakes(state);
    return nextWake(exhausted);
}

// Tells what a container uses, and ends one that is beyond its memory.
void Kernel::account(std::size_t container, bool exhausted) {
    if (!state.containers[container].running) return;
    ControlGroup& group = state.groups[container];
    if (const sim::Duration passed = host.now - group.measuredFrom; passed >= measuringTime) {
        group.computeMilli = static_cast<std::int32_t>(
            std::min<std::int64_t>(group.computed.ns / (passed.ns / oneCore), oneCore));
        group.computed = {};
        group.measuredFrom = host.now;
    }
    std::int64_t cpu = group.computeMilli, memory = 0;
    bool busy = false;
    for (Process& process : state.processes) {
        if (process.container != container || !process.lives()) continue;
        busy = busy || (exhausted && isDue(process));
        cpu += process.cpuMilli;
        memory += process.memoryBytes;
    }
    // A loop that waits for an answer is still busy, until the pod has steps to spare again.
    group.busy = busy || (group.busy && state.steps < 2 * limits::stepsPerSecond);
    if (busy) cpu = std::max<std::int64_t>(cpu, oneCore);
    if (cpu == group.toldCpuMilli && memory == group.toldMemoryBytes) return;
    const ContainerConfig& config = *state.containers[container].config;
    if (config.memoryLimitBytes > 0 && memory > config.memoryLimitBytes) {
        state.stopContainer(container, statusOf(Signal::Kill));
        state.effects.emplace_back(effect::Exited{config.name, statusOf(Signal::Kill), true});
        return;
    }
    cpu = std::min<std::int64_t>(cpu, config.cpuLimitMilli > 0 ? config.cpuLimitMilli : INT32_MAX);
    if (cpu == group.toldCpuMilli && memory == group.toldMemoryBytes) return;
    group.toldCpuMilli = static_cast<std::int32_t>(cpu);
    group.toldMemoryBytes = memory;
    state.effects.emplace_back(effect::Used{config.name, group.toldCpuMilli, memory});
}

sim::Time Kernel::nextWake(bool exhausted) const {
    sim::Time next = sim::Time::never();
    for (std::size_t i = 0; i < state.groups.size(); ++i) {
        const ControlGroup& group = state.groups[i];
        if (!state.containers[i].running) continue;
        next = std::min(next, group.killAt);
        if (group.computed.ns > 0 || group.computeMilli > 0)
            next = std::min(next, group.measuredFrom + measuringTime);
    }
    if (exhausted) return std::min(next, host.now + busyPause + stepTime * -state.steps);
    for (const Process& process : state.processes)
        if (process.state == Process::State::Waiting && process.until > host.now)
            next = std::min(next, process.until);
    return next;
}

} // namespace maqueta::shell
