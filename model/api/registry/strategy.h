// What the registry resets and carries over, kind by kind (pkg/registry/*/strategy.go).
#pragma once

#include "api/object.h"
#include "api/protocol.h"

namespace maqueta::api::registering {

// One field of the part of an object that stays JSON. Null stands for an absent one.
const base::Json& partOf(const base::JsonRef& rest, const char* part);
void setPart(base::JsonRef& rest, const char* part, const base::Json& value);

// Resets what a client may not set on create, and counts generation 1 where generations are
// counted.
void prepareNew(Object& object);
// Carries over from `before` what this kind of write does not change, and counts the generation.
void prepareChanged(const Object& before, base::Ref<Object>& now, Subresource sub);

} // namespace maqueta::api::registering
