// The refusals of the registry, in Kubernetes' words (apimachinery/pkg/api/errors/errors.go).
#pragma once

#include "api/codec/codec.h"
#include "api/codec/parts.h"
#include "api/protocol.h"
#include "api/serving/failures.h"
#include "api/validation/field_error.h"

#include <string>
#include <string_view>

namespace maqueta::api::registering {

Failure refuse(int code, std::string_view reason, const std::string& message);
// "deployments.apps", with its group apart for the details.
struct ResourceName {
    std::string plural;
    std::string group;
    std::string qualified() const { return group.empty() ? plural : plural + "." + group; }
    base::JsonRef detailsOf(std::string_view name) const;
};
ResourceName resourceOf(const Object& object);
// `Operation cannot be fulfilled on pods "web-1": why`
Failure refuseConflict(const Object& object, const std::string& why);
Failure refuseConflict(const ResourceName& resource, const Text& name, const std::string& why);
Failure refuseModified(const Object& object);
// `Pod in version "v1" cannot be handled as a Pod: why`
Failure refuseUndecodable(const codec::Body& body, const std::string& why);
// The body is an object of another kind than the URL is about.
Failure refuseOtherKind(std::string_view apiVersion, std::string_view kind);
// What admission says: `pods "web-1" is forbidden: why`
Failure forbid(const Object& object, const std::string& why);
// The 422 of an object that is already decoded, so that custom kinds have their names.
Failure refuseInvalid(const Object& object, const FieldErrors& errors,
                      Version version = oldestVersion);

} // namespace maqueta::api::registering
