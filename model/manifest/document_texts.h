// The documents of a YAML text, each with its own comments.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace maqueta::manifest {

// Cuts a YAML text at its separators, into one part for each document that has content. Comments
// that stand between two separators belong to the next document.
std::vector<std::string_view> documentTexts(std::string_view text);

// Returns the items of a List as documents, each with the comments above it. Items between
// brackets are not found.
std::vector<std::string> itemTexts(std::string_view list);

// Returns the lines before the content of such a part.
std::string_view commentBefore(std::string_view text);

// Returns the line that begins there, with its line break.
std::string_view lineFrom(std::string_view text, std::size_t at);

} // namespace maqueta::manifest
