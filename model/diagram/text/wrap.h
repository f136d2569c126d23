// Breaks a text into lines. Diagrams, figures and panels all do that here.
#pragma once

#include "diagram/text/label_width.h"

#include <functional>
#include <string>
#include <vector>

namespace maqueta::diagram {

// Where a line may end. With hyphens, a long name may also break at a dot or a colon.
enum class Breaks : std::uint8_t { AtSpaces, AtHyphens, InCode };

struct Wrapping {
    double width = 0;
    double px = 0;
    Typeface face = Typeface::Regular;
    std::size_t mostLines = SIZE_MAX; // The last line takes all remaining text.
    bool splitsWords = false;         // Otherwise a word may be wider than its line.
    Breaks breaks = Breaks::AtSpaces;
    std::function<double(std::string_view)> measure = {}; // Without it, labelWidth() measures.
};

// Removes the first line from `text`, and returns it. A number keeps its unit.
std::string_view takeLine(std::string_view& text, const Wrapping& how);
std::vector<std::string> wrapText(std::string_view text, const Wrapping& how);

// Breaks a name behind the separator that is nearest to its middle. Without one, the first half is
// empty.
std::pair<std::string_view, std::string_view> brokenName(std::string_view name);

} // namespace maqueta::diagram
