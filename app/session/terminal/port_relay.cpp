#include "app/session/terminal/port_relay.h"

#include "app/server/forward/outside_gate.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::app {
namespace {

// The reply to HTTP/1.0 has no chunks, and ends with the connection.
std::string asHttp10(std::string request) {
    constexpr std::string_view version = " HTTP/1.1\r\n";
    if (const std::size_t at = request.find(version); at != request.npos)
        request.replace(at, version.size(), " HTTP/1.0\r\n");
    return request;
}

} // namespace

void PortRelay::hear(const std::string& printed) {
    if (lastRequest_ > 0) return; // From then on, its errors may quote what a pod has said.

    const std::string_view lead =
        isProxy_ ? "Starting to serve on 127.0.0.1:" : "Forwarding from 127.0.0.1:";
    for (const std::string_view line : base::wordsOf(printed, "\r\n")) {
        if (!line.starts_with(lead)) continue;
        const auto port =
            base::wholeNumber<std::uint16_t>(base::cut(line.substr(lead.size()), ' ').first);
        if (port && ports_.insert(*port).second) unreportedPorts_.insert(*port);
    }
}

void PortRelay::feed(const shell::ExternalCommand& command) {
    constexpr std::size_t mostAtOnce = 16;
    for (const auto& [number, request] : command.requests) {
        if (number <= lastRequest_ || calls_.size() >= mostAtOnce || !ports_.contains(request.port))
            continue;
        lastRequest_ = number;
        const std::string marked = withRelayMark(request.bytes, mark_);
        calls_.try_emplace(number, request.port, isProxy_ ? asHttp10(marked) : marked, wake_);
    }
}

std::optional<cluster::CommandOutput> PortRelay::take() {
    cluster::CommandOutput output;
    if (!unreportedPorts_.empty()) {
        output.port = unreportedPorts_.extract(unreportedPorts_.begin()).value();
        return output;
    }

    const auto done = std::ranges::find_if(
        calls_, [](const auto& call) { return call.second.reply().has_value(); });
    if (done == calls_.end()) return {};

    output.request = done->first;
    output.out = *done->second.reply();
    calls_.erase(done);
    return output;
}

} // namespace maqueta::app
