// Addresses and node ports that the API server gives to new Services
// (pkg/registry/core/service/storage/alloc.go).
#pragma once

#include "api/registry/registry.h"

namespace maqueta::api {

// --service-cluster-ip-range, as kubeadm sets it.
inline constexpr std::string_view serviceRange = "10.96.0.0/12";

// Completes a Service that was made or changed; `before` is nullptr for a new one. An address that
// it had stays, and what its new type has no use for goes.
std::optional<Failure> giveAddress(Object& service, const Object* before,
                                   const RequestContext& context);

} // namespace maqueta::api
