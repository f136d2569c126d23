// These functions find the signs that a drawing has, so that its legend explains no others.
#pragma once

#include "views/style/drawing.h"

#include <functional>
#include <vector>

namespace maqueta::diagram {
struct Board;
}

namespace maqueta::views {

class CanvasScene;

struct FigureSign {
    QString meaning;
    std::function<void(Drawing&, QPointF middle)> draw; // It takes 26 × 18 units at most.
};

std::vector<FigureSign> signsOfBoard(const diagram::Board& board);
// The scene shows one of the three subjects that have machines.
std::vector<FigureSign> signsOfCluster(const CanvasScene& scene);

} // namespace maqueta::views
