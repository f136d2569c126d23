// A layout has no fonts, so it breaks a note's text into lines by estimated widths.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace maqueta::diagram {

// The estimate errs on the wide side.
double noteTextWidth(std::string_view text, double px);

// Breaks at line breaks and spaces, and inside a word that is wider than a line.
std::vector<std::string> wrapNoteText(std::string_view text, double px, double width);

} // namespace maqueta::diagram
