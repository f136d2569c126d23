#include "views/canvas/application/board_zoom.h"

#include "diagram/application/board.h"
#include "diagram/application/worker_line.h"
#include "views/canvas/canvas_scene.h"
#include "views/style/drawing.h"

#include <QScopeGuard>

namespace maqueta::views {

double BoardZoom::leastWords() const {
    return scene_.look_.smallestText() / diagram::smallWords;
}

double BoardZoom::wantedWords() const {
    return leastWords() * std::max(1.0, scene_.look_.letters);
}

// A smaller board is laid out within one frame, so that a drag shows its result at once.
bool BoardZoom::isTooLargeToWaitFor() const {
    constexpr std::size_t mostObjects = 100;
    const Frame& frame = scene_.frame();
    const bool isFigure = frame.options().pageWidth > 0 || frame.options().liveFigure;
    return scene_.look_.isOfWindow() && !isFigure && frame.application &&
           frame.application->nodes.size() > mostObjects;
}

diagram::ZoomedBoard BoardZoom::current() const {
    return {.picture = scene_.frame().picture,
            .graph = scene_.frame().application,
            .options = scene_.layoutOptions(),
            .larger = larger_,
            .wider = wider_,
            .layout = scene_.board() ? scene_.layout_ : diagram::Layout()};
}

void BoardZoom::take(diagram::ZoomedBoard board) {
    larger_ = board.larger;
    wider_ = board.wider;
    scene_.layout_ = std::move(board.layout);
}

void BoardZoom::reset() {
    wider_ = 1;
    fitted_.reset();
    dropOrders();
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): Qt owns the queued calls.
void BoardZoom::layOut() {
    diagram::ZoomedBoard board = current();
    if (!isTooLargeToWaitFor()) {
        dropOrders();
        board.layOut();
        return take(std::move(board));
    }

    if (!scene_.board())
        scene_.layout_ =
            diagram::layoutAround(diagram::waitingBoard(board.options), *board.picture, {});
    isOutdated_ = true;
    order();
}

void BoardZoom::follow() {
    if (scene_.board()->onPaper) return;
    const double larger = diagram::upToBoardStep(wantedWords() / scene_.look_.scale);
    if (std::exchange(larger_, larger) != larger) scene_.relayout();
}

bool BoardZoom::isArranging() const {
    return isOutdated_ || roomToFit_ || (coming_.valid() && !isComingUnwanted_);
}

void BoardZoom::dropOrders() {
    isOutdated_ = false;
    roomToFit_.reset();
    isComingUnwanted_ = true;
}

// One event may change the frame, the zoom and the room, so the work begins after it.
void BoardZoom::order() {
    QMetaObject::invokeMethod(
        &scene_, [this] { startNext(); }, Qt::QueuedConnection);
}

// One board is made at a time, always for the newest frame.
void BoardZoom::startNext() {
    if (coming_.valid() || !isArranging()) return;

    isOutdated_ = isComingUnwanted_ = false;
    const auto work = [this, room = std::exchange(roomToFit_, {})](diagram::ZoomedBoard board) {
        const auto report = qScopeGuard([&] {
            QMetaObject::invokeMethod(
                &scene_, [this, room] { arrive(room); }, Qt::QueuedConnection);
        });
        board.layOut();
        if (room) board.fitInto(*room);
        return board;
    };
    coming_ = std::async(std::launch::async, work, current());
}

void BoardZoom::arrive(const std::optional<diagram::BoardRoom>& room) {
    diagram::ZoomedBoard board = coming_.get();
    order();
    if (isComingUnwanted_) return;

    if (room) {
        fitted_ = {*room, board.layout.bounds, board.scale};
        if (room == roomToFit_) roomToFit_.reset();
        take(std::move(board));
    } else {
        scene_.layout_ = std::move(board.layout);
    }
    scene_.showArrivedBoard(room.has_value());
    follow(); // The user may have zoomed meanwhile.
}

void BoardZoom::fitBoard(const diagram::BoardRoom& room) {
    double& scale = scene_.look_.scale;
    if (!isTooLargeToWaitFor()) {
        diagram::ZoomedBoard board = current();
        board.fitInto(room);

        scale = board.scale;
        const bool isNew =
            board.layout.as<diagram::ApplicationLayout>()->board.get() != scene_.board();
        take(std::move(board));
        if (isNew) scene_.followLayout();
    } else if (fitted_ && fitted_->room == room && fitted_->bounds == scene_.layout_.bounds) {
        scale = fitted_->scale;
    } else {
        roomToFit_ = room;
        order();
    }
}

// It stands in the middle of the room above the workers, and is never folded.
QRectF BoardZoom::fitLiveFigure(QSizeF room) {
    constexpr double margin = 14, largest = 1.9;
    const double foot = diagram::WorkerLine::height * wantedWords() + (scene_.hasButtons_ ? 22 : 0);
    const QSizeF free = (room - QSizeF(2 * margin, foot + margin)).expandedTo({60, 30});
    const double scale = scene_.look_.scale =
        std::min(diagram::scaleToFit(scene_.layout_.bounds, {free.width(), free.height()}),
                 largest * scene_.look_.slide);

    const QPointF middle(room.width() / 2, margin + free.height() / 2);
    return {toQt(scene_.layout_.bounds).center() - middle / scale, room / scale};
}

QRectF BoardZoom::fit(QSizeF room, double largest) {
    if (scene_.board()->isLive) return fitLiveFigure(room);

    constexpr double margin = 14;
    constexpr double above = 8;
    constexpr double buttons = 22;
    constexpr double largestOfBoard = 1.25;
    const bool paper = scene_.board()->onPaper;
    const Look& look = scene_.look_;
    double& scale = scene_.look_.scale;

    QSizeF free = room;
    if (paper) {
        scale = std::min(diagram::scaleToFit(scene_.layout_.bounds, {room.width(), room.height()}),
                         largest);
    } else {
        const double foot =
            diagram::WorkerLine::height * wantedWords() + (scene_.hasButtons_ ? buttons : above);
        free = (room - QSizeF(2 * margin, foot + above)).expandedTo({60, 30});
        fitBoard({.size = {free.width(), free.height()},
                  .words = wantedWords(),
                  .leastWords = leastWords(),
                  .largestScale = std::min(largest, largestOfBoard),
                  .isOfWindow = look.isOfWindow(),
                  .scrolls = !look.presenting || look.isOfWindow()});
    }

    const QRectF all = toQt(scene_.layout_.bounds);
    const double spare = std::max(0.0, free.height() / scale - all.height());
    const double x = std::min(all.center().x() - room.width() / scale / 2,
                              all.x() - (paper ? 0 : margin / scale));
    return QRectF({x, all.y() - spare * 0.35 - (paper ? 0 : above / scale)}, room / scale);
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

} // namespace maqueta::views
