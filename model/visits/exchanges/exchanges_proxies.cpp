// Takes an exchange through an Ingress controller or a Gateway.
#include "api/view/cluster_view.h"
#include "base/sentence.h"
#include "base/strings.h"
#include "visits/traffic_step.h"

namespace maqueta::cluster {
namespace {

traffic::HttpRequest asRulesSeeIt(const shell::http::Request& request) {
    return {base::lowerCase(hostOf(request)), request.target, request.method, request.headers};
}

} // namespace

std::string_view hostOf(const shell::http::Request& request) {
    const std::string_view host = shell::http::header(request.headers, "Host");
    return host.substr(0, host.find(':'));
}

std::string gatewayError(int status, const std::string& location) {
    const std::string title = std::to_string(status) + ' ' +
                              std::string(status == 503 ? "Service Temporarily Unavailable"
                                                        : shell::http::reasonOf(status));
    shell::http::Response page{
        status,
        {{"Content-Type", "text/html"}},
        "<html>\r\n<head><title>" + title + "</title></head>\r\n<body>\r\n<center><h1>" + title +
            "</h1></center>\r\n<hr><center>nginx</center>\r\n</body>\r\n</html>\r\n"};
    if (!location.empty())
        page.headers.emplace_back("Location", location.substr(0, location.find_first_of("\r\n")));
    return shell::http::spell(page);
}

// The browser has dialled 127.0.0.1, and means this host.
void Exchanges::enterByHost(Visit&& visit, const std::string& host) {
    Exchange& exchange = *find(visit.exchange);
    shell::http::Request request =
        shell::http::readRequest(exchange.dial.bytes).value_or(shell::http::Request());
    shell::http::setHeader(request.headers, "Host", host);
    exchange.dial.bytes = shell::http::spell(request);
    enterBy(std::move(visit), visits_.seen().known->proxies->forVisitor(asRulesSeeIt(request)),
            host);
}

// A Gateway stands outside, so a pod's request leaves the cluster and comes back as a visitor's.
void Exchanges::enterByGateway(Visit&& visit, const traffic::Client& client, network::Ip address) {
    const traffic::Known& known = *visits_.seen().known;
    const shell::Dial& dial = find(visit.exchange)->dial;
    const auto request = shell::http::readRequest(dial.bytes);
    const std::string host = request ? asRulesSeeIt(*request).host : "";
    const bool shared =
        address == traffic::sharedIngressAddress && (dial.port == 80 || dial.port == 443);
    const traffic::Proxy* proxy = shared && request
                                      ? known.proxies->forVisitor(asRulesSeeIt(*request))
                                      : known.proxies->at(address, dial.port, host);
    if (!known.policies.mayCall({client.pod, client.address}, {nullptr, address},
                                tcpPort(dial.port)))
        return visits_.giveUp(std::move(visit));
    if (!proxy && !shared) return visits_.end(visit, VisitEnd::Refused, now());
    if (dial.kind == shell::Dial::Kind::Connect)
        return finish(visit.exchange, Fate::Answered, now());
    if (visit.followed != 0) visits_.followAnew(visit);
    enterBy(std::move(visit), proxy, host);
}

// Takes the visit only when an Ingress controller has that port of the pod.
bool Exchanges::forwardToController(Visit& visit, network::MachineId machine,
                                    const node::PodRecord& record) {
    const api::ClusterView view = w_.storeRoot();
    const auto* pod = view.get<api::Pod>(record.ns, record.name);
    if (!traffic::runsIngressController(pod)) return false;
    visits_.begin();
    visits_.readRules();
    const traffic::Known& known = *visits_.seen().known;
    Exchange& exchange = *find(visit.exchange);
    if (!known.proxies->inPod(*pod, exchange.dial.port, known.rules)) return false;
    exchange.result.address = exchange.from = "127.0.0.1";
    visit.entry = machine;
    visit.pods.push_back(
        {machine, ServingPodRef(new ServingPod(*pod, machine)), exchange.dial.port, 0, visit.leg});
    visits_.wait(std::move(visit), Visit::Stage::Arrives, now());
    return true;
}

void Exchanges::enterBy(Visit&& visit, const traffic::Proxy* proxy, const std::string& host) {
    // A controller's pod reads the rules when the request arrives there.
    if (const auto* pods = proxy ? proxy->serviceIn(visits_.seen().known->rules) : nullptr)
        return visits_.enter(std::move(visit), {host, pods, traffic::httpPortOf(*pods)});
    const auto request = shell::http::readRequest(find(visit.exchange)->dial.bytes);
    if (proxy && proxy->standsIn() && visit.followed != 0)
        find(visit.exchange)->result.remark = "[model] " MAQUETA_TEXT(
            "Remarks", "This cluster has no Ingress controller. The model answers anyway, but a "
                       "real cluster needs one.") "\n";
    const traffic::HttpWay way = passProxy(*find(visit.exchange), proxy);
    if (!way.hasEndpoints()) finish(visit.exchange, Fate::Answered, now());

    Entrance entrance =
        proxy ? entranceBy(visits_.seen().known->rules, *proxy, way, host) : Entrance{host};
    entrance.path = request ? request->target : "/";
    visits_.enter(std::move(visit), entrance);
}

traffic::HttpWay Exchanges::passProxy(Exchange& exchange, const traffic::Proxy* proxy) {
    exchange.toIngress = true;
    shell::Dial& dial = exchange.dial;
    std::optional<shell::http::Request> request = shell::http::readRequest(dial.bytes);
    if (!request || !proxy) {
        exchange.result.bytes = gatewayError(request ? 404 : 400);
        return {};
    }
    const traffic::HttpRequest asked = asRulesSeeIt(*request);
    const traffic::HttpWay way = visits_.drawWay(*proxy, asked, exchange.turn);
    if (!way.hasEndpoints()) {
        exchange.result.bytes = gatewayError(
            way.service ? 503 : way.status,
            way.redirects() ? traffic::locationOf(asked, *way.rule, dial.tls, proxy->listener.port)
                            : "");
        return way;
    }
    traffic::HttpRequest onward = traffic::forwarded(asked, way);
    request->target = std::move(onward.target);
    request->headers = std::move(onward.headers);
    if (onward.host != asked.host) shell::http::setHeader(request->headers, "Host", onward.host);
    if (!exchange.from.empty())
        for (const char* name : {"X-Real-IP", "X-Forwarded-For"})
            shell::http::setHeader(request->headers, name, exchange.from);
    shell::http::setHeader(request->headers, "X-Forwarded-Host", asked.host);
    shell::http::setHeader(request->headers, "X-Forwarded-Proto", dial.tls ? "https" : "http");
    dial.bytes = shell::http::spell(*request);
    return way;
}

} // namespace maqueta::cluster
