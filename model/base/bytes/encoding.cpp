#include "base/bytes/encoding.h"

#include "base/utf8.h"

#include <cstdint>
#include <optional>

namespace maqueta::base {

namespace {

enum class ByteOrder { LittleEndian, BigEndian };

// The byte order of a text in UTF-16; nothing for every other text.
std::optional<ByteOrder> utf16Order(std::string_view bytes) {
    if (bytes.starts_with("\xff\xfe")) return ByteOrder::LittleEndian;
    if (bytes.starts_with("\xfe\xff")) return ByteOrder::BigEndian;
    // Without a mark: a text begins with a character of ASCII, whose other byte is zero. A second
    // one is asked for, because binary files may begin like that by chance.
    const auto isAscii = [](char c) {
        return (c >= ' ' && c <= '~') || c == '\n' || c == '\r' || c == '\t';
    };
    if (bytes.size() < 4) return {};
    if (isAscii(bytes[0]) && bytes[1] == '\0' && isAscii(bytes[2]) && bytes[3] == '\0')
        return ByteOrder::LittleEndian;
    if (bytes[0] == '\0' && isAscii(bytes[1]) && bytes[2] == '\0' && isAscii(bytes[3]))
        return ByteOrder::BigEndian;
    return {};
}

std::string fromUtf16(std::string_view bytes, ByteOrder order) {
    const std::size_t high = order == ByteOrder::BigEndian ? 0 : 1;
    const auto unit = [&](std::size_t at) {
        const auto byte = [&](std::size_t i) { return static_cast<unsigned char>(bytes[i]); };
        return std::uint32_t{byte(at + high)} << 8 | byte(at + 1 - high);
    };
    std::string out;
    out.reserve(bytes.size() / 2 + bytes.size() / 16);
    std::size_t at = 0;
    for (; at + 1 < bytes.size(); at += 2) {
        std::uint32_t code = unit(at);
        const bool isPair = code >= 0xd800 && code < 0xdc00 && at + 3 < bytes.size() &&
                            unit(at + 2) >= 0xdc00 && unit(at + 2) < 0xe000;
        if (isPair) {
            code = 0x10000 + ((code - 0xd800) << 10) + (unit(at + 2) - 0xdc00);
            at += 2;
        }
        // Half a pair becomes three bytes that UTF-8 does not allow.
        if (code != 0xfeff || at != 0) appendUtf8(out, code);
    }
    if (at < bytes.size()) out += '\xff'; // half a character: the file was cut off
    return out;
}

constexpr std::string_view utf8Mark = "\xef\xbb\xbf";

} // namespace

std::string_view asUtf8(std::string_view bytes, std::string& storage) {
    if (bytes.starts_with(utf8Mark)) return bytes.substr(utf8Mark.size());
    const std::optional<ByteOrder> order = utf16Order(bytes);
    if (!order) return bytes;
    storage = fromUtf16(bytes, *order);
    return storage;
}

std::string toUtf8(std::string bytes) {
    if (bytes.starts_with(utf8Mark)) return bytes.erase(0, utf8Mark.size());
    const std::optional<ByteOrder> order = utf16Order(bytes);
    return order ? fromUtf16(bytes, *order) : std::move(bytes);
}

std::string fileNameAsUtf8(std::string_view name) {
    if (invalidUtf8At(name) == std::string_view::npos) return std::string(name);
    // The letters of each page from 0x80 on. A full stop stands for what is no letter.
    constexpr std::u16string_view pages[] = {
        u"ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø.Ø..áíóúñÑªº.............ÁÂÀ........"
        u"......ãÃ........ðÐÊËÈ.ÍÎÏ.....Ì.ÓßÔÒõÕ.þÞÚÛÙýÝ..................",
        u"..........Š.Œ.Ž...........š.œ.žŸ..........ª...............º....."
        u"ÀÁÂÃÄÅÆÇÈÉÊËÌÍÎÏÐÑÒÓÔÕÖ.ØÙÚÛÜÝÞßàáâãäåæçèéêëìíîïðñòóôõö.øùúûüýþÿ",
        u"АБВГДЕЖЗИЙКЛМНОПРСТУФХЦЧШЩЪЫЬЭЮЯабвгдежзийклмноп................"
        u"................................рстуфхцчшщъыьэюяЁёЄєЇїЎў........"};
    for (const std::u16string_view page : pages) {
        std::string out;
        bool reads = true;
        char before = ' ';
        int latinInRow = 0;
        for (const char c : name) {
            const bool isAscii = std::uint8_t(c) < 0x80;
            const char16_t letter = isAscii ? char16_t(c) : page[std::uint8_t(c) - 0x80U];
            const bool followsSmall = before >= 'a' && before <= 'z';
            latinInRow = !isAscii && letter < u'Ѐ' ? latinInRow + 1 : 0;
            reads = reads && latinInRow < 4 && (isAscii || letter != '.') &&
                    !(followsSmall && letter >= u'À' && letter <= u'Þ') &&
                    !(letter == u'ß' && std::string_view("aeiou").find(before) == name.npos &&
                      std::uint8_t(before) < 0x80);
            appendUtf8(out, letter);
            before = c;
        }
        if (reads) return out;
    }
    return validUtf8(name);
}

} // namespace maqueta::base
