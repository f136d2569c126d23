// Summaries of an EditObjects action. Its manifests are unchecked, so any value may have any type.
#pragma once

#include "acts/edit_objects.h"
#include "base/sentence.h"

#include <string>
#include <vector>

namespace maqueta::cluster {

struct EditedObject {
    std::string kind = {};
    std::string ns = {}; // "default" if a namespaced manifest names none.
    std::string name = {};
    std::string group = {}; // Only a custom object has one.
    friend auto operator<=>(const EditedObject&, const EditedObject&) = default;
};
EditedObject objectOf(const base::Json& manifest);
EditedObject objectOf(const ObjectEdit& edit);

// Returns the edit that an act is named after: the first, unless that only prepares the Gateway API
// for a later one. The act has edits.
const ObjectEdit& mainEditOf(const EditObjects& act);

// The JSON pointer of an identifying field that the edit changes. Empty when both sides are the
// same object.
std::string changedIdentity(const ObjectEdit& edit);

// The act deletes `from`, and creates one of its kind in its namespace under the name `to`.
struct Renamed {
    EditedObject from;
    std::string to;
};
std::vector<Renamed> renamedIn(const EditObjects& act);

// Returns "create Service default/web" or "change the image of Deployment default/web". Never
// includes values, which may be secret.
base::Sentence editSentence(const EditObjects& act);

} // namespace maqueta::cluster
