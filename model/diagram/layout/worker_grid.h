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

WorkerLook lookFor(std::size_t workers, const LayoutOptions& options);
// `workers`: indices into Picture::machines. Small words are drawn as large as `words` at most.
CardGrid workerGridOf(const cluster::Picture& picture, const std::vector<std::uint32_t>& workers,
                      WorkerLook look, WorkerRows extra, double words);
// Returns the grid for a page of that width, on which every name is whole.
CardGrid workerGridOnPage(const cluster::Picture& picture,
                          const std::vector<std::uint32_t>& workers, WorkerLook look,
                          WorkerRows extra, double width);

} // namespace maqueta::diagram
