// Each function here writes one kind of arrow into a draft, and finishes it. Either end may be an
// object that the draft creates.
#pragma once

#include "application/wiring/draft.h"

namespace maqueta::application::wiring {

// Chooses the arrow by the kinds of its ends.
Wire join(Draft& draft, const Node& from, const Node& to, Use use);

// These lead requests from one object to the next (traffic_arrows.cpp).
Wire routeTo(Draft& draft, const Node& router, const Node& service);
Wire selectPods(Draft& draft, const Node& service, const Node& workload);
Wire callService(Draft& draft, const Node& workload, const Node& service);
// `caller` is a workload or a router.
Wire letIn(Draft& draft, const Node& caller, const Node& policy);
// Gives a new policy the rules for those who reach the workload today.
Wire fenceIn(Draft& draft, const Node& policy, const Node& workload,
             const std::vector<ObjectId>& visited);

// These write the Gateway API, and take it back (route_arrows.cpp).
Wire attachRoute(Draft& draft, const Node& gateway, const Node& route);
Wire addBackend(Draft& draft, const Node& route, const Node& service);
void detachRoute(Draft& draft, const Node& route, const ObjectId& gateway);
void removeBackend(Draft& draft, const Node& route, const ObjectId& service);

// These give an object what it uses (use_arrows.cpp).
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
// Returns the entries of maqueta.dev/calls, and writes them.
std::vector<std::string> declaredCalls(const Node& workload);
void declareCalls(Draft& draft, const Node& workload, const std::vector<std::string>& calls);

} // namespace maqueta::application::wiring
