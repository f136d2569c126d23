// The images of the catalogue bring these programs and files with them.
#pragma once

#include "shell/process/program.h"

namespace maqueta::images {

std::span<const shell::Applet> imagePrograms();

void addNginxFiles(shell::ImageFiles& files);
void addUnprivilegedNginxFiles(shell::ImageFiles& files);
void addApacheFiles(shell::ImageFiles& files);
void addBootcampFiles(shell::ImageFiles& files);

} // namespace maqueta::images
