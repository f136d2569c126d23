// Custom resources by the schema of their definition (apiextensions-apiserver/pkg/apiserver/schema
// and validation): what the schema lacks is left out, defaults are filled in, the rest is checked.
// Rules in CEL (x-kubernetes-validations) are not evaluated.
#pragma once

#include "api/validation/checks.h"

#include <string>
#include <vector>

namespace maqueta::api {

// Both leave apiVersion, kind and metadata of the object alone. The paths of what was left out are
// added to `unknown`; without it nothing is left out. Fitting returns false when the defaults make
// the object too large.
bool fitToSchema(base::Json& object, const base::Json& schema, std::vector<std::string>* unknown);
FieldErrors checkBySchema(const base::Json& object, const base::Json& schema);
// Refuses the patterns in the spec of a definition that are no regular expressions.
void checkDefinitionPatterns(validation::Checks& checks, const base::Json& spec);

} // namespace maqueta::api
