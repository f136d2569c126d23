// The user's shell.
#pragma once

#include <string>
#include <vector>

namespace maqueta::platform {

// Returns the path of the shell that a new terminal starts.
std::string userShell();

struct ShellLine {
    std::string shell; // Empty where the usual shells all read the same line.
    std::string line;
};
// Returns the lines that set a variable, such as "export KUBECONFIG='/my files/a'". The line for
// userShell() comes first.
std::vector<ShellLine> exportLines(const std::string& name, const std::string& value);
// Replaces a word such as *.maqueta by the files that it matches, where shells leave that to the
// program. A word that matches nothing stays.
std::vector<std::string> expandPatterns(std::vector<std::string> words);

} // namespace maqueta::platform
