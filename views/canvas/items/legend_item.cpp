// The legend below a picture that has no button for it. It leaves out what has no room.
#include "views/canvas/canvas_scene.h"
#include "views/canvas/legend/signs_seen.h"
#include "views/canvas/scene_items.h"
#include "views/canvas/view_items.h"
#include "views/style/drawing.h"

#include <algorithm>

namespace maqueta::views {
namespace {

void drawLegendBelow(Drawing& d, const Item& item) {
    if (item.scene().hasButtons()) return;
    constexpr double between = 14, besideSign = 5;
    const Look& look = d.look();
    const QRectF b = item.box;
    const double px = look.px(12), half = legendSignHalf(look);
    const int rows = std::min(2, static_cast<int>(b.height() / (2 * half)));
    if (rows == 0) return; // A person has zoomed out, and the words have outgrown the box.
    const Words words = softWords(d);
    const auto middleOf = [&](int row) { return b.y() + b.height() * (row + 0.5) / rows; };
    std::vector<double> taken(static_cast<std::size_t>(rows), 0); // So much of each row is.
    for (const CanvasSign& sign : signsSeen(item.scene(), look)) {
        const double lead = 2 * half * sign.wide + besideSign;
        const double width = lead + d.width(sign.brief, words);
        for (int row = 0; row < rows; ++row) {
            double& x = taken[static_cast<std::size_t>(row)];
            if (x + width > b.width()) continue;
            sign.paint(d, {b.x() + x + half * sign.wide, middleOf(row)}, half);
            d.text({b.x() + x + lead, middleOf(row) + px * 0.36}, sign.brief, words);
            x += width + between;
            break;
        }
    }
}

} // namespace

void addLegend(SceneItems& items) {
    items.add({.key = "legend", .box = toQt(items.scene.layout().legend), .draw = drawLegendBelow});
}

} // namespace maqueta::views
