// A text that a person has changed in an editor, and has neither written to its file nor applied.
// It belongs to the document and not to the run, so it stays the same whatever moment is shown.
#pragma once

#include "api/view/object_id.h"
#include "base/json.h"
#include "base/result.h"

#include <vector>

namespace maqueta::document {

struct TypedText {
    api::ObjectId object = {}; // A machine is the pod "node/NAME".
    std::string path = {};     // A file in that pod. Empty for the object's own YAML.
    std::string original = {};
    std::string text = {};
    friend bool operator==(const TypedText&, const TypedText&) = default;
};
using TypedTexts = std::vector<TypedText>;

base::Json typedTextsToJson(const TypedTexts& texts);
base::Result<TypedTexts> typedTextsFromJson(const base::Json& json);

} // namespace maqueta::document
