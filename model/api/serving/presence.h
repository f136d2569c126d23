// The objects by which API servers show that they are there (pkg/controlplane).
#pragma once

#include "api/object.h"

namespace maqueta::api {

inline constexpr std::string_view identityLabel = "apiserver.kubernetes.io/identity";
inline constexpr sim::Duration identityDuration = sim::minutes(60);
// Kubernetes renews every 10 s, which would add many writes to an idle cluster.
inline constexpr sim::Duration identityRenewal = sim::minutes(10);

// Each start of a server gives another holder.
ObjectRef identityLease(const Text& hostname, sim::Time startedAt);
// The Endpoints and the EndpointSlice of the Service "kubernetes".
base::Ref<Object> endpointsOfApiServers(const std::vector<Text>& addresses);
std::vector<Text> addressesIn(const Object& endpoints);
base::Ref<Object> sliceOfApiServers(const Object& endpoints);

} // namespace maqueta::api
