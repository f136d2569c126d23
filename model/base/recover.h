// The last resort: an unexpected exception becomes a value, so that the program goes on and the
// user's work survives. Every such exception is a bug. Expected failures are Results.
//
// Exceptions are caught only in a program that has set a handler. Tests set none, so an exception
// ends them with the stack of the place that threw it.
#pragma once

#include "base/utf8.h"

#include <atomic>
#include <exception>
#include <new>
#include <optional>
#include <string>

namespace maqueta::base {

// Called for each caught exception, on the thread that caught it.
using ExceptionHandler = void (*)(const char* what);
inline std::atomic<ExceptionHandler> exceptionHandler = nullptr;

inline bool meansOutOfMemory(std::string_view what) {
    return what == std::bad_alloc().what();
}

// Calls `work`. Returns what its exception says, or nothing when there was none.
template <class F>
std::optional<std::string> recover(F&& work) {
    const ExceptionHandler handler = exceptionHandler.load(std::memory_order_relaxed);
    if (!handler) {
        work();
        return std::nullopt;
    }
    try {
        work();
    } catch (const std::exception& error) {
        handler(error.what());
        return validUtf8(error.what());
    }
    return std::nullopt;
}

// The same inside a cluster, whose course must not depend on this computer's memory.
template <class F>
std::optional<std::string> recoverInCluster(F&& work) {
    std::optional<std::string> thrown = recover(std::forward<F>(work));
    if (thrown && meansOutOfMemory(*thrown)) throw std::bad_alloc();
    return thrown;
}

} // namespace maqueta::base
