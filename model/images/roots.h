// These functions build the files that a container finds of its image.
#pragma once

#include "images/repository.h"

namespace maqueta::images {

shell::RootImage buildRoot(const Repository& repository, Variant variant);
// It has every applet, and may have any other program.
shell::RootImage buildUnknownRoot();

// These also make the folders above the path.
void addFile(shell::ImageFiles& files, std::string_view path, std::string content);
void addLink(shell::ImageFiles& files, std::string_view path, std::string_view target);

} // namespace maqueta::images
