#include "traffic/route.h"

#include <algorithm>

namespace maqueta::traffic {
namespace {

class Router {
public:
    Router(const Ground& ground, const Client& client, const Text& protocol, const Draw* draw)
        : ground_(ground), client_(client), protocol_(protocol), draw_(draw) {}

    Route run(Ip to, std::int32_t port) {
        // kube-proxy serves the address of a load balancer inside the cluster, too.
        const Rules& rules = ground_.rulesOf(client_.node);
        if (const Service* service = rules.at(to)) {
            const bool ofBalancer = !(service->address == to);
            const ServicePort* found = service->port(port, protocol_);
            route_.service = service;
            if (!found) return fail(Fate::NoSuchPort);
            if (client_.node.empty()) return fromOutside(*service, *found);
            return toBackends(*service, *found, !ofBalancer && service->localInside, client_.node);
        }
        if (const Text node = ground_.nodeAt(to); !node.empty()) return toNode(node, to, port);
        return toAddress(to, port);
    }

private:
    Route fail(Fate fate) {
        route_.fate = fate;
        return std::move(route_);
    }

    // pkg/proxy/topology.go: those that are ready, else those that end and still serve.
    static std::vector<const Backend*> usable(const Service& service, const ServicePort& port,
                                              const Text* node) {
        std::vector<const Backend*> ready, ending;
        for (const Backend& backend : port.backends) {
            const Endpoint& endpoint = service.endpoints[backend.endpoint];
            if (node && !(endpoint.node == *node)) continue;
            if (endpoint.ready)
                ready.push_back(&backend);
            else if (endpoint.serving && endpoint.terminating)
                ending.push_back(&backend);
        }
        return ready.empty() ? ending : ready;
    }

    Route toBackends(const Service& service, const ServicePort& port, bool local,
                     const Text& node) {
        auto backends = usable(service, port, local ? &node : nullptr);
        if (backends.empty())
            return fail(local && !usable(service, port, nullptr).empty() ? Fate::NoLocalEndpoints
                                                                         : Fate::NoEndpoints);
        route_.sticky = service.sticky;
        const std::size_t all = backends.size();
        if (draw_) backends = {backends[(*draw_)(all, service.sticky)]};
        for (const Backend* backend : backends)
            judge(service.endpoints[backend->endpoint], *backend);
        route_.among = all;
        return std::move(route_);
    }

    // A balancer sends to the nodes that say that they can serve: under the policy Local those with
    // a pod of their own.
    Route fromOutside(const Service& service, const ServicePort& port) {
        return toBackends(service, port, false, {});
    }

    Route toNode(const Text& node, Ip address, std::int32_t port) {
        if (const auto found = ground_.rulesOf(node).atNodePort(port, protocol_); found.service) {
            route_.service = found.service;
            // Pods, and programs on this node, are served as inside the cluster.
            const bool inside = client_.pod
                                    ? !client_.pod->spec->hostNetwork || client_.node == node
                                    : client_.node == node;
            return toBackends(*found.service, *found.port, found.service->localOutside && !inside,
                              node);
        }
        const api::Pod* pod = ground_.podOnNode(node, {port, protocol_});
        if (!pod) return fail(Fate::NobodyListens);
        route_.fate = Fate::Served;
        route_.ends.push_back({pod, address, port});
        route_.drawn = route_.ends;
        route_.among = 1;
        return std::move(route_);
    }

    Route toAddress(Ip to, std::int32_t port) {
        consider(ground_.podAt(to, {}), to, port);
        route_.among = 1;
        return std::move(route_);
    }

    void judge(const Endpoint& endpoint, const Backend& backend) {
        consider(ground_.podAt(endpoint.address, endpoint.target), endpoint.address, backend.port);
    }

    // One end that may get it. What is said of a connection that no end gets is what the first one
    // says.
    void consider(const api::Pod* pod, Ip address, std::int32_t number) {
        const Party caller{client_.pod, client_.address}, called{pod, address};
        const Port port{number, protocol_};
        Fate fate = Fate::Served;
        const api::Pod* judged = nullptr;
        const bool itself = pod && pod == client_.pod;
        if (!itself && !ground_.policies().mayCall(caller, called, port)) {
            fate = Fate::EgressForbidden;
            judged = client_.pod;
        } else if (!itself && !client_.isOnNodeOf(pod) &&
                   !ground_.policies().mayBeCalled(caller, called, port)) {
            fate = Fate::IngressForbidden;
            judged = pod;
        } else if (pod && !ground_.listens(*pod, port)) {
            fate = Fate::NobodyListens;
        }
        route_.drawn.push_back({pod, address, number, fate});
        if (fate == Fate::Served) {
            route_.fate = fate;
            route_.judged = nullptr;
            route_.ends.push_back({pod, address, number});
        } else if (route_.ends.empty() && !said_) {
            route_.fate = fate;
            route_.judged = judged;
        }
        said_ = true;
    }

    const Ground& ground_;
    const Client& client_;
    const Text protocol_;
    const Draw* draw_; // nullptr: every end counts
    Route route_;
    bool said_ = false;
};

} // namespace

Route route(const Ground& ground, const Client& client, Ip to, const Port& port) {
    return Router(ground, client, port.protocol, nullptr).run(to, port.number);
}

Route route(const Ground& ground, const Client& client, Ip to, const Port& port, const Draw& draw) {
    return Router(ground, client, port.protocol, &draw).run(to, port.number);
}

} // namespace maqueta::traffic
