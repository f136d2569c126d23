// Draws a node as a tile, in units in which small text is 12 high.
#pragma once

#include "diagram/layout/fleet/census.h"
#include "views/canvas/legend/sign_table.h"

#include <QList>

namespace maqueta::views {

// The uppermost `head` of the tile stays free for a name. A small tile has room for its most
// urgent sign only.
void drawTile(Drawing& d, const QRectF& box, const diagram::TileState& state, double head = 0);

// Writes the number of its pods into a tile that is nearly empty, where its signs leave room.
void drawTilePods(Drawing& d, const QRectF& box, const diagram::TileState& state, double head);

// Draws the rank of a weak spot on a disc.
void drawRank(Drawing& d, QPointF at, int rank);

struct TileSign {
    bool diagram::TileState::*shows = nullptr;         // Null for the plain tile.
    std::size_t diagram::FleetCount::*count = nullptr; // Null when nobody counts them.
    QString name;

    // Returns a tile that has this sign alone.
    diagram::TileState sample() const;
    CanvasSign row() const; // for the table of signs
};
// The plain tile comes first, then "full" and "silent".
QList<TileSign> tileSigns();

} // namespace maqueta::views
