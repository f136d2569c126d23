// The line of workers below an application. Its lengths are pixels, from its own upper left corner,
// because it keeps its size on the screen at any zoom.
#pragma once

#include "diagram/layout/layout.h"

namespace maqueta::diagram {

struct WorkerLine {
    static constexpr double height = 46; // With its margins.

    Box road;
    std::vector<WorkerCard> strips;
    std::size_t unseen = 0; // Workers that did not fit.
    bool isNamed = false;   // The road has room for its name.
};

// `isLit` says whether the person looks at a pod. Such pods and their machines are folded last.
WorkerLine workerLineOf(const cluster::Picture& picture, const LayoutOptions& options, double width,
                        const std::function<bool(std::uint32_t)>& isLit);

} // namespace maqueta::diagram
