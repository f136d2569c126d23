// What all machines have, whatever their form. The switch and the cable show what is, and the facts
// what the API says.
#pragma once

#include "views/canvas/canvas_scene.h"

namespace maqueta::views {

inline const cluster::MachinePicture& machineOf(const Item& item) {
    return item.scene().picture().machines[item.index];
}

// Returns an item that draws nothing yet.
Item machineItem(const SceneItems& items, std::uint32_t machine, const diagram::Box& box);
QString spokenMachine(const Item& item);
bool isMachineInFocus(const Item& item); // A fault is never pale.

void drawMachineGround(Drawing& d, const Item& item);
// Draws the cordon's tape and the item's switch.
void drawMachineFrame(Drawing& d, const Item& item);
// Returns the facts of the item's machine, without those that something else on the canvas says.
diagram::MachineFacts shownFactsOf(const Item& item, bool saysFault);
// Returns the boxes that the facts have taken.
QList<QRectF> drawFacts(Drawing& d, const Item& item, const diagram::MachineFacts& facts,
                        std::span<const diagram::FactLine> lines);

} // namespace maqueta::views
