// The scene fits into a window or a page: the layout folds for the room, and the rest is scaled.
#include "views/canvas/canvas_scene.h"

#include <algorithm>
#include <utility>

namespace maqueta::views {

QRectF CanvasScene::extent() const {
    QRectF all = toQt(layout_.bounds);
    if (!frame_.options().notes.empty())
        for (const PartItem* item : items_)
            if (item->part().kind == Part::Kind::Note && item->shown()) all |= item->boundingRect();
    return all;
}

bool CanvasScene::keepsItsShapeIn(QSizeF room) const {
    if (board()) return layout_.bounds.w * look_.scale <= room.width();
    diagram::LayoutOptions options = layoutOptions();
    options.room.w = room.width();
    options.room.h = room.height();
    const diagram::Fit then = diagram::layoutOf(picture(), options, frame_.application).fit;
    return then.band == layout_.fit.band && then.workers == layout_.fit.workers &&
           then.legend == layout_.fit.legend && then.scale >= layout_.fit.scale;
}

CanvasScene::Fit CanvasScene::fitInto(QSizeF room, double largest) {
    if (board()) return fitBoard(room, largest);
    const diagram::Room wanted{room.width(), room.height(), largest, look_.lettering()};
    if (std::exchange(room_, wanted) != wanted) {
        relayout();
        followRequest();
        takePose();
    }
    Look look = look_;
    look.scale = layout_.fit.scale;
    setLook(look);
    // What a person has put beyond the room makes the picture smaller, as far as cards keep their
    // words. What is still too large for a window scrolls.
    QRectF all = extent();
    const diagram::LayoutOptions& given = frame_.options();
    if (given.onPaper || !given.positions.empty() || !given.notes.empty()) {
        look.scale =
            std::min({look.scale, room.width() / all.width(), room.height() / all.height()});
        if (look.stock)
            look.scale = std::max(look.scale, look.smallestText() / diagram::largestCardWords);
        setLook(look);
        all = extent();
    }
    // It is centred in width, and near the top when there is height to spare.
    const QSizeF shown = room / look.scale;
    const double spare = std::max(0.0, shown.height() - all.height());
    return {look.scale,
            QRectF({all.center().x() - shown.width() / 2, all.y() - spare * 0.35}, shown)};
}

} // namespace maqueta::views
