// Breaks a node's name into two lines, because names in clouds are wider than a column.
#pragma once

#include <string_view>

namespace maqueta::diagram {

// The height of a line of marks or taints in the head of a column, in small words.
inline constexpr double headLine = 1.45;

struct ColumnName {
    std::string_view above; // Empty when one line is enough.
    std::string_view last;
};

// A long name breaks after the hyphen that is nearest to its middle.
ColumnName columnNameOf(std::string_view machine);

// The height of the upper line, as a multiple of the small font size.
inline constexpr double upperNameLine = 1.2;

} // namespace maqueta::diagram
