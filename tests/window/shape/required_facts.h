// The facts that never go while their object is drawn. They are read from the cluster's picture,
// and not from the layout that is judged.
#pragma once

#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/words.h"

#include <QRegularExpression>

namespace maqueta::tests {

struct DrawnObject {
    QString kind;
    QString name;
    QRectF box; // In pixels.
    QList<QRegularExpression> words = {};
};

inline QRegularExpression wholeWord(const QString& text) {
    return QRegularExpression("(^| )" + QRegularExpression::escape(text) + "( |:|$)");
}

inline DrawnObject drawnMachine(const cluster::MachinePicture& machine, const QRectF& box) {
    DrawnObject drawn{"machine", QString::fromStdString(machine.spec.name), box};
    if (machine.registered && !machine.ready)
        drawn.words << wholeWord(views::CanvasText::tr("NotReady"));
    else if (machine.unschedulable)
        drawn.words << wholeWord(views::CanvasText::tr("Cordoned"));
    return drawn;
}

inline DrawnObject drawnRecord(const cluster::WorkloadPicture& workload, const QRectF& box) {
    const QString kind = QString::fromStdString(std::string(workload.kindName()));
    return {"record",
            QString::fromStdString(workload.name),
            box,
            {wholeWord(kind), wholeWord(QString("×%1").arg(workload.wanted)),
             QRegularExpression("\\d (Ready|available|disponible)")}};
}

// Those that are folded, or scrolled out of sight, are left out.
inline QList<DrawnObject> drawnObjectsOf(const views::CanvasView& canvas) {
    const auto& scene = *static_cast<const views::CanvasScene*>(canvas.scene());
    const cluster::Picture& picture = scene.picture();
    const auto inPixels = [&](const QRectF& box) {
        return QRectF(canvas.mapFromScene(box).boundingRect());
    };

    QList<DrawnObject> all;
    for (const diagram::WorkerCard& card : scene.layout().workers)
        all << drawnMachine(picture.machines[card.machine],
                            inPixels(views::toQt(scene.layout().boxOf(card.machine))));
    for (const diagram::DrawnShape& shape : scene.layout().shapes.shapes) {
        const api::ObjectId& id = shape.object;
        const cluster::WorkloadPicture* workload = picture.workload({id.kind, id.ns, id.name});
        if (workload && shape.form == diagram::DrawnShape::Form::Record && scene.layout().grid())
            all << drawnRecord(*workload, inPixels(views::toQt(shape.box)));
    }

    const QRectF seen = canvas.viewport()->rect();
    all.removeIf([&](const DrawnObject& each) { return !seen.contains(each.box); });
    return all;
}

} // namespace maqueta::tests
