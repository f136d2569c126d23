#include "shell/files/proc.h"

namespace maqueta::shell {
namespace {

std::string procText(const Process& process, std::string_view file, bool running) {
    if (file == "cmdline") return base::joined(process.args, std::string(1, '\0')) + '\0';
    constexpr std::size_t longestName = 15;
    const std::string name(
        process.args.empty() ? "" : baseName(process.args.front()).substr(0, longestName));
    if (file == "comm") return name + '\n';
    const auto number = [](auto value) { return std::to_string(value); };
    // Real, effective, saved, and for the file system.
    const auto ids = [&](std::uint32_t id) { return base::joined(Words(4, number(id)), "\t"); };
    return "Name:\t" + name + "\nState:\t" + (running ? "R (running)" : "S (sleeping)") +
           "\nTgid:\t" + number(process.pid) + "\nPid:\t" + number(process.pid) + "\nPPid:\t" +
           number(process.orphan ? 1 : process.parent) + "\nUid:\t" + ids(process.user->uid) +
           "\nGid:\t" + ids(process.user->gid) + "\nGroups:\t" +
           base::joined(process.user->groups, " ", number) + "\nVmRSS:\t" +
           number(process.memoryBytes / 1024) + " kB\nThreads:\t1\n";
}

} // namespace

std::optional<std::string> procFile(SandboxState& state, const Process& reader,
                                    std::string_view path) {
    const std::string_view file = baseName(path);
    if (file != "status" && file != "cmdline" && file != "comm") return std::nullopt;
    const std::string folder = absolutePath(reader.workingDir, folderOf(path));
    if (folderOf(folder) != "/proc") return std::nullopt;
    state.marks.sawOutside = true;
    const auto pid = folder == "/proc/self" ? reader.pid : base::wholeNumber<Pid>(baseName(folder));
    if (pid == 1 && state.config.sharesProcesses) {
        Process pause;
        pause.pid = 1;
        pause.args = {"/pause"};
        pause.user.write() = {65535, 65535};
        return procText(pause, file, false);
    }
    for (const Process& other : state.processes)
        if (other.pid == pid && other.lives() && state.seeEachOther(other, reader))
            return procText(other, file, &other == &reader);
    return std::nullopt;
}

} // namespace maqueta::shell
