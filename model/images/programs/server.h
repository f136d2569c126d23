// The base of the catalogue's servers. A server prepares, listens, answers, and stops on a signal.
//
// A server claims about the least memory that the real one uses when idle. So a limit that is too
// low for the real one may pass, but a sufficient one never fails.
#pragma once

#include "shell/applets/options.h"
#include "shell/net/call.h"
#include "shell/net/http.h"

namespace maqueta::images {

using shell::Incoming;
using shell::Next;
using shell::Signal;
using shell::System;
using shell::Words;
namespace http = shell::http;

inline constexpr std::int64_t mebibyte = 1 << 20;

// In a pattern, {host}, {pid} and {version} stand for those, and %Y and the like for parts of the
// date. So nothing that a person wrote belongs in one.
std::string filledIn(System& system, std::string_view pattern);
// Programs in Go take one hyphen or two before a long name.
shell::Options goFlags(System& system, std::string_view known, Words args);
// Returns whether the call has ended.
bool hasEnded(System& system, shell::Call& call);
std::string numbered(shell::Errno error); // "13: Permission denied"
// Tells whether the image's version is this one or a later one.
bool isAtLeast(const System& system, int major, int minor = 0);

class Server : public shell::Program {
public:
    Next step(System& system) final;
    bool catches(Signal signal) override;

protected:
    struct Port {
        std::uint16_t number = 0;
        bool loopbackOnly = false;
    };

    // Fills ports_. Called at every step until it returns nothing.
    virtual std::optional<Next> prepare(System& system) = 0;
    virtual void announce(System& /*system*/) {} // called once the ports are open
    // Called when the port is in use. Returns the exit status.
    virtual int giveUp(System& system, std::uint16_t port) = 0;
    virtual void serve(System& system, const Incoming& incoming) = 0;
    // Does background work, and returns when it wants its next step.
    virtual sim::Time tend(System& /*system*/) { return sim::Time::never(); }
    virtual int stop(System& /*system*/, Signal /*signal*/) { return 0; }

    // Returns false when a port is in use. The server then ends.
    bool openPorts(System& system);

    std::vector<Port> ports_;

private:
    std::optional<Signal> stoppedBy_;
    std::optional<int> status_;
    bool listens_ = false;
};

template <class Self>
using Cloned = shell::Cloned<Self, Server>;

// Sends an HTTP response with a Date header, and without the body for HEAD.
void respond(System& system, shell::Ticket ticket, const http::Request& request,
             http::Response response);

// System::unknown() for a program with its first argument.
int unknownCommand(System& system);

// A server's worker process, which exists only to appear in `ps`.
class IdleWorker final : public shell::Copyable<IdleWorker> {
public:
    IdleWorker(std::string title, std::uint32_t uid) : title_(std::move(title)), uid_(uid) {}
    Next step(System& system) override;

private:
    std::string title_;
    std::uint32_t uid_;
};

} // namespace maqueta::images
