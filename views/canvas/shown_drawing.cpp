#include "views/canvas/shown_drawing.h"

#include "views/canvas/canvas_scene.h"

#include <numeric>

namespace maqueta::views {
namespace {

// Scrubbing, jumps and high speeds cut.
Transition::Mode modeBetween(const Frame& before, const Frame& frame) {
    constexpr double fastest = 4, longestTickMs = 700;
    const double passed = frame.movieMs - before.movieMs;
    const bool plays = !frame.settled || !before.settled;
    if (!frame.film || !plays || passed < 0 || passed > longestTickMs || frame.speed > fastest)
        return Transition::Mode::Cuts;
    return frame.reducedMotion ? Transition::Mode::Fades : Transition::Mode::Moves;
}

// Adds the bounds of the primitives in which two versions of a part differ.
void addDifferences(const Primitives& before, const Primitives& now, QList<QRectF>& boxes) {
    for (std::size_t i = 0; i < std::max(before.size(), now.size()); ++i) {
        if (i < before.size() && i < now.size() && before[i] == now[i]) continue;
        if (i < before.size()) boxes << before[i].bounds();
        if (i < now.size()) boxes << now[i].bounds();
    }
}

// Returns the pixels in which the parts of one layer differ.
QRegion differencesOf(const DrawnParts& before, const DrawnParts& now, bool areBelowMotion,
                      const QTransform& toView) {
    constexpr qsizetype mostBoxes = 60;
    QMultiHash<QString, const Primitives*> old;
    for (auto part = before.rbegin(); part != before.rend(); ++part)
        if (part->isBelowMotion == areBelowMotion) old.insert(part->key, &part->primitives);

    QList<QRectF> boxes;
    const Primitives none;
    for (const DrawnPart& part : now) {
        if (part.isBelowMotion != areBelowMotion) continue;
        const Primitives* earlier = old.take(part.key);
        addDifferences(earlier ? *earlier : none, part.primitives, boxes);
    }
    for (const Primitives* gone : std::as_const(old)) addDifferences(*gone, none, boxes);
    if (boxes.size() > mostBoxes)
        boxes = {std::reduce(boxes.begin(), boxes.end(), QRectF(), std::bit_or())};

    QRegion region;
    for (const QRectF& box : std::as_const(boxes))
        region += toView.mapRect(box).toAlignedRect().adjusted(-3, -3, 3, 3);
    return region;
}

int areaOf(const QRegion& region) {
    return std::accumulate(region.begin(), region.end(), 0, [](int sum, const QRect& box) {
        return sum + box.width() * box.height();
    });
}

} // namespace

ShownDrawing::ShownDrawing(QGraphicsView& view, const CanvasScene& scene, Ground ground)
    : QObject(&view), view_(view), scene_(scene), ground_(std::move(ground)) {
    clock_.start();
    next_.setSingleShot(true);
    next_.setTimerType(Qt::PreciseTimer);
    connect(&next_, &QTimer::timeout, this, &ShownDrawing::refresh);
}

void ShownDrawing::follow(const Frame& before, const Frame& frame) {
    const Transition::Mode mode = modeBetween(before, frame);
    if (mode == Transition::Mode::Cuts && frame.movieMs != before.movieMs) cut();
    mode_ = std::max(mode_, mode);
    next_.start(0);
}

QRectF ShownDrawing::seen() const {
    return view_.viewportTransform().inverted().mapRect(QRectF(view_.viewport()->rect()));
}

// A picture that is fitted anew for a frame glides to its new size, too.
DrawnParts ShownDrawing::draw() {
    constexpr int frameMs = 17;
    const Transition::Mode mode = std::exchange(mode_, Transition::Mode::Cuts);
    const QTransform before = std::exchange(toView_, view_.viewportTransform());
    if (before != toView_)
        mode == Transition::Mode::Cuts ? cut() : transition_.rebase(before * toView_.inverted());
    if (scene_.look().words) cut();

    scene_.look().stock->pixelRatio = view_.devicePixelRatioF();
    DrawnParts drawing = transition_.follow(scene_.drawing(seen()).value_or(DrawnParts()),
                                            double(clock_.elapsed()), mode);
    transition_.isRunning() ? next_.start(frameMs) : next_.stop();
    return drawing;
}

// Returns the pixels that have changed.
QRegion ShownDrawing::replaceDrawing() {
    const QRect all = view_.viewport()->rect();
    const bool hasMoved = toView_ != view_.viewportTransform();
    const DrawnParts before = std::exchange(shown_, draw());
    const QRegion still = hasMoved ? all : differencesOf(before, shown_, true, toView_) & all;

    stale_ += still;
    isRestless_ = 2 * areaOf(still) > areaOf(all);
    return still + differencesOf(before, shown_, false, toView_);
}

void ShownDrawing::refresh() {
    QWidget& surface = *view_.viewport();
    if (!surface.isVisible() || !surface.updatesEnabled()) return;

    const bool paintsAll =
        toView_ != view_.viewportTransform() || !scene_.marks().affected.isEmpty();
    paintsAll ? surface.update() : surface.update(replaceDrawing());
}

void ShownDrawing::paintParts(QPainter& painter, const QRectF& area, bool areBelowMotion) const {
    const QRectF around = area + QMarginsF(3, 3, 3, 3) / toView_.m11();
    const auto isExposed = [&](const Primitive& each) { return each.bounds().intersects(around); };
    if (areBelowMotion) ground_(painter, area);

    // A test is told of all words, wherever they are.
    for (const DrawnPart& part : shown_)
        if (part.isBelowMotion == areBelowMotion &&
            (scene_.look().words || std::ranges::any_of(part.primitives, isExposed)))
            views::paint(painter, part.primitives, scene_.look());
}

void ShownDrawing::refreshStillLayer() {
    const QSize size = view_.viewport()->size() * view_.devicePixelRatioF();
    if (theme_ != scene_.look().theme || stillLayer_.size() != size) {
        theme_ = scene_.look().theme;
        stillLayer_ = QPixmap(size);
        stillLayer_.setDevicePixelRatio(view_.devicePixelRatioF());
        forgetGround();
    }
    if (stale_.isEmpty()) return;

    QPainter painter(&stillLayer_);
    painter.setRenderHints(view_.renderHints());
    painter.setClipRegion(stale_);
    painter.setWorldTransform(toView_);
    const QRectF pixels = std::exchange(stale_, {}).boundingRect().adjusted(-1, -1, 1, 1);
    paintParts(painter, toView_.inverted().mapRect(pixels), true);
}

// Whoever changes more than the frame asks for all of the view.
void ShownDrawing::paint(QPainter& painter, const QRectF& exposed) {
    const bool isWhole =
        view_.viewportTransform().mapRect(exposed).toRect().contains(view_.viewport()->rect());
    if (isWhole || toView_ != view_.viewportTransform()) replaceDrawing();

    if (isRestless_ || scene_.look().words) {
        paintParts(painter, exposed, true);
    } else {
        refreshStillLayer();
        const QTransform world = painter.worldTransform();
        painter.resetTransform();
        painter.drawPixmap(0, 0, stillLayer_);
        painter.setWorldTransform(world);
    }
    paintParts(painter, exposed, false);
}

} // namespace maqueta::views
