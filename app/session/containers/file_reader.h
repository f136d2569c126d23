// It reads those folders of a container that somebody has opened, and the file that they chose.
#pragma once

#include "cluster/world.h"
#include "views/files/file_facts.h"

namespace maqueta::app {

views::FileFacts readFiles(const cluster::World& world, const views::FilesWish& wish);

} // namespace maqueta::app
