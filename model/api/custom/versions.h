// A custom object is stored in one version of its definition, and served in any. Only its
// apiVersion changes on the way (the conversion None), and each version drops the fields that it
// does not declare. The server converts it to the request's version before it plans a write, and
// http/answer.cpp converts what clients read. The cluster's components see the stored version.
#pragma once

#include "api/custom/keywords.h"
#include "api/protocol.h"

#include <optional>

namespace maqueta::api::custom {

// Returns an entry of `spec.versions`, or null.
const Json& versionIn(const Json& spec, std::string_view apiVersion);
// Returns the apiVersion that objects are stored in.
std::string storageVersionOf(const Json& spec);
bool hasSubresource(const Json& version, Subresource sub);

// Returns the object in that version, with the defaults that its own version has by now.
ObjectRef converted(const ObjectRef& object, const Json& spec, const std::string& apiVersion);

// Tells whether one name of a version comes before another: v2, v1, v2beta1, v1alpha1, other names.
bool isPreferred(std::string_view a, std::string_view b);
// Returns the warning that each answer in a deprecated version carries.
std::optional<std::string> deprecationOf(const Json& spec, std::string_view apiVersion);
// Says in Kubernetes' words why a field selector cannot be served.
std::optional<std::string> unselectableField(const Json& spec, std::string_view apiVersion,
                                             const FieldSelector& selector);

// Adds what the definition has to say to the answer to a request about a custom object.
void amendAnswer(Response& response, const Request& request, const store::Table& table);

} // namespace maqueta::api::custom
