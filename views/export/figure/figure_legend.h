// The legend of a figure is one block: the signs with their meaning in a line, then what is wrong,
// then remarks.
#pragma once

#include "views/canvas/legend/sign_table.h"
#include "views/export/figure/figure_words.h"

namespace maqueta::views {

class FigureLegend {
public:
    FigureLegend(const Look& look, std::vector<CanvasSign> signs, const FigureWords& words,
                 double width);

    // Returns 0 for an empty legend.
    double height() const { return flow(nullptr); }
    // Its top left corner is the origin.
    void draw(Drawing& d) const { flow(&d); }

private:
    // Returns the height that it takes, and only measures when `d` is null.
    double flow(Drawing* d) const;

    Look look_;
    std::vector<CanvasSign> signs_;
    FigureWords words_;
    double width_;
};

} // namespace maqueta::views
