// Objects as server-side apply sees them: which lists have named elements, and which parts are one
// value that belongs to one manager as a whole (structured-merge-diff/typed; the markers listType,
// mapType and structType in staging/src/k8s.io/api/*/types.go).
#pragma once

#include "api/managed_fields/field_set.h"
#include "api/schema/schema.h"

namespace maqueta::api::ownership {

// Of a custom resource `type` is null: its maps are merged, its lists are one value.
FieldSet fieldsOf(const base::Json& tree, const schema::Struct* type);

// What has changed between two states of an object.
struct Changes {
    FieldSet changed; // new or different
    FieldSet removed;
};
Changes changesBetween(const base::Json& before, const base::Json& after,
                       const schema::Struct* type);

// `tree` with everything that `wanted` says. Lists with named elements are merged, with the
// elements of `tree` first.
base::Json merged(const base::Json& tree, const base::Json& wanted, const schema::Struct* type);
// `tree` without the members of the set.
base::Json withoutFields(const base::Json& tree, const FieldSet& fields,
                         const schema::Struct* type);

// The first element of a list that has the keys of one before it: `.spec.containers[name="x"]`.
// Empty when every list is sound.
std::string duplicateElement(const base::Json& tree, const schema::Struct* type);

} // namespace maqueta::api::ownership
