// An assertion that stays on in every build. A failed one is a bug like any other exception, so the
// program recovers from it and a test ends (recover.h). Use assert() only where a benchmark shows
// the cost.
#pragma once

#include <stdexcept>

namespace maqueta::base {

[[noreturn, gnu::cold, gnu::noinline]] inline void failCheck(const char* message) {
    throw std::logic_error(message);
}

} // namespace maqueta::base

#define MAQUETA_CHECK(condition)                                                                   \
    ((condition) ? void() : ::maqueta::base::failCheck(__FILE_NAME__ ": check failed: " #condition))
