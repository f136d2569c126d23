#include "diagram/text/wrap.h"

namespace maqueta::diagram {
namespace {

// In bytes. A line has at least one character, unless it is an empty line of the text.
std::size_t lengthOfFirstLine(std::string_view text, const Wrapping& how) {
    std::size_t end = 0, lastSpace = 0;
    double used = 0;
    while (end < text.size() && text[end] != '\n') {
        const std::string_view character = firstCharacterOf(text.substr(end));
        if (character == " ") lastSpace = end;

        used += labelWidth(character, how.px, how.face);
        if (used > how.width && lastSpace > 0) return lastSpace;
        if (used > how.width && how.splitsWords && end > 0) return end;
        end += character.size();
    }
    return end;
}

} // namespace

std::vector<std::string> wrapText(std::string_view text, const Wrapping& how) {
    std::vector<std::string> lines;
    while (!text.empty()) {
        const bool isLast = lines.size() + 1 >= how.mostLines;
        const std::size_t end = isLast ? text.size() : lengthOfFirstLine(text, how);
        lines.emplace_back(text.substr(0, end));

        const bool endsAtBlank = end < text.size() && (text[end] == ' ' || text[end] == '\n');
        text.remove_prefix(end + (endsAtBlank ? 1 : 0));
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
