// Turns a dump or a kubectl context into a document, for both the command and the window. May take
// long, and is safe on any thread.
#pragma once

#include "app/input/programs.h"
#include "document/document.h"
#include "dump/read/dump_reader.h"

#include <stop_token>
#include <string>
#include <vector>

namespace maqueta::app {

// Either paths or a context.
struct ClusterSource {
    std::vector<std::string> paths = {};
    std::string context = {};
    std::optional<api::Version> version = {}; // to simulate, instead of the cluster's own

    std::string name() const; // Without folders: "production.json".
};

// Each of the two steps tells `progress` from 0 to 1.
base::Result<dump::Reading> readCluster(const ClusterSource& source,
                                        const dump::DumpReader::Progress& progress = {},
                                        const std::stop_token& stop = {},
                                        const platform::HearErrors& hear = printChildErrors);
// A dump without a node is refused, with its first flaw where it has one.
base::Result<document::Document> documentOfCluster(dump::Reading reading,
                                                   const ClusterSource& source,
                                                   const dump::DumpReader::Progress& progress = {});

} // namespace maqueta::app
