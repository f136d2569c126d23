// Reads the command line of a machine's program as the real one does: Kubernetes with pflag, and
// etcd with Go's own package.
#pragma once

#include "machines/state.h"

namespace maqueta::cluster {

struct CommandLine {
    std::map<std::string, std::string, std::less<>> flags; // By "--name". The last value counts.
    StartError error;                                      // The first mistake, if there is one.

    std::string valueOf(std::string_view flag, std::string_view otherwise = {}) const;
};

// The first word names the program.
CommandLine readCommandLine(const std::vector<std::string>& words);

} // namespace maqueta::cluster
