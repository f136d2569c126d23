// The body of a request as a checked tree, or the refusal.
#pragma once

#include "api/codec/parts.h"
#include "api/managed_fields/managers.h"
#include "api/registry/registry.h"

#include <optional>

namespace maqueta::api::registering {

class RequestBody {
public:
    RequestBody(codec::Body body) : body_(std::move(body)) {}
    RequestBody(Failure failure) : failure_(std::move(failure)) {}
    bool ok() const { return body_.has_value(); }
    Kind kind() const { return body_->kind; }
    base::Json& tree() { return body_->tree; }
    const Failure& failure() const { return failure_; }

private:
    std::optional<codec::Body> body_;
    Failure failure_;
};

// The tree has its defaults. Unknown fields are warned of or refused, as the context says.
RequestBody readRequestBody(const RequestContext& context, Kind kind, const base::Json& json);
// Says who writes an object of that version, for managedFields.
ownership::Writer writerOf(const RequestContext& context, Kind kind, std::string apiVersion,
                           Subresource sub);
// Gives `object` its managers after the plain write of `tree`, if the request names a manager.
void noteManager(const RequestContext& context, const Object* before, const base::Json& tree,
                 Object& object, Subresource sub);
// A body must have the name that the URL has.
std::optional<Failure> checkName(const RequestContext& context, const Text& name);
void addWarnings(const RequestContext& context, const std::vector<std::string>& warnings);
// The namespace of the URL holds; a body that names another one is refused.
std::optional<Failure> placeInNamespace(const RequestContext& context, Object& object);

} // namespace maqueta::api::registering
