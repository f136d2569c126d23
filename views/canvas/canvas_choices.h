// What a person has chosen on the canvas, and no frame says. With it, an export shows the same
// records as the window.
#pragma once

#include "diagram/layout/layout.h"
#include "views/canvas/part.h"

#include <QVector>

namespace maqueta::views {

struct CanvasChoices {
    QVector<Part> selected = {};             // Traffic opens it, and the grid keeps it in sight.
    std::map<std::string, bool> opened = {}; // As LayoutOptions::opened.
    diagram::GridFocus grid = {};            // A row stays open after its story has been forgotten.
    std::map<cluster::Subject, std::optional<std::size_t>> firstInList = {};
};

} // namespace maqueta::views
