// The shell stays within these bounds, and leaves a command through one of these exceptions. None
// of them gets beyond a step.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

namespace maqueta::shell::sh {

// A real shell reports this error. It ends a script, and an interactive shell drops the line.
struct Failure {
    std::string message = {}; // It is empty when the error is reported already.
    int status = 2;
    bool endsBash = false; // Bash outlives other errors of status 1, and drops the line.
};

// A real shell can do this, and ours cannot.
struct Unknown {
    std::string what;
};

namespace bounds {
inline constexpr int nesting = 100;                   // It holds for syntax and for arithmetic.
inline constexpr std::size_t frames = 4000;           // A call of a function takes about three.
inline constexpr std::size_t scriptBytes = 256 << 10; // It holds for all functions together, too.
inline constexpr std::size_t wordBytes = 2 << 20;
inline constexpr std::size_t heldBytes = 8 << 20; // Variables get so much, and so do arguments.
inline constexpr std::size_t bytesPerItem = 32;   // A word or a variable takes them when empty.
inline constexpr std::size_t names = 4096;        // A shell has so many variables.
inline constexpr std::size_t endedJobs = 256;
inline constexpr std::size_t workAtOnce = 32 << 20;
} // namespace bounds

inline void keepWithin(std::size_t amount, std::size_t bound) {
    if (amount > bound) throw Failure{"out of memory"};
}

// It counts the work of one step, in bytes that were handled.
struct Meter {
    std::size_t spent = 0;

    void spend(std::size_t bytes) {
        spent += bytes;
        if (spent > bounds::workAtOnce) throw Unknown{"so much work in one command"};
    }
};

} // namespace maqueta::shell::sh
