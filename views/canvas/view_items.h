// Each function adds the items for one view, or for what several views have.
#pragma once

#include "diagram/layout/layout.h"

namespace maqueta::views {

class SceneItems;

void addView(SceneItems& items, const diagram::ControlPlaneLayout& plane);
void addView(SceneItems& items, const diagram::WorkloadsLayout& grid);
void addView(SceneItems& items, const diagram::TrafficLayout& traffic);
void addView(SceneItems& items, const diagram::StoreLayout& store);
void addView(SceneItems& items, const diagram::WorkerLayout& worker);
void addView(SceneItems& items, const diagram::ArchitectureLayout& architecture);
void addView(SceneItems& items, const diagram::ApplicationLayout& application);

void addNetwork(SceneItems& items);
void addMessages(SceneItems& items);
void addGlyphs(SceneItems& items);
void addArrow(SceneItems& items);
void addVisits(SceneItems& items);
void addShapes(SceneItems& items);
void addFleet(SceneItems& items);
void addRanks(SceneItems& items);
void addLessonLabels(SceneItems& items);
void addLegend(SceneItems& items);
void addNotes(SceneItems& items);
void addWorkerLine(SceneItems& items, const diagram::LayoutOptions& options);

// With their pods. The cards must last as long as the items.
void addMachines(SceneItems& items, std::span<const diagram::WorkerCard> cards);
void addPod(SceneItems& items, const diagram::PodSlot& slot, bool inTray = false);
// With `homeOf`, it adds only the faults of the machines to which that gives a box.
void addFaults(SceneItems& items, const std::function<diagram::Box(std::uint32_t)>& homeOf = {});

} // namespace maqueta::views
