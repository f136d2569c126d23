#include "base/strings.h"
#include "diagram/layout/route.h"
#include "views/canvas/items/fault_item.h"
#include "views/canvas/sync/scene_sync.h"

namespace maqueta::views {
namespace {

void faultItem(SceneSync& sync, std::size_t index, const diagram::Box& box) {
    const Part part{.kind = Part::Kind::Fault, .fault = static_cast<quint32>(index)};
    sync.keep<FaultItem>(QStringLiteral("fault:%1").arg(index), part)->place(box);
}

// Takes the first of the places that has no badge yet, or else one above the first.
diagram::Box takeOrStack(Placer& badges, const QList<QRectF>& places) {
    QRectF box = badges.bestOf(places);
    if (!badges.isFree(box)) box = places.first();
    while (!badges.isFree(box)) box.translate(0, -box.height() - 2);

    badges.take(box);
    return {box.x(), box.y(), box.width(), box.height()};
}

// On the way between its two machines, where no other badge is yet.
void faultOfWay(SceneSync& sync, std::size_t index, Placer& badges) {
    if (sync.scene.layout().highway.empty()) return; // A close-up has no roads.
    const cluster::FaultPicture& fault = sync.scene.picture().faults[index];
    const diagram::Road road = diagram::Router(sync.scene.picture(), sync.scene.layout())
                                   .between(fault.machines[0], fault.others[0]);
    if (road.points.size() < 2) return;
    const double height = FaultItem::height(sync.scene.look());
    const double width =
        FaultItem::width(sync.scene.look(), FaultItem::words(fault, sync.scene.picture()));
    const auto boxAt = [&](double part) {
        const diagram::Point at = road.at(part);
        return diagram::Box{at.x - width / 2, at.y - height / 2, width, height};
    };

    QList<QRectF> places;
    for (const double part : {0.5, 0.38, 0.62, 0.28, 0.72, 0.2, 0.8}) places << toQt(boxAt(part));
    faultItem(sync, index, takeOrStack(badges, places));
}

// A cut has its badge on the network, and another fault on its machine. Empty for no badge.
diagram::Box homeOfBadge(const CanvasScene& scene, std::size_t index) {
    const cluster::FaultPicture& fault = scene.picture().faults[index];
    const diagram::Layout& layout = scene.layout();
    if (const auto* store = layout.as<diagram::StoreLayout>()) {
        if (fault.isCut()) return store->cuts;
        if (std::holds_alternative<cluster::PowerOn>(fault.heal)) return {}; // Its row says so.
        if (const diagram::WorkerCard* card = layout.worker(fault.machines[0])) return card->why;
    }

    if (fault.isCut()) return layout.highway;

    // A tile has a sign instead.
    const std::uint32_t machine = fault.machines[0];
    const bool isTile = layout.fleet && !layout.controlPlane(machine) && layout.worker(machine);
    return isTile ? diagram::Box{} : layout.boxOf(machine);
}

// A column may be narrower than its badge, which then stands above those of its neighbours.
diagram::Box badgeAboveColumn(const CanvasScene& scene, std::size_t index,
                              const diagram::Box& column, Placer& others) {
    const Look& look = scene.look();
    const double width =
        FaultItem::width(look, FaultItem::words(scene.picture().faults[index], scene.picture()));
    const double x =
        std::min(column.centre().x - width / 2, scene.layout().bounds.right() - width - 1);

    return takeOrStack(
        others, {QRectF(x, FaultItem::top(toQt(column), look), width, FaultItem::height(look))});
}

// At the end of the network, a badge would name the cable of a machine that is not cut off.
std::optional<double> middleOfSmallerSide(const CanvasScene& scene,
                                          const cluster::FaultPicture& cut) {
    const auto& side =
        cut.others.empty() || cut.machines.size() <= cut.others.size() ? cut.machines : cut.others;
    if (side.empty() || !scene.layout().as<diagram::ControlPlaneLayout>()) return std::nullopt;

    const diagram::Box machine = scene.layout().boxOf(side.front());
    return machine.empty() ? std::nullopt : std::optional(machine.centre().x);
}

struct BadgeRows {
    double taken = 0; // The width that is used in the last row.
    int full = 0;
};

// Badges stand side by side, and begin a new row above when one is full.
diagram::Box nextBadge(const CanvasScene& scene, std::size_t index, const diagram::Box& home,
                       BadgeRows& rows) {
    constexpr double apart = 6;
    const cluster::FaultPicture& fault = scene.picture().faults[index];
    const bool cut = fault.isCut();
    const bool inStore = scene.layout().as<diagram::StoreLayout>() != nullptr;
    const double inset = inStore ? -2 : FaultItem::inset(toQt(home));
    const double edge = cut ? 46 : inset;
    const double height = inStore && !cut ? std::min(home.h + 1, FaultItem::height(scene.look()))
                                          : FaultItem::height(scene.look());
    const double width =
        std::min(FaultItem::width(scene.look(), FaultItem::words(fault, scene.picture())),
                 home.w - 2 * edge);

    if (rows.taken > 0 && edge + rows.taken + width > home.w - edge)
        rows = {.taken = 0, .full = rows.full + 1};
    const double along = edge + rows.taken;
    rows.taken += width + apart;

    double x = cut ? home.right() - along - width : home.x + along;
    if (const auto at = cut && !inStore ? middleOfSmallerSide(scene, fault) : std::nullopt)
        x = std::clamp(*at - width / 2 + along - edge, home.x, home.right() - width);
    double y = cut ? home.y : FaultItem::top(toQt(home), scene.look()) + height / 2;
    if (inStore && !cut) y = home.centre().y;
    // Where the road is broken, the badge stands below the gap.
    for (const diagram::Gap& gap : scene.layout().gaps)
        if (gap.fault == index && gap.x) {
            x = *gap.x - width / 2;
            y = home.bottom() + apart;
        }
    return {x, y - height / 2 - (height + 2) * rows.full, width, height};
}

} // namespace

void syncFaults(SceneSync& sync) {
    constexpr std::int64_t ofNetwork = -1;
    const auto& all = sync.scene.picture().faults;
    std::map<std::int64_t, BadgeRows> rows; // By machine.
    Placer badges;

    for (std::size_t i = 0; i < all.size(); ++i) {
        if (all[i].isWay()) continue;
        const diagram::Box home = homeOfBadge(sync.scene, i);
        if (home.empty()) continue;

        BadgeRows& its = rows[all[i].isCut() ? ofNetwork : std::int64_t{all[i].machines[0]}];
        const bool isOfColumn = sync.scene.layout().grid() && !all[i].isCut();
        const diagram::Box badge = isOfColumn ? badgeAboveColumn(sync.scene, i, home, badges)
                                              : nextBadge(sync.scene, i, home, its);
        badges.take(toQt(badge));
        faultItem(sync, i, badge);
    }

    for (std::size_t i = 0; i < all.size(); ++i)
        if (all[i].isWay()) faultOfWay(sync, i, badges);
}

} // namespace maqueta::views
