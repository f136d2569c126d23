// Exchanges carries the connections of programs and people over the model's network. Each travels
// as a visit (visits/visits.h), so both meet the same rules. Only the end differs:
//
// * A program that listens in the pod's sandbox replies itself. Visitors do not run it.
// * An assumed container serves images::standInPage() on its declared ports, or on any port when it
//   declares none and commands are read.
// * An Ingress controller or a Gateway passes on the backend's answer, or sends nginx's 404, 502,
//   503 or 504.
// * The Service `kubernetes` leads to the API (api_calls.h).
// * A public address serves a page saying that the model has no internet. Egress policies apply.
//
// A pod with maqueta.dev/calls calls the others after its own reply, and answers 502 or 504 when
// one fails. A dropped packet is not sent again, even if the policy is deleted meanwhile, so the
// client times out. The loopback needs no visit.
#pragma once

#include "shell/net/http.h"
#include "visits/exchanges/exchange.h"
#include "visits/visits.h"

namespace maqueta::cluster {

class Exchanges final : public OwnerOf<sim::Cow<ExchangeState>> {
public:
    Exchanges(TrafficStep& step, sim::Cow<ExchangeState>& own);

    void dial(SandboxPlace from, const shell::effect::Dialed& dialed);
    void replied(SandboxPlace at, const shell::effect::Replied& replied);
    base::Status connect(const ConnectToPod& act);
    void goOn(shell::Ticket ticket);
    // The user has typed something, so the next requests are followed in the diagram.
    void expectPerson();

    // Called by Visits for a visit that carries an exchange.
    void atServer(Visit&& visit, const node::PodRecord& record,
                  const node::ContainerRecord& server);
    void noteSource(const Visit& visit, network::Ip source); // The server will see it.
    std::optional<std::size_t> turnOf(const Visit& visit) const;
    void beyondPods(Visit&& visit);
    void lost(const Visit& visit);
    void ended(const Visit& visit, VisitEnd how, sim::Time at);
    void apiAnswered(const api::ReplyMessage& reply); // api_calls.cpp

private:
    using Fate = shell::DialResult::Fate;

    ExchangeState& state() const { return own_.write(); }
    Exchange* find(shell::Ticket ticket) const; // nullptr once the exchange is over
    Visit open(Exchange exchange);
    void plan(shell::Ticket ticket, sim::Time at);
    void finish(shell::Ticket ticket, Fate fate, sim::Time at);
    void handOver(shell::Ticket ticket);
    void sweep();
    bool isThere(const ExchangeEnd& end) const;

    // exchanges_clients.cpp
    // Notes the time of a person's request. Returns whether the diagram may follow this request.
    bool noteWhoDials(const shell::effect::Dialed& dialed);
    bool followsThroughApi(const ConnectToPod& act);
    void forward(Visit&& visit, const PodPlace& place, bool isFollowed);
    // Returns a stand-in for a pod that still runs although the API no longer has it.
    base::Ref<const api::Pod> clientPod(const node::PodRecord& record, network::MachineId machine,
                                        bool watched);
    // Adds a remark to the result if the client runs on the user's own computer.
    void remarkOnLaptop(shell::Ticket ticket, const ServingPod& client, const char* remark);
    void resolveAndSend(Visit&& visit, const ServingPod& pod, const shell::Dial& dial,
                        bool watched);
    void follow(Visit& visit, const ServingPod& pod);
    // Also writes the name server and the DNS records into the result, where the client needs them.
    Visits::NameAnswer askNameServer(Exchange& exchange, const ServingPod& pod);
    bool lookUp(Visit& visit, const ServingPod& pod, sim::Time& at);
    void ping(shell::Ticket ticket, const ServingPod& pod, network::Ip to, sim::Time at);
    void fromApiServer(Visit&& visit, network::Ip to, std::int32_t port, const std::string& asks);
    void fromOutside(Visit&& visit, const ConnectToPod& act);

    // exchanges_servers.cpp
    bool overLoopback(shell::Ticket ticket, network::MachineId machine,
                      const node::PodRecord& record);
    bool deliver(shell::Ticket ticket, network::MachineId machine, const node::PodRecord& record,
                 std::uint16_t port, bool fromLoopback);

    // exchanges_proxies.cpp
    void enterByHost(Visit&& visit, const std::string& host);
    void enterByGateway(Visit&& visit, const traffic::Client& client, network::Ip address);
    bool forwardToController(Visit& visit, network::MachineId machine,
                             const node::PodRecord& record);
    void enterBy(Visit&& visit, const traffic::Proxy* proxy, const std::string& host);
    // Rewrites the request for the way that it returns. Without a Service, the exchange has the
    // proxy's own answer.
    traffic::HttpWay passProxy(Exchange& exchange, const traffic::Proxy* proxy);

    // Answers through replied(), at once or later (api_calls.cpp).
    void askApi(shell::Ticket ticket, const Exchange& exchange, network::ProcessId id);
    // Returns false unless the client has dialled the port of an API server or of its balancer.
    bool dialsApiServer(shell::Ticket ticket, const ServingPod& client);

    Visits visits_;
};

// nginx's page for an error or a redirect.
std::string gatewayError(int status, const std::string& location = {});
std::string_view hostOf(const shell::http::Request& request);

} // namespace maqueta::cluster
