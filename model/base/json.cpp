#include "base/json.h"

#include "base/json_stream.h"
#include "base/strings.h"

#include <algorithm>
#include <utility>

namespace maqueta::base {

namespace {

std::string hexByte(char c) {
    constexpr std::string_view digits = "0123456789abcdef";
    const auto byte = static_cast<unsigned char>(c);
    return {'0', 'x', digits[byte >> 4], digits[byte & 15]};
}

Error errorAt(std::string_view text, std::size_t offset, const std::string& file,
              Sentence message) {
    const TextPlace place = placeAt(text, offset);
    return refusal(std::move(message), file, place.line, place.column);
}

} // namespace

Sentence duplicateKey(std::string_view key) {
    return {MAQUETA_TEXT("Refusals", "duplicate key \"{key}\": the last one counts"),
            {{"key", excerpt(key)}}};
}

void warn(Warnings& warnings, Error what) {
    constexpr std::size_t most = 100;
    if (warnings.size() < most)
        warnings.push_back(std::move(what));
    else if (warnings.size() == most)
        warnings.push_back(refusal({MAQUETA_TEXT("Refusals", "there are more warnings: the first "
                                                             "{most} are shown"),
                                    {{"most", std::to_string(most)}}},
                                   std::move(what.file)));
}

Status checkText(std::string_view text, const std::string& file) {
    if (text.empty()) return refusal({MAQUETA_TEXT("Refusals", "the file is empty")}, file);
    const std::size_t bad = invalidUtf8At(text);
    const std::size_t zero = text.find('\0');
    if (zero != text.npos)
        return errorAt(text, zero, file,
                       {MAQUETA_TEXT("Refusals",
                                     "it holds a zero byte, so it is a binary file, or UTF-16 that "
                                     "is damaged or has no byte-order mark; save it as UTF-8")});
    if (bad != text.npos)
        return errorAt(text, bad, file,
                       {MAQUETA_TEXT("Refusals", "not UTF-8: byte {byte}; save the file as UTF-8"),
                        {{"byte", hexByte(text[bad])}}});
    return {};
}

std::string jsonText(const Json& tree) {
    return tree.dump(-1, ' ', false, Json::error_handler_t::replace);
}

JsonSize sizeOf(const Json& tree) {
    if (tree.is_string()) return {tree.get_ref<const std::string&>().size() + 2, 0};
    if (!tree.is_structured()) return {2, 0};
    JsonSize size{2, 1};
    for (auto part = tree.begin(); part != tree.end(); ++part) {
        const JsonSize inner = sizeOf(*part);
        size.bytes += inner.bytes + (tree.is_object() ? part.key().size() + 3 : 0);
        size.depth = std::max(size.depth, inner.depth + 1);
    }
    return size;
}

Sentence tooDeep(int most) {
    return {MAQUETA_TEXT("Refusals", "nested more than {most} levels deep"),
            {{"most", std::to_string(most)}}};
}

std::string excerpt(std::string_view text) {
    constexpr std::size_t most = 40;
    std::string out;
    std::size_t count = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (beginsCharacter(text[i]) && count++ == most) return out + "...";
        out += static_cast<unsigned char>(text[i]) < 0x20 ? ' ' : text[i];
    }
    return out;
}

} // namespace maqueta::base
