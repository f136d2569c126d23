// The work that the placements of one figure may still spend on a better drawing. It is counted and
// not timed, so a figure is the same on every computer. When it is spent, the drawings are still
// right, but have more crossings.
#pragma once

#include <atomic>
#include <cstdint>

namespace maqueta::diagram::layered {

class Effort {
public:
    // Setting `stop` spends all of it, for a figure that nobody wants any more. It may be null.
    explicit Effort(const std::atomic<bool>* stop);

    // Each placement gets a share of what is left, because any of them may be the one that is kept.
    void beginPlacement();
    void spend(std::size_t steps) { left_ -= std::int64_t(steps); }
    bool isShareSpent() const;
    bool isSpent() const;

private:
    const std::atomic<bool>* stop_;
    std::int64_t left_;
    std::int64_t forLater_ = 0;
};

} // namespace maqueta::diagram::layered
