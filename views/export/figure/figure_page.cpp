#include "views/export/figure/figure_page.h"

#include "views/style/glyphs.h"

#include <algorithm>
#include <cmath>

namespace maqueta::views {
namespace {

constexpr double aboveFigureTitle = 8;
constexpr double besideFigureRule = 9;
constexpr double besideFigureLegend = 16;
constexpr double figureMarkRoom = 130; // The page's number and the program's name stand there.

// Puts the drawing in the middle of a page of that width, with some air above and below.
FigureDrawing centredOnPage(FigureDrawing drawing, double width) {
    constexpr double air = 6;
    const double side = std::max(figureMargin, (width - drawing.bounds.width()) / 2);
    drawing.bounds.adjust(-side, -air, side, air);
    return drawing;
}

} // namespace

FigurePage::FigurePage(const Look& look, FigureDrawing drawing, const FigureWords& words,
                       const PictureOptions& options)
    : look_(look)
    , ground_(!options.transparent)
    , drawing_(centredOnPage(std::move(drawing), infoOf(options.figure->page).width))
    , size_(std::round(drawing_.bounds.width()), 0)
    , title_(look, words.title, {.px = 24, .weight = semiBold, .ink = look(Tone::Ink)},
             size_.width() - 2 * figureMargin)
    , counts_(look, words.counts, {.px = 14, .ink = look(Tone::InkSoft)},
              size_.width() - 2 * figureMargin)
    , foot_(look, words.foot, {.ink = look(Tone::InkSoft)},
            size_.width() - 2 * figureMargin - figureMarkRoom)
    , legend_(look, options.legend ? drawing_.signs : std::vector<CanvasSign>(), words)
    , legendBox_(legendPlace()) {
    const PageInfo& page = infoOf(options.figure->page);
    const double body =
        std::max(drawing_.bounds.bottom(), legendBox_.bottom()) - drawing_.bounds.top();
    const double needed = std::ceil(headHeight() + body + footHeight());
    size_.setHeight(page.filled ? std::max(needed, page.height) : needed);
    const double spare = size_.height() - needed;
    origin_ = QPointF(0, headHeight() + std::floor(spare / 2)) - drawing_.bounds.topLeft();
    legendBox_.translate(0, std::ceil(spare / 2));
}

// Tries both lower corners in several widths, and takes the place that adds the least height.
QRectF FigurePage::legendPlace() const {
    const QRectF& all = drawing_.bounds;
    const double room = size_.width() - 2 * figureMargin;
    std::optional<QRectF> best;
    for (const double share : {1.0, 0.8, 0.62, 0.46, 0.32, 0.22}) {
        const double width = std::floor(room * share);
        if (best && width < legend_.leastWidth()) break;
        const double height = legend_.heightIn(width);
        if (height == 0) return {all.topLeft(), QSizeF(0, 0)};
        for (const double indent : {0.0, room - width}) {
            const double x = all.left() + figureMargin + indent;
            double y = std::max(all.top(), all.bottom() - height);
            for (const QRectF& box : drawing_.taken)
                if (box.left() < x + width + besideFigureLegend &&
                    box.right() > x - besideFigureLegend)
                    y = std::max(y, box.bottom() + besideFigureLegend);
            if (!best || y + height < best->bottom() - 1) best = QRectF(x, y, width, height);
        }
    }
    return *best;
}

double FigurePage::headHeight() const {
    return aboveFigureTitle + title_.height() + counts_.height() + 2 * besideFigureRule;
}

double FigurePage::footHeight() const {
    constexpr double oneLine = 18;
    return 3 * besideFigureRule + std::max(oneLine, foot_.height());
}

void FigurePage::setNumber(std::size_t number, std::size_t of) {
    if (of > 1) mark_.prepend(QStringLiteral("%1 / %2 · ").arg(number).arg(of));
}

bool FigurePage::draw(QPainter& painter, const Progress& progress) {
    if (ground_) painter.fillRect(QRectF({0, 0}, size_), look_(Tone::Panel));
    Drawing d(painter, look_);
    const double right = size_.width() - figureMargin;
    const auto rule = [&](double y, Tone tone, double width) {
        d.stroke(polyline({{figureMargin, y}, {right, y}}), look_(tone), width);
    };
    title_.draw(d, {figureMargin, aboveFigureTitle});
    counts_.draw(d, {figureMargin, aboveFigureTitle + title_.height()});
    rule(headHeight() - besideFigureRule, Tone::Ink, 1.2);

    painter.save();
    painter.translate(origin_);
    const bool whole = drawing_.draw(painter, progress);
    legend_.draw(d, legendBox_.topLeft(), legendBox_.width());
    painter.restore();

    const double top = size_.height() - footHeight() + 2 * besideFigureRule;
    rule(top - besideFigureRule, Tone::Border, 0.6);
    foot_.draw(d, {figureMargin, top});
    const Words mark{.weight = semiBold, .ink = look_(Tone::InkSoft), .align = Qt::AlignRight};
    d.text({right, top + mark.px}, mark_, mark);
    return whole;
}

} // namespace maqueta::views
