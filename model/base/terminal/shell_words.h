// Splits a line into words as a POSIX shell does, for `sh -c` in a pod, the prompt and the forms.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace maqueta::base {

struct ShellWords {
    std::vector<std::string> words;
    char needsShell = 0; // The first character that needs a real shell, such as |; 0 if none.
    bool openQuote = false;
};
ShellWords splitShellLine(std::string_view line);

} // namespace maqueta::base
