// These functions say what an edit of objects comes to. Its manifests may have any type at any
// place.
#pragma once

#include "base/sentence.h"
#include "cluster/acts/edit_objects.h"

#include <string>
#include <vector>

namespace maqueta::cluster {

struct EditedObject {
    std::string kind = {};
    std::string ns = {}; // It is "default" where a manifest that needs one names none.
    std::string name = {};
    std::string group = {}; // Only a custom object has one.
    friend auto operator<=>(const EditedObject&, const EditedObject&) = default;
};
EditedObject objectOf(const base::Json& manifest);
EditedObject objectOf(const ObjectEdit& edit);

// Returns the edit that an act is named after: the first, unless that only prepares the Gateway API
// for a later one. The act has edits.
const ObjectEdit& mainEditOf(const EditObjects& act);

// Returns the JSON pointer of a field that says which object it is, and that the edit changes. It
// is empty when both sides are the same object.
std::string changedIdentity(const ObjectEdit& edit);

// The act deletes `from`, and creates one of its kind in its namespace under the name `to`.
struct Renamed {
    EditedObject from;
    std::string to;
};
std::vector<Renamed> renamedIn(const EditObjects& act);

// Returns "create Service default/web" or "change the image of Deployment default/web". It names
// fields and never their values, because those may be secret.
base::Sentence editSentence(const EditObjects& act);

} // namespace maqueta::cluster
