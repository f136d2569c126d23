// These functions know the person's shell and the terminal programs of the desktop.
#pragma once

#include <string>
#include <vector>

namespace maqueta::platform {

// Returns the path of the shell that a new terminal starts.
std::string userShell();
// Returns the line that sets a variable in that shell, such as "export KUBECONFIG='/my files/a'".
std::string exportLine(const std::string& name, const std::string& value);
// Returns the names to look for on the PATH. The person's own choice comes first.
std::vector<std::string> terminalPrograms();

} // namespace maqueta::platform
