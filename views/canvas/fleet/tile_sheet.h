// A pixmap cache for the fleet's tiles. Drawing thousands of tiles takes too long for one frame, so
// only those that have changed are drawn again.
#pragma once

#include "diagram/fleet/census.h"
#include "views/style/drawing.h"

#include <QPixmap>

namespace maqueta::views {

// Everything that the look of a tile depends on.
struct PlacedTile {
    std::uint32_t machine = 0;
    QRectF box;
    diagram::TileState state;
    bool dimmed = false;
    friend bool operator==(const PlacedTile&, const PlacedTile&) = default;
};

class TileSheet {
public:
    using Painter = std::function<void(Drawing&, const PlacedTile&)>;

    // Bypasses the cache for exports, and if there are few tiles.
    void draw(Drawing& d, std::vector<PlacedTile> tiles, const Painter& drawTile);

private:
    QPixmap pixels_;
    double scale_ = 0; // Its pixels for each unit of the drawing.
    Theme theme_ = Theme::Light;
    std::vector<PlacedTile> drawn_;
};

} // namespace maqueta::views
