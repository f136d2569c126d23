#include "views/canvas/items/story/label_item.h"

#include "views/canvas/canvas_scene.h"

#include <algorithm>

namespace maqueta::views {

void LessonLabelsItem::draw(Drawing& d) {
    const Words words{.px = 14,
                      .weight = semiBold,
                      .ink = d(Tone::Panel),
                      .align = Qt::AlignHCenter,
                      .above = true};
    for (const auto& [part, text] : canvas().frame().labels) {
        const QRectF its = canvas().boxOf(part);
        if (its.isEmpty()) continue;
        QRectF pill(0, 0, d.width(text, words) + 18, d.look().px(14) + 10);
        pill.moveCenter({its.center().x(), its.bottom() + pill.height() / 2 - 3});
        if (part.kind != Part::Kind::Machine && !canvas().layout().grid() &&
            its.width() > 2 * pill.width())
            pill.moveBottomRight(its.bottomRight() - QPointF(8, 5));
        if (part.kind == Part::Kind::Machine && canvas().layout().grid())
            pill.moveBottom(its.bottom() - 2.4 * d.look().px(12));
        if (part.object.is(api::Kind::Pod)) {
            // Its name stands below it, so the label goes there only when a neighbour is in the
            // way.
            const QRectF beside(QPointF(its.right() + 12, its.center().y() - pill.height() / 2),
                                pill.size());
            const bool isFree = std::ranges::none_of(canvas().walk(), [&](const Part& other) {
                return other.object.is(api::Kind::Pod) && canvas().boxOf(other).intersects(beside);
            });
            pill = isFree && beside.right() <= box().right()
                       ? beside
                       : pill.translated(0, d.look().px(12) + 10);
        }
        pill.moveLeft(std::max(box().left(), std::min(pill.left(), box().right() - pill.width())));
        d.pill(pill, d(Tone::Ink), d(Tone::Panel), 1.5);
        d.label(pill.center(), text, words);
    }
}

} // namespace maqueta::views
