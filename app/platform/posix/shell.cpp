#include "app/platform/shell.h"

#include <algorithm>
#include <cstdlib>
#include <string_view>

#include <unistd.h>

namespace maqueta::platform {
namespace {

// Quotes a text so that a shell reads it as one word.
std::string shellWord(const std::string& text) {
    constexpr std::string_view plain = "/._-+:@%,";
    const bool isPlain = std::all_of(text.begin(), text.end(), [&](char c) {
        return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') ||
               plain.find(c) != std::string_view::npos;
    });
    if (isPlain && !text.empty()) return text;
    std::string out = "'";
    for (const char c : text) c == '\'' ? out += "'\\''" : out += c;
    return out + "'";
}

} // namespace

std::string userShell() {
    const char* shell = std::getenv("SHELL");
    return shell && ::access(shell, X_OK) == 0 ? shell : "/bin/sh";
}

std::vector<ShellLine> exportLines(const std::string& name, const std::string& value) {
    return {{"", "export " + name + '=' + shellWord(value)}};
}

std::vector<std::string> expandPatterns(std::vector<std::string> words) {
    return words;
}

} // namespace maqueta::platform
