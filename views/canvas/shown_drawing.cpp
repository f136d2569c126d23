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

QList<QRectF> differencesOf(const DrawnParts& before, const DrawnParts& now) {
    QMultiHash<QString, const Primitives*> old;
    for (auto part = before.rbegin(); part != before.rend(); ++part)
        old.insert(part->key, &part->primitives);

    QList<QRectF> boxes;
    const Primitives none;
    for (const DrawnPart& part : now) {
        const Primitives* earlier = old.take(part.key);
        addDifferences(earlier ? *earlier : none, part.primitives, boxes);
    }
    for (const Primitives* gone : std::as_const(old)) addDifferences(*gone, none, boxes);
    return boxes;
}

} // namespace

ShownDrawing::ShownDrawing(QGraphicsView& view, const CanvasScene& scene)
    : QObject(&view), view_(view), scene_(scene) {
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

void ShownDrawing::refresh() {
    constexpr qsizetype mostBoxes = 60;
    QWidget& surface = *view_.viewport();
    if (!surface.isVisible() || !surface.updatesEnabled()) return;
    if (toView_ != view_.viewportTransform() || !scene_.marks().affected.isEmpty())
        return surface.update();

    const DrawnParts before = std::exchange(shown_, draw());
    QList<QRectF> boxes = differencesOf(before, shown_);
    if (boxes.size() > mostBoxes)
        boxes = {std::reduce(boxes.begin(), boxes.end(), QRectF(), std::bit_or())};

    for (const QRectF& box : std::as_const(boxes))
        surface.update(toView_.mapRect(box).toAlignedRect().adjusted(-3, -3, 3, 3));
}

// Whoever changes more than the frame asks for all of the view.
void ShownDrawing::paint(QPainter& painter, const QRectF& exposed) {
    const double pixel = 1 / view_.transform().m11();
    const QRectF around = exposed + QMarginsF(1, 1, 1, 1) * 3 * pixel;
    const bool isWhole =
        view_.viewportTransform().mapRect(exposed).toRect().contains(view_.viewport()->rect());
    if (isWhole || toView_ != view_.viewportTransform()) shown_ = draw();

    for (const DrawnPart& part : shown_) {
        const auto isExposed = [&](const Primitive& each) {
            return each.bounds().intersects(around);
        };
        if (isWhole || std::ranges::any_of(part.primitives, isExposed))
            views::paint(painter, part.primitives, scene_.look());
    }
}

} // namespace maqueta::views
