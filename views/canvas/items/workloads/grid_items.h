// What the grid has beside its shapes, its pods and the columns of single workers.
#pragma once

#include "diagram/layout/fleet/census.h"
#include "views/canvas/items/machines.h"

namespace maqueta::views {

// Draws the columns that stand for several nodes, with their tiles.
class ZoneColumnsItem final : public DecorationItem {
public:
    explicit ZoneColumnsItem(const CanvasScene& scene) : DecorationItem(scene, Level::Ground) {}

protected:
    void draw(Drawing& d) override;

private:
    void drawHead(Drawing& d, std::size_t zone);

    diagram::FleetCensus census_;
    // The census was taken of this picture, grouped by these labels.
    std::weak_ptr<const cluster::Picture> counted_; // Its last owner pays for freeing it.
    diagram::FleetLabels labels_;
};

// Pointer, keyboard and screen reader find a node without a column by this.
class GridTileItem final : public MachineItem {
public:
    using MachineItem::MachineItem;

protected:
    void draw(Drawing&) override {}
    double corner() const override { return 2; }
};

// Words that change while the layout stays: what the bars show, a rollout's deadline, and the
// visitors.
class GridRemarksItem final : public DecorationItem {
public:
    explicit GridRemarksItem(const CanvasScene& scene) : DecorationItem(scene, Level::Bridge) {}

protected:
    void draw(Drawing& d) override;
};

// The grid has no road. The network appears above it for a drag, a lesson or the keyboard.
class HiddenNetworkItem final : public PartItem {
public:
    explicit HiddenNetworkItem(const CanvasScene& scene)
        : PartItem(scene, {.kind = Part::Kind::Network}, Level::Roads) {}
    QString spoken() const override;

protected:
    void draw(Drawing& d) override;
    double corner() const override { return box().height() / 2; }
};

} // namespace maqueta::views
