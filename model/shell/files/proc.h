// The files status, cmdline and comm of /proc/PID. They are made when opened, and are not listed.
#pragma once

#include "shell/process/state.h"

namespace maqueta::shell {

// Returns nothing for any other path, and for a process that the reader does not see.
std::optional<std::string> procFile(SandboxState& state, const Process& reader,
                                    std::string_view path);

} // namespace maqueta::shell
