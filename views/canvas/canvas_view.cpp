#include "views/canvas/canvas_view.h"

#include "diagram/layout/areas.h"
#include "views/canvas/canvas_access.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/controls/row_opener.h"
#include "views/canvas/differences.h"
#include "views/canvas/overlay.h"
#include "views/canvas/part_places.h"
#include "views/canvas/shown_drawing.h"
#include "views/canvas/tools/cable_tool.h"
#include "views/canvas/tools/fault_slider.h"
#include "views/canvas/tools/power_tool.h"
#include "views/canvas/tools/select_tool.h"
#include "views/canvas/wiring/name_editor.h"
#include "views/canvas/wiring/unit_mover.h"
#include "views/canvas/wiring/wire_tool.h"
#include "views/style/as_is.h"
#include "views/style/texts.h"

#include <QAccessible>
#include <QKeyEvent>
#include <QToolTip>

namespace maqueta::views {

CanvasView::CanvasView(QWidget* parent) : CanvasView(parent, true) {}

CanvasView::CanvasView(QWidget* parent, bool editsObjects)
    : QGraphicsView(parent), scene_(new CanvasScene(this)) {
    connect(this, &CanvasView::selectionChanged, scene_, &CanvasScene::followSelection);
    connect(scene_, &CanvasScene::boardArrived, this, [this](bool needsFit) {
        outgrown_ = outgrown_ || needsFit;
        showFrame();
    });
    setScene(scene_);
    shown_ = new ShownDrawing(*this, *scene_, std::bind_front(&CanvasView::drawGround, this));
    selector_ = new SelectTool(*this);
    cards_ = new CardMover(*this, *selector_);
    new PowerTool(*this);
    new CableTool(*this);
    new FaultSlider(*this);
    edits_ = new BoardEdits(*this);
    zoom_ = new ZoomTool(*this, *edits_);
    cuts_ = new CutTool(*this);
    drops_ = new DropTool(*this, *edits_, *cuts_);
    if (editsObjects) {
        new NameEditor(*this, *edits_);
        new UnitMover(*this, *edits_);
        new WireTool(*this, *edits_);
        remedies_ = new RemedyTool(*this, *edits_);
    }
    opener_ = new RowOpener(*this, [this] {
        ofSubject_.reset();
        showFrame();
    });
    Look look = scene_->look();
    look.stock = &stock_;
    scene_->setLook(look);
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
    setAcceptDrops(editsObjects);
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    installCanvasAccess();
    setAccessibleName(tr("The cluster"));
    setMinimumSize(240, 120);
}

// A tool must not hear the events that a dying widget still sends.
CanvasView::~CanvasView() {
    qDeleteAll(std::exchange(tools_, {}));
}

void CanvasView::setFrame(const Frame& frame) {
    // What was moved has arrived; until then the picture shows where it goes.
    if (!cards_->busy() && frame.layout != frame_.layout) preview_ = nullptr;
    shown_->follow(std::exchange(frame_, frame), frame);
    showFrame(false);
}

void CanvasView::showFrame(bool paintsAll) {
    if (paintsAll) scene_->update();
    const auto reach = [this] {
        return std::pair(scene_->extent(), toQt(scene_->layout().bounds));
    };
    const auto before = reach();
    Frame shown = frame_;
    shown.layout = shownOptions();
    if (!lit_.isEmpty()) shown.focus = lit_;
    scene_->setFrame(shown);
    outgrown_ = outgrown_ || reach() != before;
    letToolsFollow();
    followExtent();
}

void CanvasView::letToolsFollow() {
    if (scene_->empty()) return;
    for (CanvasTool* tool : std::as_const(tools_)) tool->follow();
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

// The picture must not shrink below the pointer.
void CanvasView::followExtent() {
    if (!busyTool() && std::exchange(outgrown_, false)) zoom_->followExtent();
}

QRectF CanvasView::roomForBoard() const {
    QRectF room = seen();
    if (const QRectF workers = boxOf({.kind = Part::Kind::Network});
        scene_->board() && !workers.isNull())
        room.setBottom(workers.top());
    return room;
}

void CanvasView::preview(diagram::LayoutOptions options) {
    preview_ = std::make_shared<const diagram::LayoutOptions>(std::move(options));
    showFrame();
}

void CanvasView::endPreview() {
    preview_ = nullptr;
    showFrame();
}

void CanvasView::setTheme(Theme theme) {
    Look look = scene_->look();
    look.theme = theme;
    scene_->setLook(look);
}

Theme CanvasView::theme() const {
    return scene_->look().theme;
}

void CanvasView::setPresenting(bool presenting, double slide) {
    scene_->setPresenting(presenting, slide);
}

void CanvasView::setSubject(cluster::Subject subject) {
    if (subject == subject_) return;
    subject_ = subject;
    shown_->cut();
    cancelTools();
    const DragItem armed = drops_->armed();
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
    refit();
}

void CanvasView::light(const QVector<Part>& parts) {
    lit_ = parts;
    showFrame();
}

void CanvasView::recordWords(std::vector<Written>* into, std::vector<PaintedShape>* shapes) {
    Look look = scene_->look();
    look.words = into;
    look.shapes = shapes;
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

void CanvasView::selectAll() {
    QVector<Part> machines = parts();
    machines.removeIf([](const Part& part) { return part.kind != Part::Kind::Machine; });
    select(machines);
}

Part CanvasView::current() const {
    return focusedPart() ? focusedPart() : selection().value(0);
}

void CanvasView::setOpinions(const NewPods& pods) {
    if (isNothing(scene_->marks().dragged)) return;
    scene_->editMarks().context = {pods, scene_->marks().context.pinned};
    scene_->update();
}

void CanvasView::setAffected(const QVector<Part>& parts) {
    scene_->editMarks().affected = parts;
    viewport()->update();
}

void CanvasView::setVictims(const QVector<Part>& pods) {
    if (std::exchange(scene_->editMarks().victims, pods) != pods) scene_->update();
}

QStringList CanvasView::labelKeys() const {
    QStringList keys;
    if (scene_->empty()) return keys;
    for (const std::string& key : diagram::labelsThatTellApart(scene_->picture()))
        keys << toQString(key);
    return keys;
}

Part CanvasView::partAt(QPoint viewportPoint) const {
    const Part moving = shown_->movingPartAt(mapToScene(viewportPoint));
    return moving ? moving : scene_->partAt(mapToScene(viewportPoint));
}

CanvasChoices CanvasView::choices() const {
    CanvasChoices choices = scene_->choices();
    choices.opened = opener_->opened(); // Only the grid's frame has them.
    return choices;
}

double CanvasView::wider() const {
    return scene_->wider();
}

diagram::Room CanvasView::room() const {
    return scene_->room();
}

bool CanvasView::keepsItsSizeIn(int width) const {
    return !zoom_->fitted() || scene_->empty() ||
           scene_->keepsItsShapeIn(QSize(width, viewport()->height()));
}

void CanvasView::resizeEvent(QResizeEvent* event) {
    QGraphicsView::resizeEvent(event);
    zoom_->followResize();
}

void CanvasView::showEvent(QShowEvent* event) {
    QGraphicsView::showEvent(event);
    refit();
}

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

void CanvasView::showPart(const Part& part) {
    setFocusedPart({});
    select({part});
    zoom_->revealPart(part);
}

bool CanvasView::canShow(const Part& part) const {
    return hasPlaceFor(*scene_, part);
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
    const bool onButton = viewport()->isAncestorOf(focusWidget());
    if (scene_->empty() || onButton) return QGraphicsView::focusNextPrevChild(next);
    const QVector<Part> stops = parts();
    qsizetype at = stops.indexOf(focusedPart());
    at = next ? at + 1 : (at < 0 ? stops.size() - 1 : at - 1);
    if (at < 0 || at >= stops.size()) { // leaves the canvas
        setFocusedPart({});
        return QGraphicsView::focusNextPrevChild(next);
    }
    setFocusedPart(stops[at]);
    return true;
}

void CanvasView::beginCut(const QStringList& oneSide) {
    if (scene_->empty()) return;
    cuts_->begin(scene_->layout().network.centre().x, oneSide);
    // A menu that asked for it gives the focus back to somebody else first.
    QTimer::singleShot(0, this, [this] { setFocus(); });
}

QString CanvasView::hintFor(const Part& part) const {
    QStringList hints;
    for (const CanvasTool* tool : tools_) hints << tool->hintFor(part);
    hints.removeAll(QString());
    return hints.join('\n');
}

void CanvasView::fillMenu(QMenu& menu, const Part& part) {
    if (scene_->empty()) return;
    for (CanvasTool* tool : std::as_const(tools_)) tool->fillMenu(menu, part);
}

CanvasTool* CanvasView::busyTool() const {
    const auto busy = std::ranges::find_if(tools_, &CanvasTool::busy);
    return busy == tools_.end() ? nullptr : *busy;
}

void CanvasView::cancelTools(const CanvasTool* except) {
    pressed_ = false;
    for (CanvasTool* tool : std::as_const(tools_))
        if (tool != except) tool->cancel();
}

template <class Event>
CanvasTool* CanvasView::offer(bool (CanvasTool::*handler)(const Event&), const Event& event) {
    if (scene_->empty()) return nullptr;
    if (CanvasTool* busy = busyTool(); busy && (busy->*handler)(event)) return busy;
    if (busyTool()) return nullptr;
    for (CanvasTool* tool : QList(tools_)) // A tool may raise itself.
        if ((tool->*handler)(event)) return tool;
    return nullptr;
}

void CanvasView::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return;
    pressedAt_ = event->pos();
    pressed_ = true;
    offer(event->type() == QEvent::MouseButtonPress ? &CanvasTool::press : &CanvasTool::doubleClick,
          *event);
}

void CanvasView::mouseMoveEvent(QMouseEvent* event) {
    pressed_ = pressed_ && event->buttons() & Qt::LeftButton; // A menu may have taken the release.
    if (const CanvasTool* taker = offer(&CanvasTool::move, *event)) {
        if (pressed_) cancelTools(taker); // The press has become this tool's drag.
    } else if (!scene_->empty()) {
        hover(partAt(event->pos()));
        for (const CanvasTool* tool : std::as_const(tools_))
            if (const auto shape = tool->cursorAt(event->pos()))
                return viewport()->setCursor(*shape);
    }
}

void CanvasView::mouseReleaseEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) return;
    pressed_ = false;
    if (offer(&CanvasTool::release, *event)) followExtent();
}

