// The column of a worker in the grid: its name, switch, state and taints, and a bar at its foot.
#pragma once

#include "diagram/layout/fleet/census.h"
#include "views/canvas/items/machines.h"

namespace maqueta::views {

// CPU or memory, whichever the workers have less of left. All bars of the grid show that one.
diagram::NodeResource scarcerResourceOf(const cluster::Picture& picture);
// A bar, and its figure behind it.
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
    void drawName(Drawing& d, const QRectF& line);
    void drawState(Drawing& d, const QRectF& line);
    void drawLoad(Drawing& d, const QRectF& line);
    bool drawWait(Drawing& d, const QRectF& line);
};

} // namespace maqueta::views
