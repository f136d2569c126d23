#include "images/words.h"

#include <algorithm>

namespace maqueta::images {
namespace {

bool differByOneSlip(std::string_view a, std::string_view b) {
    while (!a.empty() && !b.empty() && a.front() == b.front()) {
        a.remove_prefix(1);
        b.remove_prefix(1);
    }
    while (!a.empty() && !b.empty() && a.back() == b.back()) {
        a.remove_suffix(1);
        b.remove_suffix(1);
    }
    if (a.size() == 2 && b.size() == 2) return a[0] == b[1] && a[1] == b[0];
    return std::max(a.size(), b.size()) == 1;
}

} // namespace

std::optional<std::int64_t> numberIn(std::string_view text) {
    constexpr std::size_t mostDigits = 15;
    return text.size() > mostDigits || text.starts_with('-') ? std::nullopt
                                                             : base::wholeNumber(text);
}

std::string_view mistypedFrom(std::string_view word, std::string_view list) {
    constexpr std::size_t shortest = 5;
    for (const std::string_view known : wordsOf(list))
        if (known.size() >= shortest && differByOneSlip(word, known))
            return isListed(word, list) ? std::string_view() : known;
    return {};
}

} // namespace maqueta::images
