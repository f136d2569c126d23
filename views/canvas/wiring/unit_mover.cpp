#include "views/canvas/wiring/unit_mover.h"

#include "views/canvas/application/board_items.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/wiring/board_editor.h"
#include "views/canvas/wiring/moved_places.h"
#include "views/style/announce.h"
#include "views/style/texts.h"

#include <QKeyEvent>

namespace maqueta::views {
namespace {

constexpr double frameTitleHeight = 32;
constexpr QMarginsF imageMargins(4, 4, 4, 4);

QString obstacleText(Obstacle obstacle) {
    return obstacle == Obstacle::Unit ? DropText::tr("There is no room for it here")
                                      : DropText::tr("Each frame keeps its own objects inside");
}

std::set<std::string> unitsInFrame(const diagram::Board& board, const diagram::Element& frame) {
    std::set<std::string> keys;
    for (const diagram::Unit& unit : board.units)
        if (!unit.group.empty() && frame.box.contains(unit.box.centre())) keys.insert(unit.key);
    return keys;
}

} // namespace

std::set<std::string> UnitMover::unitsOf(const Part& part) const {
    const diagram::Board& board = *scene().board();
    const QRectF box = view().boxOf(part);
    if (board.isLive || box.isNull() || part.kind == Part::Kind::Edge ||
        part.kind == Part::Kind::Note || !part.machine.isEmpty())
        return {};
    for (const diagram::Element& element : board.elements)
        if (element.form == diagram::Element::Form::Frame && partOf(board, element) == part)
            return unitsInFrame(board, element);
    for (const diagram::Unit& unit : board.units)
        if (toQt(unit.box).contains(box.center())) return {unit.key};
    return {};
}

std::set<std::string> UnitMover::selectedUnits() const {
    std::set<std::string> keys;
    for (const Part& part : selectionOr(view().current())) keys.merge(unitsOf(part));
    return keys;
}

std::set<std::string> UnitMover::unitsAt(QPointF at) const {
    const diagram::Board& board = *scene().board();
    const Part part = scene().partAt(at);
    // The line of workers lies above the board.
    if (board.isLive || !part.machine.isEmpty() || part.kind == Part::Kind::Network) return {};
    for (auto it = board.elements.rbegin(); it != board.elements.rend(); ++it) {
        if (it->folded || !toQt(it->box).contains(at)) continue;
        if (it->unit) {
            const std::string& key = board.units[*it->unit].key;
            std::set<std::string> selected = selectedUnits();
            const bool together = view().selection().size() > 1 && selected.contains(key);
            return together ? selected : std::set{key};
        }
        if (it->form == diagram::Element::Form::Frame &&
            at.y() < it->box.y + frameTitleHeight * board.larger)
            return unitsInFrame(board, *it);
    }
    return {};
}

std::vector<QRectF> UnitMover::boxes() const {
    std::vector<QRectF> all;
    for (const diagram::Unit& unit : scene().board()->units)
        if (moving_.contains(unit.key)) all.push_back(toQt(unit.box));
    return all;
}

QPointF UnitMover::inScene(QPointF shift) const {
    return {shift.x() * scene().wider(), shift.y()};
}

Obstacle UnitMover::obstacle(QPointF shift) const {
    const diagram::Board& board = *scene().board();
    const std::vector<QRectF> rooms = roomsOfUnits(board, scene().wider());
    std::map<std::string, Obstacles> ofGroup;
    for (std::size_t i = 0; i < rooms.size(); ++i) {
        const diagram::Unit& unit = board.units[i];
        if (!moving_.contains(unit.key)) continue;
        const Obstacles& others =
            ofGroup.try_emplace(unit.group, board, scene().wider(), unit.group, moving_)
                .first->second;
        const Obstacle found = others.at(rooms[i].translated(inScene(shift)));
        if (found != Obstacle::None) return found;
    }
    return Obstacle::None;
}

application::Wire UnitMover::judge(const application::ObjectId& id, application::Use use) const {
    return application::wireDropped(*scene().board()->graph, held_, id, use);
}

// A short move ends over the unit's own objects, and must not wire them.
void UnitMover::aimBelow(const QMouseEvent& event) {
    const QPointF at = view().mapToScene(event.pos());
    const std::set<std::string> below = unitsAt(at);
    if (held_.empty() || below.empty() || below == moving_ || targetAt(event.pos()).id.empty())
        return AimingTool::cancel();
    if (!wires()) beginAiming(at);
    aimAt(targetAt(event.pos()), event.modifiers());
}

bool UnitMover::press(const QMouseEvent&) {
    if (!scene().board()) return false;
    grabbed_ = view().mapToScene(pressedAt());
    moving_ = unitsAt(grabbed_);
    const auto ends = wireEndsAt(*scene().board(), grabbed_);
    const bool mayWire = moving_.size() == 1 && !ends.empty() && !scene().board()->isFigure;
    held_ = mayWire ? ends.front()->id : application::ObjectId{};
    return false;
}

bool UnitMover::move(const QMouseEvent& event) {
    if (moving_.empty() || !(event.buttons() & Qt::LeftButton)) return false;
    if (!busy()) {
        if (!isDrag(event)) return false;
        edits_.settle();
        toImage_ = view().viewportTransform();
        image_ = view().viewport()->grab();
    }
    QPointF shift = view().mapToScene(event.pos()) - grabbed_;
    shift.rx() /= scene().wider();
    const QPointF corner = toQt(scene().board()->places.at(*moving_.begin()));
    const QPointF snapped = scene().board()->isFigure
                                ? alignedShift(*scene().board(), moving_, shift)
                                : onGrid(corner + shift) - corner;
    shift_ = event.modifiers() & Qt::AltModifier ? shift : snapped;
    obstacle_ = obstacle(shift_);
    aimBelow(event);
    return true;
}

bool UnitMover::release(const QMouseEvent&) {
    const bool wasDrag = busy();
    if (wires())
        edits_.send(finishAiming());
    else if (wasDrag)
        finish(shift_);
    cancel();
    return wasDrag;
}

bool UnitMover::key(const QKeyEvent& event) {
    if (wires() && event.key() == Qt::Key_Shift)
        aimAt(target_, event.type() == QEvent::KeyPress ? Qt::ShiftModifier : Qt::NoModifier);
    if (busy()) return true;
    const QPointF step = stepOfKey(event.key()) * gridStep;
    if (!scene().board() || step.isNull() || !(event.modifiers() & Qt::ControlModifier))
        return false;
    moving_ = selectedUnits();
    if (moving_.empty()) return false;
    // The key jumps over what stands in the way, as the pointer can.
    constexpr int farthest = 48;
    int steps = 1;
    while (steps < farthest && obstacle(step * steps) != Obstacle::None) ++steps;
    finish(step * (steps < farthest ? steps : 1));
    cancel();
    return true;
}

void UnitMover::finish(QPointF shift) {
    if (shift.isNull()) return;
    if (const Obstacle found = obstacle(shift); found != Obstacle::None) {
        announce(view(), obstacleText(found));
        Q_EMIT view().refused(obstacleText(found));
        return;
    }
    CardMoves moves;
    for (const auto& [key, at] : scene().board()->places)
        if (moving_.contains(key)) moves.append({toQString(key), toQt(at) + shift});
    for (const auto& [key, at] : CardMoves(moves))
        moves.append({toQString(movedKeyOf(key.toStdString())), at});
    if (busy()) dropped_ = moved();
    image_ = {};
    edits_.moveUnits(moves);
}

bool UnitMover::awaitsBoard() const {
    const auto isInOldPlace = [&](const diagram::Unit& unit) {
        return toQt(unit.box) == dropped_->boxes.front();
    };
    return dropped_ && scene().board() && scene().isArranging() &&
           std::ranges::any_of(scene().board()->units, isInOldPlace);
}

void UnitMover::cancel() {
    moving_.clear();
    if (!std::exchange(image_, {}).isNull()) AimingTool::cancel();
}

void UnitMover::follow() {
    const diagram::Board* board = scene().board();
    if (std::ranges::any_of(moving_, [&](const std::string& key) {
            return !board || !board->places.contains(key);
        }))
        cancel();
    if (dropped_ && !awaitsBoard()) {
        dropped_.reset();
        cutTransition(); // They would glide there once more.
    }
    AimingTool::follow();
}

void UnitMover::Moved::dimOldPlaces(Drawing& d) const {
    for (const QRectF& box : boxes)
        d.box(box.adjusted(-2, -2, 2, 2), 8, d.look()(Tone::Canvas, 0.7));
}

void UnitMover::Moved::draw(Drawing& d, double opacity) const {
    const double ratio = image.devicePixelRatio();
    const QTransform toPixels = toImage * QTransform::fromScale(ratio, ratio);

    d.painter().setOpacity(opacity);
    for (const QRectF& box : boxes) {
        const QRectF around = box + imageMargins;
        d.painter().drawPixmap(around.translated(shift), image,
                               QRectF(toPixels.mapRect(around).toRect()));
    }
    d.painter().setOpacity(1);
}

void UnitMover::drawScene(Drawing& d) const {
    if (awaitsBoard()) {
        dropped_->dimOldPlaces(d);
        dropped_->draw(d, 1);
    }
    if (!busy()) return;

    const Moved units = moved();
    units.dimOldPlaces(d);
    if (wires()) return AimingTool::drawScene(d);

    const bool free = obstacle_ == Obstacle::None;
    units.draw(d, free ? 1 : 0.6);
    for (const QRectF& box : units.boxes)
        d.box(box.translated(units.shift) + imageMargins, 8, {},
              d(free ? Tone::Leader : Tone::Failed), 2 / view().zoom(), Qt::DashLine);
}

void UnitMover::drawView(Drawing& d) const {
    if (wires()) return drawLabel(d, label_, target_.box);
    if (!busy() || obstacle_ == Obstacle::None) return;
    QRectF all;
    for (const QRectF& box : boxes()) all |= box.translated(inScene(shift_));
    drawLabel(d, {.says = obstacleText(obstacle_)}, all);
}

} // namespace maqueta::views
