// Each function here writes one kind of arrow into a draft, and finishes it. Either end may be an
// object that the draft creates.
#pragma once

#include "application/wiring/draft.h"

namespace maqueta::application::wiring {

// Chooses the arrow by the kinds of its ends.
Wire join(Draft& draft, const Node& from, const Node& to, Use use);

// Arrows that carry requests (traffic_arrows.cpp).
Wire routeTo(Draft& draft, const Node& router, const Node& service);
Wire selectPods(Draft& draft, const Node& service, const Node& workload);
Wire callService(Draft& draft, const Node& workload, const Node& service);
// `caller` is a workload or a router.
Wire letIn(Draft& draft, const Node& caller, const Node& policy);
// Gives a new policy rules that admit the workload's present callers, because an empty policy would
// block them all. An Ingress and visitors are not pods, so their ports are opened to everyone.
// Selecting the Ingress controller's pods would fail where none is deployed.
Wire fenceIn(Draft& draft, const Node& policy, const Node& workload,
             const std::vector<ObjectId>& visited);

// Arrows of the Gateway API, and their removal (route_arrows.cpp).
Wire attachRoute(Draft& draft, const Node& gateway, const Node& route);
Wire addBackend(Draft& draft, const Node& route, const Node& service);
void detachRoute(Draft& draft, const Node& route, const ObjectId& gateway);
void removeBackend(Draft& draft, const Node& route, const ObjectId& service);

// Arrows to what an object uses (use_arrows.cpp). Settings and mounts go to the first container.
Wire readData(Draft& draft, const Node& workload, const Node& data, Use use);
Wire mountClaim(Draft& draft, const Node& workload, const Node& claim, Use use);
Wire bindVolume(Draft& draft, const Node& claim, const Node& volume);
Wire serveTls(Draft& draft, const Node& ingress, const Node& secret);

// Returns the Service by which others ask a workload, or null.
const Node* serviceOf(const Draft& draft, const Node& workload);
// Returns labels that select the pods of this workload alone. Where it has none, it gets one.
Labels selectorFor(Draft& draft, const Node& workload);

// Returns whether a pod of that namespace reaches the Service under this address.
bool namesService(std::string_view address, const std::string& ns, const ObjectId& service);
// Read and write the entries of maqueta.dev/calls.
std::vector<std::string> declaredCalls(const Node& workload);
void declareCalls(Draft& draft, const Node& workload, const std::vector<std::string>& calls);

} // namespace maqueta::application::wiring
