// The stops of a slider. They are round numbers, and nearly even on a logarithmic scale.
#pragma once

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <vector>

namespace maqueta::views {

class AmountScale {
public:
    AmountScale(std::int64_t least, std::int64_t most) : stops_{least} {
        for (std::int64_t power = 1; power < most; power *= 10)
            for (const std::int64_t tenths : {10, 15, 20, 30, 40, 50, 70})
                if (const std::int64_t stop = power * tenths / 10;
                    stop > stops_.back() && stop < most)
                    stops_.push_back(stop);
        stops_.push_back(most);
    }

    int last() const { return int(stops_.size()) - 1; }
    std::int64_t amountAt(int stop) const {
        return stops_[std::size_t(std::clamp(stop, 0, last()))];
    }
    std::int64_t amountAtPart(double part) const {
        return amountAt(int(std::lround(part * last())));
    }
    // Returns the first stop that is not below that amount.
    int stopOf(std::int64_t amount) const {
        return std::min(last(), int(std::ranges::lower_bound(stops_, amount) - stops_.begin()));
    }
    double partOf(std::int64_t amount) const { return double(stopOf(amount)) / last(); }

private:
    std::vector<std::int64_t> stops_;
};

} // namespace maqueta::views
