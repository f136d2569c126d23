// TCP streams that cannot get through: what was sent is not lost but sent again, after pauses that
// double, until it arrives or one end gives the connection up.
#include "machines/parts.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

// Linux: TCP_RTO_MIN and TCP_RTO_MAX.
constexpr sim::Duration firstTimeout = sim::milliseconds(200);
constexpr sim::Duration longestTimeout = sim::seconds(120);

// Members' messages may be lost, a probe or a scrape is asked again anyway, and nobody repeats a
// reset.
bool repeated(const Body& body) {
    return !std::holds_alternative<store::PeerMessage>(body) &&
           !std::holds_alternative<api::MetricsScrape>(body) &&
           !std::holds_alternative<api::MetricsSample>(body) &&
           !std::holds_alternative<HealthProbe>(body) &&
           !std::holds_alternative<HealthAnswer>(body) &&
           !std::holds_alternative<ConnectionReset>(body);
}

} // namespace

bool Carrier::getsThrough(const Envelope& e) const {
    const network::MachineId sender = w_.machineOf(e.from), receiver = w_.machineOf(e.to);
    if (!w_.machine(receiver).on ||
        own_.fabric.stillArrives(sender, receiver) != network::Loss::None)
        return false;
    // A connection opens with a handshake, which needs the way back too.
    return own_.fabric.stillArrives(receiver, sender) != network::Loss::Partition ||
           !repeated(e.body) || w_.connection(e.connection.id).isAccepted();
}

bool Carrier::ofCurrentConnection(const Envelope& e) const {
    const Connection& c = w_.connection(e.connection.id);
    if (!w_.process(e.from.process()).running || c.life != e.connection) return false;
    // The load balancer may have turned to another server meanwhile.
    const bool toServer =
        w_.process(e.to.process()).kind == ProcessKind::ApiServer && e.from != e.origin;
    return !toServer || c.server == e.to;
}

std::uint64_t Carrier::stallOf(const Envelope& e) const {
    for (auto it = own_.stalls.begin(); !it.atEnd(); ++it) {
        const Envelope& first = it.value()->waiting.front();
        if (first.from == e.from && first.to == e.to && first.origin == e.origin &&
            first.connection == e.connection)
            return it.key();
    }
    return 0;
}

bool Carrier::waitsBehind(const Envelope& e) {
    if (!repeated(e.body)) return false;
    const std::uint64_t stall = stallOf(e);
    if (stall == 0) return false;
    own_.stalls.write(stall).write().waiting.push_back(e);
    return true;
}

void Carrier::stall(const Envelope& e) {
    if (std::holds_alternative<ConnectionReset>(e.body)) checkAfterSilence(e);
    if (!repeated(e.body) || !ofCurrentConnection(e)) return;
    if (const std::uint64_t known = stallOf(e); known != 0) {
        // One that was under way when the way broke was sent before those that wait.
        std::vector<Envelope>& waiting = own_.stalls.write(known).write().waiting;
        const auto behind = std::find_if(waiting.begin(), waiting.end(), [&](const Envelope& w) {
            return e.seq != 0 && (w.seq == 0 || w.seq > e.seq);
        });
        waiting.insert(behind, e);
        return;
    }
    const std::uint64_t number = ++own_.stallNumber;
    own_.stalls.set(number, sim::Cow<Stall>({{e}, now(), firstTimeout}));
    tryAgain(number, firstTimeout);
    checkAfterSilence(e);
}

void Carrier::tryAgain(std::uint64_t stall, sim::Duration after) {
    schedule(EventKind::Retransmit, now() + after, stall);
}

void Carrier::checkAfterSilence(const Envelope& e) {
    checkLater(e.connection, e.origin, silence(e.origin));
}

void Carrier::retransmit(std::uint64_t number) {
    Stall stalled = **own_.stalls.find(number);
    const Envelope first = stalled.waiting.front();
    std::erase_if(stalled.waiting, [&](const Envelope& e) { return !ofCurrentConnection(e); });
    if (stalled.waiting.empty() || getsThrough(first)) {
        own_.stalls.erase(number);
        for (Envelope& e : stalled.waiting) {
            e.seq = 0;
            transmit(std::move(e));
        }
        return;
    }
    stalled.timeout = std::min(stalled.timeout * 2, longestTimeout);
    tryAgain(number, stalled.timeout);
    own_.stalls.set(number, sim::Cow<Stall>(std::move(stalled)));
}

// A server ended, or could keep no more, before it read this: its machine had taken the message, so
// nobody sends it again, and the connection that it came on does not go on as if nothing happened.
void Carrier::leftUnread(const Envelope& e) {
    if (!repeated(e.body) || e.to == e.origin || !ofCurrentConnection(e)) return;
    own_.connections.write(e.connection.id.value).closed = e.connection.number;
}

// Something of this connection has been waiting for longer than HTTP/2's health check does.
bool Carrier::stalledLong(ConnectionLife life) const {
    for (auto it = own_.stalls.begin(); !it.atEnd(); ++it) {
        const Stall& s = *it.value();
        for (const Envelope& e : s.waiting)
            if (e.connection == life && now() - s.since >= pingTimeout(e.origin)) return true;
    }
    return false;
}

} // namespace maqueta::cluster
