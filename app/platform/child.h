// Runs another program and collects its output, or the reason why there is none.
//
// No shell stands between: each word arrives as it is. Blocks until the program has ended, so a
// window calls it on a thread of its own; nothing here is shared between calls.
#pragma once

#include "base/result.h"

#include <chrono>
#include <functional>
#include <stop_token>
#include <string>
#include <vector>

namespace maqueta::platform {

struct ChildOutput {
    enum class End { Ended, NotInstalled, TooLong, TooMuch, Stopped };
    static constexpr std::size_t mostOutput = std::size_t{256} << 20; // A file may be as large.
    static constexpr std::size_t mostErrors = std::size_t{1} << 20;

    End end = End::Ended;
    int status = 0;          // of a program that ended; 128 and more: a signal ended it
    std::string out = {};    // standard output
    std::string errors = {}; // the beginning of standard error
};

// Gets each piece of ChildOutput::errors as it comes, on the calling thread.
using HearErrors = std::function<void(const std::string&)>;

struct ChildOptions {
    HearErrors hear = {};
    // For a program that runChild() itself has started: whoever ends it must reach its child, too.
    bool sharesGroup = false;
};

// Runs a program that is found by PATH, with nothing on its standard input. It is ended, with the
// programs that it started, when it takes longer than `most`, when `stop` asks for it, or when
// this program ends. An error: the system could not start it.
base::Result<ChildOutput> runChild(const std::vector<std::string>& words,
                                   std::chrono::milliseconds most, std::stop_token stop = {},
                                   const ChildOptions& options = {});

} // namespace maqueta::platform
