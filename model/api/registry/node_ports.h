// Node ports of Services: which ones a Service keeps, loses and gets
// (pkg/registry/core/service/storage/alloc.go).
//
// The ports in use are read from the Services, because Kubernetes' bitmap would need a repair loop.
// A dry run accepts a port outside the range, as Kubernetes' allocator does.
#pragma once

#include "api/registry/registry.h"

#include <set>

namespace maqueta::api {

// --service-node-port-range, as kubeadm sets it.
inline constexpr std::int64_t firstNodePort = 30000;
inline constexpr std::int64_t lastNodePort = 32767;

// `spec` is the spec of a Service.
bool isReachableFromOutside(const base::Json& spec);
bool needsNodePorts(const base::Json& spec);
bool needsHealthCheckPort(const base::Json& spec);
// Returns the node ports that an object holds, the one for health checks included.
std::set<std::int64_t> nodePortsOf(const Object& service);

// Completes `spec`, the new spec of `service`. `old` is its spec until now, or null. `taken` has
// the ports of all other Services.
std::optional<Failure> allocateNodePorts(const Object& service, base::Json& spec,
                                         const base::Json& old, std::set<std::int64_t> taken,
                                         const RequestContext& context);

} // namespace maqueta::api
