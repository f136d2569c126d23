// The items of a scene, found by their place or by their part. CanvasScene documents the queries,
// and deletes the items.
#pragma once

#include "views/canvas/items/part_item.h"

#include <QHash>

namespace maqueta::views {

class SceneItems {
public:
    explicit SceneItems(const CanvasScene& scene) : scene_(scene) {}

    Part partAt(QPointF at) const;
    Part dropPartAt(QPointF at, double least) const;
    QString powerSwitchAt(QPointF at) const;
    QVector<Part> partsIn(const QRectF& area) const;
    bool hasPartsBeyond(const QRectF& area) const;
    QVector<Part> walk() const;
    QRectF boxOf(const Part& part) const;
    QString spoken(const Part& part) const;
    QRectF upperEdgeOf(std::uint32_t machine) const;

    QHash<QString, PartItem*> byKey; // A key stays the same while its part exists.

private:
    QVector<Part> walkBoard() const;
    const PartItem* itemOf(const Part& part) const;

    const CanvasScene& scene_;
};

} // namespace maqueta::views
