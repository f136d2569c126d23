#include "story/request_plots.h"

#include "base/check.h"
#include "trace/beat_object.h"

namespace maqueta::story {
namespace request_rows {
namespace {

using cluster::When;
using enum cluster::RequestEvent;
namespace field = cluster::field;

struct Row {
    cluster::RequestEvent event;
    Plot plot;
    const char* fix = "";
};

constexpr Plot told(Milestone milestone, When when, const char* title, const char* says,
                    const char* why) {
    return {cluster::BeatKind::RequestStep,
            when,
            Goals(Goal::Follow),
            milestone,
            Move::Routes,
            title,
            says,
            why};
}

constexpr When has(std::string_view fact) {
    return {cluster::BeatKey<std::string>{fact}, "*"};
}

bool isLostAtEndpoint(const cluster::Beat& beat) {
    return beat.field("selector") &&
           cluster::valueOf("lostOn", beat) == cluster::valueOf("toNode", beat);
}

// The first row that fits counts. visits/request_facts.cpp has the fields.
constexpr Row rows[] = {
    {ServiceName,
     told(
         Milestone::Action, nullptr, MAQUETA_TEXT("Story", "DNS gives the Service's address"),
         MAQUETA_TEXT("Story", "[CoreDNS] tells {caller} the address of the Service {named}."),
         MAQUETA_TEXT(
             "Story",
             "No pod and no machine has this address. It stays the same while pods come and go."))},
    {HeadlessName,
     told(Milestone::Action, nullptr, MAQUETA_TEXT("Story", "DNS gives pods' addresses"),
          MAQUETA_TEXT("Story", "[CoreDNS] answers {caller} with the addresses of pods."),
          MAQUETA_TEXT("Story", "The Service {named} is headless: it has no address. The caller "
                                "itself takes one from the answer."))},
    {ExternalName,
     told(Milestone::Action, nullptr, MAQUETA_TEXT("Story", "DNS gives another name"),
          MAQUETA_TEXT("Story", "[CoreDNS] tells {caller} that {named} means {alias}."),
          MAQUETA_TEXT(
              "Story",
              "An ExternalName is only an alias in DNS (CNAME). It has no pods and no rule."))},
    {OtherName, told(Milestone::Action, nullptr, MAQUETA_TEXT("Story", "DNS gives an address"),
                     MAQUETA_TEXT("Story", "[DNS] tells {caller} the address of {name}."),
                     MAQUETA_TEXT("Story", "No Service has this address."))},
    {Address, told(Milestone::Action, nullptr, MAQUETA_TEXT("Story", "No name to look up"),
                   MAQUETA_TEXT("Story", "[{caller}] calls the address {name}."),
                   MAQUETA_TEXT("Story", "It has an address already, so it does not ask DNS."))},
    {LoadBalancer,
     told(Milestone::Action, nullptr, MAQUETA_TEXT("Story", "The load balancer picks a node"),
          MAQUETA_TEXT("Story", "The [load balancer] of {service} hands the request to {node}."),
          MAQUETA_TEXT(
              "Story",
              "It stands outside the cluster, at {address}. It knows nodes, and no pods."))},
    {NodePort,
     told(Milestone::Action, nullptr, MAQUETA_TEXT("Story", "A visitor calls a node's port"),
          MAQUETA_TEXT("Story", "A [visitor] calls the port that {service} has on {node}."),
          MAQUETA_TEXT(
              "Story",
              "A NodePort is open on every node, also on those without a pod of the Service."))},
    {LetInByModel,
     told(Milestone::Action, nullptr, MAQUETA_TEXT("Story", "A visitor starts on a node"),
          MAQUETA_TEXT("Story", "A [visitor] asks for {service}, from {node}."),
          MAQUETA_TEXT(
              "Story",
              "A real visitor could not reach this Service. The model lets it start on a node."))},
    {RouterRule,
     told(
         Milestone::RouterRule, has("isDefault"), MAQUETA_TEXT("Story", "No rule matches"),
         MAQUETA_TEXT("Story", "The {routerKind} [{router}] sends this request to {backend}."),
         MAQUETA_TEXT("Story", "No rule fits its host and path, so the default backend gets it."))},
    {RouterRule,
     told(Milestone::RouterRule, nullptr, MAQUETA_TEXT("Story", "A rule matches host and path"),
          MAQUETA_TEXT("Story", "The {routerKind} [{router}] sends this request to {backend}."),
          MAQUETA_TEXT("Story", "Of all rules, {match} fits {asked} best."))},
    {PortForward,
     told(Milestone::Action, nullptr, MAQUETA_TEXT("Story", "A tunnel leads to one pod"),
          MAQUETA_TEXT("Story",
                       "The [API server] and a kubelet carry the request to a {receiver} pod."),
          MAQUETA_TEXT(
              "Story",
              "port-forward ends inside that one pod. No Service, rule or policy applies."))},
    {ApiProxy,
     told(Milestone::Action, nullptr, MAQUETA_TEXT("Story", "The API server is a proxy"),
          MAQUETA_TEXT("Story", "The [API server] takes the request, and calls {name} itself."),
          MAQUETA_TEXT("Story",
                       "kubectl proxy leads only to the API server, which can reach pods."))},
    {Redirect,
     told(Milestone::RouterRule, nullptr, MAQUETA_TEXT("Story", "A rule redirects it"),
          MAQUETA_TEXT("Story", "The {routerKind} [{router}] answers with a redirect."),
          MAQUETA_TEXT("Story", "Its rule {match} names another address. No Service is asked."))},
    {Picked,
     told(
         Milestone::Endpoint, has("frozen"), MAQUETA_TEXT("Story", "An old rule picks a pod"),
         MAQUETA_TEXT("Story",
                      "[kube-proxy's rules] on {rulesOf} pick an endpoint, from an old list."),
         MAQUETA_TEXT(
             "Story",
             "They are frozen: kube-proxy does not run there, or does not reach the API server."))},
    {Picked,
     told(Milestone::Endpoint, When(field::workload, ""),
          MAQUETA_TEXT("Story", "A rule picks an endpoint"),
          MAQUETA_TEXT("Story",
                       "[kube-proxy's rules] on {rulesOf} replace that address with {toAddress}."),
          MAQUETA_TEXT("Story", "It is listed as an endpoint of {service}."))},
    {Picked,
     told(Milestone::Endpoint, has("source"), MAQUETA_TEXT("Story", "A rule picks a pod"),
          MAQUETA_TEXT("Story",
                       "[kube-proxy's rules] on {rulesOf} replace that address with a pod's."),
          MAQUETA_TEXT(
              "Story",
              "The pod will see the node's address, {source}, and not the caller's (SNAT)."))},
    {Picked,
     told(Milestone::Endpoint, nullptr, MAQUETA_TEXT("Story", "A rule picks a pod"),
          MAQUETA_TEXT("Story",
                       "[kube-proxy's rules] on {rulesOf} replace that address with a pod's."),
          MAQUETA_TEXT("Story", "A Service is not a machine. This node picks a Ready pod, once for "
                                "each connection."))},
    {PickedByModel,
     told(Milestone::Endpoint, nullptr, MAQUETA_TEXT("Story", "The model picks a pod"),
          MAQUETA_TEXT("Story", "The [model] picks an endpoint, as the rules on a node would."),
          MAQUETA_TEXT(
              "Story",
              "Your computer is no node. A real one has no rules, and cannot reach a ClusterIP."))},
    {PickedByProxy,
     told(Milestone::Endpoint, has("router"),
          MAQUETA_TEXT("Story", "The Ingress controller picks a pod"),
          MAQUETA_TEXT("Story", "[{caller}] picks an endpoint of {service} itself."),
          MAQUETA_TEXT("Story",
                       "It sends to the pod's address, so kube-proxy's rules play no part."))},
    {PickedByProxy,
     told(Milestone::Endpoint, nullptr, MAQUETA_TEXT("Story", "The API server picks a pod"),
          MAQUETA_TEXT("Story", "[{caller}] picks an endpoint of {service} itself."),
          MAQUETA_TEXT("Story",
                       "It sends to the pod's address, so kube-proxy's rules play no part."))},
    {NoRuleNeeded,
     told(
         Milestone::Endpoint, has("hostPort"), MAQUETA_TEXT("Story", "A hostPort leads to a pod"),
         MAQUETA_TEXT("Story", "[{toNode}] gives its port {port} to a {receiver} pod."),
         MAQUETA_TEXT("Story", "That pod has asked for it with hostPort. No Service takes part."))},
    {NoRuleNeeded,
     told(Milestone::Endpoint, nullptr, MAQUETA_TEXT("Story", "No rule applies"),
          MAQUETA_TEXT("Story", "[kube-proxy's rules] leave the address {dialled} as it is."),
          MAQUETA_TEXT("Story", "They change only the addresses of Services."))},
    {Crosses,
     told(Milestone::Packet, nullptr, MAQUETA_TEXT("Story", "The network carries the packet"),
          MAQUETA_TEXT("Story", "The [virtual network] carries the packet to {toNode}."),
          MAQUETA_TEXT(
              "Story",
              "Each node has its own range of pod addresses. All in {range} are on {toNode}."))},
    {StaysOnNode,
     told(Milestone::Packet, nullptr, MAQUETA_TEXT("Story", "The packet stays on the node"),
          MAQUETA_TEXT("Story", "[{toNode}] delivers the packet itself."),
          MAQUETA_TEXT(
              "Story",
              "The address {toAddress} is on this node, so it does not cross the network."))},
    {ToMachine,
     told(Milestone::Packet, nullptr, MAQUETA_TEXT("Story", "The network carries the packet"),
          MAQUETA_TEXT("Story", "The [virtual network] carries the packet to {toNode}."),
          MAQUETA_TEXT("Story", "The receiver has the address {toAddress} on that machine."))},
    {LeavesCluster,
     told(Milestone::Packet, nullptr, MAQUETA_TEXT("Story", "The packet leaves the cluster"),
          MAQUETA_TEXT("Story", "The [network] carries the packet out of the cluster."),
          MAQUETA_TEXT(
              "Story",
              "No node has {toAddress}. The model has no internet, and assumes an answer."))},
    {Arrives, told(Milestone::Arrival, nullptr, MAQUETA_TEXT("Story", "The packet arrives"),
                   MAQUETA_TEXT("Story", "The packet reaches [{receiver}], on port {toPort}."),
                   MAQUETA_TEXT("Story", "No NetworkPolicy holds it back."))},
    {PolicyAllows,
     told(Milestone::Arrival, nullptr, MAQUETA_TEXT("Story", "A policy lets it pass"),
          MAQUETA_TEXT("Story", "The NetworkPolicy [{policy}] lets the request pass."),
          MAQUETA_TEXT("Story", "One of its rules fits {other} on port {toPort}. It blocks "
                                "whatever no rule allows."))},

    {UnknownName,
     told(Milestone::RequestEnds, When(field::cause, "machine-dns"),
          MAQUETA_TEXT("Story", "It does not ask CoreDNS"),
          MAQUETA_TEXT("Story", "[{caller}] asks a DNS server that does not know {name}."),
          MAQUETA_TEXT("Story",
                       "A machine is no pod. Only pods ask CoreDNS for the names of Services.")),
     MAQUETA_TEXT("Story",
                  "Only pods know the names of Services. Call from a pod, or use an address.")},
    {UnknownName,
     told(Milestone::RequestEnds, When(field::cause, "other-dns"),
          MAQUETA_TEXT("Story", "It does not ask CoreDNS"),
          MAQUETA_TEXT("Story", "[{caller}] asks a DNS server that does not know {name}."),
          MAQUETA_TEXT("Story", "Only CoreDNS knows the names of Services.")),
     MAQUETA_TEXT("Story", "Set its dnsPolicy to ClusterFirst. With hostNetwork, it has to be "
                           "ClusterFirstWithHostNet.")},
    {UnknownName,
     told(Milestone::RequestEnds, has("alias"), MAQUETA_TEXT("Story", "DNS has no address"),
          MAQUETA_TEXT("Story", "[CoreDNS] finds no address for {alias}."),
          MAQUETA_TEXT("Story", "Without an address nothing is sent.")),
     MAQUETA_TEXT("Story",
                  "The Service {named} is an alias of that name. Correct its externalName.")},
    {
        UnknownName,
        told(Milestone::RequestEnds, has("named"), MAQUETA_TEXT("Story", "DNS has no address"),
             MAQUETA_TEXT("Story", "[CoreDNS] has no address for {name}."),
             MAQUETA_TEXT("Story", "Without an address nothing is sent.")),
    },
    {UnknownName,
     told(Milestone::RequestEnds, nullptr, MAQUETA_TEXT("Story", "The name is unknown"),
          MAQUETA_TEXT("Story", "[DNS] does not know the name {name}."),
          MAQUETA_TEXT("Story", "Without an address nothing is sent.")),
     MAQUETA_TEXT(
         "Story",
         "Check its spelling, or create the Service. One in another namespace is NAME.NAMESPACE.")},
    {DnsDown,
     told(Milestone::RequestEnds, nullptr, MAQUETA_TEXT("Story", "DNS is down"),
          MAQUETA_TEXT("Story", "No pod of [CoreDNS] answers the question for {name}."),
          MAQUETA_TEXT("Story", "Without an address nothing is sent.")),
     MAQUETA_TEXT("Story",
                  "Get the Deployment coredns in kube-system running. Addresses work without it.")},
    {DnsForbidden,
     told(Milestone::RequestEnds, nullptr, MAQUETA_TEXT("Story", "A policy drops the question"),
          MAQUETA_TEXT("Story", "The NetworkPolicy [{policy}] keeps {caller} from asking DNS."),
          MAQUETA_TEXT("Story", "A question to CoreDNS is a packet like any other.")),
     MAQUETA_TEXT("Story", "Add a rule to {policy} for port 53, UDP and TCP.")},
    {DnsLost,
     told(Milestone::RequestEnds, nullptr, MAQUETA_TEXT("Story", "The question to DNS is lost"),
          MAQUETA_TEXT("Story", "The question to [CoreDNS] is lost on its way."),
          MAQUETA_TEXT("Story",
                       "CoreDNS runs in pods, and is reached over the network as they are."))},
    {DnsWithoutRule,
     told(Milestone::RequestEnds, nullptr, MAQUETA_TEXT("Story", "No rule leads to DNS"),
          MAQUETA_TEXT("Story", "[{rulesOf}] has no rule for the address of CoreDNS."),
          MAQUETA_TEXT("Story", "CoreDNS is behind a Service, too. A node boots without rules, and "
                                "kube-proxy writes them.")),
     MAQUETA_TEXT("Story", "Start kube-proxy on {rulesOf}: its DaemonSet belongs in kube-system.")},
    {NoLiveNode,
     told(Milestone::RequestEnds, nullptr, MAQUETA_TEXT("Story", "No node takes it"),
          MAQUETA_TEXT("Story", "No [node] takes the request for {name}."),
          MAQUETA_TEXT("Story",
                       "A request from outside needs a node that answers, and that has rules.")),
     MAQUETA_TEXT("Story", "Check the load balancer, the workers and their kube-proxy.")},
    {NoRouterRule,
     told(Milestone::RequestEnds, nullptr, MAQUETA_TEXT("Story", "No rule matches"),
          MAQUETA_TEXT("Story", "No [Ingress or route] takes {asked}."),
          MAQUETA_TEXT("Story", "A rule has to match both host and path. The answer is 404.")),
     MAQUETA_TEXT(
         "Story",
         "Add a rule for this host and path, and check that a controller or Gateway serves it.")},
    {NoBackend,
     told(Milestone::RequestEnds, nullptr, MAQUETA_TEXT("Story", "The rule leads nowhere"),
          MAQUETA_TEXT("Story",
                       "The {routerKind} [{router}] has no backend for it, and answers {status}."),
          MAQUETA_TEXT("Story", "Its rule {match} matches, but leads to no pod.")),
     MAQUETA_TEXT("Story", "Give the rule {match} a backend with a weight above 0.")},
    {NoEndpoint,
     told(Milestone::RequestEnds, has("frozen"), MAQUETA_TEXT("Story", "The old rule has no pod"),
          MAQUETA_TEXT("Story",
                       "[kube-proxy's rules] on {rulesOf} are frozen, without a pod of {service}."),
          MAQUETA_TEXT("Story", "The node refuses the connection at once.")),
     MAQUETA_TEXT("Story", "kube-proxy has to run on {rulesOf}, and to reach the API server.")},
    {NoEndpoint,
     told(Milestone::RequestEnds, nullptr, MAQUETA_TEXT("Story", "The rule has no pod"),
          MAQUETA_TEXT("Story", "The Service [{service}] has no pod (endpoint) for this request."),
          MAQUETA_TEXT("Story", "The node refuses the connection at once."))},
    {NoLocalEndpoint,
     told(Milestone::RequestEnds, nullptr, MAQUETA_TEXT("Story", "No pod on this node"),
          MAQUETA_TEXT("Story",
                       "[kube-proxy's rules] find no pod of {service} on {rulesOf} itself."),
          MAQUETA_TEXT("Story", "Its traffic policy is Local, so the node drops the packet.")),
     MAQUETA_TEXT("Story",
                  "Run one of its pods on {rulesOf}, or set the traffic policy to Cluster.")},
    {NoSuchPort,
     told(Milestone::RequestEnds, has("openPorts"),
          MAQUETA_TEXT("Story", "The Service has no such port"),
          MAQUETA_TEXT("Story", "The Service [{service}] has no TCP port {port}."),
          MAQUETA_TEXT("Story", "A rule is for one address and one port.")),
     MAQUETA_TEXT("Story", "It has {openPorts}. Call that, or add port {port} to the Service.")},
    {NoSuchPort,
     told(Milestone::RequestEnds, nullptr, MAQUETA_TEXT("Story", "The Service has no such port"),
          MAQUETA_TEXT("Story", "The Service [{service}] has no port for visitors."),
          MAQUETA_TEXT("Story", "Only pods can look its name up.")),
     MAQUETA_TEXT("Story", "Send the request from a pod.")},
    {NoRule,
     told(Milestone::RequestEnds, nullptr, MAQUETA_TEXT("Story", "The node has no rule"),
          MAQUETA_TEXT("Story", "[{rulesOf}] has no rule for the Service {service}."),
          MAQUETA_TEXT(
              "Story",
              "The record alone does nothing. kube-proxy has not written the rule on this node.")),
     MAQUETA_TEXT("Story", "kube-proxy has to run on {rulesOf}, and to reach the API server.")},
    {ClosedPort,
     told(Milestone::RequestEnds, nullptr, MAQUETA_TEXT("Story", "The port is closed"),
          MAQUETA_TEXT("Story", "Nothing listens on port {port} of [{rulesOf}]."),
          MAQUETA_TEXT("Story", "The node refuses the connection at once.")),
     MAQUETA_TEXT("Story", "Call the nodePort of a Service. kubectl get service lists it.")},
    {NotLetOut,
     told(Milestone::RequestEnds, nullptr, MAQUETA_TEXT("Story", "A policy drops it"),
          MAQUETA_TEXT("Story",
                       "The NetworkPolicy [{policy}] keeps {caller} from calling {receiver}."),
          MAQUETA_TEXT("Story", "The packet is dropped as it leaves the pod. Nobody tells the "
                                "caller, which waits in vain.")),
     MAQUETA_TEXT("Story", "No egress rule allows {other} on port {toPort}. Add one to {policy}.")},
    {NotLetIn,
     told(Milestone::RequestEnds, nullptr, MAQUETA_TEXT("Story", "A policy drops it"),
          MAQUETA_TEXT("Story", "The NetworkPolicy [{policy}] keeps {caller} out of {receiver}."),
          MAQUETA_TEXT("Story", "{toNode} drops the packet in front of the pod. Nobody tells the "
                                "caller, which waits in vain.")),
     MAQUETA_TEXT("Story",
                  "No ingress rule allows {other} on port {toPort}. Add one to {policy}.")},
    {MachineLost,
     told(Milestone::RequestEnds, When(field::cause, "cut"),
          MAQUETA_TEXT("Story", "The packet is lost"),
          MAQUETA_TEXT("Story", "The packet to {lostOn} ends at the [cut] in the network."),
          MAQUETA_TEXT("Story", "Nobody tells the caller, which waits in vain."))},
    {MachineLost,
     told(Milestone::RequestEnds, isLostAtEndpoint, MAQUETA_TEXT("Story", "The packet is lost"),
          MAQUETA_TEXT("Story", "The packet is lost at [{lostOn}]."),
          MAQUETA_TEXT("Story", "A rule does not test its pods. A pod stays listed until its node "
                                "is marked NotReady."))},
    {MachineLost, told(Milestone::RequestEnds, nullptr, MAQUETA_TEXT("Story", "The packet is lost"),
                       MAQUETA_TEXT("Story", "The packet is lost at [{lostOn}]."),
                       MAQUETA_TEXT("Story", "Nobody tells the caller, which waits in vain."))},
    {NoSuchAddress,
     told(Milestone::RequestEnds, has("frozen"), MAQUETA_TEXT("Story", "Nobody has that address"),
          MAQUETA_TEXT("Story", "No pod has the address [{toAddress}]."),
          MAQUETA_TEXT("Story",
                       "The rules on {rulesOf} are frozen, and pods have come and gone since.")),
     MAQUETA_TEXT("Story", "kube-proxy has to run on {rulesOf}, and to reach the API server.")},
    {NoSuchAddress,
     told(Milestone::RequestEnds, nullptr, MAQUETA_TEXT("Story", "Nobody has that address"),
          MAQUETA_TEXT("Story", "No pod has the address [{toAddress}]."),
          MAQUETA_TEXT("Story", "Nobody tells the caller, which waits in vain.")),
     MAQUETA_TEXT(
         "Story",
         "A pod's address goes with the pod. Call a Service whose selector finds the pods.")},
    {NobodyListens,
     told(Milestone::RequestEnds, When(field::cause, "hangs"),
          MAQUETA_TEXT("Story", "The program does not answer"),
          MAQUETA_TEXT("Story", "The program in [{receiver}] hangs, and takes no connection."),
          MAQUETA_TEXT("Story",
                       "The packet has arrived. The pod counts as Ready until a probe fails.")),
     MAQUETA_TEXT("Story", "A liveness probe would restart it, and a readiness probe would take it "
                           "out of the Service.")},
    {NobodyListens,
     told(Milestone::RequestEnds, When(field::cause, "loopback"),
          MAQUETA_TEXT("Story", "It listens only on 127.0.0.1"),
          MAQUETA_TEXT("Story", "[{receiver}] listens on port {toPort}, but only on 127.0.0.1."),
          MAQUETA_TEXT("Story", "The packet has come to the pod's own address, and is refused.")),
     MAQUETA_TEXT("Story",
                  "Only the pod itself can call that address. Let the program listen on 0.0.0.0.")},
    {NobodyListens,
     told(Milestone::RequestEnds, nullptr, MAQUETA_TEXT("Story", "Nothing listens on that port"),
          MAQUETA_TEXT("Story", "Nothing in [{receiver}] listens on port {toPort}."),
          MAQUETA_TEXT("Story", "The packet has arrived, and the connection is refused.")),
     MAQUETA_TEXT("Story", "Check the port, and the program's log. A readiness probe keeps such a "
                           "pod out of a Service.")},
    {TooLate,
     told(Milestone::RequestEnds, nullptr, MAQUETA_TEXT("Story", "No answer in time"),
          MAQUETA_TEXT("Story", "[{name}] does not answer in time."),
          MAQUETA_TEXT("Story", "The caller gives up.")),
     MAQUETA_TEXT(
         "Story",
         "Its program is slow, or has too much to do. Read its log, or give it more pods.")},
};

// By RequestLeg::cause. They take the place of the row's own.
constexpr std::pair<std::string_view, const char*> fixes[] = {
    {"off", MAQUETA_TEXT("Story", "{lostOn} has no power. Switch it on.")},
    {"unplugged", MAQUETA_TEXT("Story", "The cable of {lostOn} is out. Plug it in.")},
    {"cut", MAQUETA_TEXT("Story", "{lostOn} is on the other side of a cut. Repair the network.")},
    {"link", MAQUETA_TEXT("Story", "The link to {lostOn} loses packets. Repair that fault.")},
    {"no-ready-pod", MAQUETA_TEXT("Story", "DNS lists only Ready pods of a headless Service. Check "
                                           "the selector of {named}, and its pods.")},
    {"no-hostname", MAQUETA_TEXT("Story", "No Ready pod of {named} has that name. A StatefulSet's "
                                          "pods get one only if its serviceName is {named}.")},
    {"outside-alias",
     MAQUETA_TEXT("Story", "{backend} is an alias of an outside name. A real "
                           "controller forwards to it; the model has no internet.")},
    {"unknown-alias", MAQUETA_TEXT("Story", "{backend} is an alias of a name that has no address. "
                                            "Correct its externalName.")},
    {"no-selector",
     MAQUETA_TEXT("Story",
                  "It has no selector. Give it one, or write its EndpointSlice yourself.")},
    {"no-pod",
     MAQUETA_TEXT(
         "Story",
         "It selects {selector}, and no pod has that. Correct the selector, or start such a pod.")},
    {"not-ready",
     MAQUETA_TEXT("Story",
                  "Pods with {selector} exist, but none is Ready. Select one to see why.")},
    {"not-listed", MAQUETA_TEXT("Story", "Its Ready pods are not listed. Check its targetPort, and "
                                         "that the Controller Manager works.")},
    {"port-name",
     MAQUETA_TEXT("Story",
                  "Its pods have no port with the name in its targetPort. Correct that name.")},
    {"not-permitted",
     MAQUETA_TEXT("Story", "The backend is in another namespace. Create a ReferenceGrant there.")},
    {"no-service", MAQUETA_TEXT("Story", "The rule {match} names {backend}, and there is no such "
                                         "Service. Create it, or correct the rule.")},
    {"no-port",
     MAQUETA_TEXT(
         "Story",
         "The rule {match} names {backend}, and that Service has no such port. Correct the port.")},
    {"no-endpoint",
     MAQUETA_TEXT("Story", "{backend} has no Ready pod. Check its selector and its pods.")},
    {"target-port",
     MAQUETA_TEXT(
         "Story",
         "The pod listens on {openPorts}. Correct the targetPort of the Service {service}.")},
    {"shared-label", MAQUETA_TEXT("Story", "The selector {selector} of the Service {service} also "
                                           "matches {receiver}. Select a label that it lacks.")},
    {"called-port",
     MAQUETA_TEXT(
         "Story",
         "The pod listens on {openPorts}. Call that port: without a rule, nothing changes it.")},
};

constexpr Plot furtherCall =
    told(Milestone::FurtherCall, nullptr, MAQUETA_TEXT("Story", "{caller} calls {name}"),
         MAQUETA_TEXT("Story", "[{caller}] needs {name} for its answer, and calls it."),
         MAQUETA_TEXT("Story", "This call takes the same steps: name, rule, packet and arrival."));

const Row* rowFor(const cluster::Beat& beat) {
    for (const Row& row : rows)
        if (row.event == requestEventOf(beat) && row.plot.when.holds(beat)) return &row;
    return nullptr;
}

} // namespace
} // namespace request_rows

bool isOfRequest(const cluster::Beat& beat) {
    return beat.kind == cluster::BeatKind::RequestStep ||
           beat.kind == cluster::BeatKind::RequestHop;
}

const Plot* requestPlotFor(const cluster::Beat& beat) {
    const request_rows::Row* row = request_rows::rowFor(beat);
    if (!row) return nullptr;

    const bool isOwnWay = beat.get(cluster::field::leg) == 0 || beat.field("router");
    if (isOwnWay || isFailure(row->event)) return &row->plot;
    return row->plot.milestone == Milestone::Arrival ? &request_rows::furtherCall : nullptr;
}

bool hasRoomFor(const Story& request, Milestone milestone) {
    const std::size_t keptForFailure = milestone == Milestone::FurtherCall ? 1 : 0;
    return request.steps.size() + keptForFailure < mostSteps &&
           !stepAt(request, Milestone::RequestEnds);
}

Step causeAndFixOf(const BeatRef& failure) {
    const request_rows::Row* row = request_rows::rowFor(*failure);
    MAQUETA_CHECK(row && isFailure(row->event));

    Plot plot = row->plot;
    plot.why = row->fix;
    for (const auto& [cause, fix] : request_rows::fixes)
        if (cause == failure->get(cluster::field::cause)) plot.why = fix;
    return stepOf(plot, failure, nullptr);
}

} // namespace maqueta::story
