#include "views/canvas/items/story/label_item.h"

#include "views/canvas/canvas_scene.h"

namespace maqueta::views {

void LessonLabelsItem::draw(Drawing& d) {
    const Words words{.px = 14,
                      .weight = semiBold,
                      .ink = d(Tone::Panel),
                      .align = Qt::AlignHCenter,
                      .above = true};
    int count = 0;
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
        // A pod's name stands below it, and in the grid its neighbours stand beside it.
        if (part.object.is(api::Kind::Pod) && canvas().layout().grid())
            pill.moveCenter({its.center().x(), its.top() - pill.height() / 2 - 4});
        else if (part.object.is(api::Kind::Pod))
            pill.moveCenter({its.right() + 12 + pill.width() / 2, its.center().y()});

        const double reach = 2 * pill.height();
        const QRectF near = (its | pill) + QMarginsF(pill.width(), reach, 0, reach);
        pill = canvas().placer().takeNear(QStringLiteral("label %1").arg(++count), pill,
                                          near & (box() | canvas().seen()));
        d.pill(pill, d(Tone::Ink), d(Tone::Panel), 1.5);
        d.label(pill.center(), text, words);
    }
}

} // namespace maqueta::views
