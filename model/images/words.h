// Helpers for the catalogue's space-separated lists.
#pragma once

#include "base/strings.h"
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace maqueta::images {

using base::isListed, base::wordsOf;

// Returns nothing unless the text has 1 to 15 digits and nothing else.
std::optional<std::int64_t> numberIn(std::string_view text);
// Returns the word of the list that differs from this one by one letter, which is missing, added,
// replaced, or swapped with its neighbour. Words of under five letters are too alike.
std::string_view mistypedFrom(std::string_view word, std::string_view list);

} // namespace maqueta::images
