// The Application view shows how the objects are joined, and folds the machines into one line.
#pragma once

#include <memory>

namespace maqueta::diagram {

struct Board;

struct ApplicationLayout {
    std::shared_ptr<const Board> board; // Copies of a layout share it.
};

} // namespace maqueta::diagram
