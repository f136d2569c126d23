#include "views/style/drawing.h"

#include "diagram/export/outline.h"
#include "diagram/text/label_width.h"
#include "diagram/text/short_names.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <QFontMetricsF>
#include <QPaintEngine>

#include <cmath>

namespace maqueta::views {
namespace {

// A kept shape has so many places within a pixel, each way. Words have as many as Qt gives them,
// or single letters would jump to the next pixel.
constexpr double shapePhases = 4, textPhases = 64;
constexpr double largestKept = 700000; // pixels: larger ones are drawn faster than they are kept

// What kind of shape a key belongs to; shape() is given keys of other kinds by its callers.
enum class Kept : qint64 { Box = -1, Fill = -2, Stroke = -3, Dot = -4, Text = -5 };

qint64 number(double x) {
    return std::llround(x * 256);
}
qint64 number(const QColor& colour) {
    return colour.isValid() ? qint64{colour.rgba()} : -1;
}

Stock::ShapeKey keyOf(Kept kind, const QPainterPath& path, const QColor& ink, double width,
                      double scale) {
    Stock::ShapeKey key{qint64(kind), number(ink), number(width), number(scale)};
    key.reserve(4 + 2 * path.elementCount());
    for (int i = 0; i < path.elementCount(); ++i) {
        const QPainterPath::Element e = path.elementAt(i);
        key << (number(e.x) << 2 | qint64(e.type)) << number(e.y);
    }
    return key;
}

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
    const double px = look.px(words.px);
    const size_t names = look.names && words.widest > 0 ? look.names->hash : 0;
    const Stock::TextKey key{text, qRound(px), words.weight, words.mono, words.widest, names};
    if (look.stock)
        if (const Lettering* kept = look.stock->lettering(key)) return *kept;
    const QFont font = words.mono ? monoFont(px, words.weight) : textFont(px, words.weight);
    // A control character has no glyph, and an SVG that holds one is no XML.
    const QString plain = toQString(diagram::plainText(text.toStdString()));
    Lettering made{
        .shown = plain, .width = QFontMetricsF(font).horizontalAdvance(plain), .font = font};
    narrowToMeasure(made, words);

    if (words.widest > 0 && made.width > words.widest) shortenToWidest(made, look, words.widest);
    if (!look.stock) return made;

    made.ink = QFontMetricsF(made.font).tightBoundingRect(made.shown).adjusted(-1, -1, 1, 1);
    return look.stock->add(key, made);
}

void write(QPainter& painter, QPointF at, const Lettering& letters, const QColor& ink) {
    painter.setFont(letters.font);
    painter.setPen(ink);
    painter.drawText(at, letters.shown);
}

// Qt corrects the edges of letters only on an opaque ground. So they are written on the ground that
// such ink usually has, and that picture says how much of the ink each pixel gets.
void writeWithoutGround(QPainter& painter, const Lettering& letters, const QColor& ink) {
    const bool dark = ink.lightnessF() < 0.5F;
    QImage cover(painter.device()->width(), painter.device()->height(), QImage::Format_RGB32);
    cover.fill(dark ? Qt::white : Qt::black);
    QPainter onGround(&cover);
    onGround.setWorldTransform(painter.worldTransform());
    write(onGround, {}, letters, dark ? Qt::black : Qt::white);
    onGround.end();
    if (dark) cover.invertPixels();
    QImage words(cover.size(), QImage::Format_ARGB32_Premultiplied);
    words.fill(ink);
    words.setAlphaChannel(cover);
    painter.resetTransform();
    painter.drawImage(0, 0, words);
}

// What fades has another colour in each frame. So it is kept solid, and laid on more thinly.
class Faded {
public:
    Faded(QPainter& painter, const QColor& colour)
        : solid(colour.rgb()), painter_(painter), before_(painter.opacity()) {
        if (colour.alpha() < 255) painter.setOpacity(before_ * colour.alphaF());
    }
    ~Faded() { painter_.setOpacity(before_); }
    Q_DISABLE_COPY_MOVE(Faded)

    const QColor solid;

private:
    QPainter& painter_;
    double before_;
};

} // namespace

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
    if (strength_ >= 1) return colour;
    const QColor ground = look_(Tone::Canvas);
    const auto mix = [this](int from, int to) { return qRound(from + (to - from) * strength_); };
    return {mix(ground.red(), colour.red()), mix(ground.green(), colour.green()),
            mix(ground.blue(), colour.blue()), colour.alpha()};
}

bool Drawing::takesFromStock() const {
    return look_.stock && !look_.words && p_.paintEngine()->type() == QPaintEngine::Raster &&
           p_.worldTransform().type() <= QTransform::TxScale;
}

