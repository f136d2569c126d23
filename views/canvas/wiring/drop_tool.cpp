#include "views/canvas/wiring/drop_tool.h"

#include "application/graph_maker.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/overlay.h"
#include "views/canvas/tools/cut_tool.h"
#include "views/canvas/wiring/board_edits.h"
#include "views/canvas/wiring/board_geometry.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <QDropEvent>

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr int farthestGhost = 20; // The ghost looks for room within so many steps of the grid.
constexpr QMarginsF roomToGrow{8, 8, 16, 32}; // A new unit soon gets a rule or a line.
constexpr double smallestDrop = 32;           // pixels
constexpr int longestWaitMs = 1000;           // for a machine that was dropped

QSizeF sizeOfNew(const cluster::EditObjects& act) {
    std::vector<base::Json> manifests;
    for (const cluster::ObjectEdit& edit : act.edits) manifests.push_back(edit.after);
    const diagram::Board alone = diagram::boardOf(nullptr, {}, application::graphOf(manifests));
    return toQt(alone.units.empty() ? diagram::Box{0, 0, 240, 120} : alone.units.front().box)
        .size();
}

} // namespace

DropTool::DropTool(CanvasView& canvas, BoardEdits& edits, CutTool& cuts)
    : AimingTool(canvas), edits_(edits), cuts_(cuts) {
    connect(&reservation_, &QTimer::timeout, this, &DropTool::cancel);
}

bool DropTool::eventFilter(QObject*, QEvent* event) {
    switch (event->type()) {
    case QEvent::DragEnter: {
        auto* enter = static_cast<QDropEvent*>(event);
        const DragItem item = draggedItem(enter->mimeData());
        enter->ignore();
        if (begin(item)) enter->acceptProposedAction();
        return true;
    }
    case QEvent::DragMove:
    case QEvent::Drop: {
        const auto* drag = static_cast<QDropEvent*>(event);
        dragOver(drag->position().toPoint(), drag->modifiers());
        event->setAccepted(event->type() == QEvent::Drop ? drop() : label_.good);
        return true;
    }
    case QEvent::DragLeave: {
        // A drop that is refused arrives as this, while the pointer is still here.
        const bool isHere =
            view().viewport()->rect().contains(view().viewport()->mapFromGlobal(QCursor::pos()));
        const QString why = isHere && !label_.good ? label_.says : QString();
        cancel();
        if (!why.isEmpty()) Q_EMIT view().refused(why);
        return true;
    }
    case QEvent::ToolTip: return !isNothing(armed_);
    default: return false;
    }
}

// A click instead of a drag: for hands that cannot hold a button down.
void DropTool::arm(const DragItem& item) {
    if (std::exchange(armed_, item) == item) return;
    cancel();
    if (begin(item)) view().viewport()->setCursor(Qt::CrossCursor);
}

bool DropTool::press(const QMouseEvent& event) {
    if (!move(event)) return false;
    if (!label_.good) { // it stays armed
        Q_EMIT view().refused(label_.says);
        return true;
    }
    armed_ = {};
    Q_EMIT view().placed();
    drop();
    return true;
}

bool DropTool::move(const QMouseEvent& event) {
    if (isNothing(armed_)) return false;
    dragOver(event.pos(), event.modifiers());
    return true;
}

application::Wire DropTool::judge(const application::ObjectId& id, application::Use use) const {
    return application::wireNew(*scene().board()->graph, kind_, id, use,
                                servicesWithVisitors(scene().picture()));
}

bool DropTool::aimsOnBoard(const DragItem& item) {
    const auto* made = std::get_if<NewObject>(&item);
    if (!made || !scene().board() || !scene().board()->graph) return false;
    kind_ = made->kind;
    return true;
}

// The picture makes room for a machine, or takes it back.
void DropTool::showOnScene(const DragItem& item) {
    const diagram::Box before = scene().layout().bounds;
    scene().drag(item);
    if (scene().layout().bounds != before) view().refit();
}

bool DropTool::begin(const DragItem& item) {
    if (isNothing(item) || scene().empty()) return false;
    reservation_.stop();
    cuts_.finish(false);
    cancelOthers();
    raise();
    if (!aimsOnBoard(item)) {
        showOnScene(item);
        Q_EMIT view().dragBegan(item);
        return true;
    }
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
    std::ranges::stable_sort(steps, {}, [](QPoint step) { return QPoint::dotProduct(step, step); });
    const Obstacles obstacles(board, wider, group);
    for (const QPoint step : steps) {
        const QPointF there = place + QPointF(step) * gridStep;
        const QRectF box({there.x() * wider, there.y()}, size_);
        if (obstacles.at(box + roomToGrow) == Obstacle::None) return box;
    }
    return {};
}

// It lies on the network, which takes no pod, or else in a corner.
QRect DropTool::bin() const {
    if (!std::holds_alternative<DraggedPod>(scene().marks().dragged)) return {};

    QRect box(0, 0, 120, 44);
    const QRect all = view().viewport()->rect() - QMargins(12, 12, 12, 12);
    const diagram::Box& network = scene().layout().network;
    box.moveBottomRight(all.bottomRight());
    if (const QPoint on = view().mapFromScene(toQt(network).center());
        !network.empty() && all.contains(on))
        box.moveTop(std::max(all.top(), on.y() - box.height() / 2));
    return box;
}

