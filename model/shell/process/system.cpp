// System calls for the process itself, other processes and the network.
#include "base/hash.h"
#include "base/sentence.h"
#include "base/strings.h"
#include "shell/process/kernel.h"

#include <algorithm>

namespace maqueta::shell {
namespace {

constexpr int notFoundStatus = 127;
constexpr std::size_t mostDials = 64; // A process may wait for so many answers.

const ContainerConfig& configOf(const Kernel& kernel, const Process& process) {
    return *kernel.state.containers[process.container].config;
}

// Returns what a person can do instead. It may be empty.
const char* wayOnFor(std::string_view what, bool inWindow) {
    constexpr std::pair<std::string_view, const char*> ways[] = {
        {"vi vim nano", MAQUETA_TEXT("Remarks", "Write the file with: cat > FILE")},
        {"kubectl k ssh helm", MAQUETA_TEXT("Remarks", "Type it into the Terminal.")},
        {"docker ctr nerdctl", MAQUETA_TEXT("Remarks", "On a node, try: crictl ps")},
        {"kubelet containerd", MAQUETA_TEXT("Remarks", "It runs as a service. Use systemctl.")},
        {"scp rsync",
         MAQUETA_TEXT("Remarks", "Try ssh NODE cat FILE > FILE, or ssh NODE 'cat > FILE' < FILE")},
        {"kubeadm", MAQUETA_TEXT("Remarks", "Add machines in the diagram. In a component's menu, "
                                            "Start it writes its manifest again.")},
        {"git", MAQUETA_TEXT("Remarks", "Clone it on your real computer. Then choose File > Copy "
                                        "in, or drop the folder here.")},
        {"kustomize", MAQUETA_TEXT("Remarks", "Try: kubectl kustomize")},
        {"k9s openssl",
         MAQUETA_TEXT("Remarks",
                      "Use it in the Real shell, or in your own terminal: Cluster > Connect.")},
        {"jq yq", MAQUETA_TEXT("Remarks", "Try kubectl's -o jsonpath, or grep.")},
    };
    if (inWindow && base::isListed(what, "vi vim nano kubectl k ssh helm"))
        return MAQUETA_TEXT("Remarks", "Is /usr/bin in PATH?");
    for (const auto& [programs, way] : ways)
        if (base::isListed(what, programs)) return way;
    return inWindow
               ? MAQUETA_TEXT("Remarks", "Help > Manual > kubectl and shells lists what it has.")
               : "";
}

// Returns whether the session has dialled the same since its last typed line.
bool noteRepeat(SessionState& session, const Dial& dial) {
    constexpr std::size_t mostNoted = 8;
    const std::uint64_t hash =
        base::hashBytes(dial.host, std::uint64_t{dial.port} << 8 | std::uint64_t(dial.kind));
    if (session.dialled.size() == mostNoted || base::isAmong(hash, session.dialled)) return true;

    session.dialled.push_back(hash);
    return false;
}

} // namespace

const Words& System::args() const {
    return self_.args;
}
void System::setTitle(Words args) {
    if (!args.empty()) self_.args = std::move(args);
}
const Environment& System::environment() const {
    return self_.environment;
}
Pid System::pid() const {
    return self_.pid;
}
Pid System::parent() const {
    return self_.orphan ? 1 : self_.parent;
}
const User& System::user() const {
    return *self_.user;
}
void System::becomeUser(User user) {
    if (self_.user->uid == 0) self_.user.write() = std::move(user);
}
Userland System::userland() const {
    return kernel_.rootOf(self_).userland;
}
std::string_view System::hostname() const {
    return self_.login->machine.empty() ? kernel_.state.config.hostname
                                        : self_.login->machine.view();
}
std::string_view System::address() const {
    return self_.login->machine.empty() ? kernel_.state.config.address : self_.login->address;
}
std::string_view System::image() const {
    return configOf(kernel_, self_).image;
}
std::string_view System::workingDir() const {
    return self_.workingDir;
}
std::uint16_t System::umask() const {
    return self_.umask;
}
void System::setUmask(std::uint16_t mask) {
    self_.umask = mask & 0777U;
}
sim::Time System::now() const {
    return kernel_.host.now;
}
FileSystem System::files() const {
    return kernel_.filesOf(self_);
}

Environment System::withMachineVariables(Environment environment) const {
    if (kernel_.host.machineVariables) environment.add(*kernel_.host.machineVariables);
    return environment;
}
std::string_view System::etcdVersion() const {
    return kernel_.host.etcdVersion;
}

sim::Time System::date() const {
    kernel_.state.marks.sawOutside = true;
    return kernel_.host.date;
}

std::uint64_t System::random() {
    kernel_.state.marks.sawOutside = true;
    return kernel_.state.rng.next();
}

bool System::enterMachine(std::string_view path) {
    const ContainerConfig& config = configOf(kernel_, self_);
    const Mount* mount = base::findBy(config.mounts, &Mount::path, files().plainPath(path));
    if (self_.onMachine || !mount || mount->volume != config.machine.volume ||
        !mount->subPath.empty() || mount->readOnly)
        return false;
    self_.onMachine = true;
    self_.workingDir = "/";
    return true;
}

void System::logIn(Login login) {
    MAQUETA_CHECK(self_.onMachine);
    kernel_.state.visited.insert(login.machine);
    self_.login.write() = std::move(login);
    self_.workingDir = "/root";
}

bool System::inWindow() const {
    const SessionState* session = kernel_.state.session(self_.session);
    return session && session->inWindow;
}

ExternalCommand& System::external() {
    std::optional<ExternalCommand>& command = self_.sockets.write().external;
    if (command) return *command;
    SessionState* session = kernel_.state.session(self_.session);
    return command.emplace(ExternalCommand{.number = session ? ++session->lastExternal : 0,
                                           .args = args(),
                                           .environment = environment(),
                                           .workingDir = std::string(workingDir()),
                                           .machine = self_.login->machine,
                                           .printsToTerminal = isTerminal(1) && isTerminal(2)});
}

Errno System::changeDir(std::string_view path) {
    const Expected<Stat> found = files().stat(path);
    if (!found) return found.error;
    if (found->type != FileType::Directory) return Errno::NotDirectory;
    const Errno why = files().access(path, Access::Execute);
    if (why == Errno::None) self_.workingDir = *files().realPath(path);
    return why;
}

Expected<std::string> System::which(std::string_view name, std::string_view path) const {
    Expected<std::string> found = kernel_.which(self_, name, path);
    const auto lacks = kernel_.rootOf(self_).lacks;
    // A script that looks for a program must not give up on one that the real image may have.
    if (found.error == Errno::NoEntry && lacks && !lacks(name))
        return absolutePath("/usr/bin", name);
    return found;
}

Pid System::handDescriptorsTo(Process& child, std::span<const Redirect> changes) {
    for (int descriptor = 0; descriptor < firstOwnDescriptor; ++descriptor)
        if (const OpenNumber file = self_.descriptors[static_cast<std::size_t>(descriptor)];
            file != notOpen)
            kernel_.state.setDescriptor(child, descriptor, file);
    for (const Redirect change : changes) redirect(child, change);
    return child.pid;
}

Expected<Pid> System::spawn(Words args, Environment environment,
                            std::span<const Redirect> changes) {
    Process* made = kernel_.addProcess(self_, self_.pid);
    if (!made) return Errno::TryAgain;
    const Errno why = kernel_.load(*made, std::move(args), std::move(environment));
    if (why == Errno::None) return handDescriptorsTo(*made, changes);
    kernel_.state.processes.pop_back();
    return why;
}

Errno System::exec(Words args, Environment environment) {
    const Errno why = kernel_.load(self_, std::move(args), std::move(environment));
    if (why != Errno::None) return why;
    self_.replaced = true;
    for (int descriptor = firstOwnDescriptor; descriptor < limits::descriptors; ++descriptor)
        close(descriptor);
    return why;
}

int System::continueAs(std::unique_ptr<Program> program) {
    self_.program = std::move(program);
    self_.replaced = true;
    return 0;
}

Expected<Pid> System::fork(std::unique_ptr<Program> program, std::span<const Redirect> changes) {
    Process* made = kernel_.addProcess(self_, self_.pid);
    if (!made) return Errno::TryAgain;
    made->args = self_.args;
    made->program = std::move(program);
    return handDescriptorsTo(*made, changes);
}

Process* System::child(Pid pid) const {
    for (Process& other : kernel_.state.processes)
        if (other.pid == pid && other.parent == self_.pid && !other.orphan &&
            other.state != Process::State::Gone && kernel_.state.seeEachOther(other, self_))
            return &other;
    return nullptr;
}

void System::sendToBackground(Pid child) {
    if (Process* found = this->child(child)) found->background = true;
}

std::optional<int> System::reap(Pid child) {
    Process* found = this->child(child);
    if (!found) return notFoundStatus;
    if (found->lives()) return std::nullopt;
    found->state = Process::State::Gone;
    return found->status;
}

Errno System::kill(Pid pid, Signal signal) {
    kernel_.state.marks.sawOutside = true;
    for (Process& other : kernel_.state.processes) {
        if (other.pid != pid || !other.lives() || !kernel_.state.seeEachOther(other, self_))
            continue;
        if (user().uid != 0 && user().uid != other.user->uid) return Errno::NotPermitted;
        kernel_.state.signal(other, signal);
        return Errno::None;
    }
    return Errno::NoProcess;
}

std::vector<ProcessInfo> System::processes() const {
    constexpr std::uint32_t pauseUser = 65535;
    kernel_.state.marks.sawOutside = true;
    std::vector<ProcessInfo> all;
    if (kernel_.state.config.sharesProcesses)
        all.push_back({1, 0, pauseUser, {"/pause"}, {}, false, 0});
    for (const Process& other : kernel_.state.processes) {
        if (!other.lives() || !kernel_.state.seeEachOther(other, self_)) continue;
        all.push_back({other.pid, other.orphan ? 1 : other.parent, other.user->uid, other.args,
                       other.startedAt, other.state == Process::State::Ready, other.memoryBytes});
    }
    return all;
}

std::vector<std::uint16_t> System::openPorts() const {
    return kernel_.state.openPorts(true);
}

Ticket System::dial(Dial dial) {
    SandboxState& state = kernel_.state;
    state.marks.sawOutside = true;
    charge(limits::stepsPerConnection + std::ssize(dial.bytes) / limits::bytesPerStep);
    dial.ofBusyClient = state.groups[self_.container].busy;
    auto& dialed = self_.sockets.write().dialed;
    if (dialed.size() >= mostDials) dialed.erase(dialed.begin());
    dialed[++state.lastTicket];
    if (dial.kind == Dial::Kind::Exchange && !kernel_.maySend(dial.bytes)) {
        dialed[state.lastTicket] = DialResult{DialResult::Fate::Reset};
        return state.lastTicket;
    }
    SessionState* session = state.session(self_.session);
    const bool byPerson = session && session->ofPerson;
    const bool repeats = byPerson && noteRepeat(*session, dial);
    state.effects.emplace_back(effect::Dialed{state.lastTicket, configOf(kernel_, self_).name,
                                              byPerson, std::move(dial), self_.login->machine,
                                              repeats});
    return state.lastTicket;
}

std::optional<DialResult> System::result(Ticket ticket) {
    const auto found = self_.sockets->dialed.find(ticket);
    if (found == self_.sockets->dialed.end() || !found->second) return std::nullopt;
    holds(found->second->bytes.size());
    if (found->second->remark && isTerminal(2)) err(found->second->remark);
    return std::move(self_.sockets.write().dialed.extract(ticket).mapped());
}

Errno System::listen(std::uint16_t port, bool loopbackOnly) {
    if (base::isAmong(port, openPorts())) return Errno::AddressInUse;
    self_.sockets.write().ports.push_back({port, loopbackOnly});
    kernel_.state.tellChange();
    return Errno::None;
}

void System::stopListening(std::uint16_t port) {
    std::erase_if(self_.sockets.write().ports,
                  [&](const Listening& one) { return one.port == port; });
    kernel_.state.tellChange();
}

std::optional<Incoming> System::accept() {
    if (self_.sockets->backlog.empty()) return std::nullopt;
    Sockets& sockets = self_.sockets.write();
    Incoming first = std::move(sockets.backlog.front());
    sockets.backlog.erase(sockets.backlog.begin());
    sockets.accepted.push_back(first.ticket);
    // A program that names the cost of a request accounts for it by itself.
    if (first.ofBusyClient && kernel_.state.containers[self_.container].costOfVisit.ns == 0)
        compute(limits::costOfBusyRequest);
    return first;
}

void System::reply(Ticket ticket, std::string bytes) {
    chargeFor(bytes);
    if (std::erase(self_.sockets.write().accepted, ticket) > 0)
        kernel_.state.effects.emplace_back(effect::Replied{
            ticket, kernel_.maySend(bytes) ? std::optional(std::move(bytes)) : std::nullopt});
}

void System::use(std::int32_t cpuMilli, std::int64_t memoryBytes) {
    constexpr std::int64_t beyondAnyMachine = 1LL << 50;
    self_.cpuMilli = std::max(cpuMilli, 0);
    self_.memoryBytes = std::clamp<std::int64_t>(memoryBytes, 0, beyondAnyMachine);
}

sim::Time System::compute(sim::Duration cpu) {
    constexpr std::int32_t core = 1000;
    cpu = std::clamp(cpu, sim::Duration{}, sim::minutes(24 * 60));
    ControlGroup& group = kernel_.state.groups[self_.container];
    if (group.computed.ns == 0 && group.computeMilli == 0) group.measuredFrom = now();
    const std::int32_t limit = configOf(kernel_, self_).cpuLimitMilli;
    group.computed = group.computed + cpu;
    group.freeAt =
        std::max(now(), group.freeAt) + cpu * core / (limit > 0 ? std::min(limit, core) : core);
    return group.freeAt;
}

void System::setCostOfVisit(sim::Duration cpu) {
    kernel_.state.containers[self_.container].costOfVisit = cpu;
}
void System::holds(std::size_t bytes) {
    self_.heldBytes = std::max(self_.heldBytes, bytes);
}

void System::charge(std::int64_t steps) {
    kernel_.state.steps -= std::min(steps, limits::savedSteps);
}

int System::unknown(std::string_view what) {
    constexpr std::size_t longest = 120;
    SessionState* session = kernel_.state.session(self_.session);
    if (!session || session->status) return notFoundStatus;
    session->unknown = what.substr(0, longest);
    const std::string instead = wayOnFor(what, session->inWindow);
    if (session->ofPerson)
        session->output.add(
            now(), session->tty ? Channel::Out : Channel::Err,
            base::remark(instead.empty()
                             ? MAQUETA_TEXT("Remarks", "The model does not know {what}.")
                             : MAQUETA_TEXT("Remarks", "The model does not know {what}. {instead}"),
                         {{"what", session->unknown}, {"instead", instead}}),
            limits::outputBytes);
    else
        kernel_.metUnknown = true;
    return notFoundStatus;
}

} // namespace maqueta::shell
