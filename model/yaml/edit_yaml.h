// Changes a YAML or JSON document with as little change to its text as possible.
#pragma once

#include "base/json.h"

#include <optional>

namespace maqueta::manifest {

// Returns a text that reads as `wanted`. Each change is read back, and where one fails, the value
// around it is written anew. An alias stays while it has the wanted value. Returns nothing when the
// text is not one document.
std::optional<std::string> editedYaml(std::string text, const base::Json& wanted);

// Pairs the most similar items of two lists, keeping their order: index in `after` -> in `before`.
std::map<std::size_t, std::size_t> pairedItems(const base::Json& before, const base::Json& after);

// Gives `added` the line breaks that `text` has.
std::string withLineBreaksOf(std::string_view text, const std::string& added);

} // namespace maqueta::manifest
