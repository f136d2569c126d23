#include "shell/sandbox.h"

#include "base/strings.h"
#include "shell/process/kernel.h"

#include <algorithm>

namespace maqueta::shell {
namespace {

// A command or a connection brings these steps along, so a busy pod still answers.
constexpr std::int64_t stepsOfCommand = 2000;
constexpr std::int64_t stepsOfProbe = 100;
constexpr std::int64_t stepsOfClient = 10;
constexpr std::size_t longestBacklog = 128;

// Returns the index of the container, which is new or has stopped.
std::size_t renew(SandboxState& state, ContainerState container) {
    const std::size_t index =
        state.indexOf(container.config->name).value_or(state.containers.size());
    if (index == state.containers.size()) {
        state.containers.emplace_back();
        state.groups.emplace_back();
    }
    state.stopContainer(index, statusOf(Signal::Kill));
    const ContainerConfig& config = *container.config;
    const std::size_t space =
        state.config.sharesProcesses ? 0 : state.indexOf(config.joins).value_or(index);
    // Others that see its processes may still have ids from the run before.
    const bool sharedIds = std::ranges::any_of(state.processes, [&](const Process& p) {
        return p.lives() && state.groups[p.container].pidSpace == index;
    });
    state.groups[index] = {.pidSpace = space,
                           .lastPid = sharedIds ? state.groups[index].lastPid : 0};
    std::erase_if(state.sessions, [&](const SessionState& s) { return s.id == config.name; });
    SessionState session{{.id = config.name, .container = config.name, .tty = config.tty}};
    session.number = ++state.lastSession;
    session.ownOfContainer = true;
    session.ofPerson = config.opensStdin;
    session.inputEnded = !config.opensStdin && !config.tty;
    state.sessions.push_back(std::move(session));
    state.containers[index] = std::move(container);
    return index;
}

const Process* listenerOf(const SandboxState& state, std::uint16_t port, bool fromLoopback) {
    for (const Process& process : state.processes)
        for (const Listening& one : process.sockets->ports)
            if (one.port == port && (fromLoopback || !one.loopbackOnly)) return &process;
    return nullptr;
}

const Process* newestInForeground(const SandboxState& state, std::string_view id) {
    const SessionState* session = base::findBy(state.sessions, &Session::id, id);
    const Process* newest = nullptr;
    for (const Process& process : state.processes)
        if (session && process.session == session->number && !process.background) newest = &process;
    return newest;
}

void signalForeground(SandboxState& state, SessionNumber session, Signal signal) {
    for (Process& process : state.processes)
        if (process.session == session && !process.background) state.signal(process, signal);
}

} // namespace

Sandbox::Sandbox() = default;
Sandbox::Sandbox(const Sandbox& other) = default;
Sandbox::Sandbox(Sandbox&& other) noexcept = default;
Sandbox& Sandbox::operator=(const Sandbox& other) = default;
Sandbox& Sandbox::operator=(Sandbox&& other) noexcept = default;
Sandbox::~Sandbox() = default;

Sandbox::Sandbox(SandboxConfig config) {
    edit().rng = sim::Rng(config.seed);
    edit().config = std::move(config);
}

const SandboxState& Sandbox::read() const {
    static thread_local const SandboxState empty;
    return state_ ? *state_ : empty;
}

SandboxState& Sandbox::edit() {
    if (!state_.unique()) state_ = base::Ref<SandboxState>(new SandboxState(read()));
    return *state_;
}

const SandboxConfig& Sandbox::config() const {
    return read().config;
}
std::uint64_t Sandbox::digest() const {
    return base::mix(read().written, read().marks.writes);
}
void Sandbox::setAddress(std::string address) {
    edit().config.address = std::move(address);
}
const Volumes& Sandbox::volumes() const {
    return read().volumes;
}
const std::vector<ContainerState>& Sandbox::containers() const {
    return read().containers;
}
void Sandbox::watch() {
    if (!read().watched) edit().watched = true;
}

void Sandbox::doubt(const Text& volume) {
    edit().doubted.insert(volume);
    ++edit().wakeUps;
}

Volumes& Sandbox::editVolumes() {
    SandboxState& state = edit();
    ++state.marks.writes;
    state.tellChange();
    return state.volumes;
}

sim::Time Sandbox::run(const Host& host, std::vector<Effect>& effects) {
    base::prefetch(&read(), sizeof(SandboxState));
    SandboxState& state = edit();
    const sim::Time next = Kernel(state, host).run();
    std::ranges::move(state.effects, std::back_inserter(effects));
    state.effects.clear();
    return next;
}

std::optional<std::string> Sandbox::start(ContainerConfig config, const Host& host, Tree changed) {
    SandboxState& state = edit();
    const std::optional<std::size_t> old = state.indexOf(config.name);
    Log log, previous = old ? session(config.name)->output : Log();
    if (old && !state.containers[*old].running && !session(config.name)->status)
        log = std::exchange(previous, state.containers[*old].previous);
    const bool readOnly = std::exchange(config.readOnlyRoot, false);
    const std::size_t index = renew(state, {sim::Cow<ContainerConfig>(std::move(config)),
                                            std::move(changed), std::move(previous)});
    state.sessions.back().output = std::move(log);
    ContainerState& container = state.containers[index];
    Kernel kernel(state, host);
    FileSystem files = kernel.filesOf(index, container.config->onMachine);
    // A mount below a link of the image, as /var/run is, lies where that leads.
    const std::vector<Mount> given = std::exchange(container.config.write().mounts, {});
    for (Mount mount : given) {
        mount.path = files.plainPath(mount.path);
        container.config.write().mounts.push_back(std::move(mount));
    }
    files.makeDirectories(container.config->workingDir);
    container.config.write().readOnlyRoot = readOnly;
    SessionState& own = state.sessions.back();
    std::optional<std::string> error = kernel.startSession(own, index, container.config->command);
    container.running = !error;
    state.steps = std::max(state.steps, stepsOfCommand);
    if (!error) return error;
    own.startError = *error;
    state.endSession(own, statusOf(Signal{}));
    return error;
}

void Sandbox::restore(ContainerState container, Log log) {
    const bool resumes = std::exchange(container.running, false);
    SandboxState& state = edit();
    renew(state, std::move(container));
    state.sessions.back().output = std::move(log);
    if (!resumes) state.endSession(state.sessions.back(), 0);
}

void Sandbox::suspend() {
    std::vector<SessionNumber> running;
    for (const SessionState& one : read().sessions)
        if (one.ownOfContainer && !one.status) running.push_back(one.number);
    killAll();
    for (const SessionNumber number : running) edit().session(number)->status.reset();
    edit().earnedUntil = {}; // It may be started again at an earlier moment.
}

void Sandbox::takeFilesFrom(const Sandbox& other) {
    SandboxState& state = edit();
    for (const auto& [name, tree] : other.volumes()) state.volumes.set(name, tree);
    for (const ContainerState& container : other.containers()) {
        const Text& name = container.config->name;
        const std::optional<std::size_t> index = state.indexOf(name);
        if (!index) continue;
        state.containers[*index].changed = container.changed;
        for (SessionState& own : state.sessions)
            if (own.ownOfContainer && own.id == name) own.output = other.session(name)->output;
    }
}

void Sandbox::terminate(std::string_view container) {
    SandboxState& state = edit();
    const SessionState* own = state.session(container);
    for (Process& process : state.processes)
        if (own && process.session == own->number && process.parent == 0)
            state.signal(process, state.containers[process.container].config->stopSignal);
    state.steps = std::max(state.steps, stepsOfCommand);
}

void Sandbox::killAt(std::string_view container, sim::Time at) {
    if (const auto index = read().indexOf(container))
        edit().groups[*index].killAt = std::min(read().groups[*index].killAt, at);
}

void Sandbox::setLimits(std::string_view container, std::int32_t cpuMilli,
                        std::int64_t memoryBytes) {
    const auto index = read().indexOf(container);
    if (!index) return;
    ContainerConfig& config = edit().containers[*index].config.write();
    config.cpuLimitMilli = cpuMilli;
    config.memoryLimitBytes = memoryBytes;
    edit().groups[*index].toldCpuMilli = -1; // Its use is told anew.
}

void Sandbox::killAll() {
    SandboxState& state = edit();
    for (std::size_t i = 0; i < state.containers.size(); ++i)
        state.stopContainer(i, statusOf(Signal::Kill));
    state.processes.clear();
    for (ControlGroup& group : state.groups) group.countedMemory = 0;
    state.effects.clear();
}

const ContainerState* Sandbox::container(std::string_view name) const {
    const auto index = read().indexOf(name);
    return index ? &read().containers[*index] : nullptr;
}

std::optional<FileSystem> Sandbox::files(std::string_view container, const Host& host,
                                         const Login& login) {
    const auto index = read().indexOf(container);
    if (!index) return std::nullopt;
    return Kernel(edit(), host)
        .filesOf(OpenFile{.container = *index,
                          .onMachine = read().containers[*index].config->onMachine,
                          .loginVolume = login.volume});
}

bool Sandbox::exec(const Text& id, std::string_view container, const Command& command,
                   const Host& host) {
    const auto index = read().indexOf(container);
    if (!index || !read().containers[*index].running || session(id)) return false;
    SandboxState& state = edit();
    if (state.sessions.size() >= limits::sessions) {
        const auto ended = std::ranges::find_if(
            state.sessions, [](const SessionState& s) { return s.status && !s.ownOfContainer; });
        if (ended == state.sessions.end()) return false;
        state.sessions.erase(ended);
    }
    SessionState& session = state.sessions.emplace_back(
        SessionState{{.id = id, .container = container, .tty = command.tty}});
    session.number = ++state.lastSession;
    session.ofPerson = command.of == Command::Of::Person;
    session.inWindow = command.inWindow;
    session.inputEnded = !command.opensStdin;
    state.steps =
        session.ofPerson ? std::max(state.steps, stepsOfCommand) : state.steps + stepsOfProbe;
    if (const auto error = Kernel(state, host).startSession(session, *index, command.args)) {
        session.startError = *error;
        state.endSession(session, statusOf(Signal{}));
    }
    return true;
}

const Session* Sandbox::session(std::string_view id) const {
    return base::findBy(read().sessions, &Session::id, id);
}

std::string Sandbox::workingDirOf(std::string_view id) const {
    const Process* process = newestInForeground(read(), id);
    return process ? process->workingDir.str() : "/";
}

Login Sandbox::loginOf(std::string_view id) const {
    const Process* process = newestInForeground(read(), id);
    return process ? *process->login : Login{};
}

std::vector<ExternalCommand> Sandbox::externalCommands(std::string_view id) const {
    const SessionState* session = base::findBy(read().sessions, &Session::id, id);
    std::vector<ExternalCommand> all;
    for (const Process& process : read().processes)
        if (const auto& command = process.sockets->external;
            command && session && process.session == session->number)
            all.push_back(*command);
    return all;
}

void Sandbox::giveOutput(std::string_view id, std::uint32_t command, ExternalOutput output) {
    SandboxState& state = edit();
    const SessionState* session = state.session(id);
    for (Process& process : state.processes) {
        if (!session || process.session != session->number || !process.sockets->external) continue;
        std::optional<ExternalCommand>& waiting = process.sockets.write().external;
        if (!waiting || waiting->number != command) continue;
        waiting->arrived.push_back(std::move(output));
        state.steps = limits::savedSteps; // A long list passes through a pipe at once.
        ++state.wakeUps;
        return;
    }
}

const std::set<Text>& Sandbox::visited() const {
    return read().visited;
}

void Sandbox::disconnect(const Text& machine, sim::Time now) {
    constexpr int sshFailed = 255;
    SandboxState& state = edit();
    std::set<SessionNumber> sessions;
    for (Process& process : state.processes) {
        if (!process.lives() || process.login->machine != machine) continue;
        process.status = sshFailed;
        sessions.insert(process.session);
    }
    for (const SessionNumber number : sessions)
        if (SessionState* session = state.session(number))
            session->output.add(now, Channel::Out,
                                "\nConnection to " + machine.str() + " closed.\n",
                                limits::outputBytes);
    ++state.wakeUps;
}

void Sandbox::printToTerminals(std::string_view lines, sim::Time now) {
    for (const SessionState& session : edit().sessions)
        if (session.tty && !session.status) print(session.id, lines, now);
}

void Sandbox::print(std::string_view id, std::string_view lines, sim::Time now) {
    SessionState* session = edit().session(id);
    if (!session) return;
    std::string prompt = session->tty ? session->output.text() : "";
    prompt.erase(0, prompt.rfind('\n') + 1);
    session->output.add(now, session->tty ? Channel::Out : Channel::Err,
                        (prompt.empty() ? "" : "\n") + std::string(lines) + prompt,
                        session->ownOfContainer ? limits::logBytes : limits::outputBytes);
}

void Sandbox::type(std::string_view id, std::string_view bytes, sim::Time now) {
    SandboxState& state = edit();
    SessionState* session = state.session(id);
    if (!session || session->inputEnded ||
        session->input.waiting().size() + bytes.size() > limits::textBytes)
        return;
    session->input.bytes += bytes;
    session->dialled.clear();
    if (session->tty)
        session->output.add(now, Channel::Echo, bytes,
                            session->ownOfContainer ? limits::logBytes : limits::outputBytes);
    constexpr std::int64_t handlings = 4; // The bytes are read, passed on and stored.
    state.steps = std::max(state.steps,
                           stepsOfCommand + handlings * std::ssize(bytes) / limits::bytesPerStep);
    ++state.wakeUps;
}

void Sandbox::endInput(std::string_view id) {
    SandboxState& state = edit();
    if (SessionState* session = state.session(id))
        (session->tty ? session->endsOneRead : session->inputEnded) = true;
    ++state.wakeUps;
}

void Sandbox::interrupt(std::string_view id, sim::Time now) {
    SandboxState& state = edit();
    SessionState* session = state.session(id);
    if (!session || !session->tty) return;
    session->input = {};
    session->output.add(now, Channel::Echo, "^C", limits::outputBytes);
    signalForeground(state, session->number, Signal::Int);
    state.steps = std::max(state.steps, stepsOfCommand);
}

void Sandbox::hangUp(std::string_view id) {
    SandboxState& state = edit();
    SessionState* session = state.session(id);
    if (!session) return;
    ++state.wakeUps;
    if (session->ownOfContainer) {
        if (container(id)->config->stdinOnce) session->inputEnded = true;
        return;
    }
    if (session->tty) signalForeground(state, session->number, Signal::Hup);
    // The runtime ends a probe or a hook for which nobody waits any more.
    for (Process& process : state.processes)
        if (!session->ofPerson && !session->status && process.session == session->number)
            state.dismantle(process);
    state.sessions.erase(state.sessions.begin() + (session - state.sessions.data()));
}

const ContainerState* Sandbox::listener(std::uint16_t port, bool fromLoopback) const {
    const Process* process = listenerOf(read(), port, fromLoopback);
    return process ? &read().containers[process->container] : nullptr;
}

std::vector<std::uint16_t> Sandbox::openPorts() const {
    return read().openPorts(false);
}

bool Sandbox::deliver(Incoming incoming, bool fromLoopback) {
    SandboxState& state = edit();
    const Process* found = listenerOf(state, incoming.port, fromLoopback);
    if (!found || found->sockets->backlog.size() >= longestBacklog) return false;
    state.uncountedSteps += std::ssize(incoming.bytes) / limits::bytesPerStep;
    for (Process& process : state.processes)
        if (&process == found)
            process.sockets.write().backlog.push_back(std::exchange(incoming, {}));
    state.steps += stepsOfClient;
    ++state.wakeUps;
    return true;
}

void Sandbox::answer(Ticket ticket, DialResult result) {
    SandboxState& state = edit();
    for (Process& process : state.processes) {
        if (!process.sockets->dialed.contains(ticket)) continue;
        state.uncountedSteps += std::ssize(result.bytes) / limits::bytesPerStep;
        process.sockets.write().dialed[ticket] = std::move(result);
        ++state.wakeUps;
        return;
    }
}

} // namespace maqueta::shell
