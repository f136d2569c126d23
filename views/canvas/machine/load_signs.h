// What the pods of a machine request, as bars or in words.
#pragma once

#include "diagram/fleet/census.h"
#include "diagram/machine/worker_card.h"
#include "views/canvas/items/item.h"

namespace maqueta::views {

// Returns CPU or memory, whichever is more fully requested on the workers. All single bars show
// this resource.
diagram::NodeResource scarcerResourceOf(const cluster::Picture& picture);
// Draws a load bar, with `share` as a percentage at its right.
void drawRequestedShare(Drawing& d, QRectF line, double share, bool ready,
                        std::optional<double> used = {});

// Whether each card has room for the word "requested" above its bars. All cards say that in the
// same way, so that their bars are equally long.
bool haveRoomAboveBars(std::span<const diagram::WorkerCard> cards, const Look& look);
// Fills WorkerCard::load.
void drawLoad(Drawing& d, const Item& item, const diagram::WorkerCard& card, bool hasHeading);

} // namespace maqueta::views
