// Pruning and defaulting, which a schema applies to a value before validating it
// (apiextensions-apiserver/pkg/apiserver/schema/{pruning,defaulting,objectmeta}).
#pragma once

#include "api/custom/keywords.h"
#include "api/validation/field_error.h"

#include <optional>
#include <vector>

namespace maqueta::api::custom {

// Takes out the fields that the schema does not declare, and returns their paths. A whole object is
// a `resource`, which keeps its apiVersion, kind and metadata.
std::vector<std::string> prune(Json& value, const Json& schema, bool resource);
// Fills in the defaults, and removes each disallowed null that has no default. Returns false when
// the defaults make the object too large.
bool fillDefaults(Json& object, const Json& schema);
// Brings the metadata of embedded resources into its normal form, or tells why it cannot be read.
// The paths of the fields that it loses are added to `unknown`.
std::optional<FieldError> coerceEmbedded(Json& value, const Json& schema, const std::string& path,
                                         std::vector<std::string>& unknown);

} // namespace maqueta::api::custom
