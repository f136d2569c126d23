#include "base/terminal/shell_words.h"

#include <utility>

namespace maqueta::base {

ShellWords splitShellLine(std::string_view line) {
    const auto among = [](char c, std::string_view signs) { return signs.find(c) != signs.npos; };
    ShellWords split;
    char quote = 0;
    bool inWord = false;
    for (std::size_t i = 0; i < line.size(); ++i) {
        const char c = line[i];
        const bool last = i + 1 == line.size();
        if (!quote && among(c, " \t\r\n")) {
            inWord = false;
            continue;
        }
        if (!std::exchange(inWord, true)) split.words.emplace_back();
        // Between double quotes a backslash protects a few signs, and otherwise stands for itself.
        if (c == '\\' && !last && (!quote || (quote == '"' && among(line[i + 1], "\"\\$`")))) {
            split.words.back() += line[++i];
        } else if (quote ? c == quote : among(c, "'\"")) {
            quote = quote ? '\0' : c;
        } else {
            const bool expands = quote != '\'' && (c == '`' || (c == '$' && !last));
            if (!split.needsShell && (expands || (!quote && among(c, "|<>;&"))))
                split.needsShell = c;
            split.words.back() += c;
        }
    }
    split.openQuote = quote != 0;
    return split;
}

} // namespace maqueta::base
