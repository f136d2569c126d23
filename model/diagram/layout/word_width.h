// Estimates how wide a name will be drawn, because a layout has no fonts.
#pragma once

#include <string_view>

namespace maqueta::diagram {

// Returns scene units. A small window or a projector shows words up to a third larger, and `larger`
// leaves room for that.
double wordWidth(std::string_view word, double px, double larger = 1.35);

// Least enlargement of text on a projector.
inline constexpr double projectorWords = 1.34;
// Returns the width of a bold title on a projector. `words` is the size of small words there.
double titleWidth(std::string_view name, double px, double words);

// A card shows a machine's name without the domain that a cloud puts behind it.
inline std::string_view hostOf(std::string_view machine) {
    return machine.substr(0, machine.find('.'));
}

} // namespace maqueta::diagram
