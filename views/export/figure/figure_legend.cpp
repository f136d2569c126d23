#include "views/export/figure/figure_legend.h"

#include "views/canvas/application/board_painter.h"
#include "views/canvas/legend/signs_seen.h"
#include "views/export/figure/paragraph.h"

namespace maqueta::views {

FigureLegend::FigureLegend(const Look& look, std::span<const CanvasSign> signs,
                           const FigureWords& words, double width) {
    constexpr double signRoom = 31, signMiddle = 13, row = 21;
    Drawing d(drawing_, look);
    const Words soft{.ink = look(Tone::InkSoft)};
    const QRectF rest = drawSigns(d, signs, {{0, 0, width, row}, 9, soft});
    height_ = signs.empty() ? 0 : rest.bottom();

    const QString& foot = d.fits(words.foot, soft, rest.width()) || words.briefFoot.isEmpty()
                              ? words.foot
                              : words.briefFoot;
    const bool isFootBeside = !signs.empty() && d.fits(foot, soft, rest.width());
    if (isFootBeside)
        d.label({width, rest.center().y()}, foot, {.ink = soft.ink, .align = Qt::AlignRight});

    const auto write = [&](const QString& text, const Words& style, double indent) {
        const Paragraph paragraph(look, text, style, width - indent);
        paragraph.draw(d, {indent, height_ + 1});
        height_ += paragraph.height() + (indent > 0 ? 3 : 0);
    };
    for (const QString& trouble : words.troubles) {
        paintSign(d, "Problem", {signMiddle, height_ + row / 2});
        write(trouble, {.ink = look(Tone::Ink)}, signRoom);
    }
    for (const QString& remark : words.remarks) write(remark, soft, 0);
    if (!isFootBeside) write(words.foot, soft, 0);
}

} // namespace maqueta::views
