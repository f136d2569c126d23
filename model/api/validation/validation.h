// Validation of whole objects, kind by kind (pkg/apis/*/validation/validation.go).
//
// `tree` is the object as schema::read() and defaulting left it: with it, everything is checked, to
// the last field of a pod's spec. Without it only the typed part is: enough for what the cluster's
// own parts make from templates that were checked before. Costs nothing but the comparisons while
// nothing is wrong.
#pragma once

#include "api/object.h"
#include "api/validation/field_error.h"
#include "base/json.h"

namespace maqueta::api {

// `apiVersion` is that of the request, where the kind is served in several.
FieldErrors validateCreate(const Object& object, const base::Json* tree = nullptr,
                           std::string_view apiVersion = {}, Version version = oldestVersion);
// The trees are of both states, or nullptr both.
FieldErrors validateUpdate(const Object& before, const Object& now,
                           const base::Json* treeBefore = nullptr, const base::Json* tree = nullptr,
                           Subresource sub = Subresource::None, std::string_view apiVersion = {},
                           Version version = oldestVersion);
// Returns what a client is told beside the answer to a write that is valid.
std::vector<std::string> warningsOf(const Object& object, const Object* before,
                                    const base::Json& tree, Version version = oldestVersion);

} // namespace maqueta::api
