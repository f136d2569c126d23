// These check the built-in kinds that hold no pod template, except roles and definitions.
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

// The template of an ephemeral volume has such a spec, too.
void checkClaimSpec(const Field& spec);
// The registry asks this before it gives addresses to a Service.
void checkClusterIps(const Field& spec);
// An Event that comes through this group has more rules.
inline constexpr std::string_view strictEventVersion = "events.k8s.io/v1";
void checkStrictEventUpdate(Checks& checks, const ObjectUpdate& update);
// A definition's conversion webhook is reached in the same way.
void checkWebhookClient(const Field& config);

// Returns what a client is told beside the answer to a write that is taken.
Complaints objectWarnings(Kind kind, const Json& tree, bool isNew);

} // namespace maqueta::api::validation
