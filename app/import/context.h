// Reads a live cluster with the user's own kubectl, which already knows their sign-in plugins,
// proxies and certificates. Maqueta never reads a kubeconfig. The functions block until kubectl has
// ended, and are safe on any thread.
//
// One `get` asks for Kubernetes' own kinds, so the help can print a command that works on most
// clusters. A second one asks for the Gateway API. A kind that the cluster lacks is dropped, and
// the command runs again. Above 256 MiB of output each kind is fetched separately, and a single
// larger kind is refused. Secrets are never requested, because kubectl cannot list their keys
// without fetching their values. kubectl's messages stay out of the document, because they name the
// user's account.
#pragma once

#include "app/input/programs.h"
#include "dump/read/dump_reader.h"

#include <stop_token>
#include <string>
#include <vector>

namespace maqueta::app {

// Returns the first command that readContext() runs, as a shell takes it.
std::string contextCommand(const std::string& context);

// A kind that is forbidden or missing becomes a remark.
base::Result<dump::Reading> readContext(const std::string& context,
                                        const dump::DumpReader::Progress& progress,
                                        const std::stop_token& stop,
                                        const platform::HearErrors& hear = printChildErrors);

// Returns the contexts of the person's kubeconfig. No cluster is asked.
base::Result<std::vector<std::string>> knownContexts(const std::stop_token& stop);

} // namespace maqueta::app
