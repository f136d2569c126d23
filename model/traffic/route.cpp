#include "traffic/route.h"

#include "api/names.h"
#include "api/view/cluster_view.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::traffic {
namespace {

// kube-proxy takes the ready endpoints, or else terminating ones that still serve
// (pkg/proxy/topology.go).
class UsableBackends {
public:
    // When a node is given, only its endpoints count. The client's node, or else its zone,
    // counts while an endpoint has a hint for it.
    UsableBackends(const Service& service, const ServicePort& port, const Text* node,
                   const Text* zone = nullptr, const Text* client = nullptr)
        : service_(service), node_(node), client_(client) {
        const auto any = [&] {
            for (const Backend& backend : port.backends) count_ += contains(backend);
            return count_ > 0;
        };
        if (client_ && any()) return;
        client_ = nullptr;
        zone_ = zone;
        if (zone_ && any()) return;
        zone_ = nullptr;
        if (any()) return;
        ending_ = true;
        any();
    }
    std::size_t count() const { return count_; }
    bool contains(const Backend& backend) const {
        const Endpoint& endpoint = service_.endpoints[backend.endpoint];
        if (node_ && !(endpoint.node == *node_)) return false;
        if (client_ && !base::isAmong(*client_, endpoint.forNodes)) return false;
        if (zone_ && !base::isAmong(*zone_, endpoint.forZones)) return false;
        return ending_ ? endpoint.serving && endpoint.terminating : endpoint.ready;
    }

private:
    const Service& service_;
    const Text* node_;
    const Text* client_;
    const Text* zone_ = nullptr;
    bool ending_ = false;
    std::size_t count_ = 0;
};

class Router {
public:
    Router(const Dataplane& dataplane, const Client& client, const Text& protocol, const Draw* draw)
        : dataplane_(dataplane), client_(client), protocol_(protocol), draw_(draw) {}

    Route run(Ip to, std::int32_t port) {
        // kube-proxy serves the address of a load balancer inside the cluster, too.
        const Rules& rules = dataplane_.rulesOf(client_.picksEndpoint ? Text() : client_.node);
        if (const Service* service = rules.at(to)) {
            const bool ofBalancer = !(service->address == to);
            const ServicePort* found = service->port(port, protocol_);
            route_.service = service;
            if (!found) return fail(Fate::NoSuchPort);

            masquerades_ = ofBalancer && !service->localOutside;
            if (client_.node.empty() || client_.picksEndpoint)
                return toAnyBackend(*service, *found);
            return toBackends(*service, *found, !ofBalancer && service->localInside, client_.node);
        }
        const Text node = dataplane_.nodeAt(to);
        if (const Service* service = rules.atExternalIp(to, port, protocol_))
            return fromEdge(*service, *service->port(port, protocol_),
                            client_.node.empty() ? node : client_.node, node.empty() ? Ip() : to);
        if (!node.empty()) return toNode(node, to, port);
        return toAddress(to, port);
    }

private:
    Route fail(Fate fate) {
        route_.fate = fate;
        return std::move(route_);
    }

    const Text* zoneOf(const Text& node) const {
        const api::Node* found = api::ClusterView(dataplane_.objects()).node(node);
        return found ? found->meta.labels.find(api::names::labelZone) : nullptr;
    }

    Route toBackends(const Service& service, const ServicePort& port, bool local,
                     const Text& node) {
        const UsableBackends usable(service, port, local ? &node : nullptr,
                                    service.hinted && !local ? zoneOf(node) : nullptr,
                                    service.hintedByNode && !local ? &node : nullptr);
        if (usable.count() == 0)
            return fail(local && UsableBackends(service, port, nullptr).count() > 0
                            ? Fate::NoLocalEndpoints
                            : Fate::NoEndpoints);
        route_.sticky = service.sticky && !client_.picksEndpoint;
        route_.among = usable.count();
        const std::size_t drawn = draw_ ? (*draw_)(usable.count(), route_.sticky) : 0;
        std::size_t number = 0;
        for (const Backend& backend : port.backends)
            if (usable.contains(backend) && (!draw_ || number++ == drawn))
                judge(service.endpoints[backend.endpoint], backend);
        return std::move(route_);
    }

    // A balancer sends to the nodes that say that they can serve: under the policy Local those with
    // a pod of their own. A proxy that picks an endpoint knows no traffic policy.
    Route toAnyBackend(const Service& service, const ServicePort& port) {
        return toBackends(service, port, false, {});
    }

