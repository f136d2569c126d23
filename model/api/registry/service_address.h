// Addresses and node ports that the API server gives to new Services
// (pkg/registry/core/service/storage/alloc.go).
#pragma once

#include "api/registry/registry.h"

namespace maqueta::api {

// Completes a Service that was made or changed; `before` is nullptr for a new one. An address that
// it had stays, and what its new type has no use for goes.
std::optional<Failure> giveAddress(Object& service, const Object* before,
                                   const RequestContext& context);

} // namespace maqueta::api
