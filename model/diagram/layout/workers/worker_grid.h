// How large the cards of workers are, and how many stand in a row. Cards grow for the names on
// them.
#pragma once

#include "diagram/layout/card_grid.h"
#include "diagram/layout/layout.h"

namespace maqueta::diagram {

// Of a card, in scene units.
inline constexpr double nameAt = 52;      // behind switch and lamp
inline constexpr double pageNameAt = 14;  // A card on a page has neither.
inline constexpr double earInside = 79;   // from the right edge: "kubelet" has room behind it
inline constexpr double floorHeight = 26; // for DaemonSets' pods

// A subject may ask for more rows on each card.
struct WorkerRows {
    bool proxyRow = false;     // It says what the worker's kube-proxy knows.
    bool secondPodRow = false; // Cards get it only while they all stand side by side.
    bool kubelet = false;      // A card on a page needs room for its sign.
};

// `workers` are indices into Picture::machines. The grid keeps within the band's width where the
// band has a height. Without a room it may be wider, and the picture then grows.
CardGrid workerGridOf(const cluster::Picture& picture, const std::vector<std::uint32_t>& workers,
                      WorkerRows extra, const Band& band);
// Returns the grid for a page of that width, on which every name is whole.
CardGrid workerGridOnPage(const cluster::Picture& picture,
                          const std::vector<std::uint32_t>& workers, WorkerRows extra,
                          double width);
// Returns the card in that box, without its ramp and its pods. `band.onPaper` means a page.
WorkerCard workerCardAt(const cluster::Picture& picture, std::uint32_t machine, const Box& box,
                        WorkerRows rows, const Band& band);

} // namespace maqueta::diagram
