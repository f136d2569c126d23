// Keeps the exchanges that are open, and brings each one's result to its client.
#include "visits/traffic_step.h"

namespace maqueta::cluster {
namespace {

constexpr shell::Ticket sweepTicket = 0;
constexpr sim::Duration betweenSweeps = sim::seconds(10);
constexpr sim::Duration longestExchange = sim::minutes(15);
constexpr std::size_t mostExchanges = 8192;
constexpr std::size_t longestHostName = 255;
constexpr std::size_t mostResults = 128;
constexpr std::size_t mostResultBytes = 32 << 20;

} // namespace

Exchange* Exchanges::find(shell::Ticket ticket) const {
    const auto* found = own_->open.find(ticket);
    return found && !(*found)->over ? &state().open.write(ticket).write() : nullptr;
}

Visit Exchanges::open(Exchange exchange) {
    if (state().open.size() >= mostExchanges) {
        const shell::Ticket oldest = state().open.begin().key();
        finish(oldest, Fate::Reset, now());
        handOver(oldest);
    }
    // Captions show the name, and a script may have made it of any bytes.
    std::string& host = exchange.dial.host;
    host = host.substr(0, longestHostName);
    std::ranges::replace_if(
        host, [](char c) { return c <= ' ' || c > '~'; }, '?');
    Visit visit;
    visit.began = exchange.began = now();
    visit.entry = exchange.client.machine;
    visit.exchange = ++state().lastTicket;
    visit.seeksServer = true;
    state().open.set(visit.exchange, sim::Cow<Exchange>(std::move(exchange)));
    if (!std::exchange(state().sweeps, true)) plan(sweepTicket, now() + betweenSweeps);
    return visit;
}

void Exchanges::plan(shell::Ticket ticket, sim::Time at) {
    schedule(EventKind::ExchangeGoesOn, std::max(at, now()), ticket);
}

void Exchanges::finish(shell::Ticket ticket, Fate fate, sim::Time at) {
    Exchange* exchange = find(ticket);
    if (!exchange) return;
    exchange->over = true;
    exchange->result.fate = fate;
    exchange->dial.bytes = std::string();
    if (fate != Fate::Answered) exchange->result.bytes = std::string();
    plan(ticket, at);
}

void Exchanges::goOn(shell::Ticket ticket) {
    if (ticket == sweepTicket) return sweep();
    handOver(ticket);
}

bool Exchanges::isThere(const ExchangeEnd& end) const {
    const std::vector<node::Inside>& all = w_.runtime(end.machine).insides();
    return w_.machine(end.machine).on && end.inside < std::ssize(all) &&
           all[static_cast<std::size_t>(end.inside)].uid == end.uid;
}

void Exchanges::handOver(shell::Ticket ticket) {
    const auto* found = own_->open.find(ticket);
    if (!found) return;
    sim::Cow<Exchange> exchange = *found;
    state().open.erase(ticket);
    if (const ExchangeEnd client = exchange->client; !client.uid.empty()) {
        if (!isThere(client)) return;
        shell::DialResult result = std::move(exchange.write().result);
        sandboxes().edit(client.place()).answer(exchange->clientTicket, std::move(result));
        return sandboxes().wake(client.place());
    }
    auto& kept = state().ofPeople;
    std::size_t bytes = 0;
    for (const auto& one : kept) bytes += one->result.bytes.size();
    for (; kept.size() >= mostResults || bytes > mostResultBytes; kept.pop_front())
        bytes -= kept.front()->result.bytes.size();
    kept.push_back(std::move(exchange));
}

// A server that loses its power, or its pod, tells nobody.
void Exchanges::sweep() {
    const auto all = own_->open;
    for (const auto& [ticket, exchange] : all) {
        if (exchange->over) continue;
        const bool vanished = !exchange->server.uid.empty() && !isThere(exchange->server);
        if (!vanished && now() < exchange->began + longestExchange) continue;
        if (!exchange->waiting) {
            finish(ticket, Fate::TimedOut, now());
            continue;
        }
        find(ticket)->waiting.reset();
        visits_.end(*exchange->waiting, VisitEnd::TimedOut, now());
    }
    state().sweeps = !all.empty();
    if (state().sweeps) plan(sweepTicket, now() + betweenSweeps);
}

// The visit ends after five seconds, but a client may have less patience than that.
void Exchanges::lost(const Visit& visit) {
    if (const Exchange* exchange = find(visit.exchange);
        exchange && !exchange->asksOthers && !exchange->toIngress)
        finish(visit.exchange, Fate::TimedOut, exchange->began + exchange->dial.patience);
}

void Exchanges::ended(const Visit& visit, VisitEnd how, sim::Time at) {
    Exchange* exchange = find(visit.exchange);
    if (!exchange) return;
    if (how == VisitEnd::Answered) return finish(visit.exchange, Fate::Answered, at);
    const bool late = how == VisitEnd::TimedOut;
    const bool gatewayAnswers =
        exchange->asksOthers && !visit.pods.empty() && w_.machine(visit.pods.front().machine).on;
    // Without a controller the Ingress has no pod, and answers all the same.
    if (gatewayAnswers || (exchange->toIngress && !exchange->asksOthers)) {
        exchange->result.bytes = gatewayError(late ? 504 : 502);
        return finish(visit.exchange, Fate::Answered, at);
    }
    if (!late) return finish(visit.exchange, visit.seeksServer ? Fate::Refused : Fate::Reset, at);
    finish(visit.exchange, Fate::TimedOut, exchange->began + exchange->dial.patience);
}

std::optional<std::size_t> Exchanges::turnOf(const Visit& visit) const {
    const auto* exchange = own_->open.find(visit.exchange);
    return exchange ? (*exchange)->turn : std::nullopt;
}

} // namespace maqueta::cluster
