// UTF-8 (RFC 3629), the only encoding that the program reads.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace maqueta::base {

// False for the second to fourth byte of a code point.
constexpr bool beginsCharacter(char byte) {
    return (byte & 0xc0) != 0x80;
}

int characters(std::string_view text); // Counts code points.

// Where the first byte stands that is not part of well-formed UTF-8; npos when all is well.
std::size_t invalidUtf8At(std::string_view text);

// Returns the text with U+FFFD in the place of each such byte, as Go's JSON reader does.
std::string validUtf8(std::string_view text);

// Returns at most that many bytes from the start of a text, and never half a character.
std::string_view utf8Prefix(std::string_view text, std::size_t bytes);

// Appends one code point. It must be a valid one (no surrogate, at most U+10FFFF).
void appendUtf8(std::string& out, std::uint32_t codePoint);

// A place in a text as editors count it: lines and columns from 1, a column is a code point.
struct TextPlace {
    int line = 0;
    int column = 0;
};

// `start` is the place of the first byte.
TextPlace placeAt(std::string_view text, std::size_t offset, TextPlace start = {1, 1});

} // namespace maqueta::base
