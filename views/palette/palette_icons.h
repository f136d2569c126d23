// Each item of the palette has an icon that no other one has. Objects wear the glyph of their kind.
#pragma once

#include "views/canvas/drag/drag_item.h"
#include "views/style/theme.h"

#include <QIcon>

namespace maqueta::views {

QIcon paletteIcon(const DragItem& item, Theme theme);

} // namespace maqueta::views
