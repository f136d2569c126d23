#include "base/csv.h"

#include "base/strings.h"
#include "base/utf8.h"

namespace maqueta::base {

// A spreadsheet takes an apostrophe to mean that the rest is text. One that splits at another
// separator does not see the quotes, so a cell may begin after each separator in the text.
std::string csvCell(const std::string& text) {
    std::string out = text.starts_with('\t') || text.starts_with('\r') ? "\"'" : "\"";
    bool mayBegin = true;
    for (const char c : validUtf8(text)) {
        if (mayBegin && contains("=+-@", c)) out += '\'';
        const bool isBlank = static_cast<unsigned char>(c) <= ' ' || c == '"';
        mayBegin = contains(",;\t\r\n", c) || (mayBegin && isBlank);
        out.append(c == '"' ? 2 : 1, c == '\0' ? ' ' : c);
    }
    return out + '"';
}

} // namespace maqueta::base
