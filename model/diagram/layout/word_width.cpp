#include "diagram/layout/word_width.h"

#include <algorithm>

namespace maqueta::diagram {

// Letters of Inter at 12 px.
double wordWidth(std::string_view word, double px, double larger) {
    double width = 0;
    for (const char c : word) {
        if (std::string_view("ijl.:'").find(c) != std::string_view::npos)
            width += 3.2;
        else if (std::string_view("-frt ").find(c) != std::string_view::npos)
            width += 5;
        else if (c == 'm' || c == 'w' || (c >= 'A' && c <= 'Z'))
            width += 9.8;
        else
            width += 7.1;
    }
    return width * px / 12 * larger;
}

double titleWidth(std::string_view name, double px, double words) {
    constexpr double bold = 1.06;
    // Names that differ in digits alone are fitted alike, by the widest digit.
    constexpr double widerDigit = 0.07;
    const auto digits =
        std::count_if(name.begin(), name.end(), [](char c) { return c >= '0' && c <= '9'; });
    const double size = std::max(px * projectorWords, words);
    return wordWidth(name, size, bold) + widerDigit * size * static_cast<double>(digits);
}

} // namespace maqueta::diagram
