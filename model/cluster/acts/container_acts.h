// People do these things inside containers. They go to the pod's machine, not through the API.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace maqueta::cluster {

// It runs a command, as `kubectl exec` does. Without one it attaches to the container's own.
struct ExecInContainer {
    std::string ns = "default";
    std::string pod;
    std::string container = {}; // Without a name it is the pod's first.
    std::vector<std::string> command = {};
    bool opensStdin = false;
    bool tty = false;
    std::string session = {}; // Later acts name it, and Undo takes them all back together.
    friend bool operator==(const ExecInContainer&, const ExecInContainer&) = default;
};

// It gives input to a command. A terminal's input comes in whole lines.
struct WriteToContainer {
    std::string ns = "default";
    std::string pod;
    std::string session;
    std::string attachedTo = {}; // The input goes to this container's own command.
    std::string bytes = {};
    enum class Then : std::uint8_t { Nothing, EndInput, Interrupt, HangUp } then = Then::Nothing;
    friend bool operator==(const WriteToContainer&, const WriteToContainer&) = default;
};

// It makes one connection from the person's computer.
struct ConnectToPod {
    enum class Way : std::uint8_t {
        PortForward, // It comes from inside the pod, so no policy judges it.
        Proxy,       // The API server dials the pod's address.
        Outside      // It comes as a visitor does, to what `to` names.
    } way = Way::PortForward;
    std::string ns = "default";
    std::string pod = {};
    std::string to = {};   // It is written as SetVisitors::to is.
    std::int32_t port = 0; // 0 means a Service's first port.
    std::string bytes = {};
    std::string ticket = {};  // resultOf() takes it.
    std::string session = {}; // Undo takes the connections of one session back together.
    bool further = false; // An earlier connection of the session has made its mark in the trace.
    friend bool operator==(const ConnectToPod&, const ConnectToPod&) = default;
};

// It says that the registry has this image, whatever the catalogue knows.
struct PublishImage {
    std::string image;
    friend bool operator==(const PublishImage&, const PublishImage&) = default;
};

} // namespace maqueta::cluster
