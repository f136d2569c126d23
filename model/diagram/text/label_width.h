// The one measure of text. It reads a table of the glyph widths of Inter and JetBrains Mono, and no
// font, so every computer gets the same layout. The painter narrows a wider font to this measure.
#pragma once

#include <cstdint>
#include <string_view>

namespace maqueta::diagram {

enum class Typeface : std::uint8_t { Regular, Bold, Mono };

// The text is UTF-8. The result has the unit of `px`.
double labelWidth(std::string_view text, double px, Typeface face = Typeface::Regular);

// Returns the bytes of the first character, or nothing for an empty text.
std::string_view firstCharacterOf(std::string_view text);

} // namespace maqueta::diagram
