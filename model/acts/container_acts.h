// Actions inside containers. They go straight to the pod's machine, not through the API.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace maqueta::cluster {

// "node/worker-1" in place of a pod's name means the machine itself, and needs no kubelet.
inline constexpr std::string_view machinePrefix = "node/";
// The session of the window's Terminal. Those of the requests that its kubectl sends begin with
// this and a slash.
inline constexpr std::string_view terminalSession = "terminal";
inline constexpr std::string_view helmSessionPrefix = "helm/";
inline constexpr int mostTerminals = 9;

// Further terminals are "terminal-2" and so on.
inline std::string sessionOfTerminal(int number) {
    return std::string(terminalSession) + (number > 1 ? '-' + std::to_string(number) : "");
}
inline bool isTerminalSession(std::string_view session) {
    return session.substr(0, session.find('-')) == terminalSession;
}

// Runs a command, like `kubectl exec`. Without a command, attaches to the container's own.
struct ExecInContainer {
    std::string ns = "default";
    std::string pod;
    std::string container = {}; // Empty means the pod's first.
    std::vector<std::string> command = {};
    bool opensStdin = false;
    bool tty = false;
    std::string session = {}; // Groups later actions, which Undo takes back together.
    bool inWindow = false;    // It has ssh, kubectl and editors; see shell::Command.
    friend bool operator==(const ExecInContainer&, const ExecInContainer&) = default;
};

// Sends input to a command. A terminal's input comes in whole lines.
struct WriteToContainer {
    std::string ns = "default";
    std::string pod;
    std::string session;
    std::string attachedTo = {}; // The container whose own command gets the input.
    std::string bytes = {};
    enum class Then : std::uint8_t { Nothing, EndInput, Interrupt, HangUp } then = Then::Nothing;
    friend bool operator==(const WriteToContainer&, const WriteToContainer&) = default;
};

// What kubectl or an editor has done for a shell on a machine (shell/process/external_command.h).
struct CommandOutput {
    struct File {
        std::string path = {};
        std::string content = {};
        friend bool operator==(const File&, const File&) = default;
    };
    std::string pod;
    std::string session;
    std::uint32_t command = 1;
    std::vector<File> files = {};
    std::string out = {};
    std::string err = {};
    std::vector<std::string> run = {};
    std::optional<std::int64_t> status = {}; // The command ends with it.
    std::int32_t port = 0;                   // The command listens on it from now on.
    std::uint32_t request = 0; // If set, `out` answers that request to one of its ports.
    friend bool operator==(const CommandOutput&, const CommandOutput&) = default;
};

// Makes one connection from the user's computer.
struct ConnectToPod {
    enum class Way : std::uint8_t {
        PortForward, // From inside the pod, so no NetworkPolicy applies.
        Proxy,       // The API server dials the pod's address.
        Outside      // As a visitor, to the destination in `to`.
    } way = Way::PortForward;
    std::string ns = "default";
    std::string pod = {};
    std::string to = {};   // Same form as SetVisitors::to.
    std::int32_t port = 0; // 0 means a Service's first port.
    std::string bytes = {};
    std::string ticket = {};  // The key for resultOf().
    std::string session = {}; // Undo takes the connections of one session back together.
    bool further = false;     // Not the session's first connection, which the trace has already.
    friend bool operator==(const ConnectToPod&, const ConnectToPod&) = default;
};

// Puts an image on every node and into the registry, whatever the catalogue says.
struct PublishImage {
    std::string image;
    bool onlyOnNodes = false;
    friend bool operator==(const PublishImage&, const PublishImage&) = default;
};

} // namespace maqueta::cluster
