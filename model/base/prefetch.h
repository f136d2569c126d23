// Prefetches memory that is about to be read, so that several cache misses overlap.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstddef>

namespace maqueta::base {

[[gnu::always_inline]] inline void prefetch(const void* begin, std::size_t bytes = 1) {
    constexpr std::size_t line = 64;
    for (std::size_t at = 0; at < bytes + line - 1; at += line)
        __builtin_prefetch(static_cast<const char*>(begin) + std::min(at, bytes - 1));
    // Without this, g++ takes a function that only prefetches for one that does nothing.
    std::atomic_signal_fence(std::memory_order_seq_cst);
}

} // namespace maqueta::base
