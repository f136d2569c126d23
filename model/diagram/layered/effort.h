// The budget for improving the layout of one figure. It counts steps instead of time, so a figure
// is the same on every computer. Once it is spent, drawings are still correct, but have more
// crossings.
#pragma once

#include <atomic>
#include <cstdint>

namespace maqueta::diagram::layered {

class Effort {
public:
    // Setting `*stop` cancels the search: the budget then counts as spent. `stop` may be null.
    explicit Effort(const std::atomic<bool>* stop) : stop_(stop) {}

    // Gives the next placement a quarter of what is left, so that later attempts get some, too.
    void beginPlacement() { forLater_ = left_ - left_ / sharesOfRest; }
    void spend(std::size_t steps) { left_ -= std::int64_t(steps); }
    bool isShareSpent() const { return left_ <= forLater_ || isSpent(); }
    bool isSpent() const { return left_ <= 0 || isStopped(); }
    bool isStopped() const { return stop_ && *stop_; }

private:
    static constexpr std::int64_t stepsOfFigure = 110'000'000; // Just under a second at 2 GHz.
    static constexpr std::int64_t sharesOfRest = 4;

    const std::atomic<bool>* stop_;
    std::int64_t left_ = stepsOfFigure;
    std::int64_t forLater_ = 0;
};

} // namespace maqueta::diagram::layered
