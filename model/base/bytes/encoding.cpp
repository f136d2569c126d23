#include "base/bytes/encoding.h"

#include "base/utf8.h"

#include <boost/endian/conversion.hpp>
#include <boost/locale/encoding_utf.hpp>

#include <cstring>

namespace maqueta::base {

std::string_view asUtf8(std::string_view bytes, std::string& storage) {
    using boost::endian::order;
    if (bytes.starts_with("\xef\xbb\xbf")) return bytes.substr(3);
    if (!bytes.starts_with("\xff\xfe") && !bytes.starts_with("\xfe\xff")) return bytes;

    std::u16string units(bytes.size() / 2 - 1, 0);
    std::memcpy(units.data(), bytes.data() + 2, units.size() * 2);
    const order saved = bytes[0] == '\xff' ? order::little : order::big;
    for (char16_t& unit : units)
        unit = boost::endian::conditional_reverse(unit, saved, order::native);

    try {
        storage = boost::locale::conv::utf_to_utf<char>(units, boost::locale::conv::stop);
    } catch (const boost::locale::conv::conversion_error&) {
        return bytes;
    }
    if (bytes.size() % 2 != 0) storage += '\xff'; // The file breaks off inside a character.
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
