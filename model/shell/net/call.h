// A client program reaches a server with a Call. It looks the name up as the C library does, first
// in /etc/hosts and then in DNS, connects, and enforces timeouts. Because the lookup comes first,
// wget can print the address before it hangs, and a policy that blocks DNS gives "bad address"
// instead of a timeout.
#pragma once

#include "shell/process/system.h"

namespace maqueta::shell {

struct CallLimits {
    sim::Duration answer = {};               // from the dial on; 0 = no limit
    sim::Time deadline = sim::Time::never(); // includes DNS
};

class Call {
public:
    Call() = default;
    explicit Call(Dial dial, CallLimits limits = {}) : dial_(std::move(dial)), limits_(limits) {}

    // Resolved comes once, when the address is known and has been dialled. A LookUp ends instead.
    enum class Progress : std::uint8_t { Waits, Resolved, Ended };
    Progress advance(System& system);
    Next wait() const { return Next::wait(until_); }

    bool resolved() const { return !result.address.empty(); }
    bool answered() const { return result.fate == DialResult::Fate::Answered; }

    DialResult result;
    bool gaveUp = false; // TimedOut by one of the program's own limits

private:
    Progress connect(System& system);

    Dial dial_;
    CallLimits limits_;
    std::optional<Ticket> ticket_;
    sim::Time until_ = sim::Time::never();
};

bool isAddress(std::string_view host);
// Returns the first line of /etc/hosts that has this name or address, in words, or none.
Words lineInHosts(System& system, std::string_view host);
std::optional<std::uint16_t> portNumber(std::string_view text);
// Returns nothing for a text that is no length of time, and for 0, which means "no limit".
std::optional<sim::Duration> timeLimit(std::string_view text);
// Returns the strerror() text for a connection that has failed.
std::string_view errorText(DialResult::Fate fate);

} // namespace maqueta::shell
