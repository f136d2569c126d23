// What differs between Linux and macOS. Each defines these functions in its own folder. A function
// that fails leaves the reason in errno.
#pragma once

#include <array>
#include <string>

namespace maqueta::platform::native {

// No program that this one starts inherits the ends.
bool openPipe(std::array<int, 2>& ends);
// Returns how many units of ru_maxrss make one MiB.
double peakUnitsPerMiB();

// Opens a file that has no name yet, or returns -1 where there is no such thing.
int openUnnamed(const char* folder);
bool giveName(int unnamed, const char* name);
// Gives an open file the access control list of the file at that path.
bool copyAccessList(const char* path, int file);
// Ensures that an inherited access list grants no more than the file's mode.
bool dropAccessList(int file);
// Returns when the file would outlive a power cut.
bool syncToDisk(int file);

// Returns the folder that holds the runtime folder when no variable names one.
std::string runtimeParent();
// On macOS, raises the limit of open files, and after a start from the Finder sets the folder, the
// locale and PATH. Does nothing on Linux.
void prepare();

// Shared by both systems, in process.cpp. A folder that is already in PATH keeps its position.
void appendToPath(const std::string& folder);

} // namespace maqueta::platform::native
