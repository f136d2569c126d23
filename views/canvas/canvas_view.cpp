#include "views/canvas/canvas_view.h"

#include "diagram/board/board.h"
#include "views/canvas/canvas_access.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/controls/cut_editor.h"
#include "views/canvas/controls/minimap.h"
#include "views/canvas/controls/plate_opener.h"
#include "views/canvas/differences.h"
#include "views/canvas/fleet/fleet_item.h"
#include "views/canvas/fleet/fleet_painter.h"
#include "views/canvas/overlay.h"
#include "views/canvas/wiring/board_edits.h"
#include "views/canvas/wiring/drop_tool.h"
#include "views/canvas/wiring/name_editor.h"
#include "views/canvas/wiring/remedy_tool.h"
#include "views/canvas/wiring/unit_mover.h"
#include "views/canvas/wiring/wire_tool.h"
#include "views/canvas/words.h"
#include "views/style/as_is.h"

#include <QAccessible>
#include <QEvent>
#include <QKeyEvent>
#include <QPaintEvent>
#include <QToolTip>

#include <cmath>

namespace maqueta::views {
namespace {

constexpr double smallestScale = 0.08;
constexpr double largestScale = 4;
constexpr double largestFitted = 1.6;

// Returns the shortest shift that brings a box into a room, or else its top left corner.
QPointF shiftInto(const QRectF& room, const QRectF& box) {
    const auto shift = [](double low, double high, double least, double most) {
        return std::max(least - low, std::min(0.0, most - high));
    };
    return {shift(box.left(), box.right(), room.left(), room.right()),
            shift(box.top(), box.bottom(), room.top(), room.bottom())};
}

} // namespace

CanvasView::CanvasView(QWidget* parent)
    : QGraphicsView(parent)
    , scene_(new CanvasScene(this))
    , minimap_(new Minimap(*scene_, viewport())) {
    connect(minimap_, &Minimap::wanted, this,
            [this](QPointF centre) { pan(viewport()->rect().center() - mapFromScene(centre)); });
    connect(this, &CanvasView::selectionChanged, scene_, &CanvasScene::followSelection);
    setScene(scene_);
    edits_ = new BoardEdits(*this);
    new NameEditor(*this, *edits_);
    new UnitMover(*this, *edits_);
    wires_ = new WireTool(*this, *edits_);
    remedies_ = new RemedyTool(*this, *edits_);
    drops_ = new DropTool(*this, *edits_);
    opener_ = new PlateOpener(*this, [this] {
        ofSubject_.reset();
        showFrame();
    });
    Look look = scene_->look();
    look.stock = &stock_;
    scene_->setLook(look);
    awaited_.setSingleShot(true);
    connect(&awaited_, &QTimer::timeout, this, [this] { endDrag(); });
    setFrameShape(QFrame::NoFrame);
    setViewportUpdateMode(QGraphicsView::FullViewportUpdate);
    viewport()->setAttribute(Qt::WA_OpaquePaintEvent); // The scene's ground covers all of it.
    setRenderHints(QPainter::Antialiasing | QPainter::TextAntialiasing);
    setOptimizationFlags(QGraphicsView::DontSavePainterState |
                         QGraphicsView::DontAdjustForAntialiasing);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setTransformationAnchor(QGraphicsView::NoAnchor);
    setResizeAnchor(QGraphicsView::NoAnchor);
    setAcceptDrops(true);
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    static const bool access = (installCanvasAccess(), true);
    Q_UNUSED(access);
    setAccessibleName(tr("The cluster"));
    setMinimumSize(240, 120);
}

// A tool must not hear the events that a dying widget still sends.
CanvasView::~CanvasView() {
    qDeleteAll(std::exchange(tools_, {}));
}

void CanvasView::setFrame(const Frame& frame) {
    // What was moved has arrived; until then the picture shows where it goes.
    if (gesture_ != Gesture::MoveCards && frame.layout != frame_.layout) preview_ = nullptr;
    frame_ = frame;
    showFrame();
}

void CanvasView::showFrame() {
    if (awaited_.isActive() && frame_.picture &&
        frame_.picture->machines.size() != scene_->picture().machines.size())
        endDrag(); // it has come
    const auto reach = [this] {
        return std::pair(scene_->extent(), toQt(scene_->layout().bounds));
    };
    const auto before = reach();
    Frame shown = frame_;
    shown.layout = shownOptions();
    if (!lit_.isEmpty()) shown.focus = lit_;
    scene_->setFrame(shown);
    outgrown_ = outgrown_ || reach() != before;
    if (!scene_->empty())
        for (CanvasTool* tool : std::as_const(tools_)) tool->follow();
    followExtent();
}

// A machine's place holds only where a person has given it, on the control plane.
std::shared_ptr<const diagram::LayoutOptions> CanvasView::shownOptions() {
    const std::shared_ptr<const diagram::LayoutOptions> given = preview_ ? preview_ : frame_.layout;
    if (subject_ == cluster::Subject::ControlPlane && (!given || given->subject == subject_))
        return given;
    if (ofSubject_ && ofSubject_->subject == subject_ && given == givenOptions_) return ofSubject_;
    givenOptions_ = given;
    diagram::LayoutOptions options = given ? *given : diagram::LayoutOptions{};
    options.subject = subject_;
    options.opened = opener_->opened();
    if (subject_ != cluster::Subject::ControlPlane)
        std::erase_if(options.positions, [this](const auto& place) {
            const bool unit = place.first.find('/') != std::string::npos;
            return !unit || subject_ != cluster::Subject::Application;
        });
    return ofSubject_ = std::make_shared<const diagram::LayoutOptions>(std::move(options));
}

// The picture must not shrink below the pointer, and a board holds still while all of it is seen.
void CanvasView::followExtent() {
    if (gesture_ == Gesture::MoveCards || busyTool() || !std::exchange(outgrown_, false)) return;
    if (fitted_ && (edits_->arriving() || !keepBoardInSight()))
        fit();
    else
        seenChanged();
}

QRectF CanvasView::roomForBoard() const {
    QRectF room = seen();
    if (const QRectF workers = boxOf({.kind = Part::Kind::Network});
        scene_->board() && !workers.isNull())
        room.setBottom(workers.top());
    return room;
}

bool CanvasView::keepBoardInSight() {
    if (!scene_->board()) return false;
    const QRectF room = roomForBoard().adjusted(-1, -1, 1, 1), all = toQt(scene_->layout().bounds);
    if (all.width() > room.width() || all.height() > room.height()) return false;
    const double air = std::min(14 / zoom(), (room.width() - all.width()) / 2);
    setSceneRect(sceneRect().translated(-shiftInto(room, all.adjusted(-air, 0, air, 0))));
    seenChanged();
    return true;
}

void CanvasView::preview(diagram::LayoutOptions options) {
    preview_ = std::make_shared<const diagram::LayoutOptions>(std::move(options));
    showFrame();
}

void CanvasView::endPreview() {
    preview_ = nullptr;
    showFrame();
}

const Frame& CanvasView::currentFrame() const {
    return frame_;
}

void CanvasView::setTheme(Theme theme) {
    Look look = scene_->look();
    look.theme = theme;
    scene_->setLook(look);
}

Theme CanvasView::theme() const {
    return scene_->look().theme;
}

void CanvasView::setPresenting(bool presenting) {
    Look look = scene_->look();
    look.presenting = presenting;
    scene_->setLook(look);
}

void CanvasView::setSubject(cluster::Subject subject) {
    if (subject == subject_) return;
    subject_ = subject;
    for (CanvasTool* tool : std::as_const(tools_)) tool->cancel();
    const DragItem armed = armed_;
    arm({});
    setFocusedPart({});
    showFrame();
    fit();
    arm(armed);
}

void CanvasView::leaveNoRoomForControls() {
    scene_->leaveNoRoomForControls();
}

void CanvasView::setTextScale(double scale) {
    Look look = scene_->look();
    look.letters = scale;
    scene_->setLook(look);
    if (fitted_) fit();
}

void CanvasView::light(const QVector<Part>& parts) {
    lit_ = parts;
    showFrame();
}

void CanvasView::recordWords(std::vector<Written>* into) {
    Look look = scene_->look();
    look.words = into;
    scene_->setLook(look);
}

QVector<Part> CanvasView::selection() const {
    return scene_->marks().selected;
}

void CanvasView::select(const QVector<Part>& parts) {
    if (parts == scene_->marks().selected) return;
    scene_->editMarks().selected = parts;
    scene_->update();
    Q_EMIT selectionChanged(parts);
}

Part CanvasView::partAt(QPoint viewportPoint) const {
    return scene_->partAt(mapToScene(viewportPoint));
}

// --- zoom

void CanvasView::scaleChanged() {
    Look look = scene_->look();
    look.scale = transform().m11();
    scene_->setLook(look);
    seenChanged();
}

QRectF CanvasView::seen() const {
    return mapToScene(viewport()->rect()).boundingRect();
}

double CanvasView::wider() const {
    return scene_->wider();
}

diagram::Room CanvasView::room() const {
    return scene_->room();
}

double CanvasView::zoom() const {
    return transform().m11();
}

bool CanvasView::keepsItsSizeIn(int width) const {
    return !fitted_ || scene_->empty() ||
           scene_->keepsItsShapeIn(QSize(width, viewport()->height()));
}

void CanvasView::seenChanged() {
    scene_->setSeen(seen());
    minimap_->setSeen(seen());
    if (!scene_->empty())
        for (CanvasTool* tool : std::as_const(tools_)) tool->follow();
}

void CanvasView::fit() {
    fitted_ = true;
    if (scene_->empty()) return;
    const CanvasScene::Fit fit = scene_->fitInto(viewport()->size(), largestFitted);
    setTransform(QTransform::fromScale(fit.scale, fit.scale));
    setSceneRect(fit.seen);
    scaleChanged();
    if (!selection().isEmpty()) reveal(boxOf(selection().constFirst())); // It may have to scroll.
}

void CanvasView::actualSize() {
    zoomTo(viewport()->rect().center(), 1);
}

void CanvasView::zoomBy(double factor) {
    zoomTo(viewport()->rect().center(), transform().m11() * factor);
}

// What is under the pointer stays under it.
void CanvasView::zoomTo(QPoint viewportPoint, double scale) {
    const std::optional<diagram::Fleet>& fleet = scene_->layout().fleet;
    const double largest = std::max(largestScale, fleet ? fleet->largestScale() : 0);
    const double next = std::clamp(scale, smallestScale, largest);
    if (next == transform().m11()) return;
    const QPointF anchor = mapToScene(viewportPoint);
    fitted_ = false;
    setTransform(QTransform::fromScale(next, next));
    const QPointF corner = anchor - QPointF(viewportPoint) / next;
    setSceneRect(QRectF(corner, QSizeF(viewport()->width() / next, viewport()->height() / next)));
    scaleChanged();
}

void CanvasView::resizeEvent(QResizeEvent* event) {
    QGraphicsView::resizeEvent(event);
    // A panel that opens beside a board leaves it as it is, unless it would hide a part of it.
    const bool byPanel = std::exchange(windowSize_, window()->size()) == window()->size();
    if (fitted_ && !(byPanel && edits_->building())) return fit();
    setSceneRect(QRectF(sceneRect().topLeft(), QSizeF(viewport()->size()) / zoom()));
    seenChanged();
    if (fitted_ && !keepBoardInSight()) fit();
}

void CanvasView::showEvent(QShowEvent* event) {
    QGraphicsView::showEvent(event);
    if (fitted_) fit();
}

// --- focus among the parts

QVector<Part> CanvasView::parts() const {
    return scene_->empty() ? QVector<Part>{} : scene_->walk();
}

Part CanvasView::focusedPart() const {
    return scene_->marks().focused;
}

QRectF CanvasView::boxOf(const Part& part) const {
    return scene_->boxOf(part);
}

QString CanvasView::spoken(const Part& part) const {
    return scene_->spoken(part);
}

void CanvasView::reveal(const QRectF& box) {
    if (box.isNull() || (fitted_ && roomForBoard().contains(box))) return;
    // The line of workers lies over the foot of a board, and goes where the view goes.
    if (scene_->board() && boxOf({.kind = Part::Kind::Network}).contains(box)) return;
    const double air = 12 / zoom();
    const QPoint by =
        (shiftInto(roomForBoard(), box.adjusted(-air, -air, air, air)) * zoom()).toPoint();
    const bool fitted = fitted_; // A picture that has to scroll still follows its room.
    if (!by.isNull()) pan(by);
    fitted_ = fitted;
}

void CanvasView::showPart(const Part& part) {
    setFocusedPart({});
    select({part});
    QRectF box = boxOf(part);
    const diagram::Layout& layout = scene_->layout();
    if (const diagram::WorkerCard* tile =
            box.isNull() || part.kind == Part::Kind::Machine ? tileBelow(*scene_, part) : nullptr) {
        box = toQt(tile->box);
        // A bar would hide the tile.
        if (showsBars(layout.fleet
                          ->pools[layout.fleet->poolOf[std::size_t(tile - layout.workers.data())]],
                      zoom())) {
            zoomBy(2 * diagram::smallestTile / box.width() / zoom());
            pan(viewport()->rect().center() - mapFromScene(box.center()));
        }
    }
    reveal(box);
}

bool CanvasView::canShow(const Part& part) const {
    return !boxOf(part).isNull() || tileBelow(*scene_, part) ||
           (scene_->layout().fleetAlone() && part.kind == Part::Kind::Object);
}

// Scrolls it into view, and tells screen readers.
void CanvasView::setFocusedPart(const Part& part) {
    scene_->editMarks().focused = part;
    scene_->update();
    if (!part) return;
    reveal(boxOf(part));
    if (!QAccessible::isActive()) return;
    QAccessibleEvent focused(this, QAccessible::Focus);
    focused.setChild(int(parts().indexOf(part)));
    QAccessible::updateAccessibility(&focused);
}

bool CanvasView::focusNextPrevChild(bool next) {
    if (scene_->empty()) return QGraphicsView::focusNextPrevChild(next);
    const QVector<Part> stops = scene_->walk();
    qsizetype at = stops.indexOf(scene_->marks().focused);
    at = next ? at + 1 : (at < 0 ? stops.size() - 1 : at - 1);
    if (at < 0 || at >= stops.size()) { // leaves the canvas
        setFocusedPart({});
        return QGraphicsView::focusNextPrevChild(next);
    }
    setFocusedPart(stops[at]);
    return true;
}

// Keys of a cut that are shortcuts of the window otherwise.
bool CanvasView::event(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) scene_->fitWords();
    if (event->type() == QEvent::KeyPress && busyTool()) { // Qt would keep Tab for itself.
        keyPressEvent(static_cast<QKeyEvent*>(event));
        return true;
    }
    if (event->type() == QEvent::ShortcutOverride && busyTool() &&
        !(static_cast<QKeyEvent*>(event)->modifiers() & Qt::ControlModifier)) {
        event->accept();
        return true;
    }
    if (event->type() == QEvent::ShortcutOverride && cut_) {
        const int key = static_cast<QKeyEvent*>(event)->key();
        for (const int own : {Qt::Key_Left, Qt::Key_Right, Qt::Key_O, Qt::Key_S, Qt::Key_Escape})
            if (key == own) {
                event->accept(); // the scene would take that back
                return true;
            }
    }
    return QGraphicsView::event(event);
}

