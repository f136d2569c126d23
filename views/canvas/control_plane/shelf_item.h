// The list of etcd snapshots. Each can be dragged onto the control plane.
#pragma once

#include "views/canvas/items/part_item.h"

namespace maqueta::views {

void drawCamera(Drawing& d, const QRectF& box, const QString& text, const QColor& border);

class ShelfItem final : public PartItem {
public:
    explicit ShelfItem(const CanvasScene& scene)
        : PartItem(scene, {.kind = Part::Kind::Shelf}, Level::Card) {}
    QString spoken() const override;

protected:
    void draw(Drawing& d) override;
    double corner() const override { return 10; }
};

class SnapshotItem final : public PartItem {
public:
    SnapshotItem(const CanvasScene& scene, Part part) : PartItem(scene, part, Level::Chip) {}
    QString spoken() const override;
    bool inFocus() const override { return PartItem::inFocus() || isPointedAt(); }

protected:
    void draw(Drawing& d) override;
    double corner() const override { return 10; }
    bool isPointedAt() const;
};

} // namespace maqueta::views
