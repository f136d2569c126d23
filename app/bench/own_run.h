// Runs this program once more, for benchmarks that include its start and its memory.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace maqueta::app {

struct OwnRun {
    std::string out;
    double seconds = 0; // Processor time.
    double peakMiB = 0;
};

// A run that fails gives nothing, and its errors are printed.
std::optional<OwnRun> runOwnProgram(std::vector<std::string> words);

// main() calls this last. It prints only in a program that runOwnProgram() has started.
void tellUsageIfAsked();

} // namespace maqueta::app
