// Validation of the built-in kinds without a pod template, except definitions.
//
// Causes come in Kubernetes' order and as often: several strategies check an update twice, and a
// refusal then lists a cause twice. Of a typed object from the cluster's own components, only the
// metadata are checked.
#pragma once

#include "api/object.h"
#include "api/protocol.h"
#include "api/validation/field.h"

namespace maqueta::api::validation {

bool hasObjectRules(Kind kind);
// Each tree is a whole object, as it would be stored. The metadata are checked here, too.
void checkNewObject(Checks& checks, const Object& object, const Json& tree,
                    std::string_view apiVersion);
struct ObjectUpdate {
    const Object& before;
    const Object& now;
    const Json& treeBefore;
    const Json& tree;
    Subresource sub = Subresource::None;
};
void checkObjectUpdate(Checks& checks, const ObjectUpdate& update);

// Called by the registry before it allocates a Service's addresses.
void checkClusterIps(const Field& spec);
// An Event that comes through this group has more rules.
inline constexpr std::string_view strictEventVersion = "events.k8s.io/v1";
void checkStrictEventUpdate(Checks& checks, const ObjectUpdate& update);

// The warnings that accompany an accepted write.
Complaints objectWarnings(Kind kind, const Field& object, bool isNew);

} // namespace maqueta::api::validation
