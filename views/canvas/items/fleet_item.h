// Many workers in one item: heat tiles, and the pods of compact cards as cells. At class size
// workers and pods are items of their own.
#pragma once

#include "cluster/picture/picture.h"
#include "diagram/motion/cast.h"
#include "views/canvas/items/part_item.h"

#include <memory>
#include <vector>

namespace maqueta::views {

class FleetItem final : public PartItem {
public:
    explicit FleetItem(const CanvasScene& scene) : PartItem(scene, {}, Level::Pod) {}
    QString spoken() const override { return {}; }
    bool shown() const override { return true; } // it leaves single machines out

protected:
    void draw(Drawing& d) override;

private:
    void drawTiles(Drawing& d);
    void drawCells(Drawing& d);
    // Brings colours_ up to date: of pods that are others than in the last drawing.
    void colourPods(const Look& look);

    std::vector<QRgb> colours_; // by index of the pod
    cluster::SharedList<cluster::PodPicture> coloured_;
    std::shared_ptr<const diagram::Cast> cast_;
    Theme theme_ = Theme::Light;
};

} // namespace maqueta::views
