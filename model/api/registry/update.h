// What a patch has made of an object.
#pragma once

#include "api/registry/registry.h"

namespace maqueta::api {

// `result` is the whole object after the patch. `strategic`: the patch, when it was one of that
// kind.
Outcome updateToPatched(const RequestContext& context, const Versioned& current,
                        const base::Json& result, Subresource sub,
                        const base::Json* strategic = nullptr);

} // namespace maqueta::api
