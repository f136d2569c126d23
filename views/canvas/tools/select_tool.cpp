#include "views/canvas/tools/select_tool.h"

#include "picture/machine_state.h"
#include "picture/words/workload_trouble.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/items/fault_items.h"
#include "views/canvas/words.h"
#include "views/glossary/glossary.h"
#include "views/palette/fly_back.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"
#include "views/style/system_keys.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QDrag>
#include <QMouseEvent>

namespace maqueta::views {
namespace {

// A pod, a record or a sign may lack the room for all that it has to say.
QString stateInTip(const CanvasScene& scene, const Part& part) {
    if (part.kind == Part::Kind::Object) {
        if (!scene.board()) return scene.spoken(part);
        // A card of the board may lack the room for these words.
        const cluster::Trouble trouble = cluster::troubleOfWorkload(
            scene.picture(), part.object.kind.toStdString(), part.object.ns.toStdString(),
            part.object.name.toStdString());
        if (trouble.empty()) return {};
        return toQString(trouble.word) + (trouble.plain.empty()
                                              ? QString()
                                              : QStringLiteral(": ") + sentenceText(trouble.plain));
    }
    if (part.kind == Part::Kind::Machine) {
        // These words explain its badge, such as "silent for 58 s".
        const cluster::MachinePicture* m = scene.picture().machine(part.machine.toStdString());
        const bool doubtful =
            m && m->registered &&
            (hasFailed(*m) || scene.picture().now - m->lastRenewal > sim::seconds(10));
        return doubtful ? scene.spoken(part) : QString();
    }
    if (part.kind != Part::Kind::Pod) return {};
    const cluster::PodPicture* pod =
        scene.picture().pod(part.object.ns.toStdString(), part.object.name.toStdString());
    return pod ? part.object.name + ": " + podInWords(scene.picture(), *pod) : QString();
}

} // namespace

void SelectTool::click(const Part& part, bool add) {
    const bool selectable = part && part.kind != Part::Kind::Tray && part.kind != Part::Kind::Shelf;
    QVector<Part> parts = add ? view().selection() : QVector<Part>{};
    if (selectable && !parts.removeOne(part)) parts.append(part);
    // The window may hold an object that this subject does not draw.
    if (parts.isEmpty() && view().selection().isEmpty()) Q_EMIT view().selectionChanged({});
    view().select(parts);
}

void SelectTool::cancel() {
    pressed_.reset();
    grabbed_.clear();
    if (std::exchange(band_, {})) scene().update();
}

bool SelectTool::press(const QMouseEvent& event) {
    pressed_ = view().partAt(event.pos());
    grabbed_ = itemAt(event.pos());
    // A zone is taken by its name or its ground, with all that stands on it.
    const QVector<Part> zone = scene().zoneAt(view().mapToScene(event.pos()));
    onZone_ = !*pressed_ && !zone.isEmpty();
    if (onZone_) view().select(zone);
    view().setFocusedPart({});
    return true;
}

bool SelectTool::move(const QMouseEvent& event) {
    if (!pressed_ || !(busy() || isDrag(event))) return false;
    if (grabbed_.isEmpty()) {
        band_ = QRect(pressedAt(), event.pos()).normalized();
        scene().update();
        return true;
    }

    const Part part = *pressed_;
    const QString item = grabbed_;
    cancel();
    startDrag(part, item);
    return true;
}

QString SelectTool::itemAt(QPoint at) const {
    constexpr double aroundCrown = 18; // pixels
    const Part part = view().partAt(at);
    const ObjectReference& object = part.object;
    if (part.kind == Part::Kind::Snapshot) return QStringLiteral("snapshot:%1").arg(part.snapshot);
    if (part.kind == Part::Kind::Pod)
        return QStringLiteral("asks:%1/%2").arg(object.ns, object.name);
    if (part.kind == Part::Kind::Object && makesPods(object) && !scene().board())
        return QStringLiteral("record:%1/%2/%3").arg(object.kind, object.ns, object.name);

    const auto isCrownHere = [&](const diagram::HeadGlyph& glyph) {
        return std::cmp_equal(glyph.process, scene().picture().etcdLeader) &&
               QLineF(view().mapFromScene(toQt(glyph.at)), at).length() < aroundCrown;
    };
    return std::ranges::any_of(scene().pose().glyphs, isCrownHere) ? QStringLiteral("crown")
                                                                   : QString();
}

bool SelectTool::healsAt(QPoint at) const {
    const Part part = view().partAt(at);
    return part.kind == Part::Kind::Fault && part.fault < scene().picture().faults.size() &&
           FaultBadge::healsAt(scene().picture().faults[part.fault], view().boxOf(part),
                               view().mapToScene(at));
}

void SelectTool::startDrag(const Part& part, const QString& item) {
    constexpr QPoint middle{20, 16};
    QPixmap picture(80, 64);
    picture.setDevicePixelRatio(2);
    picture.fill(Qt::transparent);
    SmoothPainter painter(&picture);
    Look look = scene().look();
    look.scale = 1;
    Drawing d(painter, look);
    auto* drag = new QDrag(&view());
    drag->setMimeData(dragOf(item));
    if (part.kind == Part::Kind::Pod) { // The pod stays where it is.
        d.fill(hexagon(middle, 13), d(Tone::Canvas));
        d.stroke(hexagon(middle, 13), d(Tone::Ink), 1.8, {2, 1.5});
    } else if (item == u"crown") {
        d.fillAt(middle, crownGlyph(), d(Tone::Leader), 1.6);
    } else {
        d.box({1, 1, 38, 30}, 6, d(Tone::Canvas), d(Tone::Ink), 1.6);
        d.strokeAt(middle, part.kind == Part::Kind::Snapshot ? cameraGlyph() : hexagon({}, 8),
                   d(Tone::Ink), 1.8);
    }
    painter.end();
    drag->setPixmap(picture);
    drag->setHotSpot(middle);
    const QPoint home = view().mapFromScene(view().boxOf(part).center());
    if (drag->exec(Qt::CopyAction) == Qt::IgnoreAction)
        flyBack(picture, QCursor::pos(), view().viewport()->mapToGlobal(home), view().window(),
                scene().frame().reducedMotion);
}

bool SelectTool::release(const QMouseEvent& event) {
    if (!pressed_) return false;
    const Part part = *pressed_;
    const std::optional<QRect> band = band_;
    cancel();
    const bool add = event.modifiers() & (Qt::ControlModifier | Qt::ShiftModifier);
    if (band) {
        QVector<Part> parts = add ? view().selection() : QVector<Part>{};
        for (const Part& inside : scene().partsIn(view().mapToScene(*band).boundingRect()))
            if (!parts.contains(inside)) parts.append(inside);
        view().select(parts);
    } else if (healsAt(event.pos()) && view().partAt(event.pos()) == part) {
        Q_EMIT view().healWanted(int(part.fault));
    } else if (part.kind == Part::Kind::Shelf && scene().picture().snapshots.size() > 1) {
        Q_EMIT view().contextMenuWanted(part, event.globalPosition().toPoint());
    } else if (!onZone_) {
        click(part, add);
    }
    return true;
}

bool SelectTool::doubleClick(const QMouseEvent& event) {
    if (const Part part = view().partAt(event.pos())) Q_EMIT view().activated(part);
    return true;
}

bool SelectTool::key(const QKeyEvent& event) {
    const Part part = view().current();
    switch (commandKeyOf(event)) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (!part) return false;
        click(part);
        Q_EMIT view().activated(part);
        return true;
    case Qt::Key_Delete:
        if (part.kind == Part::Kind::Fault)
            Q_EMIT view().healWanted(int(part.fault));
        else if (part)
            Q_EMIT view().deleteWanted(part);
        return bool(part);
    case Qt::Key_F2: Q_EMIT view().renameWanted(part); return true;
    case Qt::Key_A:
        if (!(event.modifiers() & Qt::ControlModifier)) return false;
        view().selectAll();
        return true;
    case Qt::Key_Escape:
        // Escape ends a presentation, whatever is selected.
        if (!part || scene().look().presenting) return false;
        view().select({});
        view().setFocusedPart({});
        return true;
    default: return false;
    }
}

QString SelectTool::tipAt(QPoint at) const {
    const Part part = view().partAt(at);
    if (part.kind != Part::Kind::Fault) {
        const QString state = stateInTip(scene(), part),
                      meaning = explained(part, scene().picture());
        return state.isEmpty() || meaning.isEmpty() ? state + meaning : state + '\n' + meaning;
    }
    const auto& faults = scene().picture().faults;
    if (part.fault >= faults.size()) return {};
    return (healsAt(at) ? tr("%1. A click repairs it.") : tr("%1. Its × repairs it."))
        .arg(sentenceText(faults[part.fault].says));
}

std::optional<Qt::CursorShape> SelectTool::cursorAt(QPoint at) const {
    if (healsAt(at)) return Qt::PointingHandCursor;
    return itemAt(at).isEmpty() ? Qt::ArrowCursor : Qt::OpenHandCursor;
}

void SelectTool::drawView(Drawing& d) const {
    if (band_)
        d.box(QRectF(*band_).adjusted(0.5, 0.5, -0.5, -0.5), 2, d.look()(Tone::Leader, 0.12),
              d(Tone::Leader), 1);
}

} // namespace maqueta::views
