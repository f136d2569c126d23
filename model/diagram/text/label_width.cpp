#include "diagram/text/label_width.h"

#include <algorithm>
#include <array>

namespace maqueta::diagram {
namespace {

// Advance widths of the printable ASCII characters, in hundredths of the font size.
using Advances = std::array<std::uint8_t, 95>;
constexpr Advances interRegular{
    28, 28, 40, 63, 64, 81, 64, 22, 36, 36, 50, 66, 28, 46, 28, 36, 63, 47, 61, 64, 64, 61, 63, 57,
    62, 63, 28, 28, 66, 66, 66, 51, 94, 68, 65, 73, 72, 60, 59, 74, 74, 27, 54, 65, 56, 89, 75, 76,
    64, 76, 64, 64, 64, 74, 68, 95, 64, 67, 63, 36, 36, 36, 47, 45, 50, 57, 62, 56, 62, 58, 36, 61,
    59, 24, 24, 55, 24, 87, 59, 60, 61, 61, 37, 52, 37, 58, 56, 81, 54, 56, 54, 36, 33, 36, 66};
constexpr Advances interSemiBold{25,  31, 40, 64, 65, 85, 66, 21,  39, 39, 54, 67, 30, 47, 29, 38,
                                 67,  48, 62, 65, 67, 63, 65, 59,  65, 65, 29, 30, 67, 67, 67, 55,
                                 100, 73, 66, 75, 73, 61, 59, 76,  75, 28, 56, 68, 57, 91, 74, 78,
                                 64,  78, 65, 65, 66, 74, 73, 101, 69, 71, 65, 39, 38, 39, 48, 47,
                                 50,  58, 63, 58, 63, 59, 38, 63,  61, 26, 26, 57, 26, 90, 61, 61,
                                 63,  63, 40, 55, 38, 61, 58, 84,  56, 58, 56, 39, 36, 39, 67};

struct OtherGlyph {
    std::string_view character;
    std::uint8_t regular, bold;
};

// The letters of Spanish, and the signs that diagrams use.
constexpr OtherGlyph otherGlyphs[] = {
    {"á", 57, 58},     {"é", 58, 59}, {"í", 24, 26}, {"ó", 60, 61}, {"ú", 58, 61}, {"ü", 58, 61},
    {"ñ", 59, 61},     {"Á", 68, 73}, {"É", 60, 61}, {"Í", 27, 28}, {"Ó", 76, 78}, {"Ú", 74, 74},
    {"Ü", 74, 74},     {"Ñ", 75, 74}, {"¿", 51, 55}, {"¡", 28, 31}, {"«", 54, 60}, {"»", 54, 60},
    {"º", 45, 47},     {"ª", 45, 47}, {"·", 28, 29}, {"×", 66, 67}, {"÷", 66, 67}, {"–", 50, 50},
    {"’", 18, 21},     {"“", 38, 41}, {"”", 38, 41}, {"…", 82, 82}, {"→", 95, 95}, {"−", 66, 67},
    {"\u00a0", 28, 25}};

// In hundredths of the font size.
int advanceOf(std::string_view character, Typeface face) {
    constexpr int monospaced = 60, otherLetter = 70, square = 100;
    const auto first = static_cast<unsigned char>(character.front());
    const bool isBold = face == Typeface::Bold, isOfEastAsia = first > 0xE2;
    if (face == Typeface::Mono) return isOfEastAsia ? square : monospaced;
    if (first >= ' ' && first <= '~')
        return (isBold ? interSemiBold : interRegular)[first - std::size_t{' '}];

    const auto* known = std::ranges::find(otherGlyphs, character, &OtherGlyph::character);
    if (known != std::end(otherGlyphs)) return isBold ? known->bold : known->regular;
    return character.size() > 2 ? square : otherLetter;
}

} // namespace

std::string_view firstCharacterOf(std::string_view text) {
    std::size_t bytes = 1;
    while (bytes < text.size() && (text[bytes] & 0xc0) == 0x80) ++bytes;
    return text.substr(0, bytes);
}

double labelWidth(std::string_view text, double px, Typeface face) {
    int sum = 0;
    while (!text.empty()) {
        const std::string_view character = firstCharacterOf(text);
        sum += advanceOf(character, face);
        text.remove_prefix(character.size());
    }
    return sum * px / 100;
}

} // namespace maqueta::diagram
