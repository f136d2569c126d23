#include "base/utf8.h"

#include <algorithm>
#include <cstring>

namespace maqueta::base {

namespace {

// The length of the well-formed sequence at the start of s; 0 when there is none.
std::size_t sequenceLength(std::string_view s) {
    const auto byte = [s](std::size_t i) { return static_cast<unsigned char>(s[i]); };
    const unsigned char lead = byte(0);
    if (lead < 0x80) return 1;
    const std::size_t length = lead >= 0xf0 ? 4 : lead >= 0xe0 ? 3 : 2;
    if (lead < 0xc2 || lead > 0xf4 || s.size() < length) return 0;
    // The second byte rules out what a shorter sequence could say, surrogates, and U+110000 on.
    const unsigned char low = lead == 0xe0 ? 0xa0 : lead == 0xf0 ? 0x90 : 0x80;
    const unsigned char high = lead == 0xed ? 0x9f : lead == 0xf4 ? 0x8f : 0xbf;
    if (byte(1) < low || byte(1) > high) return 0;
    for (std::size_t i = 2; i < length; ++i)
        if (beginsCharacter(s[i])) return 0;
    return length;
}

} // namespace

std::size_t invalidUtf8At(std::string_view text) {
    std::size_t at = 0;
    while (at < text.size()) {
        if (text.size() - at >= 8) {
            std::uint64_t word;
            std::memcpy(&word, text.data() + at, 8);
            if ((word & 0x8080808080808080ULL) == 0) {
                at += 8;
                continue;
            }
        }
        const std::size_t length = sequenceLength(text.substr(at));
        if (length == 0) return at;
        at += length;
    }
    return std::string_view::npos;
}

std::string validUtf8(std::string_view text) {
    std::string valid;
    for (std::size_t bad = invalidUtf8At(text); bad != text.npos; bad = invalidUtf8At(text)) {
        valid.append(text.substr(0, bad)).append("\xef\xbf\xbd");
        text.remove_prefix(bad + 1);
    }
    return valid.append(text);
}

std::string_view utf8Prefix(std::string_view text, std::size_t bytes) {
    if (bytes >= text.size()) return text;
    while (bytes > 0 && !beginsCharacter(text[bytes])) --bytes;
    return text.substr(0, bytes);
}

void appendUtf8(std::string& out, std::uint32_t codePoint) {
    const auto add = [&out](std::uint32_t byte) { out += static_cast<char>(byte); };
    if (codePoint < 0x80) {
        add(codePoint);
    } else if (codePoint < 0x800) {
        add(0xc0 | codePoint >> 6);
        add(0x80 | (codePoint & 0x3f));
    } else if (codePoint < 0x10000) {
        add(0xe0 | codePoint >> 12);
        add(0x80 | (codePoint >> 6 & 0x3f));
        add(0x80 | (codePoint & 0x3f));
    } else {
        add(0xf0 | codePoint >> 18);
        add(0x80 | (codePoint >> 12 & 0x3f));
        add(0x80 | (codePoint >> 6 & 0x3f));
        add(0x80 | (codePoint & 0x3f));
    }
}

int characters(std::string_view text) {
    return static_cast<int>(std::ranges::count_if(text, beginsCharacter));
}

TextPlace placeAt(std::string_view text, std::size_t offset, TextPlace start) {
    std::string_view before = text.substr(0, offset);
    for (std::size_t end = 0; (end = before.find('\n')) != before.npos;) {
        start = {start.line + 1, 1};
        before.remove_prefix(end + 1);
    }
    return {start.line, start.column + characters(before)};
}

} // namespace maqueta::base
