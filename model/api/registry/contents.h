// The strategies of some kinds drop, complete or keep back parts of a body before it is judged
// (pkg/registry/*/strategy.go).
#pragma once

#include "api/registry/registry.h"

namespace maqueta::api::registering {

// `old` is the stored tree in an update, and null for a new object.
void prepareContent(const RequestContext& context, Kind kind, base::Json& tree,
                    const base::Json* old, Subresource sub);
// A claim names its source twice. An imported one may name it once.
void completeDataSource(base::Json& claim);

} // namespace maqueta::api::registering
