// Pods fill the space of a card in one of two styles. They are large, with a name below each, or
// each workload has a row with its name at the end.
#pragma once

#include "diagram/machine/card_content.h"

namespace maqueta::diagram {

// The same for all cards of a diagram.
struct PodMeasures {
    double words = 0;
};

// A name is never made narrower than this, in small words. It then still shows both its ends.
inline constexpr double leastName = 3.9;
inline constexpr double wholeName = 1000;

inline constexpr double besideLargePod = 8;

struct LargePods : PodMeasures {
    double radius = 0;

    // Returns the height of the pods in that width, with room for `count` of them. It is
    // infinite where they would look untidy.
    double height(const PodSet& set, double width, std::size_t count) const;
    void place(const PodSet& set, const Box& area, std::vector<PodSlot>& out) const;
};

struct PodRows : PodMeasures {
    double line = 0;
    double longestName = 0; // A longer name may be shortened. Relative to small text.

    // Returns how many lines of that width the rows need at least, with room for `count` rows.
    std::size_t lines(const std::vector<PodRow>& rows, double width, std::size_t count) const;
    // Returns the rows, with those that are too long for that width continued in further ones.
    std::vector<PodRow> wrapped(const std::vector<PodRow>& rows, double width) const;
    bool fit(const std::vector<PodRow>& rows, const Box& area) const;
    // Returns how many pods found no room, and gives their number a place in `more`.
    std::size_t place(std::vector<PodRow> rows, const Box& area, std::vector<PodSlot>& out,
                      Box& more) const;
};

} // namespace maqueta::diagram
