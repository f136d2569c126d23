// A plate shows a workload in the band above the network: its name, its kind, how its pods are and
// what is wrong. An open Deployment shows its ReplicaSets.
#pragma once

#include "diagram/layout/layout.h"
#include "views/canvas/items/part_item.h"

namespace maqueta::views {

class PlateItem final : public PartItem {
public:
    PlateItem(const CanvasScene& scene, Part part) : PartItem(scene, part, Level::Card) {}
    void setIndex(std::size_t index) { plate_ = index; } // Index into WorkloadsLayout::plates.
    QString spoken() const override;

protected:
    void draw(Drawing& d) override;
    double corner() const override;

private:
    const diagram::WorkloadPlate& plate() const;

    std::size_t plate_ = 0;
};

} // namespace maqueta::views
