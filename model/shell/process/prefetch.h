// A pod that wakes once a second finds none of its memory in the processor's cache, and waits for
// each piece in turn. Asking for the pieces of one level together lets the waits overlap.
#pragma once

#include <algorithm>
#include <atomic>
#include <cstddef>

namespace maqueta::shell {

inline void prefetch(const void* begin, std::size_t bytes = 1) {
    constexpr std::size_t line = 64, most = 16 * line;
    for (std::size_t at = 0; at < std::min(bytes + line - 1, most); at += line)
        __builtin_prefetch(static_cast<const char*>(begin) + std::min(at, bytes - 1));
    // Without this, g++ takes a function that only prefetches for one that does nothing.
    std::atomic_signal_fence(std::memory_order_seq_cst);
}

template <class Container>
void prefetchAll(const Container& all) {
    if (!all.empty()) prefetch(all.data(), all.size() * sizeof(*all.data()));
}

} // namespace maqueta::shell
