#include "views/style/drawing.h"

#include "base/check.h"
#include "diagram/export/outline.h"
#include "diagram/figure/sketch.h"
#include "diagram/text/label_width.h"
#include "diagram/text/short_names.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <QFontMetricsF>

#include <cmath>

namespace maqueta::views {
namespace {

// Layouts measure with labelWidth(). A font that is wider, as where Inter is missing or newer, is
// narrowed to that measure. So is a text that rounding has made a little too wide for its box.
void narrowToMeasure(Lettering& letters, const Words& words) {
    using enum diagram::Typeface;
    constexpr double tolerated = 1.02, rounding = 0.95;
    constexpr int narrowest = 75; // percent
    const diagram::Typeface face = words.mono ? Mono : words.weight > regular ? Bold : Regular;
    const double measured =
        diagram::labelWidth(letters.shown.toStdString(), letters.font.pixelSize(), face);

    double width = letters.width > tolerated * measured ? measured : letters.width;
    if (words.widest < width && words.widest >= rounding * width) width = words.widest;
    if (width == letters.width) return;

    const int stretch = static_cast<int>(100 * width / letters.width);
    letters.font.setStretch(std::max(narrowest, stretch));
    letters.width = QFontMetricsF(letters.font).horizontalAdvance(letters.shown);
}

void shortenToWidest(Lettering& letters, const Look& look, double widest) {
    const QFontMetricsF metrics(letters.font);
    const auto fits = [&](const std::string& text) {
        return metrics.horizontalAdvance(toQString(text)) <= widest;
    };
    const auto names = look.names ? std::span(look.names->all) : std::span<const std::string>();
    const std::string shorter = diagram::withShorterNames(letters.shown.toStdString(), names, fits);

    // Names often differ at their ends, and a sentence tells most at its beginning.
    const auto where = letters.shown.contains(' ') ? Qt::ElideRight : Qt::ElideMiddle;
    letters.isCut = shorter.empty();
    letters.shown =
        letters.isCut ? metrics.elidedText(letters.shown, where, widest) : toQString(shorter);
    letters.width = metrics.horizontalAdvance(letters.shown);
}

Lettering letteringOf(const Look& look, const QString& text, const Words& words) {
    // Fonts come in whole units. A small text size must not be rounded to less than the smallest.
    const double least = look.letters < 1 ? std::ceil(look.smallestText() / look.scale - 1e-6) : 0;
    const double px = std::max(look.px(words.px), least);
    const size_t names = look.names && words.widest > 0 ? look.names->hash : 0;
    const Stock::TextKey key{text, qRound(px), words.weight, words.mono, words.widest, names};
    if (look.stock)
        if (const Lettering* kept = look.stock->lettering(key)) return *kept;
    const QFont font = words.mono ? monoFont(px, words.weight) : textFont(px, words.weight);
    const QString plain = plainText(text);
    Lettering made{
        .shown = plain, .width = QFontMetricsF(font).horizontalAdvance(plain), .font = font};
    narrowToMeasure(made, words);

    if (words.widest > 0 && made.width > words.widest) shortenToWidest(made, look, words.widest);
    if (!look.stock) return made;

    made.ink = QFontMetricsF(made.font).tightBoundingRect(made.shown).adjusted(-1, -1, 1, 1);
    return look.stock->add(key, made);
}

} // namespace

QString plainText(const QString& text) {
    return toQString(diagram::plainText(text.toStdString()));
}

double textWidth(const Look& look, const QString& text, const Words& words) {
    Words whole = words;
    whole.widest = 0;
    return letteringOf(look, text, whole).width;
}

QPainterPath toQt(const diagram::Road& road, double cornerRadius) {
    QPainterPath path;
    const auto& points = road.points;
    if (points.empty()) return path;
    path.moveTo(toQt(points.front()));
    for (std::size_t i = 1; i + 1 < points.size(); ++i) {
        const double before = diagram::distance(points[i - 1], points[i]);
        const double after = diagram::distance(points[i], points[i + 1]);
        const double r = std::min({cornerRadius, before / 2, after / 2});
        if (r <= 0) continue;
        path.lineTo(toQt(diagram::between(points[i], points[i - 1], r / before)));
        path.quadTo(toQt(points[i]), toQt(diagram::between(points[i], points[i + 1], r / after)));
    }
    path.lineTo(toQt(points.back()));
    return path;
}

void fillRounded(QPainter& p, const QRectF& box, double radius, const QColor& fill) {
    p.setPen(Qt::NoPen);
    p.setBrush(fill);
    p.drawRoundedRect(box, radius, radius);
}

const Look& panelLook() {
    static constexpr Look light{.theme = Theme::Light}, dark{.theme = Theme::Dark};
    return panelTheme() == Theme::Dark ? dark : light;
}

QColor Drawing::dimmed(const QColor& colour) const {
    if (strength_ >= 1 || !colour.isValid()) return colour;

    QColor ground = look_(Tone::Canvas);
    ground.setAlpha(colour.alpha());
    return mixed(ground, colour, strength_);
}

Drawing Drawing::within(QPointF origin, double scale, const Look& look) const {
    Drawing inner = *this;
    inner.look_ = look;
    inner.origin_ = origin_ + origin * scale_;
    inner.scale_ = scale_ * scale;
    return inner;
}

Drawing Drawing::dimmedTo(double strength) const {
    Drawing other = *this;
    other.strength_ = strength;
    return other;
}

QPainter& Drawing::painter() const {
    MAQUETA_CHECK(painter_);
    return *painter_;
}

void Drawing::add(Primitive::What what, QPointF at, double scale) const {
    Primitive made{std::move(what), origin_ + at * scale_, scale_ * scale, opacity_};
    if (list_)
        list_->push_back(std::move(made));
    else
        paint(*painter_, {&made, 1}, look_);
}

void Drawing::symbol(Stock::Key key, QPointF at, const QRectF& extent,
                     const std::function<void(Drawing&)>& draw) {
    Stock* stock = look_.words ? nullptr : look_.stock;
    key << std::llround(256 * strength_) << std::llround(256 * look_.px(12)) << qint64(look_.theme);
    std::shared_ptr<const Symbol> known = stock ? stock->symbol(key) : nullptr;
    if (!known) {
        Symbol made{{}, extent};
        Drawing inner(made.inside, look_, strength_);
        draw(inner);
        known = stock ? stock->add(key, std::move(made))
                      : std::make_shared<const Symbol>(std::move(made));
    }
    add(std::move(known), at);
}

Words Drawing::shrunk(const QString& text, Words words, double room, double least) const {
    while (words.px > least && !fits(text, words, room)) words.px -= 0.5;
    return words;
}

QString Drawing::firstThatFits(const QStringList& ways, const Words& words, double room) const {
    for (const QString& way : ways)
        if (fits(way, words, room)) return way;

    drop(ways.value(0));
    return {};
}

QString Drawing::shortened(const QString& text, Words words, double room) const {
    words.widest = std::max(1.0, room);
    const Lettering letters = letteringOf(look_, text, words);
    if (letters.isCut) drop(text);
    return letters.isCut ? QString() : letters.shown;
}

void Drawing::drop(const QString& text) const {
    if (look_.words && !text.isEmpty()) add(Primitive::Text{text, {}});
}

double Drawing::text(QPointF baseline, const QString& text, const Words& words) {
    if (text.isEmpty()) return 0;

    const bool isPale = strength_ <= paleStrength &&
                        (words.ink == look_(Tone::Ink) || words.ink == look_(Tone::InkSoft));
    Lettering letters = letteringOf(look_, text, words);
    const double width = letters.width, px = letters.font.pixelSize();
    if (words.align == Qt::AlignRight) baseline.rx() -= width;
    if (words.align == Qt::AlignHCenter) baseline.rx() -= width / 2;

    constexpr double capital = 0.76, deepest = 0.2; // of a letter's size
    if (told_)
        told_->push_back(fromQt({origin_ + (baseline - QPointF(0, capital * px)) * scale_,
                                 QSizeF(width, (capital + deepest) * px) * scale_}));
    add(Primitive::Text{text, std::move(letters), isPale ? look_(Tone::InkFaint) : words.ink,
                        words.above},
        baseline);
    return width;
}

void Drawing::box(const QRectF& box, double radius, const QColor& fill, const QColor& border,
                  double width, Qt::PenStyle style) {
    add(Primitive::Box{{{}, box.size()},
                       radius,
                       dimmed(fill),
                       dimmed(border),
                       width,
                       style != Qt::SolidLine && border.isValid()},
        box.topLeft());
}

void Drawing::dot(QPointF at, double radius, const QColor& fill, const QColor& border,
                  double width) {
    add(Primitive::Box{squareAround({}, radius), radius, dimmed(fill), dimmed(border), width, false,
                       true},
        at);
}

void Drawing::fill(const QPainterPath& path, const QColor& fill) {
    add(Primitive::Path{path, dimmed(fill)});
}

void Drawing::stroke(const QPainterPath& path, const QColor& ink, double width,
                     const QVector<double>& dashes) {
    add(Primitive::Path{path, dimmed(ink), width, dashes});
}

void Drawing::strokeAt(QPointF at, const QPainterPath& glyph, const QColor& ink, double width,
                       double scale) {
    add(Primitive::Path{glyph, dimmed(ink), width, {}, true}, at, scale);
}

void Drawing::arrowhead(QPointF tip, QPointF direction, QSizeF size, const QColor& ink) {
    const QPointF base = -direction * size.width();
    const QPointF side = QPointF(direction.y(), -direction.x()) * size.height() / 2;
    const QPainterPath head = polygon({{}, base + side, base - side});
    fill(head.translated(tip), ink);
}

void Drawing::record(PaintedShape::Kind kind, const QPainterPath& outline) {
    if (look_.shapes) add(PaintedShape{kind, outline});
}

} // namespace maqueta::views
