// Reads the files and folders of the real computer that a person brings into a shell.
//
// They stay in the document, so their size is limited, and a cloned course is mostly pictures and
// history. Those are passed over. Manifests, scripts and files named one by one must all fit. The
// other files take the room that is left, the smallest first.
#pragma once

#include "app/session/containers/file_writer.h"

namespace maqueta::app {

struct RealFiles {
    std::vector<FileToWrite> files = {}; // Each path begins with the name of what was chosen.
    QStringList leftOut = {};
};

base::Result<RealFiles> readRealFiles(const QStringList& paths, const std::atomic<bool>& stop);

} // namespace maqueta::app
