#include "views/export/figure/figure_page.h"

#include "views/style/glyphs.h"

#include <algorithm>
#include <cmath>

namespace maqueta::views {
namespace {

constexpr double airOnPage = 8, mostSlideScale = 2 * leastSlideScale;

double pageWidthFor(const QRectF& drawing, const PageInfo& page) {
    return std::max(page.width, std::round(drawing.width() + 2 * figureMargin));
}

// The words around a slide's drawing do not grow more than the drawing can.
double wordsScaleFor(const QRectF& drawing, const PageInfo& page) {
    if (!page.filled || drawing.isEmpty()) return 1;
    return std::clamp(std::min(page.width / drawing.width(), page.height / drawing.height()), 1.0,
                      leastSlideScale);
}

} // namespace

FigurePage::FigurePage(const Look& look, FigureDrawing drawing, const FigureWords& words,
                       const PictureOptions& options)
    : look_(look)
    , ground_(!options.transparent)
    , slide_(infoOf(options.figure->page).filled)
    , drawing_(std::move(drawing))
    , margin_(slide_ ? slideMargin : figureMargin)
    , wordsScale_(wordsScaleFor(drawing_.bounds, infoOf(options.figure->page)))
    , size_(pageWidthFor(drawing_.bounds, infoOf(options.figure->page)),
            infoOf(options.figure->page).height)
    , wordsWidth_((size_.width() - 2 * margin_) / wordsScale_)
    , title_(look, words.title, {.px = 20, .weight = semiBold, .ink = look(Tone::Ink)}, wordsWidth_)
    , counts_(look, options.legend ? words.counts : QString(), {.ink = look(Tone::InkSoft)},
              wordsWidth_)
    , legend_(look, options.legend ? drawing_.signs : std::vector<CanvasSign>(), words,
              wordsWidth_) {
    const double around = 2 * margin_ + headHeight() + legendHeight();
    const QSizeF own = drawing_.bounds.size();
    // No text may shrink below its size on paper, so then even a slide grows.
    if (slide_)
        scale_ = std::clamp(std::min((size_.width() - 2 * margin_) / own.width(),
                                     (size_.height() - around) / own.height()),
                            1.0, mostSlideScale);
    if (!slide_ || around + own.height() > size_.height())
        size_.setHeight(std::ceil(around + own.height()));
}

double FigurePage::headHeight() const {
    const double words = title_.height() + counts_.height();
    return words > 0 ? (words + airOnPage) * wordsScale_ + airOnPage : 0;
}

double FigurePage::legendHeight() const {
    const double words = legend_.height();
    return words > 0 ? words * wordsScale_ + (slide_ ? 0 : 2 * airOnPage + 4) : 0;
}

void FigurePage::setNumber(std::size_t number, std::size_t of) {
    if (of > 1) number_ = QStringLiteral("%1 / %2").arg(number).arg(of);
}

QTransform FigurePage::drawingTransform() const {
    const QPointF middle(size_.width() / 2, (size_.height() + headHeight() - legendHeight()) / 2);
    const QPointF origin = middle - drawing_.bounds.center() * scale_;
    return QTransform::fromTranslate(origin.x(), origin.y()).scale(scale_, scale_);
}

bool FigurePage::draw(QPainter& painter, const Progress& progress) {
    if (ground_) painter.fillRect(QRectF({0, 0}, size_), look_(Tone::Panel));
    drawWords(painter);

    const QTransform page = painter.worldTransform();
    painter.setWorldTransform(drawingTransform(), true);
    const bool whole = drawing_.draw(painter, progress);
    painter.setWorldTransform(page);
    return whole;
}

void FigurePage::drawWords(QPainter& painter) const {
    Drawing d(painter, look_);
    const QTransform page = painter.worldTransform();
    const auto moveTo = [&](QPointF origin, double scale) {
        painter.setWorldTransform(
            QTransform(page).translate(origin.x(), origin.y()).scale(scale, scale));
    };

    moveTo({margin_, margin_}, wordsScale_);
    title_.draw(d, {0, 0});
    counts_.draw(d, {0, title_.height()});
    if (!number_.isEmpty())
        d.text({wordsWidth_, 13}, number_, {.ink = look_(Tone::InkSoft), .align = Qt::AlignRight});

    moveTo({margin_, size_.height() - margin_ - legend_.height() * wordsScale_}, wordsScale_);
    if (legendHeight() > 0 && !slide_)
        d.stroke(polyline({{0, -5}, {size_.width() - 2 * margin_, -5}}), look_(Tone::Border), 0.6);
    paint(painter, legend_.drawing(), look_);
    painter.setWorldTransform(page);
}

} // namespace maqueta::views
