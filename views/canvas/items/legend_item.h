// The legend below a picture that has no button for it, such as an export. It keeps inside its box
// and leaves out what has no room.
#pragma once

#include "views/canvas/items/part_item.h"

namespace maqueta::views {

class LegendItem final : public DecorationItem {
public:
    explicit LegendItem(const CanvasScene& scene) : DecorationItem(scene, Level::Ground) {}

protected:
    void draw(Drawing& d) override;
};

} // namespace maqueta::views
