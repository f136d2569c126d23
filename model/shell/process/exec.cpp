// Finds programs and starts them as processes.
#include "base/strings.h"
#include "shell/applets/table.h"
#include "shell/process/kernel.h"

#include <algorithm>

namespace maqueta::shell {
namespace {

constexpr std::string_view binaryMark = "\177ELF ";
constexpr std::size_t firstLineBytes = 256;
constexpr int mostInterpreters = 4;
constexpr std::size_t mostRemembered = 12;
// Where containers share their processes, the pause container is 1.
constexpr Pid afterPause = 6;

constexpr Applet unknownProgram{"", [](System& system) { return system.unknown(system.name()); }};

class IdleProgram final : public Copyable<IdleProgram> {
public:
    Next step(System& /*system*/) override { return stops_ ? Next::exit(0) : Next::wait(); }
    bool catches(Signal signal) override {
        const bool ends = asksToStop(signal);
        stops_ = stops_ || ends;
        return ends;
    }

private:
    bool stops_ = false;
};

const Applet* appletIn(const RootImage& root, std::string_view name) {
    for (const Applet& own : root.programs)
        if (own.name == name) return &own;
    const Applet* common = findApplet(name);
    return common ? common : &unknownProgram;
}

bool haveSamePath(const Environment& a, const Environment& b) {
    return &a.all() == &b.all() || a.value("PATH") == b.value("PATH");
}

// Linux gives the interpreter all that follows its name as one argument.
Words interpreterOf(std::string_view head) {
    constexpr std::string_view blanks = " \t";
    const std::string_view line = base::trimmed(head.substr(2, head.find('\n') - 2), blanks);
    const std::size_t gap = line.find_first_of(blanks);
    Words words{std::string(line.substr(0, gap))};
    if (gap != std::string_view::npos)
        words.emplace_back(line.substr(line.find_first_not_of(blanks, gap)));
    return words;
}

// The error messages of runc.
std::string startErrorOf(const std::string& name, Errno why) {
    const std::string head = "exec: \"" + name + "\": ";
    if (why == Errno::ExecFormat) return "exec " + name + ": exec format error";
    if (why == Errno::Denied) return head + "permission denied";
    if (!base::contains(name, '/')) return head + "executable file not found in $PATH";
    return head + "stat " + name + ": no such file or directory";
}

} // namespace

std::unique_ptr<Program> startIdle() {
    return started<IdleProgram>();
}

std::string binaryOf(std::string_view applet) {
    return std::string(binaryMark).append(applet);
}

Expected<std::string> Kernel::which(const Inherited& asker, std::string_view name,
                                    std::string_view path) const {
    const FileSystem files = filesOf(asker);
    const auto runs = [&](const std::string& file) {
        const Expected<Stat> found = files.stat(file);
        if (!found) return found.error;
        return found->type == FileType::Regular ? files.access(file, Access::Execute)
                                                : Errno::Denied;
    };
    if (name.empty()) return Errno::NoEntry;
    if (base::contains(name, '/')) {
        const Errno why = runs(std::string(name));
        return why == Errno::None ? Expected(std::string(name)) : why;
    }
    for (const std::string_view folder : base::split(path, ':')) {
        --state.steps;
        if (std::string file = pathIn(folder.empty() ? "." : folder, name);
            runs(file) == Errno::None)
            return file;
    }
    return Errno::NoEntry;
}

// The arguments change where a script names its interpreter.
Expected<const Applet*> Kernel::findProgram(const Inherited& asker, Words& args,
                                            std::string_view path, bool byRuntime, int depth) {
    const RootImage& root = rootOf(asker);
    state.marks.missedIn = {};
    const Expected<std::string> file = which(asker, args.front(), path);
    if (file.error == Errno::NoEntry &&
        (missedInDoubtedVolume() || (root.lacks && !root.lacks(args.front()))))
        return &unknownProgram;
    if (!file) return file.error;
    const Expected<std::string> head = filesOf(asker).read(*file, 0, firstLineBytes);
    if (!head) return head.error;
    if (head->starts_with(binaryMark)) return appletIn(root, head->substr(binaryMark.size()));
    const bool namesIt = head->starts_with("#!");
    if (depth >= mostInterpreters || (byRuntime && !namesIt)) return Errno::ExecFormat;
    const Words interpreter = namesIt ? interpreterOf(*head) : Words{"/bin/sh"};
    args.front() = *file;
    args.insert(args.begin(), interpreter.begin(), interpreter.end());
    return findProgram(asker, args, path, byRuntime, depth + 1);
}

Errno Kernel::load(Process& process, Words args, Environment environment, bool byRuntime) {
    if (args.empty()) return Errno::NoEntry;
    ControlGroup& group = state.groups[process.container];
    if (group.foundAtWrites != state.marks.writes || group.foundByUid != process.user->uid ||
        group.foundInDir != process.workingDir || !haveSamePath(group.foundWith, environment)) {
        group.found.clear();
        group.foundAtWrites = state.marks.writes;
        group.foundByUid = process.user->uid;
        group.foundInDir = process.workingDir;
    }
    group.foundWith = environment;
    const auto known = std::ranges::find(group.found, args.front(), &ControlGroup::Found::name);
    const Applet* applet =
        known != group.found.end() && !process.onMachine ? known->applet : nullptr;
    if (!applet) {
        const std::size_t count = args.size();
        const Expected<const Applet*> found =
            findProgram(process, args, environment.value("PATH"), byRuntime, 0);
        if (!found) return found.error;
        applet = *found;
        if (args.size() == count && !state.marks.sawOutside && group.found.size() < mostRemembered)
            group.found.push_back({args.front(), applet});
    }
    process.args = std::move(args);
    process.environment = std::move(environment);
    process.run = applet->run;
    if (process.program) replacedProgram = std::move(process.program);
    process.program = applet->start ? applet->start() : nullptr;
    return Errno::None;
}

Process* Kernel::addProcess(const Inherited& from, Pid parent) {
    // A shell starts its next command when the last has gone, whose memory is still in the cache.
    std::list<Process>& all = state.processes;
    if (const auto gone = std::ranges::find(all, Process::State::Gone, &Process::state);
        gone != all.end())
        all.splice(all.end(), all, gone);
    else if (parent == 0 || all.size() < limits::processes) // A container must be able to start.
        all.emplace_back();
    else
        return nullptr;
    Process& process = all.back() = Process{from};
    Pid& last = state.groups[state.groups[from.container].pidSpace].lastPid;
    if (state.config.sharesProcesses) last = std::max(last, afterPause);
    last = last == INT32_MAX ? afterPause + 1 : last + 1;
    process.pid = last;
    process.parent = parent;
    process.startedAt = host.now;
    process.descriptors.fill(notOpen);
    return &process;
}

void Kernel::assumeRunning(Process& process) {
    process.program = startIdle();
    process.state = Process::State::Ready;
    process.status.reset();
}

std::optional<std::string> Kernel::startSession(SessionState& session, std::size_t container,
                                                const Words& args) {
    const ContainerConfig& config = *state.containers[container].config;
    Environment environment = config.environment;
    if (session.tty && !environment.find("TERM")) environment.set("TERM", "xterm");
    Process& process = *addProcess({.container = container,
                                    .session = session.number,
                                    .user = sim::Cow<User>(config.user),
                                    .workingDir = config.workingDir,
                                    .onMachine = config.onMachine},
                                   0);
    if (args.empty() && session.ownOfContainer) {
        process.args = {config.image};
        assumeRunning(process);
    } else if (const Errno why = load(process, args, std::move(environment), true);
               why != Errno::None) {
        state.processes.pop_back();
        return startErrorOf(args.empty() ? std::string() : args.front(), why);
    }
    using Kind = OpenFile::Kind;
    int descriptor = 0;
    for (const Kind kind :
         {Kind::SessionIn, Kind::SessionOut, session.tty ? Kind::SessionOut : Kind::SessionErr})
        state.setDescriptor(process, descriptor++,
                            state.addOpenFile({.kind = kind, .session = session.number}));
    return std::nullopt;
}

} // namespace maqueta::shell
