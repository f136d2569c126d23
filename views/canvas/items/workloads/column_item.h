// The column of a worker in the grid: its name, switch, state and taints, and a bar at its foot.
#pragma once

#include "diagram/fleet/census.h"
#include "views/canvas/items/machines.h"

namespace maqueta::views {

// Returns CPU or memory, whichever is more fully requested on the workers. All bars of the grid
// show this resource.
diagram::NodeResource scarcerResourceOf(const cluster::Picture& picture);
// Draws a load bar, with `share` as a percentage at its right.
void drawRequestedShare(Drawing& d, QRectF line, double share, bool ready,
                        std::optional<double> used = {});

class ColumnItem final : public MachineItem {
public:
    using MachineItem::MachineItem;
    bool inFocus() const override;

protected:
    void draw(Drawing& d) override;
    double corner() const override { return 9; }

private:
    void drawName(Drawing& d, const diagram::WorkerCard& card);
    void drawActingKubelet(Drawing& d, const QRectF& line);
    void drawState(Drawing& d, const QRectF& line);
    void drawLoad(Drawing& d, const QRectF& line);
    bool drawCountdown(Drawing& d, const QRectF& line);
};

} // namespace maqueta::views
