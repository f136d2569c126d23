// The person's own kubectl reads a living cluster. It is only ever asked to `get`, and never for
// Secrets. These functions block until it has ended, and are safe on any thread.
#pragma once

#include "dump/read/dump_reader.h"

#include <stop_token>
#include <string>
#include <vector>

namespace maqueta::app {

// Returns the command that readContext() runs, as a shell takes it.
std::string contextCommand(const std::string& context);

// A kind that is forbidden or missing becomes a remark.
base::Result<dump::Reading> readContext(const std::string& context,
                                        const dump::DumpReader::Progress& progress,
                                        const std::stop_token& stop);

// Returns the contexts of the person's kubeconfig. No cluster is asked.
base::Result<std::vector<std::string>> knownContexts(const std::stop_token& stop);

} // namespace maqueta::app
