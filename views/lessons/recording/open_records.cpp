#include "views/lessons/recording/open_records.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/object_ids.h"
#include "views/lessons/lesson_words.h"

namespace maqueta::views {

std::vector<std::string> openRecordsOf(const CanvasView& canvas) {
    const auto& scene = *static_cast<const CanvasScene*>(canvas.scene());
    std::vector<std::string> names;

    if (const auto* grid = scene.layout().grid())
        for (const diagram::GridHandle& handle : grid->handles)
            if (handle.isOpen && !handle.object.empty())
                names.push_back(nameOfPart(partOf(handle.object)));

    if (const auto* worker = scene.layout().as<diagram::WorkerLayout>())
        names.push_back("machine " + scene.picture().machines[worker->machine].spec.name);

    // Traffic opens the record that is selected.
    if (canvas.subject() == cluster::Subject::Traffic)
        for (const Part& part : scene.marks().selected)
            if (part.kind == Part::Kind::Object) names.push_back(nameOfPart(part));
    return names;
}

} // namespace maqueta::views
