#include "views/canvas/tools/zoom_tool.h"

#include "diagram/application/board.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/controls/minimap.h"
#include "views/canvas/fleet/fleet_item.h"
#include "views/canvas/fleet/fleet_painter.h"
#include "views/canvas/tools/list_scroller.h"
#include "views/canvas/wiring/board_edits.h"

#include <QWheelEvent>

#include <cmath>

namespace maqueta::views {
namespace {

constexpr double smallestScale = 0.08;
constexpr double largestScale = 4;
constexpr double zoomStep = 1.0015; // per unit of the wheel's angle

// Returns the shortest shift that brings a box into a room, or else its top left corner.
QPointF shiftInto(const QRectF& room, const QRectF& box) {
    const auto shift = [](double low, double high, double least, double most) {
        return std::max(least - low, std::min(0.0, most - high));
    };
    return {shift(box.left(), box.right(), room.left(), room.right()),
            shift(box.top(), box.bottom(), room.top(), room.bottom())};
}

} // namespace

ZoomTool::ZoomTool(CanvasView& canvas, const BoardEdits& edits)
    : CanvasTool(canvas)
    , edits_(edits)
    , list_(new ListScroller(canvas, [this] { seenChanged(); }))
    , minimap_(new Minimap(scene(), canvas.viewport())) {
    connect(minimap_, &Minimap::wanted, &canvas, &CanvasView::panTo);
    connect(&canvas, &CanvasView::selectionChanged, list_, &ListScroller::follow);
    connect(&scene(), &CanvasScene::boardFitted, &canvas, &CanvasView::refit);
}

void ZoomTool::show(double scale, const QRectF& seen) {
    view().setTransform(QTransform::fromScale(scale, scale));
    view().setSceneRect(seen);
    Look look = scene().look();
    look.scale = scale;
    scene().setLook(look);
    seenChanged();
}

void ZoomTool::moveTo(const QRectF& seen) {
    view().setSceneRect(seen);
    seenChanged();
}

void ZoomTool::seenChanged() {
    scene().setSeen(view().seen());
    minimap_->setSeen(view().seen());
    view().letToolsFollow();
}

QRectF ZoomTool::roomInScene() const {
    return {view().sceneRect().topLeft(), QSizeF(view().viewport()->size()) / view().zoom()};
}

void ZoomTool::refit() {
    if (fitted_) fit();
}

void ZoomTool::fit() {
    fitted_ = true;
    if (scene().empty()) return;
    scene().fitSlideInto(view().viewport()->size());
    const Look& look = scene().look();
    const double largest = look.presenting
                               ? CanvasScene::largestPresented * look.slide
                               : CanvasScene::largestFitted * std::max(1.0, look.letters);
    const CanvasScene::Fit fit = scene().fitInto(view().viewport()->size(), largest);
    show(fit.scale, fit.seen);
    if (const diagram::Board* board = scene().board()) {
        fittedShare_ = shareOfRoom();
        const auto problem = std::ranges::find(board->elements, diagram::Element::Form::Dangling,
                                               &diagram::Element::form);
        if (problem != board->elements.end() && problem->unit)
            reveal(toQt(board->units[*problem->unit].box));
    }
    if (const Part first = view().selection().value(0))
        reveal(view().boxOf(first)); // It may have to scroll.
}

void ZoomTool::zoomTo(QPoint at, double scale) {
    const std::optional<diagram::Fleet>& fleet = scene().layout().fleet;
    const double largest = std::max(largestScale, fleet ? fleet->largestScale() : 0);
    const double next = std::clamp(scale, smallestScale, largest);
    if (next == view().zoom()) return;
    fitted_ = false;
    show(next,
         {view().mapToScene(at) - QPointF(at) / next, QSizeF(view().viewport()->size()) / next});
}

void ZoomTool::pan(QPoint by) {
    fitted_ = false;
    moveTo(view().sceneRect().translated(QPointF(-by) / view().zoom()));
}

void ZoomTool::reveal(const QRectF& box) {
    const QRectF room = view().roomForBoard();
    if (box.isNull() || (fitted_ && room.contains(box))) return;
    // The line of workers lies over the foot of a board, and goes where the view goes.
    if (scene().board() && view().boxOf({.kind = Part::Kind::Network}).contains(box)) return;
    const double air = 12 / view().zoom();
    const QPoint by =
        (shiftInto(room, box.adjusted(-air, -air, air, air)) * view().zoom()).toPoint();
    const bool fitted = fitted_; // A picture that has to scroll still follows its room.
    if (!by.isNull()) pan(by);
    fitted_ = fitted;
}

// A board holds still while all of it is seen, unless it can be zoomed back in.
void ZoomTool::followExtent() {
    if (!fitted_ || (!edits_.arriving() && keepBoardInSight())) return seenChanged();

    const double top = view().sceneRect().top();
    fit();
    if (isOnlyTooHigh()) scrollTo(top);
}

bool ZoomTool::isOnlyTooHigh() const {
    return fitted_ && !scene().empty() && scene().layout().grid() &&
           scene().extent().height() > view().seen().height() + 1;
}

// The picture still follows its room.
void ZoomTool::scrollTo(double top) {
    QRectF seen = roomInScene();
    const QRectF all = scene().extent();
    seen.moveTop(std::max(all.top(), std::min(top, all.bottom() - seen.height())));
    show(view().zoom(), seen);
}

void ZoomTool::followResize() {
    // A panel that opens beside a board leaves it as it is, unless it would hide a part of it.
    const QSize window = view().window()->size();
    const bool byPanel = std::exchange(windowSize_, window) == window;
    if (fitted_ && !(byPanel && edits_.building())) return fit();
    moveTo(roomInScene());
    if (fitted_ && !keepBoardInSight()) fit();
}

QSizeF ZoomTool::shareOfRoom() const {
    const diagram::Box& whole = scene().board()->whole;
    const QSize room = view().viewport()->size().expandedTo({1, 1});
    return {whole.w / room.width(), whole.h / room.height()};
}

// A small gain is worth a new zoom only where details may have been folded away.
bool ZoomTool::hasGainedRoom() const {
    const QSizeF share = shareOfRoom() * (scene().board()->larger > 1 ? 1.03 : 1.3);
    return share.width() < fittedShare_.width() || share.height() < fittedShare_.height();
}

bool ZoomTool::keepBoardInSight() {
    if (!scene().board() || scene().board()->isLive || hasGainedRoom()) return false;
    const QRectF room = view().roomForBoard().adjusted(-1, -1, 1, 1);
    const QRectF all = toQt(scene().layout().bounds);
    if (all.width() > room.width() || all.height() > room.height()) return false;
    const double air = std::min(14 / view().zoom(), (room.width() - all.width()) / 2);
    moveTo(view().sceneRect().translated(-shiftInto(room, all.adjusted(-air, 0, air, 0))));
    return true;
}

bool ZoomTool::key(const QKeyEvent& event) {
    const bool control = event.modifiers() & Qt::ControlModifier;
    if (event.key() == Qt::Key_Space) {
        raise(); // for the cursor
        spaceHeld_ = true;
        showCursor();
        return false; // The window hears it too: it plays and pauses.
    }
    if (control && event.key() == Qt::Key_0)
        fit();
    else if (control && event.key() == Qt::Key_1)
        view().actualSize();
    else
        return false;
    return true;
}

std::optional<Qt::CursorShape> ZoomTool::cursorAt(QPoint) const {
    return spaceHeld_ ? std::optional(Qt::OpenHandCursor) : std::nullopt;
}

void ZoomTool::showCursor() {
    view().viewport()->setCursor(panning_ ? Qt::ClosedHandCursor
                                          : cursorAt({}).value_or(Qt::ArrowCursor));
}

void ZoomTool::wheel(const QWheelEvent& event) {
    const QPoint angle = event.angleDelta();
    if (isOnlyTooHigh() && event.modifiers() == Qt::NoModifier) {
        const double before = view().sceneRect().top();
        scrollTo(before - angle.y() / view().zoom());
        if (view().sceneRect().top() == before) list_->wheel(event);
        return;
    }
    if (list_->wheel(event)) return;

    if (std::abs(angle.x()) > std::abs(angle.y()))
        pan({angle.x() / 2, 0});
    else if (event.modifiers() & Qt::ShiftModifier)
        pan({0, angle.y() / 2});
    else
        zoomTo(event.position().toPoint(), view().zoom() * std::pow(zoomStep, angle.y()));
}

bool ZoomTool::panWith(const QMouseEvent& event) {
    const QPoint by = event.pos() - std::exchange(pointer_, event.pos());
    if (panning_ && event.buttons() & panning_)
        pan(by);
    else if (panning_)
        panning_ = Qt::NoButton;
    else if (event.buttons() & event.button() && (event.button() == Qt::MiddleButton ||
                                                  (event.button() == Qt::LeftButton && spaceHeld_)))
        panning_ = event.button();
    else
        return false;
    showCursor();
    return true;
}

bool ZoomTool::eventFilter(QObject*, QEvent* event) {
    switch (event->type()) {
    case QEvent::Wheel:
        wheel(*static_cast<QWheelEvent*>(event));
        event->accept();
        return true;
    case QEvent::MouseButtonPress:
    case QEvent::MouseButtonDblClick:
    case QEvent::MouseMove:
    case QEvent::MouseButtonRelease: return panWith(*static_cast<QMouseEvent*>(event));
    case QEvent::KeyRelease:
        if (const auto* key = static_cast<QKeyEvent*>(event);
            key->key() != Qt::Key_Space || key->isAutoRepeat())
            return false;
        [[fallthrough]];
    case QEvent::FocusOut: // The release of Space would not be heard, and it would pan for ever.
        if (std::exchange(spaceHeld_, false)) showCursor();
        return false;
    default: return false;
    }
}

void ZoomTool::revealPart(const Part& part) {
    const QRectF own = view().boxOf(part);
    const diagram::WorkerCard* tile =
        own.isNull() || part.kind == Part::Kind::Machine ? tileBelow(scene(), part) : nullptr;
    if (!tile) return reveal(own);

    const diagram::Layout& layout = scene().layout();
    const QRectF box = toQt(tile->box);
    const auto& pool =
        layout.fleet->pools[layout.fleet->poolOf[std::size_t(tile - layout.workers.data())]];
    if (showsBars(pool, view().zoom())) {
        view().zoomBy(2 * diagram::smallestTile / box.width() / view().zoom());
        view().panTo(box.center());
    }
    reveal(box);
}

} // namespace maqueta::views
