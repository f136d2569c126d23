// A pod that wakes once a second finds none of its memory in the processor's cache, and would wait
// for each piece in turn. So it notes where the pieces are, and next time asks for all at once.
#pragma once

#include "base/prefetch.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>

namespace maqueta::shell {

// Nothing is ever read through it, so a place that has gone stale does no harm.
class PrefetchList {
public:
    void clear() { count_ = 0; }
    bool full() const { return count_ == most; }
    void add(const void* begin, std::size_t bytes = 1) {
        constexpr std::size_t longest = 1024;
        if (!begin || bytes == 0 || full()) return;
        sizes_[count_] = static_cast<std::uint16_t>(std::min(bytes, longest));
        places_[count_++] = begin;
    }
    template <class Container>
    void addAll(const Container& all) {
        add(all.data(), all.size() * sizeof(*all.data()));
    }
    void fetch() const {
        for (std::size_t i = 0; i < count_; ++i) base::prefetch(places_[i], sizes_[i]);
    }

private:
    static constexpr std::size_t most = 24;
    std::size_t count_ = 0;
    std::array<std::uint16_t, most> sizes_{};
    std::array<const void*, most> places_{};
};

} // namespace maqueta::shell
