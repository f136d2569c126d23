// The legend of a figure is one block: what is wrong, the signs with their meaning, and remarks. It
// flows into any width.
#pragma once

#include "views/canvas/legend/sign_table.h"
#include "views/export/figure/figure_words.h"

namespace maqueta::views {

class FigureLegend {
public:
    FigureLegend(const Look& look, std::vector<CanvasSign> signs, const FigureWords& words);

    double leastWidth() const;
    // Returns 0 for an empty legend.
    double heightIn(double width) const { return flow(nullptr, {}, width); }
    void draw(Drawing& d, QPointF topLeft, double width) const { flow(&d, topLeft, width); }

private:
    // Each returns the height that it takes, and only measures when `d` is null.
    double flow(Drawing* d, QPointF at, double width) const;
    double flowSigns(Drawing* d, QPointF at, double width) const;
    std::vector<double> columnWidths(std::size_t rows) const;

    Look look_;
    std::vector<CanvasSign> signs_;
    std::vector<double> widths_; // The width of each symbol with its text.
    QStringList troubles_;
    QStringList remarks_;
};

} // namespace maqueta::views
