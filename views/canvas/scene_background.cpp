#include "views/canvas/scene_background.h"

#include "views/canvas/arrange.h"

#include <QPaintEngine>

#include <cmath>

namespace maqueta::views {
namespace {

// A dot of the grid, to be stamped: drawn one by one, round points cost two thirds of a frame.
QPixmap gridDot(double size, const QColor& ink, double pixelRatio) {
    const int side = static_cast<int>(std::ceil(size)) + 2;
    QPixmap dot(QSize(side, side) * pixelRatio);
    dot.setDevicePixelRatio(pixelRatio);
    dot.fill(Qt::transparent);
    SmoothPainter p(&dot);
    p.setPen(Qt::NoPen);
    p.setBrush(ink);
    p.drawEllipse(QPointF(side / 2.0, side / 2.0), size / 2, size / 2);
    return dot;
}

} // namespace

void SceneBackground::draw(QPainter& painter, const QRectF& rect, const Look& look) {
    constexpr double dotSize = 1.4;
    painter.fillRect(rect, look(Tone::Canvas));
    if (look.scale < 0.5) return;
    painter.save();
    QVector<QPointF> dots;
    const double left = std::floor(rect.left() / gridStep) * gridStep;
    const double top = std::floor(rect.top() / gridStep) * gridStep;
    for (double x = left; x < rect.right(); x += gridStep)
        for (double y = top; y < rect.bottom(); y += gridStep) dots.append({x + 1, y + 1});
    if (painter.paintEngine()->type() == QPaintEngine::Raster) {
        const QTransform world = painter.worldTransform();
        const QPixmap dot =
            gridDot(dotSize * world.m11(), look(Tone::Line), painter.device()->devicePixelRatioF());
        QVector<QPainter::PixmapFragment> stamps;
        stamps.reserve(dots.size());
        for (const QPointF& at : dots)
            stamps.append(QPainter::PixmapFragment::create(
                world.map(at), QRectF(QPointF(), QSizeF(dot.size())), 1 / dot.devicePixelRatio(),
                1 / dot.devicePixelRatio()));
        painter.setWorldTransform({});
        painter.drawPixmapFragments(stamps.constData(), int(stamps.size()), dot);
    } else {
        painter.setRenderHint(QPainter::Antialiasing, true);
        painter.setPen(QPen(look(Tone::Line), dotSize, Qt::SolidLine, Qt::RoundCap));
        painter.drawPoints(dots.constData(), int(dots.size()));
    }
    painter.restore();
}

void SceneBackground::drawCached(QPainter& painter, const QRectF& rect, const Look& look) {
    const QTransform world = painter.worldTransform();
    if (!look.stock || painter.paintEngine()->type() != QPaintEngine::Raster ||
        world.type() > QTransform::TxScale)
        return draw(painter, rect, look);
    const double ratio = painter.device()->devicePixelRatioF();
    const QRect seen = world.mapRect(rect).toAlignedRect();
    if (rect_ != rect || world_ != world || theme_ != look.theme ||
        pixels_.devicePixelRatio() != ratio) {
        rect_ = rect;
        world_ = world;
        theme_ = look.theme;
        pixels_ = QPixmap(seen.size() * ratio);
        pixels_.setDevicePixelRatio(ratio);
        pixels_.fill(look(Tone::Canvas));
        QPainter own(&pixels_);
        own.setWorldTransform(world * QTransform::fromTranslate(-seen.x(), -seen.y()));
        draw(own, rect, look);
    }
    painter.setWorldTransform({});
    painter.drawPixmap(seen.topLeft(), pixels_);
    painter.setWorldTransform(world);
}

} // namespace maqueta::views
