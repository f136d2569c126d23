#include "views/canvas/fleet/tile_sheet.h"

#include <algorithm>

namespace maqueta::views {

void TileSheet::draw(Drawing& d, std::vector<PlacedTile> tiles, const Painter& drawTile) {
    constexpr std::size_t fewTiles = 500;
    const Look& look = d.look();
    if (tiles.size() <= fewTiles || !look.isOfWindow() || look.words) {
        *this = {};
        for (const PlacedTile& tile : tiles) drawTile(d, tile);
        return;
    }

    QRectF all;
    for (const PlacedTile& tile : tiles) all |= tile.box;
    const double scale = look.scale * look.stock->pixelRatio;
    const QRect place =
        QRectF(all.topLeft() * scale, all.size() * scale).toAlignedRect().adjusted(-2, -2, 2, 2);
    if (scale != scale_ || theme_ != look.theme ||
        !std::ranges::equal(tiles, drawn_, {}, &PlacedTile::box, &PlacedTile::box)) {
        pixels_ = QPixmap(place.size());
        pixels_.fill(Qt::transparent);
        scale_ = scale;
        theme_ = look.theme;
        drawn_.clear();
    }

    if (tiles != drawn_) {
        SmoothPainter sheet(&pixels_);
        sheet.translate(-place.topLeft());
        sheet.scale(scale, scale);
        Drawing onSheet(sheet, look);
        for (std::size_t i = 0; i < tiles.size(); ++i) {
            if (!drawn_.empty()) {
                if (tiles[i] == drawn_[i]) continue;
                sheet.setCompositionMode(QPainter::CompositionMode_Source);
                sheet.fillRect(tiles[i].box.adjusted(-1, -1, 1, 1), Qt::transparent);
                sheet.setCompositionMode(QPainter::CompositionMode_SourceOver);
            }
            drawTile(onSheet, tiles[i]);
        }
    }
    drawn_ = std::move(tiles);
    d.image({QPointF(place.topLeft()) / scale, QSizeF(place.size()) / scale}, pixels_);
}

} // namespace maqueta::views
