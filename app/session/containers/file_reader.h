// Reads the open folders of a container, and the first 64 KiB of the chosen file.
#pragma once

#include "cluster/world.h"
#include "views/files/file_facts.h"

namespace maqueta::app {

views::FileFacts readFiles(const cluster::World& world, const views::FilesRequest& request);

} // namespace maqueta::app