void DropTool::drawBin(Drawing& d) const {
    const QRectF box = bin();
    const Tone ink = isOverBin_ ? Tone::Panel : Tone::Failed;
    d.box(box, 10, d(isOverBin_ ? Tone::Failed : Tone::Panel), d(Tone::Failed), 1.8);
    d.strokeAt({box.x() + 24, box.center().y()},
               polylines({{{-8, -6}, {8, -6}},
                          {{-3, -6}, {-3, -9}, {3, -9}, {3, -6}},
                          {{-6, -6}, {-5, 9}, {5, 9}, {6, -6}}}),
               d(ink), 1.8);
    d.label({box.x() + 42, box.center().y()}, DropText::tr("Delete"),
            {.px = 14, .weight = semiBold, .ink = d(ink)});
}

void DropTool::dragOver(QPoint at, Qt::KeyboardModifiers held) {
    const QPointF point = view().mapToScene(at);
    if (kind_.empty()) {
        Marks& marks = scene().editMarks();
        marks.dragAt = point;
        marks.context.pinned = isWorkload(marks.dragged) && (held & Qt::ShiftModifier);
        marks.dropTarget = scene().dropPartAt(point, pixels(smallestDrop));
        isOverBin_ = bin().contains(at);
        if (isOverBin_) marks.dropTarget = {};
        const DropVerdict verdict =
            isOverBin_ ? DropVerdict{true, DropText::tr("Delete %1")
                                               .arg(std::get<DraggedPod>(marks.dragged).name)}
                       : scene().verdictFor(marks.dropTarget);
        label_ = {.says = verdict.says, .good = verdict.accepted};
        if (!verdict.detail.isEmpty()) label_.lines << verdict.detail;
        if (label_.good && !view().forkNote().isEmpty()) label_.lines << view().forkNote();
        scene().update();
        return explain();
    }
    Target target = targetAt(at);
    ghost_ = {};
    if (target.id.empty()) {
        target.id = namespaceNear(*scene().board(), point);
        // A quota is a part of its namespace's frame.
        if (kind_ != "ResourceQuota") ghost_ = freeBoxAt(point, target.id);
        target.box = ghost_.isNull() ? QRectF(point, QSizeF(0, 0)) : ghost_;
    }
    aimAt(target, held);
    explain();
}

// A label at the pointer would cover the Scheduler's reasons, or the place of the drop.
void DropTool::explain() {
    Caption caption{label_.says, label_.lines.join(' ')};
    if (!label_.good && !label_.says.isEmpty()) caption.outcome = story::Outcome::Failed;

    QStringList keys;
    for (const auto& [key, does] : std::as_const(label_.keys)) keys << key + ": " + does;
    Q_EMIT view().dragExplained(caption, keys.join('\n'));
}

bool DropTool::drop() {
    if (!kind_.empty()) {
        view().setFocus();
        std::optional<diagram::Point> place;
        if (!ghost_.isNull()) place = {ghost_.x() / scene().wider(), ghost_.y()};
        const application::Wire wire = finishAiming();
        edits_.send(wire, place);
        return bool(wire);
    }
    const Marks marks = scene().marks();
    const bool taken = std::exchange(label_, {}).good, deletes = isOverBin_;
    explain();
    machines_ = scene().picture().machines.size();
    if (taken && !scene().newcomer().isEmpty())
        reservation_.start(longestWaitMs);
    else
        cancel();
    if (!taken) return false;
    view().setFocus(); // Space pauses from now on, also after a form that the drop opens
    if (std::holds_alternative<NewVisitors>(marks.dragged)) edits_.settle();
    if (const auto* pod = std::get_if<DraggedPod>(&marks.dragged); pod && deletes)
        Q_EMIT view().deleteWanted(objectPart({"Pod", pod->ns, pod->name}));
    else if (marks.dragged == DragItem(Tool::Partition))
        cuts_.begin(marks.dragAt.x());
    else
        Q_EMIT view().dropped(marks.dragged, marks.dropTarget, marks.dragAt, marks.context.pinned);
    return true;
}

bool DropTool::use(const DragItem& item) {
    if (!aimsOnBoard(item)) return false;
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
    reservation_.stop();
    kind_.clear();
    isOverBin_ = false;
    ghost_ = {};
    AimingTool::cancel();
    explain();
    showOnScene({});
}

void DropTool::follow() {
    const bool arrived = reservation_.isActive() && scene().picture().machines.size() != machines_;
    if (arrived || (!kind_.empty() && (!scene().board() || !scene().board()->graph))) cancel();
    AimingTool::follow();
}

void DropTool::drawScene(Drawing& d) const {
    const Marks& marks = scene().marks();
    if (marks.dragged == DragItem(Tool::Partition) && label_.good)
        cuts_.drawLine(d, cuts_.snapped(marks.dragAt.x()));
    drawGhost(d, scene());
    AimingTool::drawScene(d);
}

void DropTool::drawView(Drawing& d) const {
    if (!bin().isNull()) drawBin(d);

    // The whole picture takes what is dragged.
    if (!reservation_.isActive() && scene().verdictFor({}).ground)
        d.box(view().viewport()->rect().adjusted(2, 2, -2, -2), 6, {}, d(Tone::Leader), 2);
}

} // namespace maqueta::views
