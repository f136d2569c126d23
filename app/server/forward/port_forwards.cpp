#include "app/server/forward/port_forwards.h"

#include "api/serving/failures.h"
#include "app/server/handler/world_backend.h"
#include "cluster/world.h"
#include "machines/containers/sessions.h"
#include "shell/net/http.h"

#include <algorithm>
#include <charconv>

namespace maqueta::app {
namespace {

constexpr std::size_t mostForwarded = 127; // A channel's number is one byte.
constexpr std::size_t mostForwardedBytes = 3 << 20;
constexpr std::size_t longestForwardedPiece = 32 << 10;

template <class Number>
Number leadingNumber(std::string_view text) {
    Number number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

// What is not HTTP counts as whole as soon as it has come.
bool isWholeRequest(std::string_view bytes) {
    const std::size_t lineEnd = bytes.find('\n');
    if (lineEnd == bytes.npos) return bytes.front() < 'A' || bytes.front() > 'Z';
    if (bytes.substr(0, lineEnd).find(" HTTP/1.") == bytes.npos) return true;
    const std::size_t gap = bytes.find("\r\n\r\n");
    if (gap == bytes.npos) return bytes.ends_with("\n\n");
    const auto head = shell::http::readRequest(bytes.substr(0, gap + 4));
    if (!head) return true;
    if (!shell::http::header(head->headers, "Transfer-Encoding").empty())
        return bytes.ends_with("\n0\r\n\r\n");
    return bytes.size() - gap - 4 >=
           leadingNumber<std::size_t>(shell::http::header(head->headers, "Content-Length"));
}

std::vector<std::uint16_t> portsNamedIn(const api::http::Url& url) {
    std::vector<std::uint16_t> ports;
    for (const auto& [name, list] : url.query)
        for (std::size_t at = 0; name == "ports" && at < list.size();
             at = std::min(list.find(',', at), list.size()) + 1)
            ports.push_back(leadingNumber<std::uint16_t>(std::string_view(list).substr(at)));
    return ports;
}

} // namespace

void PortForwards::begin(RequestNumber number, const HttpRequest& http, const RequestInfo& asked,
                         const ShownMoment& /*shown*/) {
    const std::vector<std::uint16_t> ports = portsNamedIn(asked.url);
    if (ports.size() > mostForwarded)
        return writer_.respond(number, failureResponse(api::badRequest("too many ports")));
    const std::string_view protocol[] = {ports.empty() ? "SPDY/3.1+portforward.k8s.io"
                                                       : "v4.channel.k8s.io"};
    if (!upgrade(number, http, protocol)) return;
    Tunnel& tunnel = tunnels_[number];
    tunnel.number = number;
    tunnel.pod = asked.container.pod;
    tunnel.session = cluster::sessionOfAct(cluster_.history().journal().nextNumber());
    if (ports.empty()) tunnel.spdy.emplace();
    std::uint32_t channel = 0;
    for (const std::uint16_t port : ports) {
        tunnel.connections[std::to_string(channel)] = {port, channel, channel + 1};
        // Both channels begin with the port, whose low byte comes first.
        const std::string named = {static_cast<char>(port), static_cast<char>(port >> 8)};
        send(tunnel, channel++, named);
        send(tunnel, channel++, named);
    }
}

void PortForwards::hear(RequestNumber number, std::string_view message) {
    const auto found = tunnels_.find(number);
    if (found == tunnels_.end() || message.empty()) return;
    Tunnel& tunnel = found->second;
    if (!tunnel.spdy) {
        takeData(tunnel, static_cast<unsigned char>(message.front()), message.substr(1), false);
    } else if (const auto frames = tunnel.spdy->read(message);
               !frames || !std::ranges::all_of(*frames, [&](const Spdy::Frame& frame) {
                   return takeFrame(tunnel, frame);
               })) {
        writer_.end(number);
        tunnels_.erase(found);
    }
    deliverAnswers();
}

// Returns false when the client wants too many connections at once.
bool PortForwards::takeFrame(Tunnel& tunnel, const Spdy::Frame& frame) {
    using Kind = Spdy::Frame::Kind;
    if (frame.kind == Kind::Ping) writer_.piece(tunnel.number, frame.bytes);
    if (frame.kind == Kind::Data) takeData(tunnel, frame.stream, frame.bytes, frame.last);
    if (frame.kind == Kind::Reset)
        for (auto& [id, one] : tunnel.connections)
            if (one.data == frame.stream && !one.over) answer(tunnel, one, {}, {});
    if (frame.kind != Kind::Open) return true;
    const auto header = [&](std::string_view name) {
        return std::string(shell::http::header(frame.headers, name));
    };
    Forwarded& one = tunnel.connections[header("requestID")];
    one.port = leadingNumber<std::uint16_t>(header("port"));
    (header("streamType") == "error" ? one.errors : one.data) = frame.stream;
    writer_.piece(tunnel.number, tunnel.spdy->acceptance(frame.stream));
    return tunnel.connections.size() <= mostForwarded;
}

void PortForwards::takeData(Tunnel& tunnel, std::uint32_t stream, std::string_view bytes,
                            bool last) {
    const auto found = std::ranges::find_if(
        tunnel.connections, [&](const auto& each) { return each.second.data == stream; });
    if (found == tunnel.connections.end() || found->second.sent || found->second.over) return;
    Forwarded& one = found->second;
    one.request += bytes;
    // A browser opens connections that it never uses, and these are no acts.
    if (one.request.empty() ? last : one.request.size() > mostForwardedBytes)
        return answer(tunnel, one, {}, {});
    if (one.request.empty() || (!last && !isWholeRequest(one.request))) return;
    const api::Pod& pod = *tunnel.pod;
    const cluster::World& world = cluster_.world();
    if (!WorldBackend(world).kubeletAnswers(pod.nodeName))
        return answer(tunnel, one, {}, "the kubelet of " + pod.nodeName + " does not answer");
    if (!world.runtime(world.findMachine(pod.nodeName)).findFor(pod.meta))
        return answer(tunnel, one, {}, "failed to find sandbox in store: not found");
    one.sent.emplace(cluster_, gate_,
                     cluster::ConnectToPod{.ns = pod.meta.ns.str(),
                                           .pod = pod.meta.name.str(),
                                           .port = one.port,
                                           .bytes = std::exchange(one.request, {}),
                                           .session = tunnel.session,
                                           .further = std::exchange(tunnel.acted, true)});
}

void PortForwards::send(const Tunnel& tunnel, std::uint32_t stream, std::string_view bytes) {
    for (std::size_t at = 0; at < bytes.size(); at += longestForwardedPiece) {
        const std::string_view part = bytes.substr(at, longestForwardedPiece);
        writer_.piece(tunnel.number, tunnel.spdy
                                         ? Spdy::data(stream, part, false)
                                         : std::string(1, static_cast<char>(stream)).append(part));
    }
}

// After an error kubectl says "lost connection to pod" and ends, as with a real cluster.
void PortForwards::answer(const Tunnel& tunnel, Forwarded& one, std::string_view bytes,
                          const std::string& why) {
    one.over = true;
    if (one.data) send(tunnel, *one.data, bytes);
    if (one.errors && !why.empty())
        send(tunnel, *one.errors,
             "error forwarding port " + std::to_string(one.port) + " to pod " +
                 tunnel.pod->meta.name + ", uid : " + why);
    for (const auto& stream : {one.data, one.errors})
        if (stream && tunnel.spdy) writer_.piece(tunnel.number, Spdy::data(*stream, {}, true));
}

void PortForwards::tell(const ShownMoment& /*shown*/) {
    deliverAnswers();
}

void PortForwards::deliverAnswers() {
    for (auto next = tunnels_.begin(); next != tunnels_.end();) {
        Tunnel& tunnel = next->second;
        for (auto& [id, one] : tunnel.connections) {
            const auto result =
                one.sent && !one.over ? one.sent->result(cluster_.world()) : std::nullopt;
            if (!result) continue;
            answer(
                tunnel, one, result->bytes,
                result->fate == shell::DialResult::Fate::Answered
                    ? std::string()
                    : "failed to connect to localhost:" + std::to_string(one.port) +
                          " inside namespace: " + dialErrorOf(result->fate, "127.0.0.1", one.port));
        }
        std::erase_if(tunnel.connections, [](const auto& each) { return each.second.over; });
        const bool usedUp = !tunnel.spdy && tunnel.connections.empty();
        if (usedUp) writer_.end(tunnel.number);
        next = usedUp ? tunnels_.erase(next) : std::next(next);
    }
}

void PortForwards::endAll(const std::string& /*why*/) {
    for (const auto& each : tunnels_) writer_.end(each.first);
    tunnels_.clear();
}

std::size_t PortForwards::waiting() const {
    std::size_t count = 0;
    for (const auto& [number, tunnel] : tunnels_)
        for (const auto& [id, one] : tunnel.connections)
            if (one.sent) ++count;
    return count;
}

} // namespace maqueta::app
