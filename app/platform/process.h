// What the system knows about the running program.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>

namespace maqueta::platform {

// main() calls this first, before any thread starts. After a start from the macOS Finder it changes
// to the home folder, sets UTF-8, and adds the folders of Homebrew, MacPorts, Docker Desktop and
// Rancher Desktop to PATH. The login shell is not asked for its PATH, because its start-up files
// may take seconds.
void prepareProcess();
// The window calls this, so that on Windows it outlives the console that started it.
void leaveConsole();

std::int64_t processId();
// Returns 0 where the system does not tell.
double residentMiB();
double peakMiB();
// Processor time, which other programs on the computer do not affect.
double processSeconds();
double threadSeconds();
bool stderrIsTerminal();

// Returns the file of the running program with all links resolved, or an empty path. The archive of
// packaging/bundle.sh may be unpacked anywhere, so its kubectl and fonts are found from here.
std::filesystem::path ownProgram();

// When a kubectl lies beside the program, adds that folder to the end of PATH, so that the real
// shell finds it and the person's own kubectl still comes first. Call it before any thread starts.
void addOwnFolderToPath();

// Does the work and returns, or throws what it threw. A thread that reads a document or runs the
// model does so inside this call: the deepest document needs more stack than macOS gives a thread.
// A macOS thread has 512 KiB. A thread class of our own would not cover Qt's threads.
void onLargeStack(const std::function<void()>& work);

// While the result lives, the system does not slow the program down because its window is covered.
std::shared_ptr<void> stayAwake();

} // namespace maqueta::platform
