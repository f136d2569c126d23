#include "views/canvas/tools/card_mover.h"

#include "diagram/figure/panel_places.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/fleet/fleet_item.h"
#include "views/canvas/tools/select_tool.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <QMouseEvent>

namespace maqueta::views {
namespace {

constexpr double smallestCard = 60; // pills stay where they are
constexpr double guideReach = 6;    // pixels

} // namespace

CardMoves CardMover::toSavedPositions(CardMoves moves) const {
    for (auto& [name, at] : moves) {
        const std::int32_t index = scene().picture().machineIndex(name.toStdString());
        const bool worker = index >= 0 && scene().layout().worker(std::uint32_t(index));
        at = toQt(scene().layout().stretch.kept({at.x(), at.y()}, worker));
    }
    return moves;
}

CardMoves CardMover::shifted(const Cards& cards, QPointF by) const {
    CardMoves moves;
    for (const auto& [name, box] : cards) moves.append({name, box.topLeft() + by});
    return toSavedPositions(moves);
}

CardMover::Cards CardMover::movable(const Part& part) const {
    Cards cards;
    if (!scene().layout().as<diagram::ControlPlaneLayout>())
        return cards; // they stand in their rows
    const Part own = machinePart(part.machine);
    for (const Part& card : own.machine.isEmpty() ? view().selection() : selectionOr(own)) {
        const QRectF box = view().boxOf(card);
        if (card.kind == Part::Kind::Machine && box.height() > smallestCard &&
            !tileOf(scene(), card))
            cards.insert(card == own ? 0 : cards.size(), {card.machine, box}); // The first leads.
    }
    return cards;
}

QVector<QRectF> CardMover::cardsBut(const Cards& moving) const {
    QVector<QRectF> others;
    for (const Part& part : view().parts()) {
        const bool moves = std::ranges::contains(moving, part.machine, &Cards::value_type::first);
        const QRectF box = view().boxOf(part);
        if (part.kind == Part::Kind::Machine && !moves && box.height() > smallestCard)
            others.append(box);
    }
    return others;
}

bool CardMover::move(const QMouseEvent& event) {
    if (const std::optional<Part>& part = selector_.pressed();
        part && !selector_.hasGrabbed() && isDrag(event) &&
        (!part->machine.isEmpty() || selector_.onZone()))
        moving_ = movable(*part);
    if (!busy()) return false;
    shift_ = view().mapToScene(event.pos()) - view().mapToScene(pressedAt());
    guides_.clear();
    if (!(event.modifiers() & Qt::AltModifier)) {
        const QRectF lead = moving_.constFirst().second;
        const Snapped snapped =
            snapCard(lead.translated(shift_), cardsBut(moving_), guideReach / view().zoom());
        shift_ = snapped.corner - lead.topLeft();
        guides_ = snapped.guides;
    }
    diagram::LayoutOptions options = view().currentFrame().options();
    for (const auto& [name, at] : shifted(moving_, shift_))
        options.positions[name.toStdString()] = {at.x(), at.y()};
    view().preview(std::move(options));
    return true;
}

// The cards move together, so that they cover neither another card nor the network.
QPointF CardMover::shiftToFreePlace(const Cards& cards, QPointF wanted) const {
    QRectF all;
    for (const auto& [name, box] : cards) all |= box;

    QList<QRectF> others = cardsBut(cards);
    others << view().boxOf({.kind = Part::Kind::Network});
    if (const auto* plane = scene().layout().as<diagram::ControlPlaneLayout>())
        others << toQt(plane->records.box) << toQt(plane->snapshotCard);
    for (QRectF& other : others)
        if (!other.isEmpty()) other += QMarginsF(2, 2, 2, 2);

    Placer placer(others);
    const QRectF within =
        scene().extent() + QMarginsF(all.width(), 0, all.width(), 2 * all.height());
    return placer.takeNear({}, all.translated(wanted), within | all.translated(wanted)).topLeft() -
           all.topLeft();
}

bool CardMover::release(const QMouseEvent&) {
    if (!busy() || shift_.isNull()) {
        cancel();
        return false;
    }
    const Cards cards = std::exchange(moving_, {});
    shift_ = shiftToFreePlace(cards, shift_);
    view().refit(); // the card may have left the window
    Q_EMIT view().cardsMoved(shifted(cards, shift_));
    return true;
}

void CardMover::cancel() {
    if (!std::exchange(moving_, {}).isEmpty()) view().endPreview();
}

bool CardMover::key(const QKeyEvent& event) {
    const QPointF step = stepOfKey(event.key()) * gridStep;
    if (step.isNull() || !(event.modifiers() & Qt::ControlModifier)) return false;
    const CardMoves moves = shifted(movable(view().current()), step);
    if (!moves.isEmpty()) Q_EMIT view().cardsMoved(moves);
    return true;
}

void CardMover::align(Alignment how) {
    const Cards cards = movable(view().current());
    const CardMoves moves = aligned(cards, how, cardsBut(cards));
    if (!moves.isEmpty()) Q_EMIT view().cardsMoved(toSavedPositions(moves));
}

CardMoves CardMover::placesOf(Arrangement how, const QString& label) const {
    CardMoves moves;
    if (scene().empty()) return moves;
    for (const auto& [name, at] :
         arranged(how, label.toStdString(), scene().picture(), scene().layout()))
        moves.append({toQString(name), {at.x, at.y}});
    return toSavedPositions(moves);
}

void CardMover::drawScene(Drawing& d) const {
    if (!busy()) return;
    for (const QLineF& guide : guides_)
        d.stroke(polyline({guide.p1(), guide.p2()}), d(Tone::Leader), 1.2, {6, 4});
}

} // namespace maqueta::views
