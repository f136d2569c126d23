// Draws a node as a tile, in units in which small text is 12 high.
#pragma once

#include "diagram/fleet/census.h"
#include "views/canvas/legend/sign_table.h"

#include <QList>

namespace maqueta::views {

// `head` is the height that stays free for a name at the top. A small tile shows only its most
// urgent symbol.
void drawTile(Drawing& d, const QRectF& box, const diagram::TileState& state, double head = 0);

// Writes the node's pod count into a nearly empty tile, if the symbols leave room.
void drawTilePods(Drawing& d, const QRectF& box, const diagram::TileState& state, double head);

// Draws the rank of a weak spot on a disc.
void drawRank(Drawing& d, QPointF at, int rank);

struct TileSign {
    bool diagram::TileState::*shows = nullptr;         // Null for the plain tile.
    std::size_t diagram::FleetCount::*count = nullptr; // Null if such nodes are not counted.
    QString name;

    // Returns a tile that has this sign alone.
    diagram::TileState sample() const;
    CanvasSign row() const; // Returns its row in the table of symbols.
};
// The plain tile comes first, then "full" and "silent".
QList<TileSign> tileSigns();

} // namespace maqueta::views
