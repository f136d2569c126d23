// About how wide a name will be drawn, for a layout that has no fonts.
#pragma once

#include <string_view>

namespace maqueta::diagram {

// In scene units, of letters of that size. On a small window or a projector words are up to a third
// larger; with `larger` there is room for that, too.
double wordWidth(std::string_view word, double px, double larger = 1.35);

// A projector shows all words this much larger, at least.
inline constexpr double projectorWords = 1.34;
// Of a bold name of that size on a projector, where small words have the size `words`.
double titleWidth(std::string_view name, double px, double words);

// Of a machine's name what a card says: without the domain that a cloud puts behind it.
inline std::string_view hostOf(std::string_view machine) {
    return machine.substr(0, machine.find('.'));
}

} // namespace maqueta::diagram
