// The items of the Workloads view's grid, other than shapes, pods and the columns of single
// workers.
#pragma once

#include "diagram/fleet/census.h"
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
    std::weak_ptr<const cluster::Picture> counted_; // Weak, so that it is not freed while painting.
    diagram::FleetLabels labels_;
};

// An invisible item through which the pointer, the keyboard and screen readers find a node that has
// no column of its own.
class GridTileItem final : public MachineItem {
public:
    using MachineItem::MachineItem;

protected:
    void draw(Drawing&) override {}
    double corner() const override { return 2; }
};

// The texts that change without a new layout: the bars' resource, a rollout's deadline, and the
// visitors.
class GridRemarksItem final : public DecorationItem {
public:
    explicit GridRemarksItem(const CanvasScene& scene) : DecorationItem(scene, Level::Bridge) {}

protected:
    void draw(Drawing& d) override;
};

// The grid does not usually show the network. This item appears above the grid when a drag, a
// lesson or the keyboard focus needs the network.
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
