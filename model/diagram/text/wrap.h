// Breaks a text into lines, by the widths of labelWidth().
#pragma once

#include "diagram/text/label_width.h"

#include <string>
#include <vector>

namespace maqueta::diagram {

struct Wrapping {
    double width = 0;
    double px = 0;
    Typeface face = Typeface::Regular;
    std::size_t mostLines = SIZE_MAX; // The last line takes all remaining text.
    bool splitsWords = false;         // Otherwise a word may be wider than its line.
};

// Lines end at line breaks and spaces.
std::vector<std::string> wrapText(std::string_view text, const Wrapping& how);

// Breaks a name behind the separator that is nearest to its middle. Without one, the first half is
// empty.
std::pair<std::string_view, std::string_view> brokenName(std::string_view name);

} // namespace maqueta::diagram
