// Builds the root file system of an image.
#pragma once

#include "images/repository.h"

namespace maqueta::images {

shell::RootImage buildRoot(const Repository& repository, Variant variant);
// The root of an unknown image, which has every applet and may have any other program.
shell::RootImage buildUnknownRoot();

// Both create missing parent folders.
void addFile(shell::ImageFiles& files, std::string_view path, std::string content);
void addLink(shell::ImageFiles& files, std::string_view path, std::string_view target);

} // namespace maqueta::images
