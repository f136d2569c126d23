// JSON that this program wrote itself: documents, and the objects in snapshots.
#pragma once

#include "base/json.h"

namespace maqueta::base {

// A document puts its own levels around what people gave, and older versions let patches nest an
// object without a limit. Walks over a tree of this depth still fit on the stack.
constexpr int maxSavedJsonDepth = 2000;

// As parseJson(), but the tree may have up to maxSavedJsonDepth levels.
Result<Json> parseSavedJson(std::string_view text, const std::string& file);

} // namespace maqueta::base
