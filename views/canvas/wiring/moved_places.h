// Every unit's place is saved, also one that the layout chose. A place that a person chose is saved
// under a second key too, and counts as theirs while both agree. Tidying up thus ends it.
#pragma once

#include "views/canvas/frame.h"

namespace maqueta::views {

inline constexpr std::string_view movedPrefix = "Moved/";
inline std::string movedKeyOf(const std::string& unit) {
    return std::string(movedPrefix) + unit;
}

bool hasMovedUnits(const Frame& frame);
// Returns the window's places, drawn together to the width of a print layout. Returns none when
// nothing was moved, or when they do not fit the page.
std::map<std::string, diagram::Point> placesOnPage(const Frame& window, const Frame& print,
                                                   double pageHeight);

} // namespace maqueta::views
