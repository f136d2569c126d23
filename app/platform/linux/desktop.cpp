#include "app/platform/desktop.h"

#include <csignal>
#include <cstdlib>
#include <sstream>
#include <vector>

#include <sys/wait.h>
#include <unistd.h>

extern char** environ;

namespace maqueta::platform {
namespace {

std::string variableText(const char* name) {
    const char* value = std::getenv(name);
    return value ? value : "";
}

// Returns the path of the first terminal program that is installed, or an empty text.
std::string terminalProgram() {
    const std::string own = variableText("TERMINAL");
    if (own.starts_with('/') && ::access(own.c_str(), X_OK) == 0) return own;
    for (const char* name : {own.c_str(), "x-terminal-emulator", "gnome-terminal", "konsole",
                             "xfce4-terminal", "kitty", "alacritty", "foot", "xterm"}) {
        std::istringstream folders(variableText("PATH"));
        for (std::string folder; *name && std::getline(folders, folder, ':');)
            if (const std::string path = folder + '/' + name;
                folder.starts_with('/') && ::access(path.c_str(), X_OK) == 0)
                return path;
    }
    return {};
}

} // namespace

bool hasDisplay() {
    return !variableText("DISPLAY").empty() || !variableText("WAYLAND_DISPLAY").empty();
}

// Linux has no one setting for it. The window reads those of KDE and GNOME.
bool systemReducesMotion() {
    return false;
}

bool canOpenTerminal() {
    return !terminalProgram().empty();
}

bool openTerminal(const std::string& name, const std::string& value) {
    std::string program = terminalProgram();
    if (program.empty()) return false;
    // A child of a program with threads may not allocate, so everything is made ready here.
    std::string added = name + '=' + value;
    std::vector<char*> variables{added.data()};
    for (char** variable = environ; *variable; ++variable)
        if (!std::string_view(*variable).starts_with(name + '=')) variables.push_back(*variable);
    variables.push_back(nullptr);
    char* const words[] = {program.data(), nullptr};
    const std::string home = variableText("HOME");

    // The terminal is a grandchild, so nobody here has to wait for its end.
    const pid_t child = ::fork();
    if (child == 0) {
        if (const pid_t terminal = ::fork(); terminal != 0) ::_exit(terminal < 0 ? 1 : 0);
        ::setsid();
        for (const int ignored : {SIGPIPE, SIGXFSZ}) std::signal(ignored, SIG_DFL);
        [[maybe_unused]] const int staysHere = ::chdir(home.c_str());
        ::execve(words[0], words, variables.data());
        ::_exit(1);
    }
    int state = 0;
    return child > 0 && ::waitpid(child, &state, 0) == child && state == 0;
}

} // namespace maqueta::platform
