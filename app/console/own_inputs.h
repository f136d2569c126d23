// No command replaces a file that it reads. Arguments::parse() checks the paths of a command line,
// and whoever learns of further inputs from one of those checks them here, too.
#pragma once

#include "base/result.h"

#include <span>
#include <string>
#include <vector>

namespace maqueta::app {

// An input is a file, a folder of manifests, or "-" for standard input. Links are followed.
base::Status checkInputsStay(const std::vector<std::string>& outputs,
                             std::span<const std::string> inputs);

} // namespace maqueta::app