void CanvasView::hover(const Part& part) {
    if (std::exchange(scene_->editMarks().hovered, part) == part) return;
    QToolTip::hideText(); // it was about the part before
    scene_->update();
}

void CanvasView::contextMenuEvent(QContextMenuEvent* event) {
    if (scene_->empty() || busyTool()) return;
    if (event->reason() == QContextMenuEvent::Mouse) {
        const Part part = partAt(event->pos());
        if (part && !selection().contains(part)) selector_->click(part);
        Q_EMIT contextMenuWanted(part, event->globalPos());
        return;
    }
    const QPointF at = boxOf(current()).center();
    Q_EMIT contextMenuWanted(current(), viewport()->mapToGlobal(mapFromScene(at)));
}

void CanvasView::keyPressEvent(QKeyEvent* event) {
    if (CanvasTool* busy = busyTool(); busy && event->key() == Qt::Key_Escape)
        busy->cancel();
    else if (!offer(&CanvasTool::key, *event))
        return event->ignore(); // the window's
    followExtent();
}

void CanvasView::keyReleaseEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Shift) offer(&CanvasTool::key, *event);
    event->ignore();
}

bool CanvasView::event(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) scene_->fitWords();
    if (event->type() == QEvent::FocusIn || event->type() == QEvent::FocusOut) {
        scene_->editMarks().hasKeys = event->type() == QEvent::FocusIn;
        scene_->update();
    }
    if (event->type() == QEvent::KeyPress && busyTool()) { // Qt would keep Tab for itself.
        keyPressEvent(static_cast<QKeyEvent*>(event));
        return true;
    }
    if (event->type() == QEvent::ShortcutOverride && busyTool() &&
        !(static_cast<QKeyEvent*>(event)->modifiers() & Qt::ControlModifier)) {
        event->accept();
        return true;
    }
    return QGraphicsView::event(event);
}

