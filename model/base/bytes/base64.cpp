#include "base/bytes/base64.h"

#include "base/strings.h"

#include <openssl/evp.h>

namespace maqueta::base {
namespace {

// OpenSSL counts in ints, so it gets pieces. Their length is a multiple of both 3 and 4.
std::optional<std::string> inPieces(decltype(EVP_EncodeBlock) convert, std::string_view from) {
    constexpr std::size_t length = 3072;
    unsigned char converted[2 * length];
    std::string all;
    for (std::size_t at = 0; at < from.size(); at += length) {
        const std::string_view piece = from.substr(at, length);
        const int size = convert(converted, reinterpret_cast<const unsigned char*>(piece.data()),
                                 static_cast<int>(piece.size()));
        if (size < 0) return std::nullopt;
        all.append(converted, converted + size);
    }
    return all;
}

} // namespace

std::string encodeBase64(std::string_view bytes) {
    return inPieces(EVP_EncodeBlock, bytes).value_or("");
}

std::optional<std::string> decodeBase64(std::string_view text) {
    std::string digits(text);
    std::erase_if(digits, [](char c) { return c == ' ' || c == '\n' || c == '\r' || c == '\t'; });
    // OpenSSL would take '=' anywhere for a zero, and '-' for the end of a PEM block.
    const std::size_t count = digits.find_last_not_of('=') + 1;
    if (digits.size() - count > 2 || digits.find('=') < count || contains(digits, '-')) return {};
    auto bytes = inPieces(EVP_DecodeBlock, digits);
    if (bytes) bytes->resize(count * 3 / 4);
    return bytes;
}

} // namespace maqueta::base
