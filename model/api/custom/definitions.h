// What the API server does with a CustomResourceDefinition (apiextensions-apiserver/pkg/apis/
// apiextensions, pkg/registry/customresourcedefinition and pkg/controller).
//
// A definition is established in the write that stores it; Kubernetes needs two more writes. One
// that lost a name to another is judged again by controllers/garbage/crd_finalizer.cpp when a
// definition changes or is deleted.
#pragma once

#include "api/custom/keywords.h"
#include "api/object.h"

#include <vector>

namespace maqueta::api::custom {

// Normalises the schemas inside `items` and `additionalProperties`, which the table of fields does
// not look into, or says why they cannot be read.
base::Status readInnerSchemas(Json& definition);
void defaultDefinition(Json& definition);

// Returns the status that a definition has once its names are judged against those of `all`.
Json settledStatus(const Object& definition, const std::vector<ObjectRef>& all, sim::Time now);
// Tells whether the status has the condition, and with that value.
bool hasCondition(const Json& definition, std::string_view type, std::string_view value);
// Resets the status for the answer to a create, where a real server has not yet judged the names.
void showUnsettled(Json& definition);

// Checks all but the metadata. `before` is null for a new definition.
FieldErrors checkDefinition(const Object& definition, const Object* before);
FieldErrors checkDefinitionStatus(const Object& definition);

// Required for a group that belongs to Kubernetes.
inline constexpr std::string_view approvalAnnotation = "api-approved.kubernetes.io";
enum class Approval : std::uint8_t { Needless, Missing, Given, Bypassed, Invalid };
Approval approvalOf(const Object& definition);

} // namespace maqueta::api::custom
