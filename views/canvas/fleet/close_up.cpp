#include "views/canvas/fleet/close_up.h"

#include "diagram/machine/card_words.h"
#include "diagram/machine/worker_grid.h"
#include "views/canvas/fleet/fleet_item.h"
#include "views/canvas/items/fault_item.h"
#include "views/canvas/sync/scene_sync.h"

#include <algorithm>
#include <map>

namespace maqueta::views {

void CloseUp::mirror() {
    inner_.frame_ = outer_.frame_;
    inner_.marks_ = outer_.marks_;
    inner_.zones_ = outer_.zones_;
    inner_.look_ = outer_.look_;
    inner_.look_.scale /= magnified_;
}

void CloseUp::place() {
    const diagram::Layout& layout = outer_.layout();
    const diagram::Fleet& fleet = *layout.fleet;
    const double scale = outer_.look().scale;
    // Cards grow to their usual size on screen. From there on they get more room for their pods.
    magnified_ = scale;
    std::map<std::uint32_t, std::vector<const diagram::WorkerCard*>> tilesOfPools;
    for (std::size_t i = 0; i < layout.workers.size(); ++i) {
        const diagram::FleetPool& pool = fleet.pools[fleet.poolOf[i]];
        if (!pool.showsCardsAt(scale) || !outer_.seen().intersects(toQt(layout.workers[i].box)))
            continue;
        tilesOfPools[fleet.poolOf[i]].push_back(&layout.workers[i]);
        magnified_ = std::max(magnified_, pool.scaleOfCards());
    }
    mirror();
    const double k = magnified_, words = inner_.look().px(diagram::smallWords);
    // An Application layout without a board has nothing but workers, so it can hold the cards.
    diagram::Layout cards;
    cards.subject = diagram::ApplicationLayout{};
    cards.fit = {.scale = inner_.look().scale, .words = words};
    std::vector<diagram::WorkerCard> all;
    // Cards that are filled together have to be of one size.
    for (const auto& [pool, tiles] : tilesOfPools) {
        cards.workers.clear();
        for (const diagram::WorkerCard* tile : tiles) {
            const diagram::Box& b = tile->box;
            cards.workers.push_back(diagram::workerCardAt(outer_.picture(), tile->machine,
                                                          {b.x * k, b.y * k, b.w * k, b.h * k}, {},
                                                          {.words = words}));
        }
        diagram::placeCardsFor(outer_.picture(), words, cards);
        all.insert(all.end(), cards.workers.begin(), cards.workers.end());
    }
    std::ranges::sort(all, {}, &diagram::WorkerCard::machine);
    cards.workers = std::move(all);
    inner_.layout_ = std::move(cards);
    SceneSync sync(inner_, inner_.items_.byKey);
    syncWorkers(sync);
    if (!inner_.layout().workers.empty()) syncFaults(sync);
    syncFaultsOfSelectedTile(sync);
}

// A tile has no room for badges. They stand above it while it alone is selected.
void CloseUp::syncFaultsOfSelectedTile(SceneSync& sync) const {
    const QVector<Part>& selected = outer_.marks().selected;
    const diagram::WorkerCard* tile =
        selected.size() == 1 ? tileOf(outer_, selected.first()) : nullptr;
    if (!tile || shows(tile->machine)) return;
    const cluster::Picture& picture = outer_.picture();
    const double height = FaultItem::height(inner_.look());
    const double right = outer_.layout().fleet->box.right() * magnified_;
    double y = tile->box.y * magnified_ - 2;
    for (std::uint32_t i = 0; i < picture.faults.size(); ++i) {
        const cluster::FaultPicture& fault = picture.faults[i];
        if (!fault.others.empty() || fault.machines != std::vector{tile->machine}) continue;
        const double width = FaultItem::width(inner_.look(), FaultItem::words(fault, picture));
        const double x = std::min(tile->box.centre().x * magnified_ - width / 2, right - width);
        y -= height + 2;
        sync.keep<FaultItem>(QStringLiteral("fault:%1").arg(i),
                             Part{.kind = Part::Kind::Fault, .fault = i})
            ->place({x, y, width, height});
    }
}

void CloseUp::paint(QPainter& painter) {
    if (inner_.items_.byKey.isEmpty()) return;
    mirror();
    painter.save();
    painter.scale(1 / magnified_, 1 / magnified_);
    const QRectF& seen = outer_.seen();
    inner_.paintInto(painter, {seen.topLeft() * magnified_, seen.size() * magnified_}, false, {});
    painter.restore();
}

QRectF CloseUp::outside(const QRectF& box) const {
    return {box.topLeft() / magnified_, box.size() / magnified_};
}

QRectF CloseUp::powerOf(std::uint32_t machine) const {
    const diagram::WorkerCard* card = inner_.layout().worker(machine);
    return card ? outside(toQt(card->power)) : QRectF();
}

QList<std::pair<Part, QRectF>> CloseUp::parts() const {
    QList<std::pair<Part, QRectF>> parts;
    for (const PartItem* item : inner_.items_.byKey)
        if (item->part() && item->part().kind != Part::Kind::Machine)
            parts.append({item->part(), outside(item->target())});
    return parts;
}

StandInItem::StandInItem(const CanvasScene& scene, Part part, const CloseUp* closeUp)
    : PartItem(scene, std::move(part), Level::Pod), closeUp_(closeUp) {
    setFlag(ItemHasNoContents);
}

} // namespace maqueta::views
