// Linux and macOS do these things differently. Each defines them in its own folder, for the sources
// of this one. A function that fails leaves the reason in errno.
#pragma once

#include <array>
#include <string>

namespace maqueta::platform::native {

// No program that this one starts inherits the ends.
bool openPipe(std::array<int, 2>& ends);
// Returns the flags of its own that the system's posix_spawn() needs.
int spawnFlags();
// Returns how many units of ru_maxrss make one MiB.
double peakUnitsPerMiB();

// Opens a file that has no name yet, or returns -1 where there is no such thing.
int openUnnamed(const char* folder);
bool giveName(int unnamed, const char* name);
// Gives an open file the access control list of the file at that path.
bool copyAccessList(const char* path, int file);
// Sees to it that a list which the file inherited gives nobody more than its mode does.
bool dropAccessList(int file);
// Returns when the file would outlive a power cut.
bool syncToDisk(int file);

// Returns where the settings lie in the home folder, such as "/.config/maqueta".
const char* settingsInHome();
// Returns the folder that holds the runtime folder when no variable names one.
std::string runtimeParent();
// Makes up for what the system leaves out when it starts a program.
void prepare();

// Both share this one, which process.cpp defines. A folder that PATH has already stays where it is.
void appendToPath(const std::string& folder);

} // namespace maqueta::platform::native
