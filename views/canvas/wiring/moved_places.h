// Tells the positions that the user chose from those that the layout chose. Both are saved under
// the unit's key, and the user's also under movedKeyOf(). A unit counts as moved while the two
// entries agree, so Tidy up resets it.
#pragma once

#include "views/canvas/frame.h"

namespace maqueta::views {

inline constexpr std::string_view movedPrefix = "Moved/";
inline std::string movedKeyOf(const std::string& unit) {
    return std::string(movedPrefix) + unit;
}

bool hasMovedUnits(const Frame& frame);
// Returns the box of each unit in the window, by its key.
std::map<std::string, diagram::Box> arrangementOf(const Frame& window);
// Returns the units' positions in the window, compressed to the width of a print layout. The map is
// empty if they do not fit the page.
std::map<std::string, diagram::Point> placesOnPage(const Frame& window, const Frame& print,
                                                   double pageHeight);

} // namespace maqueta::views
