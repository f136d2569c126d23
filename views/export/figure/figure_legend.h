// The legend of a figure is one block: the signs with their meaning in a line, then what is wrong,
// then remarks.
#pragma once

#include "views/canvas/legend/sign_table.h"
#include "views/export/figure/figure_words.h"

namespace maqueta::views {

class FigureLegend {
public:
    FigureLegend(const Look& look, std::span<const CanvasSign> signs, const FigureWords& words,
                 double width);

    // Returns 0 for an empty legend.
    double height() const { return height_; }
    // Its top left corner is the origin.
    const Primitives& drawing() const { return drawing_; }

private:
    Primitives drawing_;
    double height_ = 0;
};

} // namespace maqueta::views
