// The action behind the window's editing: a form, the YAML editor, an arrow or a drop.
//
// The difference is applied to the live object (api::withChanges()) and sent as a patch. Applying
// the new manifest instead could not remove a field of an object that was never applied. Edits wait
// for each other in one terminal.
#pragma once

#include "base/json.h"

#include <vector>

namespace maqueta::cluster {

// Both sides are manifests, as a person would write them. Only what differs between them is sent,
// as `kubectl edit` does it, so a field that somebody else changed meanwhile stays.
struct ObjectEdit {
    base::Json before = nullptr; // Null creates the object.
    base::Json after = nullptr;  // Null deletes it.
    friend bool operator==(const ObjectEdit&, const ObjectEdit&) = default;
};

// The edits are sent in their order, and the first refusal ends the act.
struct EditObjects {
    std::vector<ObjectEdit> edits;
    friend bool operator==(const EditObjects&, const EditObjects&) = default;
};

} // namespace maqueta::cluster
