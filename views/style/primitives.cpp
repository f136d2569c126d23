#include "views/style/primitives.h"

#include "views/style/drawing.h"

#include <QFontMetricsF>
#include <QPaintEngine>

#include <cmath>

namespace maqueta::views {
namespace {

// A kept shape has so many places within a pixel, each way. Words have as many as Qt gives them,
// or single letters would jump to the next pixel.
constexpr double shapePhases = 4, textPhases = 64;
constexpr double largestKept = 700000; // pixels: larger ones are drawn faster than they are kept

enum class Kept : qint64 { Box, Path, Text, Symbol };

qint64 number(double x) {
    return std::llround(x * 256);
}

qint64 number(const QColor& colour) {
    return colour.isValid() ? qint64{colour.rgba()} : -1;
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

void paintAnew(QPainter& painter, const Primitive::Box& box) {
    QPen pen = box.border.isValid() ? QPen(box.border, box.width) : QPen(Qt::NoPen);
    if (box.isDashed) pen.setDashPattern({5 / box.width, 4 / box.width});
    painter.setPen(pen);
    painter.setBrush(box.fill.isValid() ? QBrush(box.fill) : QBrush(Qt::NoBrush));

    if (box.isDot)
        painter.drawEllipse(box.box);
    else if (box.radius > 0 || box.border.isValid())
        painter.drawRoundedRect(box.box, box.radius, box.radius);
    else
        painter.fillRect(box.box, box.fill);
}

void paintAnew(QPainter& painter, const Primitive::Path& path) {
    QPen pen = path.width > 0 ? roundPen(path.ink, path.width) : QPen(Qt::NoPen);
    if (!path.dashes.isEmpty()) {
        QVector<double> pattern = path.dashes;
        for (double& dash : pattern) dash /= path.width;
        pen.setCapStyle(Qt::FlatCap);
        pen.setDashPattern(pattern);
    }
    painter.setPen(pen);
    painter.setBrush(path.width > 0 ? QBrush(Qt::NoBrush) : QBrush(path.ink));
    painter.drawPath(path.path);
}

// It leaves the painter's transform and opacity as it found them.
class PrimitivePainter {
public:
    PrimitivePainter(QPainter& painter, const Look& look)
        : painter_(painter)
        , look_(look)
        , base_(painter.worldTransform())
        , opacity_(painter.opacity())
        , hasPixels_(painter.paintEngine()->type() == QPaintEngine::Raster &&
                     base_.type() <= QTransform::TxScale) {}
    ~PrimitivePainter() {
        transform(base_);
        painter_.setOpacity(opacity_);
    }
    Q_DISABLE_COPY_MOVE(PrimitivePainter)

    void paint(const Primitive& primitive) {
        world_ = QTransform(base_)
                     .translate(primitive.at.x(), primitive.at.y())
                     .scale(primitive.scale, primitive.scale);
        // Words are sharpest, and drawn fastest, where nothing scales them.
        if (hasPixels_ && std::abs(world_.m11() - 1) < 1e-6)
            world_ = QTransform::fromTranslate(world_.dx(), world_.dy());

        if (hasPixels_ && primitive.motion == Primitive::Motion::Glides)
            world_ *= QTransform::fromTranslate(std::round(world_.dx()) - world_.dx(),
                                                std::round(world_.dy()) - world_.dy());
        keeps_ = hasPixels_ && look_.stock && !look_.words &&
                 primitive.motion != Primitive::Motion::Changes;

        painter_.setOpacity(opacity_ * primitive.opacity);
        std::visit([&](const auto& what) { paint(what, primitive); }, primitive.what);
    }

private:
    void transform(const QTransform& world) {
        if (painter_.worldTransform() != world) painter_.setWorldTransform(world);
    }

    // What fades has another colour in each frame. So it is kept solid, and laid on more thinly.
    QColor madeSolid(const QColor& colour) {
        painter_.setOpacity(painter_.opacity() * colour.alphaF());
        return {colour.rgb()};
    }

    bool keeps(const QRectF& extent) const {
        const double scale = world_.m11() * painter_.device()->devicePixelRatioF();
        return keeps_ && extent.width() * extent.height() * scale * scale <= largestKept;
    }

    // All that the pixels depend on must be in the key.
    void paintKept(Stock::Key key, const QRectF& extent,
                   const std::function<void(QPainter&)>& anew) {
        const double pixelRatio = painter_.device()->devicePixelRatioF(),
                     scale = world_.m11() * pixelRatio;
        const QPointF origin = QPointF(world_.dx(), world_.dy()) * pixelRatio;
        const double phases = key.startsWith(qint64(Kept::Text)) ? textPhases : shapePhases;
        const auto phase = [phases](double x) {
            return std::floor((x - std::floor(x)) * phases) / phases;
        };
        const QPointF within(phase(origin.x()), phase(origin.y()));
        const QRect pixels = QRectF(extent.topLeft() * scale, extent.size() * scale)
                                 .toAlignedRect()
                                 .adjusted(-1, -1, 2, 2);

        key << number(scale) << number(within.x()) * 256 + number(within.y());
        const QPixmap* kept = look_.stock->pixels(key);
        if (!kept) {
            QPixmap made(pixels.size());
            made.fill(Qt::transparent);
            QPainter own(&made);
            own.setRenderHints(painter_.renderHints());
            own.translate(within - pixels.topLeft());
            own.scale(scale, scale);
            anew(own);
            own.end();
            made.setDevicePixelRatio(pixelRatio);
            kept = &look_.stock->add(key, made);
        }

        transform({});
        const QPointF whole(std::floor(origin.x()), std::floor(origin.y()));
        painter_.drawPixmap((whole + pixels.topLeft()) / pixelRatio, *kept);
    }

    void paint(const Primitive::Text& text, const Primitive& primitive) {
        const Lettering& letters = text.letters;
        if (look_.words) report(text);
        if (letters.shown.isEmpty()) return;

        // Qt puts letters on whole pixels. The baseline is rounded here, so that kept words stand
        // at the same height as others.
        constexpr double rounding = 1e-6; // It keeps the baseline within its row of pixels.
        if (hasPixels_)
            world_ *= QTransform::fromTranslate(0, std::floor(world_.dy() + 0.5) - world_.dy() +
                                                       rounding);

        if (keeps_ && letters.number > 0) {
            const QColor solid = madeSolid(text.ink);
            return paintKept({qint64(Kept::Text), letters.number, number(solid)}, letters.ink,
                             [&](QPainter& own) { writeWithoutGround(own, letters, solid); });
        }

        // An SVG is easier to edit where a text has its own place.
        const bool isPlain = !hasPixels_ && primitive.scale == 1;
        transform(isPlain ? base_ : world_);
        write(painter_, isPlain ? primitive.at : QPointF(), letters, text.ink);
    }

    void paint(Primitive::Box box, const Primitive&) {
        if (look_.shapes) report(box);

        const QRectF extent = box.box.adjusted(-box.width, -box.width, box.width, box.width);
        const bool isTinted = box.fill.isValid() && box.fill.alpha() < 255;
        if (!keeps(extent) || (isTinted && box.border.isValid()) ||
            (box.radius == 0 && !box.border.isValid())) {
            transform(world_);
            return paintAnew(painter_, box);
        }

        if (isTinted) box.fill = madeSolid(box.fill);
        paintKept({qint64(Kept::Box), number(box.box.width()), number(box.box.height()),
                   number(box.radius), number(box.fill), number(box.border), number(box.width),
                   box.isDashed * 2 + box.isDot},
                  extent, [&](QPainter& own) { paintAnew(own, box); });
    }

    void paint(const Primitive::Path& path, const Primitive&) {
        const QRectF extent =
            path.path.controlPointRect().adjusted(-path.width, -path.width, path.width, path.width);
        if (!path.isGlyph || !keeps(extent)) {
            transform(world_);
            return paintAnew(painter_, path);
        }

        Stock::Key key{qint64(Kept::Path), number(path.ink), number(path.width)};
        key.reserve(5 + 2 * path.path.elementCount());
        for (int i = 0; i < path.path.elementCount(); ++i) {
            const QPainterPath::Element e = path.path.elementAt(i);
            key << number(e.x) * 4 + qint64(e.type) << number(e.y);
        }
        paintKept(std::move(key), extent, [&](QPainter& own) { paintAnew(own, path); });
    }

    void paint(const Primitive::Image& image, const Primitive&) {
        const QRectF place = world_.mapRect(QRectF({}, image.size));
        transform({});
        painter_.drawPixmap(QRectF(place.topLeft().toPoint(), place.size()), image.pixels,
                            image.pixels.rect());
    }

    void paint(const std::shared_ptr<const Symbol>& symbol, const Primitive&) {
        if (symbol->number > 0 && keeps(symbol->extent))
            return paintKept({qint64(Kept::Symbol), symbol->number}, symbol->extent,
                             [&](QPainter& own) { views::paint(own, symbol->inside, {}); });

        transform(world_);
        views::paint(painter_, symbol->inside, {.words = look_.words, .shapes = look_.shapes});
    }

    QTransform toDevice() {
        transform(world_);
        return painter_.combinedTransform();
    }

    void paint(const PaintedShape& shape, const Primitive&) { report(shape); }

    void report(const PaintedShape& shape) {
        if (look_.shapes && look_.words && painter_.opacity() == 1)
            look_.shapes->push_back(
                {shape.kind, toDevice().map(shape.outline), look_.words->size()});
    }

    void report(const Primitive::Box& box) {
        const bool isRing = box.isDot && !box.fill.isValid();
        const bool isOpaque =
            !box.isDot && box.radius > 0 && box.fill.isValid() && box.fill.alpha() == 255;
        QPainterPath outline;
        outline.addRoundedRect(box.box, box.radius, box.radius);
        if (isRing || isOpaque)
            report(PaintedShape{isRing ? PaintedShape::Kind::Ring : PaintedShape::Kind::OpaqueBox,
                                outline});
    }

    // Qt adds up rounded widths of letters for the tight box, so only its height is exact.
    void report(const Primitive::Text& text) {
        const Lettering& letters = text.letters;
        if (letters.shown.isEmpty()) return look_.words->push_back({text.wanted, {}, {}});

        const QTransform device = toDevice();
        const QRectF tight = QFontMetricsF(letters.font).tightBoundingRect(letters.shown);
        look_.words->push_back({text.wanted, letters.shown,
                                device.mapRect(QRectF(0, tight.y(), letters.width, tight.height())),
                                letters.font.pixelSize() * device.m22(), text.above});
    }

    QPainter& painter_;
    const Look& look_;
    const QTransform base_;
    const double opacity_;
    const bool hasPixels_;
    // Both are of the primitive that is being painted.
    bool keeps_ = false;
    QTransform world_;
};

} // namespace

// Without a stock, each drawing has symbols of its own.
bool Primitive::operator==(const Primitive& other) const {
    if (at != other.at || scale != other.scale || opacity != other.opacity ||
        motion != other.motion)
        return false;
    if (what == other.what) return true;

    const auto* mine = std::get_if<std::shared_ptr<const Symbol>>(&what);
    const auto* others = std::get_if<std::shared_ptr<const Symbol>>(&other.what);
    return mine && others && (*mine)->inside == (*others)->inside;
}

QRectF Primitive::bounds() const {
    QRectF own;
    if (const auto* text = std::get_if<Text>(&what)) {
        const double px = text->letters.font.pixelSize();
        own = {-0.2 * px, -1.1 * px, text->letters.width + 0.4 * px, 1.5 * px};
    } else if (const auto* box = std::get_if<Box>(&what)) {
        own = box->box + QMarginsF(1, 1, 1, 1) * box->width;
    } else if (const auto* path = std::get_if<Path>(&what)) {
        own = path->path.controlPointRect() + QMarginsF(1, 1, 1, 1) * path->width;
    } else if (const auto* image = std::get_if<Image>(&what)) {
        own.setSize(image->size);
    } else if (const auto* symbol = std::get_if<std::shared_ptr<const Symbol>>(&what)) {
        own = (*symbol)->extent;
    }
    return {at + own.topLeft() * scale, own.size() * scale};
}

void paint(QPainter& painter, std::span<const Primitive> primitives, const Look& look) {
    PrimitivePainter each(painter, look);
    for (const Primitive& primitive : primitives) each.paint(primitive);
}

} // namespace maqueta::views
