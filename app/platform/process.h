// These functions tell what the system knows about the running program.
#pragma once

#include <cstdint>
#include <filesystem>

namespace maqueta::platform {

std::int64_t processId();
// Returns 0 where the system does not tell.
double residentMiB();
// These two count processor time, so other programs on the computer do not change them.
double processSeconds();
double threadSeconds();
bool stderrIsTerminal();

// Returns the file of the running program with all links resolved, or an empty path. The archive of
// packaging/bundle.sh may be unpacked anywhere, so its kubectl and fonts are found from here.
std::filesystem::path ownProgram();

// When a kubectl lies beside the program, adds that folder to the end of PATH, so that the terminal
// finds it and the person's own kubectl still comes first. Call it before any thread starts.
void addOwnFolderToPath();

} // namespace maqueta::platform
