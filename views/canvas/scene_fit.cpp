// How the scene fits into a window or a page: its scale, the width of its cards, and its legend.
#include "diagram/layout/card_words.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/legend_item.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace maqueta::views {

void CanvasScene::widenFor(QSizeF room) {
    constexpr double wordsThatFit = 19, roomyWords = 14.5; // on a card of the usual width
    constexpr double step = 0.05, most = 2;
    if (board()) return; // It finds its width when it is fitted.
    double wider = 1;
    if (!layout_.workers.empty() && layout_.workers.front().look == diagram::WorkerLook::Cards) {
        const diagram::Box usual = diagram::layoutOf(picture(), frame_.options()).bounds;
        Look look = look_;
        look.scale = room.height() / usual.h;
        const double words = look.px(diagram::smallWords);
        const double wanted = std::min(words / roomyWords, room.width() / look.scale / usual.w);
        if (words > wordsThatFit) wider = std::clamp(std::floor(wanted / step) * step, 1.0, most);
    }
    if (std::exchange(wider_, wider) == wider) return;
    relayout();
    followRequest();
    takePose();
}

QRectF CanvasScene::extent() const {
    QRectF all = toQt(layout_.bounds);
    if (legendIsHidden_) all.setHeight(heightWithoutLegend());
    if (!frame_.options().notes.empty())
        for (const PartItem* item : items_)
            if (item->part().kind == Part::Kind::Note && item->shown()) all |= item->boundingRect();
    return all | legendBox_;
}

void CanvasScene::placeLegend() {
    PartItem* legend = items_.value(QStringLiteral("legend"));
    if (!legend) return;
    const diagram::Box box = legendIn(legendReach_);
    legend->place(box);
    legendBox_ = toQt(box);
}

diagram::Box CanvasScene::legendIn(const std::optional<Reach>& reach) const {
    diagram::Box box = layout_.legend;
    if (box.empty() || legendIsHidden_) return {}; // none is wanted
    const double right = std::max(box.right(), reach ? reach->right : 0);
    box.w = right - box.x;
    box.h = LegendItem::heightFor(*this, look_, box.w);
    // On a small picture it begins where the window does, if that spares a row.
    if (reach && look_.detail() != Detail::Full && reach->left < box.x) {
        const double height = LegendItem::heightFor(*this, look_, right - reach->left);
        if (height < box.h) box = {reach->left, box.y, right - reach->left, height};
    }
    return box;
}

CanvasScene::Reach CanvasScene::reachIn(double width) const {
    constexpr double atEdge = 12;
    const double half = width / 2 - atEdge;
    return {layout_.bounds.centre().x - half, layout_.bounds.centre().x + half};
}

bool CanvasScene::keepsItsSizeIn(double width) const {
    if (board()) return layout_.bounds.w <= width;
    return layout_.bounds.w / wider_ <= width && legendIn(reachIn(width)).h <= legendBox_.height();
}

CanvasScene::Fit CanvasScene::fitInto(QSizeF room, double largest) {
    if (board()) return fitBoard(room, largest);
    constexpr int tries = 6; // a smaller picture has larger words, which may need one more row
    QRectF all = toQt(layout_.bounds);
    double scale = largest;
    const auto apply = [&] {
        scale = std::min({room.width() / all.width(), room.height() / all.height(), largest});
        Look look = look_;
        look.scale = scale;
        setLook(look);
        legendReach_ = reachIn(room.width() / scale);
        if (!empty()) placeLegend(); // in another width, also at the same scale
    };
    legendIsShort_ = legendIsHidden_ = false;
    apply();
    for (int i = 0; i < tries; ++i) {
        if (!legendIsShort_ && legendBox_.height() * scale > room.height() / 3) {
            legendIsShort_ = true;
            all = toQt(layout_.bounds);
        } else {
            const double bottom = extent().bottom();
            if ((bottom - all.top()) * scale <= room.height() + 0.5) break;
            all.setBottom(bottom);
        }
        apply();
    }
    return fitted(all, room, scale);
}

double CanvasScene::heightWithoutLegend() const {
    if (board()) return layout_.bounds.h + 1.4 * WorkerLine::height * workerLine_.larger;
    const diagram::Box& legend = layout_.legend;
    // Named waits hang a line of words below the cards.
    const double bottom = legend.empty() ? layout_.bounds.bottom() : legend.y + look_.px(12) - 8;
    return bottom - layout_.bounds.y;
}

CanvasScene::Fit CanvasScene::fitWithoutLegend(QSizeF room, double scale) {
    if (board()) return fitBoard(room, scale);
    legendIsHidden_ = true;
    if (!empty()) placeLegend();
    return fitted(extent(), room, scale);
}

// Centred in width, near the top in height when there is room to spare.
CanvasScene::Fit CanvasScene::fitted(const QRectF& all, QSizeF room, double scale) {
    const QSizeF shown = room / scale;
    const double spareY = std::max(0.0, shown.height() - all.height());
    return {scale, QRectF({all.center().x() - shown.width() / 2, all.y() - spareY * 0.35}, shown)};
}

} // namespace maqueta::views
