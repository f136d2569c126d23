// The items of the fleet, which shows a large cluster as one small tile per node, by zone and pool.
// FleetItem draws all tiles, because thousands of items would be slow to draw. A TileItem draws
// nothing, but lets the pointer, the keyboard and screen readers find its node.
#pragma once

#include "diagram/fleet/census.h"
#include "views/canvas/fleet/close_up.h"
#include "views/canvas/fleet/tile_sheet.h"
#include "views/canvas/items/machines.h"

#include <memory>

namespace maqueta::views {

class FleetPainter;

// Returns null unless the part is a machine that has a tile.
const diagram::WorkerCard* tileOf(const CanvasScene& scene, const Part& part);
// Returns the tile of a machine, or that of a pod's node, or null.
const diagram::WorkerCard* tileBelow(const CanvasScene& scene, const Part& part);

// Marks worker cards with the ranks of the weak spots that a what-if question has found.
class RanksItem final : public PartItem {
public:
    explicit RanksItem(const CanvasScene& scene) : PartItem(scene, {}, Level::Glyph) {}

protected:
    void draw(Drawing& d) override;
};

class FleetItem final : public PartItem {
public:
    explicit FleetItem(const CanvasScene& scene);
    bool shown() const override { return true; } // Skips hidden machines itself.
    bool inFocus() const override { return true; }

    // Call it when the layout or the visible area has changed.
    void follow();
    const CloseUp& closeUp() const { return closeUp_; }

protected:
    void draw(Drawing& d) override;

private:
    // Returns for each machine whether it is highlighted, or an empty vector if none is.
    std::vector<bool> litMachines() const;
    void drawTiles(FleetPainter& painter);
    void drawNamedTile(Drawing& d, const FleetPainter& painter, const PlacedTile& tile) const;
    void drawRings(FleetPainter& painter);

    CloseUp closeUp_;
    TileSheet sheet_;
    diagram::FleetCensus census_;
    std::shared_ptr<const cluster::Picture> counted_; // The picture that the census was taken of.
};

class TileItem final : public MachineItem {
public:
    TileItem(const CanvasScene& scene, Part part);
    static QString keyOf(const QString& machine) { return QStringLiteral("tile:") + machine; }

    // Both are indices into the fleet's lists.
    void setCell(std::size_t zone, std::size_t pool) {
        zone_ = zone;
        pool_ = pool;
    }
    // Only a tile that is shown as a card has a power switch.
    void setPower(const QRectF& power) { power_ = power; }
    const QRectF& power() const { return power_; }
    QString spoken() const override;
    bool hits(QPointF at) const override;
    bool shown() const override { return false; }

protected:
    void draw(Drawing&) override {}

private:
    std::size_t zone_ = 0;
    std::size_t pool_ = 0;
    QRectF power_;
};

} // namespace maqueta::views
