#include "views/export/figure/figure_legend.h"

#include "views/canvas/application/board_painter.h"
#include "views/export/figure/paragraph.h"

namespace maqueta::views {

FigureLegend::FigureLegend(const Look& look, std::vector<CanvasSign> signs,
                           const FigureWords& words, double width)
    : look_(look), signs_(std::move(signs)), words_(words), width_(width) {}

double FigureLegend::flow(Drawing* d) const {
    constexpr double signRoom = 31, signMiddle = 13, row = 21, between = 15, baseline = 15;
    const Words soft{.ink = look_(Tone::InkSoft)};
    QPointF at;
    for (const CanvasSign& sign : signs_) {
        const double half = std::min(9.0, 14 / sign.wide), toWords = 2 * half * sign.wide + 5;
        const double width = toWords + textWidth(look_, sign.brief, soft);
        if (at.x() > 0 && at.x() + width > width_) at = {0, at.y() + row};
        if (d) sign.paint(*d, at + QPointF(half * sign.wide, row / 2), half);
        if (d) d->text(at + QPointF(toWords, baseline), sign.brief, soft);
        at.rx() += width + between;
    }
    const auto fitsBeside = [&](const QString& text) {
        return at.x() > 0 && at.x() + textWidth(look_, text, soft) <= width_;
    };
    const bool brief =
        !fitsBeside(words_.foot) && !words_.briefFoot.isEmpty() && fitsBeside(words_.briefFoot);
    const bool footBeside = brief || fitsBeside(words_.foot);
    if (d && footBeside)
        d->text({width_, at.y() + baseline}, brief ? words_.briefFoot : words_.foot,
                {.ink = soft.ink, .align = Qt::AlignRight});
    double y = at.y() + (signs_.empty() ? 0 : row);
    const auto write = [&](const QString& text, const Words& words, double indent) {
        const Paragraph paragraph(look_, text, words, width_ - indent);
        if (d) paragraph.draw(*d, {indent, y + 1});
        y += paragraph.height() + (indent > 0 ? 3 : 0);
    };
    for (const QString& trouble : words_.troubles) {
        if (d) paintSign(*d, "Problem", {signMiddle, y + row / 2});
        write(trouble, {.ink = look_(Tone::Ink)}, signRoom);
    }
    for (const QString& remark : words_.remarks) write(remark, soft, 0);
    if (!footBeside) write(words_.foot, soft, 0);
    return y;
}

} // namespace maqueta::views
