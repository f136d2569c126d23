// Routes the arrows between signs. No arrow passes through a sign.
#pragma once

#include "diagram/layout/signs.h"

namespace maqueta::diagram {

// Width of an arrow's label and height of its lane above a row, in heights of small text.
inline constexpr double arrowWord = 2.7;
inline constexpr double arrowLane = 1.3;

// Returns the lane of each call where the signs stand in one row. An arrow to the next sign has 0
// and runs straight. The others pass over the signs between, the longer above the shorter.
std::vector<int> lanesOverRow(const std::vector<CallEdge>& calls);
void routeOverRow(SignBand& band, const std::vector<int>& lanes, double words);

struct Gutters {
    double betweenColumns = 0;
    double betweenRows = 0;
    double right = 0; // The band's right edge.
    double words = 0;
};
// Returns whether `to` stands directly right of `from`.
bool isNextTo(const Box& from, const Box& to, const Gutters& gutters);
// An arrow leaves a sign at its tip, and reaches the other one from the left.
void routeThroughGutters(SignBand& band, const Gutters& gutters);

} // namespace maqueta::diagram
