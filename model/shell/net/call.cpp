#include "shell/net/call.h"

#include "shell/applets/words.h"

namespace maqueta::shell {

Call::Progress Call::advance(System& system) {
    if (!ticket_) {
        const bool wantsRecords = dial_.kind == Dial::Kind::LookUp && !dial_.bytes.empty();
        if (!wantsRecords) {
            const Words line = isAddress(dial_.host) ? Words{dial_.host, dial_.host}
                                                     : lineInHosts(system, dial_.host);
            if (!line.empty()) {
                result = {.address = line[0], .name = line[1]};
                return connect(system);
            }
        }
        ticket_ = system.dial(dial_.kind == Dial::Kind::LookUp
                                  ? dial_
                                  : Dial{Dial::Kind::LookUp, dial_.host, dial_.port});
        until_ = limits_.deadline;
    }
    if (std::optional<DialResult> came = system.result(*ticket_)) {
        if (!resolved()) {
            result = std::move(*came);
            return answered() ? connect(system) : Progress::Ended;
        }
        result.fate = came->fate;
        result.bytes = std::move(came->bytes);
        return Progress::Ended;
    }
    if (system.now() < until_) return Progress::Waits;
    result.fate = DialResult::Fate::TimedOut;
    gaveUp = true;
    return Progress::Ended;
}

Call::Progress Call::connect(System& system) {
    if (dial_.kind == Dial::Kind::LookUp) return Progress::Ended;
    // With this margin the network says first that a connection did not open.
    constexpr sim::Duration margin = sim::microseconds(100);
    until_ = limits_.deadline;
    if (limits_.answer.ns > 0) until_ = std::min(until_, system.now() + limits_.answer);
    if (until_ != sim::Time::never()) {
        dial_.patience = std::min(dial_.patience, until_ - system.now());
        until_ = until_ + margin;
    }
    dial_.host = result.address;
    ticket_ = system.dial(std::exchange(dial_, {}));
    const std::optional<DialResult> unsent = system.result(*ticket_);
    if (unsent) result.fate = unsent->fate;
    return unsent ? Progress::Ended : Progress::Resolved;
}

bool isAddress(std::string_view host) {
    if (host == "::1") return true;
    if (std::ranges::count(host, '.') != 3) return false;
    return std::ranges::all_of(tools::split(host, '.'), [](std::string_view part) {
        return part.size() <= 3 && base::wholeNumber<std::uint8_t>(part);
    });
}

Words lineInHosts(System& system, std::string_view host) {
    constexpr std::size_t longestFile = 16 << 10;
    const std::string file = *system.files().read("/etc/hosts", 0, longestFile);
    for (const std::string_view line : tools::linesOf(file)) {
        if (!base::contains(line, host)) continue;
        const tools::Pieces words = tools::wordsOf(line.substr(0, line.find('#')));
        if (words.size() > 1 && isAddress(words[0]) && base::isAmong(host, words))
            return {words.begin(), words.end()};
    }
    return host == "localhost" ? Words{"127.0.0.1", "localhost"} : Words();
}

std::optional<std::uint16_t> portNumber(std::string_view text) {
    const std::int64_t number = wholeNumber(text).value_or(0);
    if (number < 1 || number > UINT16_MAX) return std::nullopt;
    return static_cast<std::uint16_t>(number);
}

std::optional<sim::Duration> timeLimit(std::string_view text) {
    const std::optional<sim::Duration> length = lengthOfTime(text);
    return length && length->ns > 0 ? length : std::nullopt;
}

std::string_view errorText(DialResult::Fate fate) {
    return fate == DialResult::Fate::Refused ? "Connection refused"
           : fate == DialResult::Fate::Reset ? "Connection reset by peer"
                                             : "Connection timed out";
}

} // namespace maqueta::shell