void Drawing::shape(const Stock::ShapeKey& key, QPointF at, const QRectF& extent,
                    const std::function<void(Drawing&)>& draw) {
    const double pixelRatio = p_.device()->devicePixelRatioF();
    const QTransform world = p_.worldTransform();
    const double scale = world.m11() * pixelRatio;
    const QSizeF size = extent.size() * scale;
    if (!takesFromStock() || size.width() * size.height() > largestKept) {
        p_.save();
        p_.translate(at);
        draw(*this);
        p_.restore();
        return;
    }
    // The whole pixels that the shape covers, and where its origin lies within a pixel.
    const QPointF origin = world.map(at) * pixelRatio;
    const double phases = key.startsWith(qint64(Kept::Text)) ? textPhases : shapePhases;
    const auto phase = [phases](double x) {
        return std::floor((x - std::floor(x)) * phases) / phases;
    };
    const QPointF within(phase(origin.x()), phase(origin.y()));
    const QPoint corner(static_cast<int>(std::floor(extent.left() * scale)) - 1,
                        static_cast<int>(std::floor(extent.top() * scale)) - 1);
    Stock::ShapeKey whole = key;
    whole << number(scale) << number(within.x()) * 256 + number(within.y()) << number(strength_)
          << number(look_.px(12)) * 2 + (look_.theme == Theme::Dark);
    const QPixmap* kept = look_.stock->shape(whole);
    if (!kept) {
        const QSize pixels(static_cast<int>(std::ceil(extent.right() * scale)) + 2 - corner.x(),
                           static_cast<int>(std::ceil(extent.bottom() * scale)) + 2 - corner.y());
        QPixmap made(pixels);
        made.fill(Qt::transparent);
        QPainter painter(&made);
        painter.setRenderHints(p_.renderHints());
        painter.translate(within - corner);
        painter.scale(scale, scale);
        Look plain = look_;
        plain.stock = nullptr;
        Drawing inner(painter, plain, strength_);
        draw(inner);
        painter.end();
        made.setDevicePixelRatio(pixelRatio);
        kept = &look_.stock->add(whole, made);
    }
    const QPointF place(std::floor(origin.x()) + corner.x(), std::floor(origin.y()) + corner.y());
    p_.setWorldTransform({});
    p_.drawPixmap(place / pixelRatio, *kept);
    p_.setWorldTransform(world);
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
    if (look_.words && !text.isEmpty()) look_.words->push_back({text, {}, {}});
}

double Drawing::text(QPointF baseline, const QString& text, const Words& given) {
    if (text.isEmpty()) return 0;

    Words words = given;
    if (strength_ <= paleStrength &&
        (words.ink == look_(Tone::Ink) || words.ink == look_(Tone::InkSoft)))
        words.ink = look_(Tone::InkFaint);
    const Lettering letters = letteringOf(look_, text, words);
    const double w = letters.width;
    double x = baseline.x();
    if (words.align == Qt::AlignRight) x -= w;
    if (words.align == Qt::AlignHCenter) x -= w / 2;
    // Qt puts letters on whole pixels. The baseline is rounded here, so that kept words stand at
    // the same height as others.
    double y = baseline.y();
    const QTransform world = p_.worldTransform();
    if (p_.paintEngine()->type() == QPaintEngine::Raster && world.type() <= QTransform::TxScale)
        y = (std::floor(world.map(QPointF(x, y)).y() + 0.5) - world.dy()) / world.m22();
    if (takesFromStock()) {
        constexpr double rounding = 1e-6; // It keeps the baseline within its row of pixels.
        const Faded faded(p_, words.ink);
        shape({qint64(Kept::Text), letters.number, number(faded.solid)}, {x, y + rounding},
              letters.ink, [&](Drawing& d) { writeWithoutGround(d.p_, letters, faded.solid); });
    } else {
        write(p_, {x, y}, letters, words.ink);
    }
    if (told_) {
        constexpr double capital = 0.76, deepest = 0.2; // of a letter's size
        const double px = letters.font.pixelSize();
        told_->append(QRectF(x, baseline.y() - capital * px, w, (capital + deepest) * px));
    }
    if (look_.words) {
        const QTransform device = p_.combinedTransform();
        // Qt adds up rounded widths of letters for the tight box, so only its height is exact.
        const QRectF tight = QFontMetricsF(letters.font).tightBoundingRect(letters.shown);
        const QRectF ink(x, baseline.y() + tight.y(), w, tight.height());
        look_.words->push_back({text, letters.shown, device.mapRect(ink),
                                letters.font.pixelSize() * device.m22(), words.above});
    }
    return w;
}

