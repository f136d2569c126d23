#include "conformance/kubectl/shell.h"

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <fstream>
#include <sstream>
#include <stdexcept>

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

extern char** environ;

namespace maqueta::tests {
namespace {

std::string contentOf(const std::string& path) {
    std::ostringstream out;
    out << std::ifstream(path, std::ios::binary).rdbuf();
    return out.str();
}

void putAt(int number, const char* name, int flags) {
    const int file = ::open(name, flags, 0600);
    if (file < 0 || ::dup2(file, number) < 0) ::_exit(126);
    ::close(file);
}

// "NAME=VALUE" of this program, with what the command changes.
std::vector<std::string> environmentOf(const ShellCommand& command) {
    std::vector<std::string> out;
    for (const auto& [name, value] : command.environment)
        out.emplace_back(name).append("=").append(value);
    for (char** own = environ; *own; ++own) {
        const std::string text = *own;
        const std::string name = text.substr(0, text.find('='));
        if (std::none_of(command.environment.begin(), command.environment.end(),
                         [&](const auto& changed) { return changed.first == name; }))
            out.push_back(text);
    }
    return out;
}

} // namespace

RunningCommand::RunningCommand(const ShellCommand& command, const std::string& folder)
    : folder_(folder) {
    std::ofstream(folder_ + "/stdin", std::ios::binary) << command.input;
    // Other threads run: between fork() and exec() nothing may take memory.
    std::vector<std::string> environment = environmentOf(command);
    std::vector<char*> pointers;
    for (std::string& one : environment) pointers.push_back(one.data());
    pointers.push_back(nullptr);
    process_ = ::fork();
    if (process_ < 0) throw std::runtime_error("cannot start a process");
    if (process_ > 0) return;
    ::setpgid(0, 0);
    if (::chdir(folder_.c_str()) != 0) ::_exit(126);
    putAt(0, "stdin", O_RDONLY);
    putAt(1, "stdout", O_WRONLY | O_CREAT | O_TRUNC);
    putAt(2, "stderr", O_WRONLY | O_CREAT | O_TRUNC);
    const char* const words[] = {"sh", "-c", command.line.c_str(), nullptr};
    ::execve("/bin/sh", const_cast<char* const*>(words), pointers.data());
    ::_exit(127);
}

RunningCommand::~RunningCommand() {
    stop();
}

bool RunningCommand::ended() {
    if (ended_) return true;
    int state = 0;
    const pid_t answer = ::waitpid(process_, &state, WNOHANG);
    if (answer == 0 || (answer < 0 && errno == EINTR)) return false;
    ended_ = true;
    status_ = WIFSIGNALED(state) ? 128 + WTERMSIG(state) : WEXITSTATUS(state);
    return true;
}

void RunningCommand::stop() {
    if (ended()) return;
    ::kill(-process_, SIGKILL);
    int state = 0;
    while (::waitpid(process_, &state, 0) < 0 && errno == EINTR) {
    }
    ended_ = true;
    status_ = 128 + SIGKILL;
}

std::string RunningCommand::output() const {
    return contentOf(folder_ + "/stdout");
}
std::string RunningCommand::errors() const {
    return contentOf(folder_ + "/stderr");
}

} // namespace maqueta::tests
