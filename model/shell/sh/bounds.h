// The shell's limits, and the exceptions that abort a command. No exception leaves a step.
//
// A step advances up to 256 frames, and pays one of the pod's steps for every eight, and for every
// 256 bytes of work. A pod's saved steps last for about 100,000 rounds of a short loop. After that
// it runs about 600 in a simulated second.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "base/sentence.h"

namespace maqueta::shell::sh {

// An error that a real shell reports, too. It ends a script, and an interactive shell drops the
// line.
struct Failure {
    std::string message = {}; // empty if already reported
    int status = 2;
    bool endsBash = false; // Bash outlives other errors of status 1, and drops the line.
};

// A feature of real shells that this one lacks. It becomes System::unknown().
struct Unknown {
    std::string what;
};

namespace bounds {
inline constexpr int nesting = 100;                   // of syntax and of arithmetic
inline constexpr std::size_t frames = 4000;           // A call of a function takes about three.
inline constexpr std::size_t scriptBytes = 256 << 10; // also for all functions together
inline constexpr std::size_t wordBytes = 2 << 20;
inline constexpr std::size_t heldBytes = 8 << 20; // for all variables; again for all arguments
inline constexpr std::size_t bytesPerItem = 32;   // overhead of a word or a variable
inline constexpr std::size_t names = 4096;        // variables per shell
inline constexpr std::size_t endedJobs = 256;
inline constexpr std::size_t workAtOnce = 32 << 20;
} // namespace bounds

inline void keepWithin(std::size_t amount, std::size_t bound) {
    if (amount > bound) throw Failure{"out of memory"};
}

// Counts the work of one step, in bytes that were handled.
struct Meter {
    std::size_t spent = 0;

    void spend(std::size_t bytes) {
        spent += bytes;
        if (spent > bounds::workAtOnce)
            throw Unknown{MAQUETA_TEXT("Remarks", "so much work in one command")};
    }
};

} // namespace maqueta::shell::sh
