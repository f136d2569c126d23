// Keeps logs, messages and the memory of programs within the cluster's budget.
#include "base/sentence.h"
#include "shell/process/kernel.h"

namespace maqueta::shell {
namespace {

std::size_t bytesOfEnvironment(const Environment& environment) {
    std::size_t bytes = 0;
    for (const auto& [name, value] : environment.all()) bytes += name.size() + value.size();
    return bytes;
}

std::int64_t countedMemory(const SandboxState& state, std::size_t container) {
    // The kubelet's variables grow with the number of Services, for which no container is killed.
    const std::size_t given = bytesOfEnvironment(state.containers[container].config->environment);
    std::size_t bytes = 0;
    for (const Process& process : state.processes) {
        if (process.container != container) continue;
        bytes += process.heldBytes + (process.program ? process.program->heldBytes() : 0);
        bytes += std::max(bytesOfEnvironment(process.environment), given) - given;
        for (const std::string& word : process.args) bytes += sizeof(std::string) + word.size();
        for (const Incoming& waiting : process.sockets->backlog) bytes += waiting.bytes.size();
        for (const auto& [ticket, result] : process.sockets->dialed)
            if (result) bytes += result->bytes.size();
    }
    for (const OpenFile& file : state.open)
        if (file.container == container) bytes += file.pipe.bytes.size();
    return std::max<std::int64_t>(static_cast<std::int64_t>(bytes) - limits::uncountedBytes, 0);
}

} // namespace

Errno Kernel::print(SessionState& session, Channel channel, std::string_view bytes) const {
    const bool forClient = session.ofPerson && !session.ownOfContainer;
    const std::int64_t before = session.output.countedBytes();
    const std::int64_t excess = host.budget ? host.budget->logs - limits::clusterLogBytes : 0;
    std::size_t limit = forClient ? limits::outputBytes : limits::logBytes;
    // Full logs leave room for one `kubectl cp`, whose output must fail and not lose its beginning.
    if (std::cmp_greater(excess, forClient ? limits::outputBytes : 0)) {
        if (forClient && channel == Channel::Out && before > 0) return Errno::NoSpace;
        limit = static_cast<std::size_t>(limits::uncountedBytes + (forClient ? before : 0));
    }
    session.output.add(host.now, channel, bytes, limit);
    if (!host.budget) return Errno::None;
    host.budget->logs += session.output.countedBytes() - before;
    if (before > 0) host.budget->written += std::ssize(bytes);
    return Errno::None;
}

// No container holds a message while it travels, so the rate is limited instead.
bool Kernel::maySend(std::string_view message) const {
    if (!host.budget || message.size() <= limits::pipeBytes) return true;
    Budget& budget = *host.budget;
    if (host.now - budget.sendingFrom >= sim::seconds(1)) {
        budget.sendingFrom = host.now;
        budget.sent = 0;
    }
    budget.sent += std::ssize(message);
    return budget.sent <= limits::clusterSentBytes;
}

void Kernel::limitMemory(std::size_t container) {
    std::int64_t& counted = state.groups[container].countedMemory;
    const std::int64_t before = std::exchange(counted, countedMemory(state, container));
    host.budget->memory += counted - before;
    if (host.budget->memory <= limits::clusterMemoryBytes ||
        counted <= std::max(before, limits::smallMemoryBytes))
        return;
    const Text& name = state.containers[container].config->name;
    for (SessionState& session : state.sessions)
        if (session.container == name && !session.status)
            print(session, Channel::Err,
                  base::remark(
                      MAQUETA_TEXT(
                          "Remarks",
                          "Killed: the programs of all containers may hold {n} MiB together."),
                      {{"n", std::to_string(limits::clusterMemoryBytes >> 20)}}));
    state.stopContainer(container, statusOf(Signal::Kill));
    state.processes.remove_if([&](const Process& p) { return p.container == container; });
    state.effects.emplace_back(effect::Exited{name, statusOf(Signal::Kill), true});
    host.budget->memory -= std::exchange(counted, 0);
}

void Sandbox::addTo(Budget& budget) const {
    const SandboxState& state = read();
    for (const auto& [name, tree] : state.volumes) budget.files += tree.countedBytes();
    for (const SessionState& one : state.sessions) budget.logs += one.output.countedBytes();
    for (const ControlGroup& group : state.groups) budget.memory += group.countedMemory;
    for (const ContainerState& one : state.containers) {
        budget.files += one.changed.countedBytes();
        budget.logs += one.previous.countedBytes();
    }
}

} // namespace maqueta::shell
