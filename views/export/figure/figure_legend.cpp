#include "views/export/figure/figure_legend.h"

#include "views/canvas/items/application/board_painter.h"
#include "views/export/figure/paragraph.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>
#include <numeric>

namespace maqueta::views {
namespace {

constexpr double figureSignRoom = 36;
constexpr double figureSignMiddle = 13;
constexpr double figureSignRow = 22;
constexpr double betweenSignColumns = 24;
constexpr double betweenLegendParts = 8;

} // namespace

FigureLegend::FigureLegend(const Look& look, std::vector<CanvasSign> signs,
                           const FigureWords& words)
    : look_(look), signs_(std::move(signs)), troubles_(words.troubles), remarks_(words.remarks) {
    for (const CanvasSign& sign : signs_)
        widths_.push_back(figureSignRoom + textWidth(look_, sign.brief, {}));
}

double FigureLegend::leastWidth() const {
    constexpr double forSentences = 220;
    return std::accumulate(widths_.begin(), widths_.end(), forSentences,
                           [](double a, double b) { return std::max(a, b); });
}

std::vector<double> FigureLegend::columnWidths(std::size_t rows) const {
    std::vector<double> columns((widths_.size() + rows - 1) / rows);
    for (std::size_t i = 0; i < widths_.size(); ++i)
        columns[i / rows] = std::max(columns[i / rows], widths_[i] + betweenSignColumns);
    return columns;
}

double FigureLegend::flowSigns(Drawing* d, QPointF at, double width) const {
    const auto fits = [&](std::size_t rows) {
        const std::vector<double> columns = columnWidths(rows);
        return std::accumulate(columns.begin(), columns.end(), -betweenSignColumns) <= width;
    };
    std::size_t rows = 1;
    while (rows < signs_.size() && !fits(rows)) ++rows;
    const std::vector<double> columns = columnWidths(rows);
    double x = at.x();
    for (std::size_t i = 0; d && i < signs_.size(); ++i) {
        if (i > 0 && i % rows == 0) x += columns[i / rows - 1];
        const double y = at.y() + figureSignRow * (double(i % rows) + 0.5);
        signs_[i].paint(*d, {x + figureSignMiddle, y}, std::min(9.0, 15 / signs_[i].wide));
        d->text({x + figureSignRoom, y + 4.7}, signs_[i].brief, {.ink = look_(Tone::Ink)});
    }
    return figureSignRow * double(rows);
}

double FigureLegend::flow(Drawing* d, QPointF at, double width) const {
    if (signs_.empty() && troubles_.isEmpty() && remarks_.isEmpty()) return 0;
    if (d) {
        const QPainterPath rule = polyline({at, at + QPointF(width, 0)});
        d->stroke(rule, look_(Tone::Border), 0.6);
    }
    double y = betweenLegendParts;
    const auto write = [&](const QString& text, const Words& words, double indent, double below) {
        const Paragraph paragraph(look_, text, words, width - indent);
        if (d) paragraph.draw(*d, at + QPointF(indent, y));
        y += paragraph.height() + below;
    };
    const Words heading{.weight = semiBold, .ink = look_(Tone::Ink)};
    if (!troubles_.isEmpty()) {
        write(ExportText::tr("What is wrong"), heading, 0, 5);
        for (const QString& trouble : troubles_) {
            if (d) paintSign(*d, "Problem", at + QPointF(figureSignMiddle, y + 8.5));
            write(trouble, {.ink = look_(Tone::Ink)}, figureSignRoom, 4);
        }
        y += betweenLegendParts;
    }
    if (!signs_.empty()) {
        write(ExportText::tr("How to read it"), heading, 0, 3);
        y += flowSigns(d, at + QPointF(0, y), width) + betweenLegendParts;
    }
    for (const QString& remark : remarks_) write(remark, {.ink = look_(Tone::InkSoft)}, 0, 0);
    return y;
}

} // namespace maqueta::views
