// Each kind of object has a glyph of its own. The palette, the cards and the legend share them.
#pragma once

#include <QPainterPath>

#include <string_view>

namespace maqueta::views {

// The side of the square that a glyph fills around its origin, and the width of its pen.
inline constexpr double kindGlyphSide = 20;
inline constexpr double kindGlyphPen = 1.6;

// The kind is spelled as in a manifest, or is "Visitors". Kinds without a glyph share one.
QPainterPath kindGlyph(std::string_view kind);

} // namespace maqueta::views
