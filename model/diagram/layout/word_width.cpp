#include "diagram/layout/word_width.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::diagram {

// Letters of Inter at 12 px.
double wordWidth(std::string_view word, double px, double larger) {
    double width = 0;
    for (const char c : word) {
        if (base::contains("ijl.:'", c))
            width += 3.2;
        else if (base::contains("-frt ", c))
            width += 5;
        else if (c == 'm' || c == 'w' || base::isUpper(c))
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
    const auto digits = std::ranges::count_if(name, base::isDigit);
    const double size = std::max(px * projectorWords, words);
    return wordWidth(name, size, bold) + widerDigit * size * static_cast<double>(digits);
}

} // namespace maqueta::diagram
