// route() says where a connection ends. The running model, a request that somebody follows and the
// conformance cases all ask it.
//
// It follows the packet. The rules of kube-proxy on the client's node replace a Service's address
// by that of a pod, or those of the node whose port was dialled; then both pods' NetworkPolicies
// are asked; then somebody must listen.
#pragma once

#include "traffic/policies.h"
#include "traffic/rules.h"

#include <functional>
#include <optional>
#include <vector>

namespace maqueta::traffic {

// The dataplane is what a packet meets on its way.
class Dataplane {
public:
    virtual ~Dataplane() = default;
    // Returns the rules that kube-proxy holds on that node.
    virtual const Rules& rulesOf(std::string_view node) const = 0;
    virtual const Policies& policies() const = 0;
    // Returns the node that has this address, or an empty name.
    virtual Text nodeAt(Ip address) const = 0;
    // Returns the table from which the zone of a node is read.
    virtual const store::Table& objects() const = 0;
    // Returns the pod that has this address for itself. `target` names it where an endpoint does;
    // only pods on the network of their node need that.
    virtual const api::Pod* podAt(Ip address, std::string_view target) const = 0;
    // Returns a pod that gives this port of its node away (hostPort), or is on its network.
    virtual const api::Pod* podOnNode(std::string_view node, const Port& port) const = 0;
    virtual bool listens(const api::Pod& pod, const Port& port) const = 0;
};

struct Client {
    const api::Pod* pod = nullptr; // Without one, the client is on the node or outside.
    Text node;                     // Empty outside the cluster.
    Ip address;
    bool picksEndpoint = false; // It reads a Service's endpoints, and needs no rule of kube-proxy.

    // What policies see of it. They know a pod whatever its packets' source is.
    Party partyAt(Ip source) const { return {pod, pod || !source.valid() ? address : source}; }
    // No policy keeps out a program on the pod's own node, such as the kubelet with its probes.
    bool isOnNodeOf(const api::Pod* other) const {
        return !pod && other && !node.empty() && other->nodeName == node;
    }
};

enum class Fate : std::uint8_t {
    Served,
    NoEndpoints,      // the Service has no pod that could answer: refused
    NoSuchPort,       // the Service has no such port: refused
    NobodyListens,    // it arrives, and is refused
    EgressForbidden,  // a NetworkPolicy on the caller drops the packet
    IngressForbidden, // a NetworkPolicy on the called pod drops it
    NoLocalEndpoints, // the traffic policy is Local and the pods are elsewhere: dropped
};
constexpr bool isRefused(Fate fate) {
    return fate == Fate::NoEndpoints || fate == Fate::NoSuchPort || fate == Fate::NobodyListens;
}

struct End {
    const api::Pod* pod = nullptr; // An address outside the cluster has none.
    Ip address;
    std::int32_t port = 0;
    Fate fate = Fate::Served; // What happens to a packet sent there.
    Ip source = {};           // The address that it comes from, after any SNAT.
};

struct Route {
    Fate fate = Fate::NobodyListens;
    std::vector<End> ends;            // Without a draw, all of these may get it.
    std::vector<Ip> candidates;       // Without a draw, the rule chooses among these.
    std::optional<End> drawn;         // kube-proxy's choice, regardless of policies.
    std::size_t among = 0;            // Number of candidates in the draw.
    const api::Pod* judged = nullptr; // The pod whose NetworkPolicy forbids it.
    const Service* service = nullptr; // The Service whose address was replaced.
    bool sticky = false;              // the client stays with its pod
};

Route route(const Dataplane& dataplane, const Client& client, Ip to, const Port& port);
// Returns the index of the end that kube-proxy draws. A sticky client stays with its pod.
using Draw = std::function<std::size_t(std::size_t all, bool sticky)>;
// Routes one connection: only the end that is drawn is looked at. The caller asks whether
// that end listens when the packet arrives there.
Route route(const Dataplane& dataplane, const Client& client, Ip to, const Port& port,
            const Draw& draw);

} // namespace maqueta::traffic
