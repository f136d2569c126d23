// What lies under everything on the canvas: the grid, and the roads of many workers.
#include "views/canvas/canvas_scene.h"

#include <QPaintEngine>
#include <QPainter>
#include <QPixmap>

#include <cmath>

namespace maqueta::views {
namespace {

// A dot of the grid, to be stamped: drawn one by one, round points cost two thirds of a frame.
QPixmap gridDot(double size, const QColor& ink, double pixelRatio) {
    const int side = static_cast<int>(std::ceil(size)) + 2;
    QPixmap dot(QSize(side, side) * pixelRatio);
    dot.setDevicePixelRatio(pixelRatio);
    dot.fill(Qt::transparent);
    QPainter p(&dot);
    p.setRenderHint(QPainter::Antialiasing);
    p.setPen(Qt::NoPen);
    p.setBrush(ink);
    p.drawEllipse(QPointF(side / 2.0, side / 2.0), size / 2, size / 2);
    return dot;
}

} // namespace

void CanvasScene::drawGround(QPainter& painter, const QRectF& rect) const {
    constexpr double dotSize = 1.4;
    painter.fillRect(rect, look_(Tone::Canvas));
    if (look_.scale < 0.5) return;
    painter.save();
    QVector<QPointF> dots;
    const double left = std::floor(rect.left() / gridStep) * gridStep;
    const double top = std::floor(rect.top() / gridStep) * gridStep;
    for (double x = left; x < rect.right(); x += gridStep)
        for (double y = top; y < rect.bottom(); y += gridStep) dots.append({x + 1, y + 1});
    if (painter.paintEngine()->type() == QPaintEngine::Raster) {
        const QTransform world = painter.worldTransform();
        const QPixmap dot = gridDot(dotSize * world.m11(), look_(Tone::Line),
                                    painter.device()->devicePixelRatioF());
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
        painter.setPen(QPen(look_(Tone::Line), dotSize, Qt::SolidLine, Qt::RoundCap));
        painter.drawPoints(dots.constData(), int(dots.size()));
    }
    painter.restore();
}

// Seen from the same place it is one picture, frame after frame.
void CanvasScene::drawBackground(QPainter* painter, const QRectF& rect) {
    wordBoxes_.clear();
    const QTransform world = painter->worldTransform();
    if (!look_.stock || painter->paintEngine()->type() != QPaintEngine::Raster ||
        world.type() > QTransform::TxScale) {
        drawGround(*painter, rect);
        return;
    }
    const Ground wanted{.pixels = {}, .rect = rect, .world = world, .theme = look_.theme};
    const bool same = ground_.rect == wanted.rect && ground_.world == wanted.world &&
                      ground_.theme == wanted.theme &&
                      ground_.pixels.devicePixelRatio() == painter->device()->devicePixelRatioF();
    if (!same) renewGround(wanted, *painter);
    painter->setWorldTransform({});
    painter->drawPixmap(world.mapRect(rect).toAlignedRect().topLeft(), ground_.pixels);
    painter->setWorldTransform(world);
}

void CanvasScene::renewGround(const Ground& wanted, const QPainter& like) {
    const double ratio = like.device()->devicePixelRatioF();
    const QRect seen = wanted.world.mapRect(wanted.rect).toAlignedRect();
    ground_ = wanted;
    ground_.pixels = QPixmap(seen.size() * ratio);
    ground_.pixels.setDevicePixelRatio(ratio);
    ground_.pixels.fill(look_(Tone::Canvas));
    QPainter own(&ground_.pixels);
    own.setWorldTransform(wanted.world * QTransform::fromTranslate(-seen.x(), -seen.y()));
    drawGround(own, wanted.rect);
}

} // namespace maqueta::views
