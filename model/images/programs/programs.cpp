#include "images/programs/programs.h"

namespace maqueta::images {

std::span<const shell::Applet> imagePrograms() {
    return {};
}
void addNginxFiles(shell::ImageFiles&) {}
void addUnprivilegedNginxFiles(shell::ImageFiles&) {}
void addApacheFiles(shell::ImageFiles&) {}
void addBootcampFiles(shell::ImageFiles&) {}

} // namespace maqueta::images