bool CanvasView::viewportEvent(QEvent* event) {
    // QGraphicsView would ask the scene's items, and never the viewport.
    if (event->type() == QEvent::ToolTip) {
        const auto* help = static_cast<QHelpEvent*>(event);
        QToolTip::showText(help->globalPos(), paragraphAsIs(tipAt(help->pos())), viewport());
        return true;
    }
    if (event->type() == QEvent::Leave && hovered_) {
        hovered_ = {};
        scene_->editMarks().hovered = {};
        scene_->update();
        Q_EMIT partHovered({});
    }
    return QGraphicsView::viewportEvent(event);
}

void CanvasView::setDifferences(const QVector<Part>& parts) {
    if (parts == differences_) return;
    differences_ = parts;
    viewport()->update();
}

// Over everything: what a drag would do, the rubber band, a cut that is drawn.
void CanvasView::drawForeground(QPainter* painter, const QRectF&) {
    const Look& look = scene_->look();
    painter->save();
    if (!scene_->empty()) {
        Drawing d(*painter, look);
        drawGhost(d, *scene_);
        drawOpinions(d, *scene_);
        drawVictims(d, *scene_);
        drawGuides(d, guides_);
        if (cut_) cut_->drawScene(d);
        for (const CanvasTool* tool : std::as_const(tools_)) tool->drawScene(d);
    }
    painter->resetTransform();
    Look plain = look;
    plain.scale = 1;
    Drawing d(*painter, plain);
    paintDifferences(d, differences_, [this](const Part& part) {
        return QRectF(mapFromScene(boxOf(part)).boundingRect());
    });
    // The whole picture takes what is dragged.
    if (!awaited_.isActive() && scene_->verdictFor({}).ground)
        d.box(QRectF(viewport()->rect()).adjusted(2, 2, -2, -2), 6, {}, look(Tone::Leader), 2);
    if (band_.isValid())
        d.box(QRectF(band_).adjusted(0.5, 0.5, -0.5, -0.5), 2, look(Tone::Leader, 0.12),
              look(Tone::Leader), 1);
    const bool good = scene_->verdictFor(scene_->marks().dropTarget).accepted;
    drawDragLabel(d, {.at = dragAt_, .says = dragSays_, .note = forkNote_, .good = good},
                  viewport()->size());
    if (cut_) cut_->drawBar(d, viewport()->size());
    if (!scene_->empty())
        for (const CanvasTool* tool : std::as_const(tools_)) tool->drawView(d);
    painter->restore();
}

} // namespace maqueta::views