    // The packet has come to a node by a node port or an external IP. Pods, and programs on this
    // node, are served as inside the cluster. Only the policy Local keeps the source address.
    Route fromEdge(const Service& service, const ServicePort& port, const Text& node, Ip ofNode) {
        masquerades_ = !service.localOutside;
        entry_ = ofNode;
        route_.service = &service;
        const bool inside =
            client_.node == node || (client_.pod && !client_.pod->spec->hostNetwork);
        return toBackends(service, port, service.localOutside && !inside, node);
    }

    Route toNode(const Text& node, Ip address, std::int32_t port) {
        if (const auto found = dataplane_.rulesOf(node).atNodePort(port, protocol_); found.service)
            return fromEdge(*found.service, *found.port, node, address);
        const api::Pod* pod = dataplane_.podOnNode(node, {port, protocol_});
        if (!pod) return fail(Fate::NobodyListens);
        route_.fate = Fate::Served;
        keep({pod, address, portBehind(*pod, port), Fate::Served, client_.address});
        route_.among = 1;
        return std::move(route_);
    }

    std::int32_t portBehind(const api::Pod& pod, std::int32_t hostPort) const {
        for (const api::Container& container : pod.spec->containers)
            for (const api::ContainerPort& its : container.ports)
                if (its.hostPort == hostPort && its.protocol == protocol_) return its.containerPort;
        return hostPort;
    }

    Route toAddress(Ip to, std::int32_t port) {
        consider(dataplane_.podAt(to, {}), to, port);
        route_.among = 1;
        return std::move(route_);
    }

    void judge(const Endpoint& endpoint, const Backend& backend) {
        if (!draw_) route_.candidates.push_back(endpoint.address);
        consider(dataplane_.podAt(endpoint.address, endpoint.target), endpoint.address,
                 backend.port);
    }

    // The model does not choose the node behind a load balancer's address. It takes the pod's own.
    Ip sourceFor(const api::Pod* pod) const {
        if (!masquerades_) return client_.address;
        if (entry_.valid()) return entry_;
        return pod ? network::readIp(pod->status.hostIp) : client_.address;
    }

    // Judges one end that may get the packet. When no end gets it, the first one gives the reason.
    void consider(const api::Pod* pod, Ip address, std::int32_t number) {
        const Ip source = sourceFor(pod);
        const Party caller = client_.partyAt(source), called{pod, address};
        const Port port{number, protocol_};
        Fate fate = Fate::Served;
        const api::Pod* judged = nullptr;
        const bool itself = pod && pod == client_.pod;
        if (!itself && !dataplane_.policies().mayCall(caller, called, port)) {
            fate = Fate::EgressForbidden;
            judged = client_.pod;
        } else if (!itself && !client_.isOnNodeOf(pod) &&
                   !dataplane_.policies().mayBeCalled(caller, called, port)) {
            fate = Fate::IngressForbidden;
            judged = pod;
        } else if (pod && !draw_ && !dataplane_.listens(*pod, port)) {
            fate = Fate::NobodyListens;
        }
        keep({pod, address, number, fate, source});
        if (fate == Fate::Served) {
            route_.fate = fate;
            route_.judged = nullptr;
        } else if (!said_) {
            route_.fate = fate;
            route_.judged = judged;
        }
        said_ = true;
    }

    void keep(const End& end) {
        if (draw_)
            route_.drawn = end;
        else if (end.fate == Fate::Served)
            route_.ends.push_back(end);
    }

    const Dataplane& dataplane_;
    const Client& client_;
    const Text protocol_;
    const Draw* draw_; // Without a draw every end counts.
    Route route_;
    bool said_ = false;
    bool masquerades_ = false; // A node puts its own address in place of the client's (SNAT).
    Ip entry_;                 // That address, where the client has dialled the node.
};

} // namespace

Route route(const Dataplane& dataplane, const Client& client, Ip to, const Port& port) {
    return Router(dataplane, client, port.protocol, nullptr).run(to, port.number);
}

Route route(const Dataplane& dataplane, const Client& client, Ip to, const Port& port,
            const Draw& draw) {
    return Router(dataplane, client, port.protocol, &draw).run(to, port.number);
}

} // namespace maqueta::traffic
