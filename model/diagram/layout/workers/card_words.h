// How worker cards make room for small words that are drawn larger than they were made: on a
// projector, and in a small picture. Bars move apart, and pods keep the names of their workloads.
#pragma once

#include "diagram/layout/layout.h"

namespace maqueta::diagram {

// In scene units: as small words are made, and the largest that cards have room for. Beyond that
// the bars give way to one line of numbers, and beyond largestPodWords pods have no names.
inline constexpr double largestCardWords = 26;
inline constexpr double largestPodWords = 32;

// From the top of the bar for the CPU to that for memory, and on to the pods.
inline constexpr double barsApart = 17;
inline constexpr double belowBars = 19;

// Gives all pods their places, and moves the bars apart, for small words of that size.
void placeCardsFor(const cluster::Picture& picture, double words, Layout& layout);

// Gives the tray its box at the top of the band, which is as wide as the tray may be, and returns
// the y below it. The box is empty where a folded picture does without the tray.
double sizeTray(const cluster::Picture& picture, const Band& band, Tray& tray);

// As placePods(), for small words of that size.
std::size_t placePodsFor(const cluster::Picture& picture, double words, const Box& area,
                         const std::vector<std::uint32_t>& pods, std::vector<PodSlot>& out);

} // namespace maqueta::diagram
