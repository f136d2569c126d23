#include "views/canvas/tools/fault_slider.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/items/fault_items.h"

#include <QMouseEvent>

namespace maqueta::views {

bool FaultSlider::isOnSlider(QPoint at) const {
    const Part part = view().partAt(at);
    if (part.kind != Part::Kind::Fault || part.fault >= scene().picture().faults.size())
        return false;

    const QRectF track = FaultBadge::trackOf(scene().picture().faults[part.fault],
                                             view().boxOf(part), scene().look());
    const double around = track.height() / 2;
    return !track.isEmpty() &&
           track.adjusted(-around, -around, around, around).contains(view().mapToScene(at));
}

void FaultSlider::cancel() {
    if (std::exchange(amount_, {})) scene().update();
}

void FaultSlider::follow() {
    if (!busy()) return;
    const auto& faults = scene().picture().faults;
    if (label_.fault >= faults.size() || faults[label_.fault].heal != heal_) cancel();
}

bool FaultSlider::press(const QMouseEvent& event) {
    if (!isOnSlider(event.pos())) return false;

    label_ = view().partAt(event.pos());
    heal_ = scene().picture().faults[label_.fault].heal;
    amount_ = 0;
    return move(event);
}

bool FaultSlider::move(const QMouseEvent& event) {
    if (!busy()) return false;

    const cluster::FaultPicture& fault = scene().picture().faults[label_.fault];
    const QRectF track = FaultBadge::trackOf(fault, view().boxOf(label_), scene().look());
    if (!track.isEmpty())
        amount_ =
            scaleOf(*fault.kind)
                .amountAtPart((view().mapToScene(event.pos()).x() - track.x()) / track.width());
    scene().update();
    return true;
}

bool FaultSlider::release(const QMouseEvent&) {
    if (!busy()) return false;

    const std::int64_t amount = *amount_;
    cancel();
    if (amount != scene().picture().faults[label_.fault].amount)
        Q_EMIT view().amountChosen(int(label_.fault), amount);
    return true;
}

std::optional<Qt::CursorShape> FaultSlider::cursorAt(QPoint at) const {
    return isOnSlider(at) ? std::optional(Qt::SizeHorCursor) : std::nullopt;
}

void FaultSlider::drawScene(Drawing& d) const {
    if (!busy()) return;

    cluster::FaultPicture moved = scene().picture().faults[label_.fault];
    moved.amount = *amount_;
    drawLabelOfFault(d, view().boxOf(label_), moved, scene().picture(), false);
}

} // namespace maqueta::views
