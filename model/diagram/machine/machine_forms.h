// Divides the box of a machine into the lines for its facts, its switch and the room for its pods.
// The functions read WorkerCard::box and WorkerCard::words. card_plan.h has the rest of a card.
#pragma once

#include "diagram/machine/worker_card.h"

namespace maqueta::diagram {

// In scene units.
inline constexpr double nameAt = 14;      // From the left edge of a card to its name.
inline constexpr double switchRoom = 42;  // For a power switch.
inline constexpr double kubeletSign = 21; // It stands before the word.

// A card has its name in `head`, and its switch at the end of that.
void layOutHead(WorkerCard& card, const Box& head, bool hasSwitch);
// Returns the line on the upper edge of a box, for FactLine::Kind::Edge.
FactLine lineAbove(const Box& box, double words);

// The height of a line of facts in a column, in small words.
inline constexpr double columnLine = 1.45;

// What the columns of a grid have in common, so that their lines are level.
struct ColumnStyle {
    double longestName = 0; // In small words.
    bool namesBreak = false;
    std::size_t stateLines = 1, taintLines = 0;
    bool hasSwitch = true;

    void makeRoomFor(const MachineFacts& facts);
};
// WorkerCard::head ends where the pods may begin.
void layOutColumn(WorkerCard& card, const ColumnStyle& style);

// The distance between pods without names.
struct PodPitch {
    double least = 0, most = 0;
};
// Fills as many rows as `room` has. The last pods become a count if that is too few.
void placePodsIn(const Box& room, std::span<const std::uint32_t> pods, PodPitch pitch,
                 WorkerCard& card);

// Lengths are in the unit of the card.
struct StripStyle {
    double switchWidth = 0;
    double badges = 0, countdown = 0; // The widths that stay free for these.
    PodPitch pods;
};
// A strip has its name, its facts and its pods in one line, or the name above the others.
void layOutStrip(WorkerCard& card, const Box& box, const MachineFacts& facts,
                 std::span<const std::uint32_t> pods, const StripStyle& style);
// The same for a strip that has only its name, in `line`.
void layOutName(WorkerCard& card, const Box& line, double switchWidth);
// Returns the width at which a strip of that height has all required facts.
double widthOfStrip(const MachineFacts& facts, const StripStyle& style, double words,
                    double height);

} // namespace maqueta::diagram
