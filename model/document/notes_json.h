// Notes are saved as a list of JSON objects.
#pragma once

#include "base/json.h"
#include "diagram/notes/note.h"

#include <vector>

namespace maqueta::document {

inline constexpr std::size_t mostNotes = 1000;

base::Json notesToJson(const std::vector<diagram::Note>& notes);
// The error names the note and the field that is wrong, or the limit.
base::Result<std::vector<diagram::Note>> notesFromJson(const base::Json& json);

} // namespace maqueta::document
