#include "diagram/text/wrap.h"

#include <array>
#include <utility>

namespace maqueta::diagram {
namespace {

// Returns the length of the text up to the first place where a line may end, in bytes.
std::size_t firstBreak(std::string_view text, Breaks breaks) {
    constexpr std::size_t longName = 22;
    constexpr std::array separators{" ", " -", " -./,"};
    std::size_t at = text.find_first_of(separators.at(std::size_t(breaks)), 1);
    if (breaks != Breaks::AtSpaces && std::min(at, text.size()) > longName)
        at = text.find_first_of(" -.:/", 1);
    if (at == std::string_view::npos) return text.size();

    const std::string_view rest = text.substr(at + 1);
    const bool isUnit = rest.starts_with('%') || (rest.size() > 2 && rest.substr(1, 2) == "iB");
    return at + 1 + (isUnit ? firstBreak(rest, breaks) : 0);
}

std::string_view withoutLastSpace(std::string_view text) {
    return text.ends_with(' ') ? text.substr(0, text.size() - 1) : text;
}

} // namespace

std::string_view takeLine(std::string_view& text, const Wrapping& how) {
    const std::string_view all = text.substr(0, text.find('\n'));
    const auto fits = [&](std::size_t length) {
        const std::string_view line = withoutLastSpace(all.substr(0, length));
        return (how.measure ? how.measure(line) : labelWidth(line, how.px, how.face)) <= how.width;
    };

    const bool splits = how.splitsWords && !fits(firstBreak(all, how.breaks));
    std::size_t length = 0;
    while (length < all.size()) {
        const std::string_view rest = all.substr(length);
        const std::size_t more =
            splits ? firstCharacterOf(rest).size() : firstBreak(rest, how.breaks);
        if (length > 0 && !fits(length + more)) break;
        length += more;
    }

    text.remove_prefix(length == all.size() ? std::min(length + 1, text.size()) : length);
    return withoutLastSpace(all.substr(0, length));
}

std::vector<std::string> wrapText(std::string_view text, const Wrapping& how) {
    std::vector<std::string> lines;
    while (!text.empty()) {
        const bool isLast = lines.size() + 1 >= how.mostLines;
        lines.emplace_back(isLast ? std::exchange(text, {}) : takeLine(text, how));
    }
    return lines;
}

std::pair<std::string_view, std::string_view> brokenName(std::string_view name) {
    const auto longerHalf = [&](std::size_t at) { return std::max(at, name.size() - at); };
    std::size_t best = 0;
    for (std::size_t at = 1; at < name.size(); ++at)
        if (std::string_view("-./ ").find(name[at - 1]) != std::string_view::npos &&
            longerHalf(at) < longerHalf(best))
            best = at;
    return {name.substr(0, best), name.substr(best)};
}

} // namespace maqueta::diagram
