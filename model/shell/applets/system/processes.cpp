// Tools that list processes, and find and signal them by name.
#include "base/sentence.h"
#include "shell/applets/pattern.h"
#include "shell/applets/tools.h"
#include "shell/sh/builtins/builtins.h"

namespace maqueta::shell::tools {
namespace {

// Linux keeps 15 bytes of a program's name. A server that changes its title keeps that name.
std::string commandOf(const ProcessInfo& process) {
    const std::string_view first = process.args.front();
    return std::string(baseName(first.substr(0, first.find_first_of(": "))).substr(0, 15));
}

struct PsColumn {
    std::string_view key, title;
    int width = 0; // A negative one aligns to the left.
};
constexpr PsColumn psColumns[] = {{"pid", "PID", 7},        {"ppid", "PPID", 7},
                                  {"user", "USER", -8},     {"uid", "UID", 5},
                                  {"owner", "UID", -8},     {"stat", "STAT", -4},
                                  {"tty", "TTY", -8},       {"c", "C", 2},
                                  {"pcpu", "%CPU", 4},      {"pmem", "%MEM", 4},
                                  {"vsz", "VSZ", 6},        {"rss", "RSS", 5},
                                  {"stime", "STIME", 5},    {"start", "START", 5},
                                  {"time", "TIME", 5},      {"cputime", "TIME", 8},
                                  {"comm", "COMMAND", -16}, {"ucmd", "CMD", -16},
                                  {"args", "COMMAND", -27}, {"cmd", "CMD", -27}};

// The columns that show the same text for every process.
const char* fixedCellOf(std::string_view key) {
    if (key == "tty") return "?";
    if (key == "c") return "0";
    if (key == "time") return "0:00";
    if (key == "cputime") return "00:00:00";
    return "0.0";
}

std::string cellOf(System& system, const Accounts& users, const ProcessInfo& process,
                   std::string_view key) {
    if (key == "pid") return std::to_string(process.pid);
    if (key == "ppid") return std::to_string(process.parent);
    if (key == "uid") return std::to_string(process.uid);
    if (key == "user" || key == "owner") return users.nameOf(process.uid).substr(0, 8);

    if (key == "stat") return process.runs ? "R" : "S";
    if (key == "vsz") return std::to_string(4400 + process.memoryBytes / 1024);
    if (key == "rss") return std::to_string(900 + process.memoryBytes / 1024);
    if (key == "stime" || key == "start")
        return formatDate(sim::unixSeconds(system.date() - (system.now() - process.startedAt)),
                          "%R");

    if (key == "comm" || key == "ucmd") return commandOf(process);
    if (key == "args" || key == "cmd")
        return base::replaced(joined(process.args).substr(0, 2048), "\n", " ");

    return fixedCellOf(key);
}

std::string psColumnKeys(const Options& options, bool gnu) {
    if (options.has("o")) return joined(options.values("o"), ",");
    if (!gnu) return "pid,user,time,args";
    if (options.has("u")) return "user,pid,pcpu,pmem,vsz,rss,tty,stat,start,time,args";
    if (options.has("f")) return "owner,pid,ppid,c,stime,tty,cputime,cmd";
    if (options.has("x")) return "pid,tty,stat,time,args";
    return "pid,tty,cputime,ucmd";
}

// Lays out textOf(column) for each column. `allLeft` overrides the columns' own alignment.
template <class TextOf>
std::string psLine(const std::vector<PsColumn>& columns, bool allLeft, const TextOf& textOf) {
    Words cells;
    for (const PsColumn& column : columns) {
        const std::string cell = textOf(column);
        const auto width = static_cast<std::size_t>(std::abs(column.width));
        if (column.width < 0 || allLeft)
            cells.push_back(&column == &columns.back() ? cell : padRight(cell, width));
        else
            cells.push_back(padLeft(cell, width));
    }
    return joined(cells) + '\n';
}

// What pgrep prints after a process ID.
std::string pgrepDetail(const Options& options, const ProcessInfo& process) {
    if (options.has("a")) return ' ' + joined(process.args);
    if (options.has("l")) return ' ' + commandOf(process);
    return {};
}

// Takes "-9", "-HUP" or "-SIGHUP" out of the arguments.
Signal takeSignal(Words& args) {
    const std::optional<int> named = args.size() > 1 && args[1].starts_with('-')
                                         ? sh::signalIn(args[1].substr(1))
                                         : std::nullopt;
    if (named) args.erase(args.begin() + 1);
    return named ? static_cast<Signal>(*named) : Signal::Term;
}

} // namespace

int ps(System& system) {
    constexpr std::size_t mostColumns = 32;
    Words args = system.args();
    if (args.size() > 1 && !args[1].starts_with('-')) args[1].insert(0, "-");
    const Options options(system, "a u x e A f w o:", args);
    if (!options) return options.status;

    const bool gnu = isGnu(system);
    const std::string keys = psColumnKeys(options, gnu);
    std::vector<PsColumn> columns;
    for (const std::string_view key : split(keys, ',')) {
        const auto* const column = base::findBy(psColumns, &PsColumn::key, key);
        if (!column || columns.size() == mostColumns) return system.unknown("ps -o " + keys);
        columns.push_back(*column);
        if (!gnu && key.ends_with("pid")) columns.back().width = 5;
    }

    const Accounts users = Accounts::users(system);
    system.out(
        psLine(columns, !gnu, [](const PsColumn& column) { return std::string(column.title); }));
    for (const ProcessInfo& process : system.processes())
        system.out(psLine(columns, false, [&](const PsColumn& column) {
            return cellOf(system, users, process, column.key);
        }));
    return 0;
}

int pgrep(System& system) {
    Words args = system.args();
    const bool kills = baseName(args[0]) == "pkill";
    const Signal signal = kills ? takeSignal(args) : Signal::Term;
    const Options options(system, "f|full x|exact l a c|count n|newest o|oldest", args);
    if (!options) return options.status;
    if (options.operands.size() != 1) return missingOperand(system);

    const std::string spelled = translated(options.operands[0], Syntax::Extended);
    const Pattern pattern(system, options.has("x") ? "^(?:" + spelled + ")$" : spelled);
    if (!pattern)
        return system.unknown(MAQUETA_TEXT("Remarks", "the expression ") + options.operands[0]);

    std::vector<ProcessInfo> found = system.processes();
    std::erase_if(found, [&](const ProcessInfo& one) {
        return one.pid == system.pid() ||
               !pattern.matches(system, options.has("f") ? joined(one.args) : commandOf(one));
    });
    if (options.has("n")) std::ranges::reverse(found);
    if (options.lastOf("no") && !found.empty()) found.resize(1);

    if (options.has("c")) system.out(std::to_string(found.size()) + '\n');
    for (const ProcessInfo& one : found) {
        const std::string pid = std::to_string(one.pid);
        if (kills)
            complain(system, {"can't kill pid %", "killing pid % failed"}, pid,
                     system.kill(one.pid, signal));
        else if (!options.has("c"))
            system.out(pid + pgrepDetail(options, one) + '\n');
    }
    return found.empty() ? 1 : 0;
}

int pidof(System& system) {
    Words args = system.args();
    const bool kills = baseName(args[0]) == "killall";
    const Signal signal = kills ? takeSignal(args) : Signal::Term;
    const Options options(system, kills ? "q" : "s", args);
    if (!options) return options.status;
    std::vector<ProcessInfo> all = system.processes();
    std::ranges::reverse(all);
    system.charge(std::ssize(options.operands));
    Words pids;
    int status = 0;
    for (const std::string& name : options.operands) {
        const std::size_t before = pids.size();
        for (const ProcessInfo& one : all) {
            if (one.pid == system.pid() || commandOf(one) != baseName(name).substr(0, 15)) continue;
            pids.push_back(std::to_string(one.pid));
            if (kills)
                status |= complain(system, {"can't kill pid %", "%"}, pids.back(),
                                   system.kill(one.pid, signal));
        }
        if (kills && pids.size() == before)
            status = options.has("q")
                         ? 1
                         : complain(system, {"%: no process killed", "%: no process found"}, name);
    }
    if (!kills && !pids.empty()) system.out((options.has("s") ? pids[0] : joined(pids)) + '\n');
    return pids.empty() ? 1 : status;
}

} // namespace maqueta::shell::tools
