// Who owns which field of an object: metadata.managedFields, and server-side apply, which lives by
// it (apimachinery/pkg/util/managedfields, structured-merge-diff/merge).
//
// An object is tracked from the first write on that names a manager. The cluster's own parts name
// none, and their writes are noted only on objects that are tracked already.
#pragma once

#include "api/object.h"
#include "api/protocol.h"
#include "api/schema/schema.h"

#include <string>
#include <variant>

namespace maqueta::api::ownership {

struct Writer {
    std::string manager;
    std::string apiVersion;
    Subresource sub = Subresource::None;
    sim::Time now;
};

bool isTracked(const Object& object);

// The object with its managers after a plain write; `before` is null when it is new.
ObjectRef withManagers(const Object* before, const ObjectRef& now, const Writer& writer);

// What an object becomes when its manager applies `wanted`, with its managers; or the conflict.
// `live` is null when it does not exist yet.
std::variant<base::Json, Failure> applied(const Object* live, const base::Json& wanted,
                                          const Writer& writer, bool force);

} // namespace maqueta::api::ownership
