#include "diagram/layered/effort.h"

namespace maqueta::diagram::layered {
namespace {

constexpr std::int64_t stepsOfFigure = 110'000'000; // Just under a second at 2 GHz.
constexpr std::int64_t sharesOfRest = 4;

} // namespace

Effort::Effort(const std::atomic<bool>* stop) : stop_(stop), left_(stepsOfFigure) {}

void Effort::beginPlacement() {
    forLater_ = left_ - left_ / sharesOfRest;
}

bool Effort::isShareSpent() const {
    return left_ <= forLater_ || isSpent();
}

bool Effort::isSpent() const {
    return left_ <= 0 || isStopped();
}

} // namespace maqueta::diagram::layered
