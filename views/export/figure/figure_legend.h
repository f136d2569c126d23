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
    // Returns 0 when it has nothing to say.
    double heightIn(double width) const { return flow(nullptr, {}, width); }
    void draw(Drawing& d, QPointF topLeft, double width) const { flow(&d, topLeft, width); }

private:
    // These return the height that they take. They only measure when there is no drawing.
    double flow(Drawing* d, QPointF at, double width) const;
    double flowSigns(Drawing* d, QPointF at, double width) const;
    std::vector<double> columnWidths(std::size_t rows) const;

    Look look_;
    std::vector<CanvasSign> signs_;
    std::vector<double> widths_; // Each sign needs this much together with its words.
    QStringList troubles_;
    QStringList remarks_;
};

} // namespace maqueta::views
