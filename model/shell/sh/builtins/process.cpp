// Builtins for the shell's process: its working directory, signals and jobs.
#include "base/sentence.h"
#include "shell/applets/tool.h"
#include "shell/sh/builtins/builtins.h"
#include "shell/sh/syntax/escapes.h"

#include <array>

namespace maqueta::shell::sh {
namespace {

constexpr std::array<std::string_view, 32> signalNames{
    "EXIT", "HUP",  "INT",  "QUIT", "ILL",    "TRAP",   "ABRT",  "BUS",  "FPE",  "KILL", "USR1",
    "SEGV", "USR2", "PIPE", "ALRM", "TERM",   "STKFLT", "CHLD",  "CONT", "STOP", "TSTP", "TTIN",
    "TTOU", "URG",  "XCPU", "XFSZ", "VTALRM", "PROF",   "WINCH", "POLL", "PWR",  "SYS"};

std::string nameOfSignal(int number) {
    return number == errorTrap ? "ERR"
           : number < std::ssize(signalNames)
               ? std::string(signalNames[static_cast<std::size_t>(number)])
               : std::to_string(number);
}

// The word is a process's number, or %1, %% or the like.
const Job* jobNamed(const Invocation& call, const std::string& word) {
    const std::vector<Job>& jobs = *call.shell->state.jobs;
    const bool byNumber = word.starts_with('%');
    const std::int64_t wanted =
        byNumber ? integerIn(word.substr(1)).value_or(0) : countIn(call, word);
    int skipped = word == "%-" ? 1 : 0;
    for (auto job = jobs.rbegin(); job != jobs.rend(); ++job) {
        if (job->number == 0) continue;
        if (!byNumber                        ? job->pids.back() == wanted
            : isListed(word, " % %% %+ %- ") ? skipped-- == 0
            : wanted > 0                     ? job->number == wanted
                                             : job->command.view().starts_with(word.substr(1)))
            return &*job;
    }
    if (byNumber) throw Failure{word + ": no such job", call.bash() ? 1 : 2};
    return nullptr;
}

// The model has no groups of processes, so a group is its leader with all that descends from it.
std::vector<Pid> processesMeant(const Invocation& call, Pid given) {
    if (given > 0) return {given};
    const Pid leader = given < 0    ? -given
                       : call.shell ? call.shell->context.pid
                                    : call.system.parent();
    std::vector<Pid> meant;
    for (const ProcessInfo& one : call.system.processes()) {
        call.system.charge(1);
        if (given == -1 ? one.pid != 1 && one.pid != call.system.pid()
                        : one.pid == leader || base::isAmong(one.parent, meant))
            meant.push_back(one.pid);
    }
    return meant;
}

int listSignals(Invocation& call) {
    if (call.args.size() > 2) {
        const std::optional<std::int64_t> status = integerIn(call.args[2]);
        const std::optional<int> number =
            signalIn(status ? std::to_string(*status & 127) : call.args[2]);
        if (!number) return call.warnAsProgram("unknown signal '" + call.args[2] + '\'');
        return call.print((status ? nameOfSignal(*number) : std::to_string(*number)) + '\n');
    }
    std::string all;
    for (int number = 1; number < std::ssize(signalNames); ++number)
        all += tools::padLeft(number, 2) + (call.bash() ? ") SIG" : ") ") + nameOfSignal(number) +
               '\n';
    return call.print(all);
}

int listTraps(Invocation& call) {
    std::string all;
    for (const auto& [number, action] : *call.shell->context.traps) {
        const bool isSignal = number != exitTrap && number != errorTrap;
        all.append("trap -- ")
            .append(singleQuoted(action, call.dialect))
            .append(call.bash() && isSignal ? " SIG" : " ")
            .append(nameOfSignal(number)) += '\n';
    }
    return call.print(all);
}

// Signals what one operand of `kill` names. Returns false after printing an error.
bool signalTarget(Invocation& call, const std::string& target, Signal signal) {
    const std::optional<std::int64_t> number = integerIn(target);
    const bool isPid = number && *number > -INT32_MAX && *number <= INT32_MAX;
    bool succeeded = true;
    std::vector<Pid> pids;
    if (isPid) {
        pids = processesMeant(call, static_cast<Pid>(*number));
    } else if (call.shell && target.starts_with('%')) {
        pids = jobNamed(call, target)->pids;
    } else {
        call.warnAsProgram(call.bash() ? target + ": arguments must be process or job IDs"
                                       : "invalid number '" + target + '\'');
        succeeded = false;
    }
    call.system.charge(1);

    for (const Pid pid : pids) {
        const Errno why = call.system.kill(pid, signal);
        if (why == Errno::None || pids.size() > 1) continue;

        const std::string who = std::to_string(pid);
        call.warnAsProgram(
            pick<std::string>(call.dialect, "can't kill pid " + who + ": ", "", '(' + who + ") - ")
                .append(text(why)));
        succeeded = false;
    }
    return succeeded;
}

} // namespace

std::optional<int> signalIn(std::string name, bool takesPrefix) {
    if (const auto number = isNumber(name) ? integerIn(name) : std::nullopt)
        return *number < errorTrap ? std::optional(static_cast<int>(*number)) : std::nullopt;
    name = base::upperCase(name);
    if (takesPrefix && name.starts_with("SIG")) name.erase(0, 3);
    const auto* const found = std::ranges::find(signalNames, name);
    return found == signalNames.end()
               ? std::nullopt
               : std::optional(static_cast<int>(found - signalNames.begin()));
}

Account accountOf(System& system, std::string_view name) {
    system.charge(1);
    const auto users = tools::Accounts::users(system);
    if (const auto* user = name.empty() ? users.find(system.user().uid) : users.find(name))
        return {user->name, user->home};
    return {system.user().uid == 0 ? "root" : "I have no name!"};
}

int runCd(Invocation& call) {
    Interpreter& shell = *call.shell;
    const Flags flags(call, "LP");
    if (call.bash() && flags.operands.size() > 1) throw Failure{"too many arguments", 1};
    const bool back = !flags.operands.empty() && flags.operands[0] == "-";
    const auto remembered = shell.lookUp(back ? "OLDPWD" : "HOME");
    if (call.bash() && !remembered && (back || flags.operands.empty()))
        throw Failure{back ? "OLDPWD not set" : "HOME not set", 1};
    const std::string wanted(back || flags.operands.empty() ? remembered.value_or("")
                                                            : flags.operands[0]);
    const std::string old = shell.context.folder.str();
    const std::string path = flags.has('P') ? wanted : absolutePath(old, wanted);
    shell.meter.spend(1024);
    if (const Errno why = call.system.changeDir(path); why != Errno::None) {
        if (call.bash()) throw Failure{withReason(wanted, why), 1};
        throw Failure{"can't cd to " + wanted + (shell.ash() ? withReason("", why) : "")};
    }
    shell.context.folder = flags.has('P') ? call.system.workingDir() : path;
    shell.assign("OLDPWD", old);
    shell.assign("PWD", shell.context.folder);
    for (const char* name : {"OLDPWD", "PWD"})
        shell.context.variables.setMark(name, &Variable::exported);
    return back ? call.print(shell.context.folder + "\n") : 0;
}

int runPwd(Invocation& call) {
    const bool physical = Flags(call, "LP").has('P') || !call.shell;
    return call.print(
        std::string(physical ? call.system.workingDir() : call.shell->context.folder.view()) +
        '\n');
}

int runUmask(Invocation& call) {
    const Flags flags(call, "S");
    const unsigned mask = call.system.umask();
    if (flags.operands.empty()) {
        if (!flags.has('S')) return call.print(tools::inRadix(mask, 8, 4) + '\n');
        const std::string rights =
            tools::modeText({.mode = static_cast<std::uint16_t>(~mask & 0777U)});
        return call.print(base::replaced("u=" + rights.substr(1, 3) + ",g=" + rights.substr(4, 3) +
                                             ",o=" + rights.substr(7) + '\n',
                                         "-", ""));
    }
    const std::string& mode = flags.operands[0];
    if (!isDigit(mode[0])) throw Unknown{MAQUETA_TEXT("Remarks", "umask with letters")};
    const auto wanted = base::wholeNumber<std::uint16_t>(mode, 8);
    if (!wanted) throw Failure{"illegal mode: " + mode, call.bash() ? 1 : 2};
    call.system.setUmask(*wanted);
    return 0;
}

// Scripts raise their limits before they start a server, which changes nothing in the model.
int runUlimit(Invocation& call) {
    if (call.args.size() > 1 && !call.args.back().starts_with('-')) return 0;
    if (call.args.back().ends_with('a')) throw Unknown{"ulimit -a"};
    return call.print(call.args.back().ends_with('n') ? "1048576\n"
                      : call.args.back() == "-s"      ? "8192\n"
                                                      : "unlimited\n");
}

int runTrap(Invocation& call) {
    auto& traps = call.shell->context.traps;
    const Flags flags(call, call.bash() ? "p" : "");
    if (flags.operands.empty() || flags.has('p')) return listTraps(call);

    const bool hasAction = flags.operands.size() > 1 && !isNumber(flags.operands[0]);
    const std::string& action = flags.operands[0];
    keepWithin(action.size(), bounds::scriptBytes);

    int status = 0;
    for (const std::string& name : flags.operands.subspan(hasAction ? 1 : 0)) {
        if (call.bash() && (name == "DEBUG" || name == "RETURN")) throw Unknown{"trap " + name};
        const bool dash = call.dialect == Dialect::Dash;
        const std::optional<int> number =
            name == "ERR" && !dash ? errorTrap : signalIn(name, !dash);
        call.shell->meter.spend(action.size());
        if (!number && dash) {
            call.system.err("trap: " + name + ": bad trap\n");
            return 1;
        }
        if (!number)
            status = call.warn(name + ": invalid signal specification");
        else if (hasAction && action != "-")
            traps.write()[*number] = action;
        else
            traps.write().erase(*number);
    }
    return status;
}

int runKill(Invocation& call) {
    const Words& args = call.args;
    if (args.size() > 1 && args[1] == "-l") return listSignals(call);

    std::size_t at = 1;
    std::string name = "TERM";
    if (args.size() > 1 && args[1].starts_with('-') && args[1] != "--") {
        name = args[at++].substr(1);
        if ((name == "s" || name == "n") && at < args.size()) name = args[at++];
    }
    if (at < args.size() && args[at] == "--") ++at;

    const std::optional<int> number = signalIn(name);
    if (!number)
        return call.warnAsProgram(call.bash() ? name + ": invalid signal specification"
                                              : "bad signal name '" + name + '\'');
    if (at == args.size()) return call.warnAsProgram("you need to specify whom to kill");

    if (call.shell) call.shell->endStep(); // The signal may have ended the shell itself.
    int status = 0;
    for (const std::string& target : std::span(args).subspan(at))
        if (!signalTarget(call, target, static_cast<Signal>(*number))) status = 1;
    return status;
}

int runWait(Invocation& call) {
    Interpreter& shell = *call.shell;
    const Flags flags(call, shell.dash() ? "" : "n");
    const std::vector<Job>& jobs = *shell.state.jobs;
    const auto runs = [](const Job& job) { return job.number > 0 && !job.ended(); };
    constexpr int noSuchChild = 127;
    bool waits = false;
    int status = 0;
    if (flags.has('n')) {
        const auto ended = std::ranges::find_if(jobs, &Job::ended);
        waits = ended == jobs.end() && std::ranges::any_of(jobs, runs);
        status = ended == jobs.end() ? noSuchChild : ended->status;
        if (const auto place = ended - jobs.begin(); ended != jobs.end())
            shell.state.jobs.write().erase(shell.state.jobs.write().begin() + place);
    } else if (flags.operands.empty()) {
        waits = std::ranges::any_of(jobs, runs);
        if (!waits && !shell.context.settings.interactive)
            std::erase_if(shell.state.jobs.write(), std::mem_fn(&Job::ended));
    } else {
        for (const std::string& word : flags.operands) {
            const Job* job = jobNamed(call, word);
            shell.meter.spend(jobs.size());
            waits = waits || (job && !job->ended());
            status = job ? job->status : noSuchChild;
        }
    }
    if (!waits) return status;
    if (const std::optional<int> signal = shell.pendingSignal())
        return statusOf(static_cast<Signal>(*signal));
    shell.block();
    return shell.context.status;
}

int runJobs(Invocation& call) {
    const Flags flags(call, "lpr");
    std::string all;
    for (const Job& job : *call.shell->state.jobs)
        if (job.number > 0 && !(job.ended() && (flags.has('r') || flags.has('p'))))
            all += flags.has('p') ? std::to_string(job.pids[0]) + '\n' : call.shell->describe(job);
    if (!flags.has('p')) std::erase_if(call.shell->state.jobs.write(), std::mem_fn(&Job::ended));
    return call.print(all);
}

} // namespace maqueta::shell::sh
