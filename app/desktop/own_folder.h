// The archive that packaging/bundle.sh makes holds kubectl and fonts beside the program. It may be
// unpacked anywhere, so they are found from the place of the program's own file.
#pragma once

#include <filesystem>

namespace maqueta::app {

// Returns the file of the running program with all links resolved, or an empty path.
std::filesystem::path ownProgram();

// When a kubectl lies beside the program, adds that folder to the end of PATH, so that the terminal
// finds it and the person's own kubectl still comes first. Call it before any thread starts.
void addOwnFolderToPath();

} // namespace maqueta::app
