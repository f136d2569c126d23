// Ends processes, sessions and containers, and delivers signals.
#include "shell/process/state.h"

namespace maqueta::shell {
namespace {

bool endsByDefault(Signal signal) {
    // The model lets no process stand still, so the four signals that stop one do nothing.
    constexpr int lastToStop = 22, urgent = 23;
    const int number = static_cast<int>(signal);
    return number != 0 && signal != Signal::Winch && number != urgent &&
           (signal < Signal::Chld || number > lastToStop);
}

} // namespace

void SandboxState::signal(Process& process, Signal signal) {
    if (!process.lives() || process.status || signal == Signal{}) return;
    ++wakeUps;
    if (signal != Signal::Kill && process.program && process.program->catches(signal)) return;
    // Linux keeps every signal from process 1 that it has not asked for.
    if (process.pid != 1 && endsByDefault(signal)) process.status = statusOf(signal);
}

void SandboxState::dismantle(Process& process) {
    for (int descriptor = 0; descriptor < process.descriptorsEnd; ++descriptor)
        if (process.descriptors[static_cast<std::size_t>(descriptor)] != notOpen)
            setDescriptor(process, descriptor, notOpen);
    if (process.sockets.identity()) {
        for (const Incoming& waiting : process.sockets->backlog)
            effects.emplace_back(effect::Replied{waiting.ticket, std::nullopt});
        for (const Ticket ticket : process.sockets->accepted)
            effects.emplace_back(effect::Replied{ticket, std::nullopt});
        if (!process.sockets->ports.empty()) tellChange();
        process.sockets = {};
    }
    process.state = Process::State::Gone;
    process.cpuMilli = 0;
    process.memoryBytes = 0;
    ++wakeUps;
}

void SandboxState::exit(Process& process, int status) {
    dismantle(process);
    for (Process& child : processes) {
        if (child.parent != process.pid || child.orphan || !seeEachOther(child, process)) continue;
        child.orphan = true;
        if (child.state == Process::State::Zombie) child.state = Process::State::Gone;
    }
    process.status = status;
    if (process.parent != 0) {
        if (!process.orphan) process.state = Process::State::Zombie;
        return;
    }
    SessionState* its = session(process.session);
    if (!its) return;
    if (!its->ownOfContainer) return endSession(*its, status);
    stopContainer(process.container, status);
    effects.emplace_back(effect::Exited{its->container, status});
}

void SandboxState::endSession(SessionState& session, int status) {
    if (session.status) return;
    session.status = status;
    session.inputEnded = true;
    if (!session.ownOfContainer && !session.ofPerson)
        effects.emplace_back(effect::SessionEnded{session.id});
}

void SandboxState::stopContainer(std::size_t container, int status) {
    groups[container].killAt = sim::Time::never();
    if (!std::exchange(containers[container].running, false)) return;
    for (Process& process : processes)
        if (process.container == container) dismantle(process);
    for (SessionState& its : sessions)
        if (its.container == containers[container].config->name)
            endSession(its, its.ownOfContainer ? status : statusOf(Signal::Kill));
}

} // namespace maqueta::shell
