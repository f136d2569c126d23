// Rewrites a helm command line as kubectl_line.h does for kubectl. Only listed commands and flags
// pass, so helm gets no plugin, post-renderer or repository, and no path outside the copied files.
#pragma once

#include "app/session/terminal/kubectl_line.h"
#include "shell/files/file_system.h"

namespace maqueta::app {

// `words` are the arguments after "helm". `files` are those of the simulated machine.
base::Result<KubectlLine> confinedHelmLine(const std::vector<std::string>& words,
                                           const std::string& workingDir,
                                           const shell::FileSystem& files);

} // namespace maqueta::app
