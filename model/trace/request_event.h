// What can happen to a request that somebody follows. The code that routes it names the event, and
// captions and diagrams only read it.
#pragma once

#include <cstdint>

namespace maqueta::cluster {

// Saved beats have these numbers, so a new event goes to the end of its group.
enum class RequestEvent : std::uint8_t {
    None, // It only follows from an earlier event.

    // The name, or the way in.
    ServiceName = 10,
    HeadlessName,
    ExternalName,
    OtherName,
    Address,
    LoadBalancer,
    NodePort,
    LetInByModel, // A visitor asks a Service that has no way in.
    RouterRule,
    Redirect,
    PortForward,
    ApiProxy, // `kubectl proxy`

    // The rule.
    Picked = 30,
    PickedByModel, // For the person's computer, which has no rules.
    NoRuleNeeded,
    PickedByProxy, // An Ingress controller or the API server, which reads the endpoints itself.

    // The packet.
    Crosses = 40,
    StaysOnNode,
    ToMachine, // Its address is that of the machine itself.
    LeavesCluster,

    // The arrival.
    Arrives = 50,
    PolicyAllows,
    Answered,

    // The request ends here.
    UnknownName = 100,
    DnsDown,
    DnsForbidden,
    DnsLost,
    DnsWithoutRule,
    NoLiveNode,
    NoRouterRule,
    NoBackend,
    NoEndpoint,
    NoLocalEndpoint,
    NoSuchPort,
    NoRule,
    ClosedPort,
    NotLetOut,
    NotLetIn,
    MachineLost,
    NoSuchAddress,
    NobodyListens,
    TooLate
};

constexpr bool isFailure(RequestEvent event) {
    return event >= RequestEvent::UnknownName;
}

} // namespace maqueta::cluster
