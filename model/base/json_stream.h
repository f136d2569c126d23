// Lenient reading of users' JSON: several values in a row, and duplicate keys.
#pragma once

#include "base/json.h"
#include "base/places.h"

#include <memory>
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
    Places lines; // keeps the text, and looks into it only when a deep place is asked for
};

// Reads a text in UTF-8 with one JSON value behind the other. Of a key that stands twice in an
// object the last one counts, with a warning. All else is as in parseJson().
Result<std::vector<JsonDocument>> parseJsonStream(std::shared_ptr<const std::string> text,
                                                  const std::string& file, Warnings& warnings);

} // namespace maqueta::base
