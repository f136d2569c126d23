// A text, arrow or frame that the user has put on the diagram. Notes are violet or on yellow paper.
// In greyscale, dashes and open arrowheads set them apart from the cluster's lines.
#pragma once

#include "diagram/notes/placed_note.h"
#include "views/canvas/items/item.h"

namespace maqueta::views {

void drawNote(Drawing& d, const diagram::PlacedNote& note);
QColor sheetColour(Theme theme);

inline Part notePart(std::uint32_t id) {
    return {.kind = Part::Kind::Note, .note = id};
}

} // namespace maqueta::views
