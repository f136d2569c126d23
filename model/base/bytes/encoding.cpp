#include "base/bytes/encoding.h"

#include "base/utf8.h"

#include <boost/endian/conversion.hpp>
#include <boost/locale/utf.hpp>

#include <cstring>

namespace maqueta::base {

std::string_view asUtf8(std::string_view bytes, std::string& storage) {
    using boost::endian::order;
    namespace utf = boost::locale::utf;
    if (bytes.starts_with("\xef\xbb\xbf")) return bytes.substr(3);
    if (!bytes.starts_with("\xff\xfe") && !bytes.starts_with("\xfe\xff")) return bytes;

    std::u16string units(bytes.size() / 2 - 1, 0);
    std::memcpy(units.data(), bytes.data() + 2, units.size() * 2);
    const order saved = bytes[0] == '\xff' ? order::little : order::big;
    for (char16_t& unit : units)
        unit = boost::endian::conditional_reverse(unit, saved, order::native);

    // Half a character becomes a byte that is no UTF-8, so that only its own place is refused.
    storage.clear();
    for (auto at = units.begin(); at != units.end();) {
        const auto point = utf::utf_traits<char16_t>::decode(at, units.end());
        if (utf::is_valid_codepoint(point))
            appendUtf8(storage, point);
        else
            storage += '\xff';
    }
    if (bytes.size() % 2 != 0) storage += '\xff';
    return storage;
}

std::string toUtf8(std::string bytes) {
    std::string storage;
    const std::string_view text = asUtf8(bytes, storage);
    return text.data() == bytes.data() ? std::move(bytes) : std::string(text);
}

std::string fileNameAsUtf8(std::string_view name) {
    if (invalidUtf8At(name) == std::string_view::npos) return std::string(name);

    constexpr std::u16string_view upperHalf =
        u"ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐"
        u"└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0";
    static_assert(upperHalf.size() == 0x80);
    std::string out;
    for (const char c : name) {
        const auto byte = static_cast<unsigned char>(c);
        appendUtf8(out, byte < 0x80 ? byte : upperHalf[byte - 0x80U]);
    }
    return out;
}

} // namespace maqueta::base
