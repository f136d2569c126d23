// Decides who answers an exchange: a program, a page that stands in for one,
// the API, or the internet.
#include "api/view/cluster_view.h"
#include "images/catalogue.h"
#include "visits/exchanges/api_calls.h"
#include "visits/traffic_step.h"

namespace maqueta::cluster {
namespace {

constexpr sim::Duration loopbackTime = sim::microseconds(50);

// What is not HTTP gets no bytes back.
std::string answerTo(std::string_view bytes, const shell::http::Response& page) {
    const auto request = shell::http::readRequest(bytes);
    return request ? shell::http::spell(page, request->method != "HEAD") : std::string();
}

// A course may show a wrong targetPort by a request that fails, which this one cannot.
shell::http::Response pageOfAssumed(const api::Pod* pod, const node::PodRecord& record,
                                    const node::ContainerRecord& server) {
    shell::http::Response page = images::standInPage(record.name, server.image);
    const api::Container* spec =
        pod ? base::findBy(pod->spec->containers, &api::Container::name, server.name) : nullptr;
    if (spec && spec->ports.empty())
        page.body += "<p>The pod declares no port, so the model assumes that it listens on this "
                     "one. The real image may not.</p>\n";
    return page;
}

shell::http::Response pageOfInternet(std::string_view host) {
    return {200,
            {{"Content-Type", "text/html"}, {"Server", std::string(shell::http::internetServer)}},
            "<!DOCTYPE html>\n<html>\n<head><title>" + shell::http::escapeHtml(host) +
                "</title></head>\n<body>\n<p>Your request has left the cluster. The model has no "
                "internet, so this page stands in for the real one.</p>\n</body>\n</html>\n"};
}

} // namespace

// Returns false when nobody listens.
bool Exchanges::overLoopback(shell::Ticket ticket, network::MachineId machine,
                             const node::PodRecord& record) {
    Exchange& exchange = *find(ticket);
    const shell::Dial& dial = exchange.dial;
    exchange.result.address = exchange.from = "127.0.0.1";
    if (dial.kind != shell::Dial::Kind::Ping) {
        const api::ClusterView view = w_.storeRoot();
        const auto* stored = view.get<api::Pod>(record.ns, record.name);
        const api::Pod forgotten{};
        const node::ContainerRecord* server =
            visits_.dataplane().listener(stored ? *stored : forgotten, machine, &record,
                                         tcpPort(dial.port), WorldDataplane::Dialled::Loopback);
        if (!server) return false;
        if (deliver(ticket, machine, record, dial.port, true)) return true;
        exchange.result.bytes = answerTo(dial.bytes, pageOfAssumed(stored, record, *server));
    }
    const bool waits = dial.kind == shell::Dial::Kind::Exchange;
    finish(ticket, Fate::Answered,
           now() + loopbackTime + (waits ? latenessOf(record, now()) : sim::Duration()));
    return true;
}

// Returns false when there is nothing to deliver, or no program has the port.
bool Exchanges::deliver(shell::Ticket ticket, network::MachineId machine,
                        const node::PodRecord& record, std::uint16_t port, bool fromLoopback) {
    Exchange& exchange = *find(ticket);
    const shell::Sandbox* inside = w_.runtime(machine).sandboxOf(record);
    if (exchange.dial.kind != shell::Dial::Kind::Exchange || !inside ||
        !inside->listener(port, fromLoopback))
        return false;
    exchange.server = {{machine, record.inside}, record.uid};
    const SandboxPlace place = exchange.server.place();
    if (sandboxes().edit(place).deliver({ticket, exchange.from, port,
                                         std::move(exchange.dial.bytes),
                                         exchange.dial.ofBusyClient},
                                        fromLoopback))
        sandboxes().wake(place);
    else // Too many wait for it already.
        replied(place, {ticket, std::nullopt});
    return true;
}

void Exchanges::atServer(Visit&& visit, const node::PodRecord& record,
                         const node::ContainerRecord& server) {
    const shell::Ticket ticket = visit.exchange;
    Exchange* exchange = find(ticket);
    if (!exchange) return;
    const VisitedPod pod = visit.pods.back();
    visit.seeksServer = false;
    if (exchange->dial.kind == shell::Dial::Kind::Connect) return visits_.answer(std::move(visit));
    const traffic::Known& known = *visits_.seen().known;
    if (const traffic::Proxy* proxy = known.proxies->inPod(*pod.pod->object, pod.port, known.rules);
        proxy && !exchange->toIngress) {
        const auto request = shell::http::readRequest(exchange->dial.bytes);
        const traffic::HttpWay way = passProxy(*exchange, proxy);
        visits_.tellController(visit, *proxy, way,
                               request ? std::string(hostOf(*request)) + request->target : "");
        if (!way.hasEndpoints()) return visits_.answer(std::move(visit));
        visit.passesTo = callTo(*way.service, way.port);
        exchange->asksOthers = visit.seeksServer = true;
        return visits_.worked(std::move(visit));
    }
    exchange->waiting = visit;
    if (deliver(ticket, pod.machine, record, static_cast<std::uint16_t>(pod.port), false)) return;
    exchange->waiting.reset();
    exchange->asksOthers = exchange->asksOthers || !pod.pod->calls.empty();
    exchange->result.bytes =
        answerTo(exchange->dial.bytes, pageOfAssumed(pod.pod->object.get(), record, server));
    if (const std::optional<sim::Time> done = visits_.workOff(visit, record, server))
        return visits_.wait(std::move(visit), Visit::Stage::Works, *done);
    visits_.giveUp(std::move(visit));
}

void Exchanges::noteSource(const Visit& visit, network::Ip source) {
    if (Exchange* exchange = find(visit.exchange)) exchange->from = source.text();
}

void Exchanges::beyondPods(Visit&& visit) {
    const shell::Ticket ticket = visit.exchange;
    Exchange* exchange = find(ticket);
    if (!exchange) return;
    const bool toApi = isApiService(visit.serviceNs, visit.service);
    visit.seeksServer = false;
    exchange->waiting = std::move(visit);
    const shell::Dial& dial = exchange->dial;
    if (toApi && dial.kind == shell::Dial::Kind::Exchange)
        return askApi(ticket, *exchange, exchange->waiting->apiServer);
    const auto request = shell::http::readRequest(dial.bytes);
    replied({}, {ticket, answerTo(dial.bytes, pageOfInternet(request ? hostOf(*request) : ""))});
}

void Exchanges::replied(SandboxPlace at, const shell::effect::Replied& replied) {
    Exchange* exchange = find(replied.ticket);
    if (!exchange) return;
    const base::Text uid = std::exchange(exchange->server, {}).uid;
    const node::PodRecord* record = uid.empty() ? nullptr : w_.runtime(at.machine).find(uid);
    const sim::Time done = now() + (record ? latenessOf(*record, now()) : sim::Duration());
    exchange->result.bytes = replied.bytes.value_or("");
    if (!exchange->waiting)
        return finish(replied.ticket, replied.bytes ? Fate::Answered : Fate::Reset,
                      done + loopbackTime);
    Visit visit = *std::exchange(exchange->waiting, std::nullopt);
    if (!replied.bytes) return visits_.end(visit, VisitEnd::Refused, now());
    if (uid.empty()) {
        visits_.tellAnswer(visit, now());
        return visits_.end(visit, VisitEnd::Answered, now());
    }
    exchange->asksOthers = exchange->asksOthers || !visit.pods.back().pod->calls.empty();
    visits_.wait(std::move(visit), Visit::Stage::Works, done);
}

} // namespace maqueta::cluster
