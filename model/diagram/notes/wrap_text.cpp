#include "diagram/notes/wrap_text.h"

#include "base/strings.h"
#include "diagram/layout/word_width.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

std::string_view firstCharacterOf(std::string_view text) {
    std::size_t bytes = 1;
    while (bytes < text.size() && (text[bytes] & 0xc0) == 0x80) ++bytes;
    return text.substr(0, bytes);
}

// wordWidth() knows the letters of names. A note may have any other, too.
double widthOfCharacter(std::string_view character, double px) {
    constexpr double twoBytes = 0.75, moreBytes = 1.25, widest = 1, digit = 0.66, space = 0.3;
    if (character == " ") return px * space;
    if (character.size() > 1) return px * (character.size() == 2 ? twoBytes : moreBytes);
    if (base::contains("MW@%m", character)) return px * widest;
    if (base::isDigit(character[0])) return px * digit;
    return wordWidth(character, px, 1.02);
}

} // namespace

double noteTextWidth(std::string_view text, double px) {
    double width = 0;
    while (!text.empty()) {
        const std::string_view character = firstCharacterOf(text);
        width += widthOfCharacter(character, px);
        text.remove_prefix(character.size());
    }
    return width;
}

std::vector<std::string> wrapNoteText(std::string_view text, double px, double width) {
    std::vector<std::string> lines;
    while (!text.empty()) {
        std::size_t end = 0, space = 0;
        double used = 0;
        while (end < text.size() && text[end] != '\n') {
            const std::string_view character = firstCharacterOf(text.substr(end));
            used += widthOfCharacter(character, px);
            if (character == " ") space = end;
            if (used > width && end > 0) {
                end = space > 0 ? space : end;
                break;
            }
            end += character.size();
        }
        lines.emplace_back(text.substr(0, end));
        const bool atBlank = end < text.size() && (text[end] == ' ' || text[end] == '\n');
        text.remove_prefix(end + (atBlank ? 1 : 0));
    }
    return lines;
}

} // namespace maqueta::diagram
