#include "app/console/output.h"

#include "base/utf8.h"

#include <cstdarg>

namespace maqueta::app {
namespace {

using base::Json;

// C0 gets Unicode's control pictures. DEL and C1 are spelled as in JSON, whose writer lets them
// through: so a printed tree still reads as the same one.
std::string withSigns(std::string_view bytes, std::string_view kept) {
    const std::string text = base::validUtf8(bytes);
    std::string out;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const auto byte = static_cast<unsigned char>(text[i]);
        const bool c1 = byte == 0xc2 && static_cast<unsigned char>(text[i + 1]) < 0xa0;
        if (byte < 0x20 && kept.find(text[i]) == std::string_view::npos) {
            out.append("\xe2\x90").push_back(static_cast<char>(0x80 + byte));
        } else if (c1 || byte == 0x7f) {
            constexpr std::string_view digits = "0123456789abcdef";
            const auto code = static_cast<unsigned char>(text[c1 ? ++i : i]);
            out.append("\\u00").append(1, digits[code >> 4]).append(1, digits[code & 15]);
        } else {
            out += text[i];
        }
    }
    return out;
}

void writeWithSigns(std::FILE* to, std::string_view text) {
    std::fputs(withSigns(text, "\n\t").c_str(), to);
}

} // namespace

void print(std::FILE* to, const char* format, ...) {
    std::va_list arguments;
    va_start(arguments, format);
    const int length = std::vsnprintf(nullptr, 0, format, arguments);
    va_end(arguments);
    if (length <= 0) return;
    std::string text(static_cast<std::size_t>(length), '\0');
    va_start(arguments, format);
    std::vsnprintf(text.data(), text.size() + 1, format, arguments);
    va_end(arguments);
    writeWithSigns(to, text);
}

void printJson(const Json& json, int indent) {
    writeWithSigns(stdout, json.dump(indent, ' ', false, Json::error_handler_t::replace) + "\n");
}

std::string oneLine(std::string_view text) {
    return withSigns(text, {});
}

} // namespace maqueta::app
