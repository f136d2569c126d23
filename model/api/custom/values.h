// Judges a value by its schema (kube-openapi/pkg/validation/validate, and
// apiextensions-apiserver/pkg/apiserver/{validation,schema/listtype,schema/objectmeta}).
#pragma once

#include "api/custom/keywords.h"
#include "api/validation/field_error.h"

namespace maqueta::api::custom {

// Checks the keywords of OpenAPI. The value stands at `path`, which is empty for a whole object.
// What has not changed since `before` may stay as wrong as it is: Kubernetes calls that ratcheting.
FieldErrors checkValue(const Json& value, const Json& schema, const std::string& path,
                       const Json* before = nullptr);
// Finds duplicates in lists of type set or map.
FieldErrors checkListTypes(const Json& object, const Json& schema);
// Checks the apiVersion, kind and metadata of each embedded resource.
FieldErrors checkEmbedded(const Json& value, const Json& schema, const std::string& path);
// Tells whether a rule in CEL applies to the value or to anything inside it.
bool meetsRules(const Json& value, const Json& schema);

} // namespace maqueta::api::custom
