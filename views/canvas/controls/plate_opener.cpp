#include "views/canvas/controls/plate_opener.h"

#include "views/canvas/canvas_access.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/style/texts.h"

#include <QKeyEvent>
#include <QMenu>

namespace maqueta::views {

const diagram::WorkloadPlate* PlateOpener::plateOf(const Part& part) const {
    if (const auto* workloads = scene().layout().as<diagram::WorkloadsLayout>())
        for (const diagram::WorkloadPlate& plate : workloads->plates)
            if (!plate.handle.empty() && part == objectPart(plate.kind, plate.ns, plate.name))
                return &plate;
    return nullptr;
}

const diagram::WorkloadPlate* PlateOpener::handleAt(QPoint at) const {
    if (scene().empty() || !scene().layout().as<diagram::WorkloadsLayout>()) return nullptr;
    const diagram::WorkloadPlate* plate = plateOf(view().partAt(at));
    if (!plate) return nullptr;
    // The whole corner of the plate counts, because the handle is small.
    const QPointF point = view().mapToScene(at);
    const diagram::Box& handle = plate->handle;
    return point.x() >= handle.x - handle.w / 4 && point.y() <= handle.bottom() ? plate : nullptr;
}

QString PlateOpener::offerFor(const diagram::WorkloadPlate& plate) const {
    if (opened_.contains(plate.key())) return CanvasText::tr("Hide its ReplicaSets");
    return plate.heldOpen ? CanvasText::tr("Keep its ReplicaSets open after the rollout")
                          : CanvasText::tr("Show its ReplicaSets");
}

void PlateOpener::toggle(const Part& part) {
    const diagram::WorkloadPlate* plate = plateOf(part);
    if (!plate) return;
    if (opened_.erase(plate->key()) == 0) opened_.insert(plate->key());
    changed_();
    announce(view(), view().spoken(part));
}

bool PlateOpener::press(const QMouseEvent& event) {
    const QPoint at = event.pos();
    if (!handleAt(at)) return false;
    toggle(view().partAt(at));
    return true;
}

bool PlateOpener::key(const QKeyEvent& event) {
    if (event.key() != Qt::Key_O || event.modifiers() != Qt::NoModifier ||
        !plateOf(view().current()))
        return false;
    toggle(view().current());
    return true;
}

QString PlateOpener::tipAt(QPoint at) const {
    const diagram::WorkloadPlate* plate = handleAt(at);
    return plate ? offerFor(*plate) + " (O)" : QString();
}

std::optional<Qt::CursorShape> PlateOpener::cursorAt(QPoint at) const {
    return handleAt(at) ? std::optional(Qt::PointingHandCursor) : std::nullopt;
}

QString PlateOpener::hintFor(const Part& part) const {
    const diagram::WorkloadPlate* plate = plateOf(part);
    return plate ? CanvasText::tr("Key O: %1").arg(offerFor(*plate)) : QString();
}

void PlateOpener::fillMenu(QMenu& menu, const Part& part) {
    if (const diagram::WorkloadPlate* plate = plateOf(part))
        menu.addAction(offerFor(*plate) + "\tO", this, [this, part] { toggle(part); });
}

} // namespace maqueta::views
