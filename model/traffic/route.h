// Where a connection ends: the one function that the running model, a request that somebody follows
// and the conformance cases all ask.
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

// What a packet meets on its way.
class Dataplane {
public:
    virtual ~Dataplane() = default;
    // What kube-proxy on that node holds; outside of the cluster nobody asks.
    virtual const Rules& rulesOf(std::string_view node) const = 0;
    virtual const Policies& policies() const = 0;
    // Whose node has this address; empty = nobody's.
    virtual Text nodeAt(Ip address) const = 0;
    // The pod that has this address for itself. `target` names it where an endpoint does; only pods
    // on the network of their node need that.
    virtual const api::Pod* podAt(Ip address, std::string_view target) const = 0;
    // A pod that gives this port of its node away (hostPort), or is on its network.
    virtual const api::Pod* podOnNode(std::string_view node, const Port& port) const = 0;
    virtual bool listens(const api::Pod& pod, const Port& port) const = 0;
};

struct Client {
    const api::Pod* pod = nullptr; // else a program on the node itself, or somebody outside
    Text node;                     // empty = outside the cluster
    Ip address;

    // A program on the pod's own node, such as the kubelet with its probes: no policy keeps it out.
    bool isOnNodeOf(const api::Pod* other) const {
        return !pod && other && !node.empty() && other->nodeName == node;
    }
};

enum class Fate : std::uint8_t {
    Served,
    NoEndpoints,      // the Service has no pod that could answer: refused
    NoSuchPort,       // the Service has no such port: refused
    NobodyListens,    // it arrives, and is refused
    EgressForbidden,  // a NetworkPolicy on the caller; the packet is dropped
    IngressForbidden, // one on the pod that is called
    NoLocalEndpoints, // traffic policy Local, and the pods are elsewhere: dropped
};
constexpr bool isRefused(Fate fate) {
    return fate == Fate::NoEndpoints || fate == Fate::NoSuchPort || fate == Fate::NobodyListens;
}

struct End {
    const api::Pod* pod = nullptr; // none: an address outside the cluster
    Ip address;
    std::int32_t port = 0;
    Fate fate = Fate::Served; // of a packet that is sent there
};

struct Route {
    Fate fate = Fate::NobodyListens;
    std::vector<End> ends;    // without a draw: all that may get it
    std::optional<End> drawn; // with a draw: the one that kube-proxy took, whatever policies say
    std::size_t among = 0;    // how many there were to draw from
    const api::Pod* judged = nullptr; // whose NetworkPolicy forbids it
    const Service* service = nullptr; // whose address was replaced
    bool sticky = false;              // the client stays with its pod
};

Route route(const Dataplane& dataplane, const Client& client, Ip to, const Port& port);
// The number of the one that kube-proxy draws; sticky = a client stays with its pod.
using Draw = std::function<std::size_t(std::size_t all, bool sticky)>;
// The same for one connection: only the end that is drawn is looked at. The caller asks whether
// that end listens when the packet arrives there.
Route route(const Dataplane& dataplane, const Client& client, Ip to, const Port& port,
            const Draw& draw);

} // namespace maqueta::traffic
