// Where a pointer finds things on a canvas, in the viewport's pixels.
#pragma once

#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"

namespace maqueta::tests {

inline QPoint powerSwitchOf(const views::CanvasView& canvas, const QString& machine) {
    const auto& scene = *static_cast<const views::CanvasScene*>(canvas.scene());
    const cluster::Picture& picture = scene.picture();
    const auto index =
        std::uint32_t(picture.machine(machine.toStdString()) - picture.machines.data());
    const auto* plane = scene.layout().controlPlane(index);
    const diagram::Box power = plane ? plane->power : scene.layout().worker(index)->power;
    return canvas.mapFromScene(views::toQt(power).center());
}

// Returns the place nearest to the part's middle where nothing lies on top of it.
inline QPoint uncoveredSpotOf(const views::CanvasView& canvas, const views::Part& part) {
    const QRect box = canvas.mapFromScene(canvas.boxOf(part)).boundingRect();
    for (int away = 0; away < box.width() / 2; away += 4)
        for (const QPoint way : {QPoint(away, 0), QPoint(-away, 0), QPoint(0, -away)})
            if (canvas.partAt(box.center() + way) == part) return box.center() + way;
    return box.center();
}

} // namespace maqueta::tests
