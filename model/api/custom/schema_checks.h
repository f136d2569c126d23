// Judges the schema in a definition (apiextensions-apiserver/pkg/apis/apiextensions/validation and
// pkg/apiserver/schema). A schema is structural when the type of every field can be read without
// looking into allOf, anyOf, oneOf and not; pruning and defaults rely on that.
#pragma once

#include "api/custom/keywords.h"
#include "api/validation/checks.h"
#include "api/validation/field.h"

namespace maqueta::api::custom {

// `schema` is the field "openAPIV3Schema".
void checkSchema(const validation::Field& schema, bool hasStatus);
// Two parts of checkSchema().
FieldErrors checkStructural(const validation::Path& path, const Json& schema);
FieldErrors checkDefaults(const validation::Path& path, const Json& schema);

// Returns the schema of the field that a path such as ".spec.size" names, or says why there is none
// (schema/cel, ValidFieldPath).
base::Result<const Json*> schemaAtPath(const Json& schema, std::string_view path, bool brackets);

} // namespace maqueta::api::custom
