#include "app/window/actions/acts.h"

#include "app/window/actions/act_feature.h"
#include "app/window/frame/selection.h"
#include "views/canvas/canvas_view.h"
#include "views/palette/palette_view.h"

namespace maqueta::app {

Acts::Acts(Workspace& workspace) : Feature(workspace) {
    using views::CanvasView;
    using views::PaletteView;
    CanvasView* canvas = workspace.canvas;
    connect(canvas, &CanvasView::deleteWanted, this, &Acts::deletePart);
    connect(canvas, &CanvasView::refused, this, &Acts::refuse);
    connect(
        canvas, &CanvasView::dropped, this,
        [=, this](const views::DragItem& item, const Part& target, QPointF at, bool pinned) {
            drop({item, target, canvas->viewport()->mapToGlobal(canvas->mapFromScene(at)), pinned});
        });
    connect(canvas, &CanvasView::placed, workspace.palette, &PaletteView::disarm);
    connect(workspace.palette, &PaletteView::used, this, &Acts::useOnSelection);
    connect(workspace.palette, &PaletteView::armedChanged, this, [=, this](const QString& item) {
        canvas->arm(views::itemNamed(item));
        notify(item.isEmpty() ? QString() : tr("Now click on the diagram. Escape cancels."));
    });
}

std::vector<Action> Acts::actions() {
    const auto deleteSelected = [this] {
        if (const Part part = workspace_.selection->part()) deletePart(part);
    };
    return {{"delete", tr("Delete…"), {}, deleteSelected}};
}

void Acts::fillMenu(QMenu& menu, const Part& part, QPoint at) {
    using enum Part::Kind;
    // What the canvas offers matters most on an arrow and on a problem.
    const bool line = part.kind == Edge || part.kind == Problem;
    if (line) workspace_.canvas->fillMenu(menu, part);
    if (!part || part.kind == Network || part.kind == Tray)
        workspace_.registry->fill(menu, "background");
    for (Feature* feature : workspace_.features) feature->fillPartMenu(menu, part, at);
    ActFeature::sign(menu);
    if (!line) workspace_.canvas->fillMenu(menu, part);
}

void Acts::drop(const Drop& drop) {
    if (std::holds_alternative<views::NewNote>(drop.item)) return; // The canvas draws it.
    if (std::ranges::none_of(workspace_.features, [&](Feature* one) { return one->use(drop); }))
        refuse(tr("This needs a machine: drop it on one, or select one first."));
}

void Acts::useOnSelection(const QString& item) {
    const views::DragItem used = views::itemNamed(item);
    if (const auto* note = std::get_if<views::NewNote>(&used)) {
        using enum diagram::Note::Kind;
        const char* id = note->kind == Text    ? "addNote"
                         : note->kind == Arrow ? "addArrow"
                                               : "addFrame";
        return workspace_.registry->action(id)->trigger();
    }
    if (!workspace_.canvas->use(used))
        drop({used, workspace_.selection->part(), workspace_.selection->centreOfCanvas()});
}

void Acts::deletePart(const Part& part) {
    const QPoint at = workspace_.selection->centreOfCanvas();
    if (std::ranges::none_of(workspace_.features,
                             [&](Feature* one) { return one->remove(part, at); }))
        refuse(tr("This part of the cluster cannot be deleted."));
}

} // namespace maqueta::app