bool CanvasView::viewportEvent(QEvent* event) {
    // QGraphicsView would ask the scene's items, and never the viewport.
    if (event->type() == QEvent::ToolTip) {
        const auto* help = static_cast<QHelpEvent*>(event);
        QString tip;
        if (!scene_->empty() && !busyTool())
            for (const CanvasTool* tool : std::as_const(tools_))
                if (tip.isEmpty()) tip = tool->tipAt(help->pos());
        QToolTip::showText(help->globalPos(), paragraphAsIs(tip), viewport());
        return true;
    }
    if (event->type() == QEvent::Leave) hover({});
    return QGraphicsView::viewportEvent(event);
}

void CanvasView::setDifferences(const QVector<Part>& parts) {
    if (std::exchange(differences_, parts) != parts) viewport()->update();
}

void CanvasView::drawGround(QPainter& painter, const QRectF& rect) {
    scene_->drawBackground(&painter, rect);
}

void CanvasView::repaintGround() {
    shown_->forgetGround();
    viewport()->update();
}

void CanvasView::drawBackground(QPainter* painter, const QRectF& rect) {
    shown_->paint(*painter, rect);
}

void CanvasView::drawForeground(QPainter* painter, const QRectF&) {
    if (scene_->empty()) return;

    painter->save();
    {
        Drawing d(*painter, scene_->look());
        drawVictims(d, *scene_);
        drawAffected(d, *scene_);
        for (const CanvasTool* tool : std::as_const(tools_)) tool->drawScene(d);
    }
    painter->resetTransform();
    Look plain = scene_->look();
    plain.scale = 1;
    Drawing d(*painter, plain);
    paintDifferences(d, differences_, [this](const Part& part) {
        return QRectF(mapFromScene(boxOf(part)).boundingRect());
    });
    for (const CanvasTool* tool : std::as_const(tools_)) tool->drawView(d);
    painter->restore();
}

} // namespace maqueta::views
