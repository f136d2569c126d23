// What etcd stores: the band of records, the pods that wait for a node, and the snapshots.
#pragma once

#include "diagram/motion/cargo.h"
#include "views/canvas/scene_items.h"

namespace maqueta::views {

void addRecordBand(SceneItems& items, const diagram::RecordBand& band);
void addTray(SceneItems& items, const diagram::Tray& tray);
void addSnapshots(SceneItems& items, const diagram::ControlPlaneLayout& plane);

// A sheet with a folded corner.
void drawRecord(Drawing& d, const QRectF& box, const QColor& border, double width);
// The record of an object that is no workload: its name, its kind and a summary.
void drawObjectRecord(Drawing& d, const QRectF& box, const cluster::RecordPicture& record,
                      const QString& shownName, const QColor& edge);
void drawCopyOfRecord(Drawing& d, const CanvasScene& scene, const diagram::Cargo& cargo);
void drawCamera(Drawing& d, const QRectF& box, const QString& text, const QColor& border);

} // namespace maqueta::views
