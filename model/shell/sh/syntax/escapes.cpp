#include "shell/sh/syntax/escapes.h"
#include "base/utf8.h"

#include <algorithm>

namespace maqueta::shell::sh {
namespace {

std::uint32_t takeDigits(std::string_view from, std::size_t& at, int base, int most) {
    std::uint32_t value = 0;
    for (; most > 0 && at < from.size() && digitValue(from[at]) < base; --most)
        value = value * static_cast<unsigned>(base) + static_cast<unsigned>(digitValue(from[at++]));
    return value;
}

} // namespace

int digitValue(char digit) {
    if (isDigit(digit)) return digit - '0';
    return base::isLetter(digit) ? (digit | ' ') - 'a' + 10 : 99;
}

bool appendEscape(std::string& to, std::string_view from, std::size_t& at, Escapes style,
                  Dialect dialect) {
    constexpr std::string_view letters = "abefnrtv\\", meanings = "\a\b\033\f\n\r\t\v\\";
    const bool bash = dialect == Dialect::Bash;
    const char c = at < from.size() ? from[at] : '\0';
    const bool hexFollows = at + 1 < from.size() && digitValue(from[at + 1]) < 16;
    if (c == 'c' &&
        (style == Escapes::Echo || (style == Escapes::Format && dialect == Dialect::Ash)))
        return false;
    if (isOneOf(c, letters)) {
        to += meanings[letters.find(from[at++])];
    } else if (digitValue(c) < 8 && !(bash && style == Escapes::Echo && c != '0')) {
        if (c == '0' && style == Escapes::Echo) ++at;
        // BusyBox stops before the number exceeds a byte.
        to +=
            static_cast<char>(takeDigits(from, at, 8, dialect == Dialect::Ash && c > '3' ? 2 : 3));
    } else if (c == 'x' && hexFollows && dialect != Dialect::Dash) {
        to += static_cast<char>(takeDigits(from, ++at, 16, 2));
    } else if (bash && (c == 'u' || c == 'U') && hexFollows) {
        base::appendUtf8(to, takeDigits(from, ++at, 16, c == 'u' ? 4 : 8));
    } else if (isOneOf(c, "'\"") &&
               (style == Escapes::Quote || (bash && style == Escapes::Format))) {
        to += from[at++];
    } else {
        to += '\\';
    }
    return true;
}

bool appendUnescaped(std::string& to, std::string_view from, Escapes style, Dialect dialect) {
    for (std::size_t at = 0; at < from.size();) {
        if (const char c = from[at++]; c != '\\')
            to += c;
        else if (!appendEscape(to, from, at, style, dialect))
            return false;
    }
    return true;
}

std::string singleQuoted(std::string_view raw, Dialect dialect) {
    std::string made = "'";
    for (std::size_t at = 0; at < raw.size(); ++at) {
        if (raw[at] != '\'') {
            made += raw[at];
        } else if (dialect == Dialect::Bash) {
            made += "'\\''";
        } else {
            const std::size_t end = std::min(raw.find_first_not_of('\'', at), raw.size());
            made.append("'\"").append(end - at, '\'') += '"';
            if (end == raw.size()) return made;
            made += '\'';
            at = end - 1;
        }
    }
    return made + '\'';
}

std::string quotedIfNeeded(std::string_view raw, Dialect dialect) {
    const auto harmless = [](char c) { return isNamePart(c) || isOneOf(c, "%+,-./:=@"); };
    return !raw.empty() && std::ranges::all_of(raw, harmless) ? std::string(raw)
                                                              : singleQuoted(raw, dialect);
}

} // namespace maqueta::shell::sh
