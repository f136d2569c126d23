#include "views/canvas/wiring/drop_tool.h"

#include "application/graph_maker.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/wiring/board_edits.h"
#include "views/canvas/wiring/board_geometry.h"

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr int farthestGhost = 20; // The ghost looks for room within so many steps of the grid.
constexpr QMarginsF roomToGrow{8, 8, 16, 32}; // A new unit soon gets a rule or a line.

QSizeF sizeOfNew(const cluster::EditObjects& act) {
    std::vector<base::Json> manifests;
    for (const cluster::ObjectEdit& edit : act.edits) manifests.push_back(edit.after);
    const diagram::Board alone = diagram::boardOf(nullptr, {}, application::graphOf(manifests));
    return toQt(alone.units.empty() ? diagram::Box{0, 0, 240, 120} : alone.units.front().box)
        .size();
}

} // namespace

application::Wire DropTool::judge(const application::ObjectId& id, application::Use use) const {
    return application::wireNew(*scene().board()->graph, kind_, id, use,
                                servicesWithVisitors(scene().picture()));
}

bool DropTool::begin(const DragItem& item) {
    const auto* made = std::get_if<NewObject>(&item);
    if (!made || !scene().board() || !scene().board()->graph) return false;
    kind_ = made->kind;
    size_ = sizeOfNew(judge({}, {}).act);
    const double larger = scene().board()->larger;
    size_ = {size_.width() * std::max(scene().wider(), larger), size_.height() * larger};
    if (kind_ != "Namespace" && kind_ != "ResourceQuota") beginAiming(view().seen().center());
    return true;
}

QRectF DropTool::freeBoxAt(QPointF at, const application::ObjectId& ns) const {
    const diagram::Board& board = *scene().board();
    const bool framed = scene().frame().options().groupBy.empty() && kind_ != "PersistentVolume";
    const std::string group = kind_ == "Namespace" ? "new" : framed ? ns.text() : "";
    const double wider = scene().wider();
    // The unit and its frame stay in sight, so that the view need not follow them.
    const QRectF sight = view().roomForBoard() -
                         QMarginsF(32 * wider, 48 * board.larger, 32 * wider, 28 * board.larger);
    const QPointF middle =
        at - QPointF(size_.width(), std::min(size_.height(), 48 * board.larger)) / 2;
    const QPointF corner(
        std::max(sight.left(), std::min(middle.x(), sight.right() - size_.width())),
        std::max(sight.top(), std::min(middle.y(), sight.bottom() - size_.height())));
    const QPointF place = onGrid({corner.x() / wider, corner.y()});
    std::vector<QPoint> steps;
    for (int y = -farthestGhost; y <= farthestGhost; ++y)
        for (int x = -farthestGhost; x <= farthestGhost; ++x) steps.emplace_back(x, y);
    std::stable_sort(steps.begin(), steps.end(), [](QPoint a, QPoint b) {
        return QPoint::dotProduct(a, a) < QPoint::dotProduct(b, b);
    });
    const Obstacles obstacles(board, wider, group);
    for (const QPoint step : steps) {
        const QPointF there = place + QPointF(step) * gridStep;
        const QRectF box({there.x() * wider, there.y()}, size_);
        if (obstacles.at(box + roomToGrow) == Obstacle::None) return box;
    }
    return {};
}

DropVerdict DropTool::dragOver(QPoint at, Qt::KeyboardModifiers held) {
    Target target = targetAt(at);
    ghost_ = {};
    if (target.id.empty()) {
        const QPointF point = view().mapToScene(at);
        target.id = namespaceNear(*scene().board(), point);
        // A quota is a part of its namespace's frame.
        if (kind_ != "ResourceQuota") ghost_ = freeBoxAt(point, target.id);
        target.box = ghost_.isNull() ? QRectF(point, QSizeF(0, 0)) : ghost_;
    }
    aimAt(target, held);
    return {bool(wire_), label_.says};
}

bool DropTool::drop() {
    std::optional<diagram::Point> place;
    if (!ghost_.isNull()) place = {ghost_.x() / scene().wider(), ghost_.y()};
    const application::Wire wire = finishAiming();
    edits_.send(wire, place);
    return bool(wire);
}

bool DropTool::use(const DragItem& item) {
    const auto* made = std::get_if<NewObject>(&item);
    if (!made || !scene().board() || !scene().board()->graph) return false;
    kind_ = made->kind;
    const application::ObjectId onto = objectOfPart(*scene().board(), view().current());
    application::Wire wire = onto.empty() ? application::Wire{} : judge(onto, {});
    if (!wire) {
        const QRectF near = onto.empty() ? view().seen() : view().boxOf(view().current());
        wire = judge(namespaceNear(*scene().board(), near.center()), {});
    }
    cancel();
    view().setFocus();
    edits_.send(wire);
    return true;
}

void DropTool::cancel() {
    kind_.clear();
    ghost_ = {};
    AimingTool::cancel();
}

void DropTool::follow() {
    if (active() && (!scene().board() || !scene().board()->graph)) cancel();
    AimingTool::follow();
}

void DropTool::drawView(Drawing& d) const {
    drawLabel(d, label_);
}

} // namespace maqueta::views
