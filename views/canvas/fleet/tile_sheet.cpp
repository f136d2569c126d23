#include "views/canvas/fleet/tile_sheet.h"

#include <algorithm>

namespace maqueta::views {

void TileSheet::draw(Drawing& d, std::vector<PlacedTile> tiles, const Painter& paint) {
    constexpr std::size_t fewTiles = 500;
    if (tiles.size() <= fewTiles || !d.look().stock || d.look().words) {
        *this = {};
        for (const PlacedTile& tile : tiles) paint(d.painter(), tile);
        return;
    }
    const QTransform world = d.painter().worldTransform();
    QRectF all;
    for (const PlacedTile& tile : tiles) all |= tile.box;
    const QRect place = world.mapRect(all).toAlignedRect().adjusted(-2, -2, 2, 2);
    const double ratio = d.painter().device()->devicePixelRatioF();
    if (world != world_ || theme_ != d.look().theme || pixels_.devicePixelRatio() != ratio ||
        !std::ranges::equal(tiles, drawn_, {}, &PlacedTile::box, &PlacedTile::box)) {
        pixels_ = QPixmap(place.size() * ratio);
        pixels_.setDevicePixelRatio(ratio);
        pixels_.fill(Qt::transparent);
        world_ = world;
        theme_ = d.look().theme;
        drawn_.clear();
    }
    {
        QPainter sheet(&pixels_);
        sheet.setRenderHints(d.painter().renderHints());
        sheet.setWorldTransform(world * QTransform::fromTranslate(-place.x(), -place.y()));
        for (std::size_t i = 0; i < tiles.size(); ++i) {
            if (!drawn_.empty()) {
                if (tiles[i] == drawn_[i]) continue;
                sheet.setCompositionMode(QPainter::CompositionMode_Source);
                sheet.fillRect(tiles[i].box.adjusted(-1, -1, 1, 1), Qt::transparent);
                sheet.setCompositionMode(QPainter::CompositionMode_SourceOver);
            }
            paint(sheet, tiles[i]);
        }
    }
    drawn_ = std::move(tiles);
    d.painter().setWorldTransform({});
    d.painter().drawPixmap(place.topLeft(), pixels_);
    d.painter().setWorldTransform(world);
}

} // namespace maqueta::views
