// Feeds files to the dump reader. Safe on any thread.
#pragma once

#include "dump/read/dump_reader.h"

#include <string>
#include <vector>

namespace maqueta::app {

// A path names a file, a pipe, a folder with all its folders, or standard input ("-").
base::Result<dump::Reading> readDumpFiles(const std::vector<std::string>& paths,
                                          const dump::DumpReader::Progress& progress = {});

bool isNode(const base::Json& object);
// Only a dump has a Node with a status: no manifest does. Names and first lines do not tell, so the
// window reads manifests twice, and treats a pipe as manifests.
bool holdsCluster(const dump::Dump& dump);

} // namespace maqueta::app
