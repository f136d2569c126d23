// Lenient reading of users' JSON: several values in a row, and duplicate keys.
#pragma once

#include "base/json.h"
#include "base/places.h"

#include <string>
#include <string_view>
#include <vector>

namespace maqueta::base {

// Problems that a reader tolerated, each with its position.
using Warnings = std::vector<Error>;
// Adds one, unless there are so many already that nobody reads them; the last one then says so.
void warn(Warnings& warnings, Error what);
// The warning about a key that stands twice in one map.
Sentence duplicateKey(std::string_view key);

struct JsonDocument {
    Json json;
    Places lines;
};

// As parseJson(), but of a key that stands twice in an object the last one counts, with a warning.
Result<Json> parseLenientJson(std::string_view text, const std::string& file, Warnings& warnings);
// The same for a text with one value behind the other.
Result<std::vector<JsonDocument>> parseJsonStream(std::string_view text, const std::string& file,
                                                  Warnings& warnings);

} // namespace maqueta::base
