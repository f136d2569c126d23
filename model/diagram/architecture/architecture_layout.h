// The Architecture view is the figure of that name, laid out for a window or a slide.
#pragma once

#include <memory>

namespace maqueta::cluster {
struct Picture;
}

namespace maqueta::diagram {

struct Board;
struct Layout;
struct LayoutOptions;

struct ArchitectureLayout {
    std::shared_ptr<const Board> board; // Copies of a layout share it.
};

Layout architectureLayoutOf(const cluster::Picture& picture, const LayoutOptions& options);

} // namespace maqueta::diagram
