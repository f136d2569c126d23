// A workload in the band above the network: its name, what kind it is, and how its pods are.
#pragma once

#include "diagram/layout/layout.h"
#include "views/canvas/items/part_item.h"

namespace maqueta::views {

class PlateItem final : public PartItem {
public:
    PlateItem(const CanvasScene& scene, Part part) : PartItem(scene, part, Level::Card) {}
    void setIndex(std::size_t index) { plate_ = index; } // It counts WorkloadsLayout::plates.
    QString spoken() const override;

protected:
    void draw(Drawing& d) override;

private:
    const diagram::WorkloadPlate& plate() const;
    const cluster::WorkloadPicture* workload() const; // nullptr: a Deployment, or a pod alone
    const cluster::AutoscalerPicture* scaler() const;
    struct Count {
        int ready = 0;
        int wanted = 0;
    };
    Count count() const;
    // Beside the figure: how many, and what that means.
    struct Lines {
        QString number;
        QString more;
        QString brief = {}; // the same where `more` has no room
    };
    Lines lines(const Count& now) const;
    void drawHeader(Drawing& d);
    double drawFigure(Drawing& d, const QRectF& room);
    double drawPods(Drawing& d, const QRectF& room);

    std::size_t plate_ = 0;
};

} // namespace maqueta::views
