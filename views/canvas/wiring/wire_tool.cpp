#include "views/canvas/wiring/wire_tool.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/wiring/board_editor.h"
#include "views/canvas/wiring/board_geometry.h"
#include "views/style/system_keys.h"
#include "views/style/texts.h"

#include <QApplication>
#include <QKeyEvent>
#include <QMenu>

#include <algorithm>

namespace maqueta::views {
namespace {

// Pixels.
constexpr double handleRadius = 5.5, handleReach = 12, wireBend = 16;
constexpr int scrollingEdge = 24;

// The arrow leaves to the right or downwards, and ends at the side of the box that faces it.
diagram::Road wireRoad(QPointF from, bool across, const QRectF& to, double bend) {
    const QPointF out = from + (across ? QPointF(bend, 0) : QPointF(0, bend));
    diagram::Road road;
    const auto go = [&](double x, double y) { road.to(diagram::Point{x, y}); };
    go(from.x(), from.y());
    go(out.x(), out.y());
    if (!across && to.bottom() < out.y()) {
        go(to.center().x(), out.y());
        go(to.center().x(), to.bottom());
    } else if (out.x() < to.left() || out.x() > to.right()) {
        const double side = out.x() < to.left() ? to.left() : to.right();
        const double turn = across ? std::max(out.x(), (out.x() + side) / 2) : out.x();
        go(turn, out.y());
        const double level = across ? to.center().y() : std::max(out.y(), to.center().y());
        go(turn, level);
        go(side, level);
    } else {
        go(out.x(), out.y() < to.center().y() ? to.top() : to.bottom());
    }
    return road;
}

} // namespace

WireTool::WireTool(CanvasView& canvas, BoardEditor& edits) : AimingTool(canvas), edits_(edits) {
    scrolling_.setInterval(16);
    connect(&scrolling_, &QTimer::timeout, this, [this] { scrollAtEdge(); });
}

application::Wire WireTool::judge(const application::ObjectId& id, application::Use use) const {
    if (id.empty() || id == from_) return {};
    return edits_.wire(from_, id, use);
}

// --- handles

bool WireTool::startsAt(const application::ObjectId& id) const {
    return scene().board() && !id.empty() && wireEndOf(*scene().board(), id) &&
           edits_.startsWires(id);
}

std::vector<WireTool::Handle> WireTool::handlesOf(const application::ObjectId& id) const {
    if (!startsAt(id)) return {};
    const application::Node* node = scene().board()->graph->find(id);
    const QRectF box = toQt(wireEndOf(*scene().board(), id)->box);
    std::vector<Handle> own{{id, {box.center().x(), box.bottom()}, false}};
    if (scene().board()->isFigure || node->as<application::Workload>() ||
        node->as<application::Router>())
        own.push_back({id, {box.right(), box.center().y()}, true});
    return own;
}

std::vector<WireTool::Handle> WireTool::handles() const {
    if (!scene().board() || scene().look().presenting) return {};
    std::vector<Handle> all = handlesOf(objectOfPart(*scene().board(), view().current()));
    if (all.empty() || all.front().id != hovered_)
        for (const Handle& handle : handlesOf(hovered_)) all.push_back(handle);
    return all;
}

std::optional<WireTool::Handle> WireTool::handleAt(QPoint at) const {
    // The boxes of a figure are low, and their middles are for moving them.
    const double reach =
        scene().board() && scene().board()->isFigure ? handleRadius + 2 : handleReach;
    for (const Handle& handle : handles())
        if (QLineF(handle.at, view().mapToScene(at)).length() <= pixels(reach)) return handle;
    return {};
}

// Half of a handle lies outside of its object, and it must not vanish under the pointer.
void WireTool::hover(QPoint at) {
    if (handleAt(at)) return;
    application::ObjectId under;
    for (const diagram::Element* end :
         wireEndsAt(*scene().board(), view().mapToScene(at), pixels(2 * handleReach)))
        if (under.empty() && end->form != diagram::Element::Form::Line)
            under = endIdOf(*scene().board(), *end);
    if (std::exchange(hovered_, under) != under) view().viewport()->update();
}

// --- the pointer

// A click on a handle still selects what lies there.
bool WireTool::press(const QMouseEvent& event) {
    if (busy()) {
        pointAt(pressedAt(), event.modifiers());
        apply();
        return true;
    }
    if (scene().board()) hover(pressedAt());
    pressed_ = handleAt(pressedAt());
    return false;
}

bool WireTool::move(const QMouseEvent& event) {
    if (!scene().board()) return false;
    const QPoint at = event.pos();
    if (!busy()) {
        if (!(event.buttons() & Qt::LeftButton)) {
            pressed_.reset();
            hover(at);
        }
        if (!pressed_ || !isDrag(event)) return false;
        edits_.settle();
        from_ = pressed_->id;
        beginAiming(pressed_->at);
        scrolling_.start();
    }
    pointAt(at, event.modifiers());
    return true;
}

bool WireTool::release(const QMouseEvent& event) {
    if (!busy() || !pressed_) {
        pressed_.reset();
        return false;
    }
    pointAt(event.pos(), event.modifiers());
    apply();
    return true;
}

void WireTool::pointAt(QPoint at, Qt::KeyboardModifiers held) {
    pointer_ = at;
    Target target = targetAt(at);
    if (target.id.empty() || target.id == from_)
        target = {.box = QRectF(view().mapToScene(at), QSizeF(0, 0))};
    aimAt(target, held);
}

void WireTool::scrollAtEdge() {
    const QRect inner = view().viewport()->rect().marginsRemoved(QMargins() + scrollingEdge);
    const auto towards = [](int at, int least, int most) {
        return std::clamp(std::clamp(at, least, std::max(least, most)) - at, -12, 12);
    };
    QPoint by(towards(pointer_.x(), inner.left(), inner.right()),
              towards(pointer_.y(), inner.top(), inner.bottom()));
    const QRectF all = toQt(scene().board()->bounds), seen = view().seen();
    if (by.x() > 0 ? seen.left() <= all.left() : seen.right() >= all.right()) by.setX(0);
    if (by.y() > 0 ? seen.top() <= all.top() : seen.bottom() >= all.bottom()) by.setY(0);
    if (by.isNull()) return;
    view().pan(by);
    pointAt(pointer_, QApplication::keyboardModifiers());
}

void WireTool::apply() {
    const Part from = partOf(from_);
    const bool aimed = !target_.id.empty();
    const application::Wire wire = finishAiming();
    view().setFocusedPart({});
    if (!aimed) return;
    if (wire) view().select({from});
    edits_.send(wire);
}

void WireTool::cancel() {
    pressed_.reset();
    from_ = {};
    scrolling_.stop();
    AimingTool::cancel();
}

void WireTool::follow() {
    if (busy() && !startsAt(from_)) cancel();
    AimingTool::follow();
}

bool WireTool::eventFilter(QObject*, QEvent* event) {
    if (event->type() == QEvent::Leave || event->type() == QEvent::DragEnter) hovered_ = {};
    // Without the keyboard, nobody could end an arrow that W has begun.
    if (event->type() == QEvent::FocusOut && busy() && !pressed_) cancel();
    return false;
}

// --- the keyboard

void WireTool::beginAt(const Part& part) {
    if (!scene().board() || busy()) return;
    application::ObjectId id = objectOfPart(*scene().board(), part);
    // A pod stands for the card that it is in.
    if (const auto under = wireEndsAt(*scene().board(), view().boxOf(part).center());
        id.empty() && part.kind == Part::Kind::Pod && !under.empty())
        id = under.front()->id;
    if (!startsAt(id)) {
        Q_EMIT view().refused(
            DropText::tr("An arrow starts at a workload, a Service, a way in or a rule. "
                         "Select one first."));
        return;
    }
    edits_.settle();
    view().showPart(partOf(id));
    from_ = id;
    beginAiming(handlesOf(id).front().at);
    if (!glowing_.empty()) return choose(1, {});
    cancel();
    Q_EMIT view().refused(
        DropText::tr("Nothing on the diagram can take an arrow from %1.").arg(toQString(id.name)));
}

void WireTool::choose(int step, Qt::KeyboardModifiers held) {
    const auto count = std::ssize(glowing_);
    if (count == 0) return;
    const auto now = std::ranges::find_if(glowing_, [this](const Target& end) {
        return end.id == target_.id && end.box == target_.box;
    });
    const auto next = now == glowing_.end() ? 0 : (now - glowing_.begin() + step + count) % count;
    const Target target = glowing_[static_cast<std::size_t>(next)];
    view().reveal(target.box);
    aimAt(target, held);
}

bool WireTool::key(const QKeyEvent& event) {
    if (!scene().board()) return false;
    const int code = event.key();
    if (!busy()) {
        const Part part = view().current();
        if (code == Qt::Key_W && event.modifiers() == Qt::NoModifier)
            beginAt(part);
        else if (commandKeyOf(event) == Qt::Key_Delete && part.kind == Part::Kind::Edge)
            edits_.send(edits_.unwire(part));
        else
            return false;
        return true;
    }
    if (code == Qt::Key_Shift) {
        aimAt(target_, event.type() == QEvent::KeyPress ? Qt::ShiftModifier : Qt::NoModifier);
    } else if (isEnterKey(code)) {
        aimAt(target_, event.modifiers());
        apply();
    } else if (code == Qt::Key_Tab || code == Qt::Key_Right || code == Qt::Key_Down) {
        choose(1, event.modifiers());
    } else if (code == Qt::Key_Backtab || code == Qt::Key_Left || code == Qt::Key_Up) {
        choose(-1, event.modifiers());
    }
    return true;
}

// --- words

QString WireTool::tipAt(QPoint at) const {
    const std::optional<Handle> handle = busy() ? std::nullopt : handleAt(at);
    if (!handle) return {};
    if (scene().board()->isFigure) return DropText::tr("Drag from here to draw a call.");
    return (handle->asks ? DropText::tr("Drag from here to a Service that %1 should call.")
                         : DropText::tr("Drag from here to what %1 should select or use."))
        .arg(toQString(handle->id.name));
}

std::optional<Qt::CursorShape> WireTool::cursorAt(QPoint at) const {
    return handleAt(at) ? std::optional(Qt::CrossCursor) : std::nullopt;
}

QString WireTool::hintFor(const Part& part) const {
    if (!scene().board()) return {};
    if (part.kind == Part::Kind::Edge) {
        const application::Wire wire = edits_.unwire(part);
        const QString words = labelOfWire(wire).text();
        return wire ? DropText::tr("The Delete key removes this arrow: %1").arg(words) : QString();
    }
    return startsAt(objectOfPart(*scene().board(), part))
               ? DropText::tr(
                     "W draws an arrow from it. Tab chooses its end, and Enter applies it.")
               : QString();
}

void WireTool::fillMenu(QMenu& menu, const Part& part) {
    if (!scene().board()) return;
    if (part.kind == Part::Kind::Edge)
        menu.addAction(DropText::tr("Remove this arrow"), this, [this, part] {
            if (scene().board()) edits_.send(edits_.unwire(part));
        });
    else if (startsAt(objectOfPart(*scene().board(), part)))
        menu.addAction(DropText::tr("Connect…") + "\tW", this, [this, part] {
            view().setFocus();
            beginAt(part);
        });
}

// --- drawing

void WireTool::drawArrow(Drawing& d) const {
    const std::vector<Handle> own = handlesOf(from_);
    if (own.empty()) return;
    const bool asks = target_.id.kind == "Service" || target_.box.top() < own.front().at.y();
    const Handle start = (pressed_ ? pressed_->asks : asks) ? own.back() : own.front();
    const diagram::Road road = wireRoad(start.at, start.asks, target_.box, pixels(wireBend));
    const bool refused = !wire_ && !target_.id.empty();
    const QColor ink = d(refused ? Tone::Failed : Tone::Leader);
    d.stroke(toQt(road, pixels(8)), ink, pixels(2.2),
             refused ? QVector<double>{3, 2} : QVector<double>{});
    d.dot(start.at, pixels(handleRadius), ink);
    const QPointF tip = toQt(road.points.back());
    const QLineF last = QLineF(toQt(road.points[road.points.size() - 2]), tip).unitVector();
    d.arrowhead(tip, {last.dx(), last.dy()}, {pixels(10), pixels(10)}, ink);
}

void WireTool::drawView(Drawing& d) const {
    if (!busy()) return;
    WireLabel label = label_;
    if (!pressed_)
        label.keys = decltype(label.keys){{DropText::tr("Tab"), DropText::tr("next")},
                                          {DropText::tr("Enter"), DropText::tr("apply")}} +
                     label.keys;
    drawLabel(d, label, target_.box, view().boxOf(partOf(from_)));
}

void WireTool::drawScene(Drawing& d) const {
    if (busy()) {
        AimingTool::drawScene(d);
        return drawArrow(d);
    }
    for (const Handle& handle : handles())
        d.dot(handle.at, pixels(handleRadius), d(handle.asks ? Tone::Canvas : Tone::Leader),
              d(handle.asks ? Tone::Ink : Tone::Canvas), pixels(1.8));
}

} // namespace maqueta::views