void Drawing::box(const QRectF& box, double radius, const QColor& fill, const QColor& border,
                  double width, Qt::PenStyle style) {
    if (fill.isValid() && fill.alpha() < 255) {
        if (border.isValid() || !takesFromStock())
            return boxAnew(box, radius, fill, border, width, style);
        const Faded faded(p_, fill);
        return this->box(box, radius, faded.solid);
    }
    if (look_.shapes && fill.isValid()) {
        QPainterPath outline;
        outline.addRoundedRect(box, radius, radius);
        record(PaintedShape::Kind::OpaqueBox, outline);
    }

    const QRectF around(QPointF(), box.size());
    shape({qint64(Kept::Box), number(box.width()), number(box.height()), number(radius),
           number(fill), number(border), number(width), qint64(style)},
          box.topLeft(), around.adjusted(-width, -width, width, width),
          [&](Drawing& d) { d.boxAnew(around, radius, fill, border, width, style); });
}

void Drawing::boxAnew(const QRectF& box, double radius, const QColor& fill, const QColor& border,
                      double width, Qt::PenStyle style) {
    p_.setBrush(fill.isValid() ? QBrush(dimmed(fill)) : QBrush(Qt::NoBrush));
    if (border.isValid()) {
        QPen pen(dimmed(border), width, style);
        if (style != Qt::SolidLine) pen.setDashPattern({5 / width, 4 / width});
        p_.setPen(pen);
    } else {
        p_.setPen(Qt::NoPen);
    }
    p_.drawRoundedRect(box, radius, radius);
}

void Drawing::fill(const QPainterPath& path, const QColor& fill) {
    p_.setPen(Qt::NoPen);
    p_.setBrush(dimmed(fill));
    p_.drawPath(path);
}

void Drawing::stroke(const QPainterPath& path, const QColor& ink, double width,
                     const QVector<double>& dashes) {
    QPen pen = roundPen(dimmed(ink), width);
    if (!dashes.isEmpty()) {
        QVector<double> pattern = dashes;
        for (double& d : pattern) d /= width;
        pen.setCapStyle(Qt::FlatCap);
        pen.setDashPattern(pattern);
    }
    p_.setPen(pen);
    p_.setBrush(Qt::NoBrush);
    p_.drawPath(path);
}

void Drawing::arrowhead(QPointF tip, QPointF direction, QSizeF size, const QColor& ink) {
    const QPointF base = -direction * size.width();
    const QPointF side = QPointF(direction.y(), -direction.x()) * size.height() / 2;
    const QPainterPath head = polygon({{}, base + side, base - side});
    fill(head.translated(tip), ink);
}

void Drawing::record(PaintedShape::Kind kind, const QPainterPath& outline) {
    if (!look_.shapes || !look_.words || p_.opacity() < 1) return;
    look_.shapes->push_back({kind, p_.combinedTransform().map(outline), look_.words->size()});
}

void Drawing::fillAt(QPointF at, const QPainterPath& glyph, const QColor& fill, double scale) {
    const QRectF around = glyph.boundingRect();
    shape(keyOf(Kept::Fill, glyph, fill, 0, scale), at,
          {around.topLeft() * scale, around.size() * scale}, [&](Drawing& d) {
              d.p_.scale(scale, scale);
              d.fill(glyph, fill);
          });
}

void Drawing::strokeAt(QPointF at, const QPainterPath& glyph, const QColor& ink, double width,
                       double scale) {
    const QRectF around = glyph.boundingRect().adjusted(-width, -width, width, width);
    shape(keyOf(Kept::Stroke, glyph, ink, width, scale), at,
          {around.topLeft() * scale, around.size() * scale}, [&](Drawing& d) {
              d.p_.scale(scale, scale);
              d.stroke(glyph, ink, width);
          });
}

void Drawing::dot(QPointF at, double radius, const QColor& fill, const QColor& border,
                  double width) {
    if (look_.shapes && !fill.isValid()) {
        QPainterPath ring;
        ring.addEllipse(at, radius, radius);
        record(PaintedShape::Kind::Ring, ring);
    }

    const double r = radius + width;
    shape({qint64(Kept::Dot), number(radius), number(fill), number(border), number(width)}, at,
          {-r, -r, 2 * r, 2 * r}, [&](Drawing& d) {
              d.p_.setBrush(fill.isValid() ? QBrush(d.dimmed(fill)) : QBrush(Qt::NoBrush));
              d.p_.setPen(border.isValid() ? QPen(d.dimmed(border), width) : QPen(Qt::NoPen));
              d.p_.drawEllipse(QPointF(), radius, radius);
          });
}

} // namespace maqueta::views
