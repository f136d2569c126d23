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

// On the way between its two machines, where no other badge is yet.
void faultOfWay(SceneSync& sync, std::size_t index, std::vector<diagram::Box>& badges) {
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
    for (const double part : {0.5, 0.38, 0.62, 0.28, 0.72, 0.2, 0.8}) {
        const diagram::Box box = boxAt(part);
        const bool taken = std::ranges::any_of(
            badges, [&](const diagram::Box& other) { return other.intersects(box); });
        if (taken) continue;
        badges.push_back(box);
        return faultItem(sync, index, box);
    }
    // Where all of them are taken: above what is there.
    diagram::Box box = boxAt(0.5);
    while (std::ranges::any_of(badges,
                               [&](const diagram::Box& other) { return other.intersects(box); }))
        box.y -= height + 2;
    badges.push_back(box);
    faultItem(sync, index, box);
}

} // namespace

// Above the name on the card that it sits on, one beside the other; of a cut on the highway.
void syncFaults(SceneSync& sync) {
    std::vector<diagram::Box> badges;
    constexpr double apart = 6;
    struct Row {
        double from = 0; // the home's end that is taken so far
        int above = 0;   // rows that are full
    };
    std::map<std::int64_t, Row> rows;
    const double height = FaultItem::height(sync.scene.look());
    const auto& all = sync.scene.picture().faults;
    for (std::size_t i = 0; i < all.size(); ++i) {
        if (all[i].isWay()) continue;
        const bool cut = all[i].isCut();
        const diagram::Box home =
            cut ? sync.scene.layout().highway : sync.scene.layout().boxOf(all[i].machines[0]);
        // A tile has a sign instead.
        const diagram::Layout& layout = sync.scene.layout();
        if (home.empty() || (!cut && layout.fleet && !layout.controlPlane(all[i].machines[0]) &&
                             layout.worker(all[i].machines[0])))
            continue;
        // A page lists its faults, so a cut that is seen nowhere needs no badge.
        const auto* own = base::findBy(layout.gaps, &diagram::Gap::fault, std::uint32_t(i));
        if (cut && sync.scene.look().paper && !(own && own->x)) continue;
        const double inset = layout.grid() ? -2 : FaultItem::inset(toQt(home));
        const double edge = cut ? 46 : inset;
        const double width = std::min(
            FaultItem::width(sync.scene.look(), FaultItem::words(all[i], sync.scene.picture())),
            home.w - 2 * edge);
        Row& row = rows[cut ? -1 : std::int64_t{all[i].machines[0]}];
        if (row.from > 0 && edge + row.from + width > home.w - edge)
            row = {.from = 0, .above = row.above + 1};
        const double along = edge + row.from;
        row.from += width + apart;
        double x = cut ? home.right() - along - width : home.x + along;
        double y = cut ? home.y : FaultItem::top(toQt(home), sync.scene.look()) + height / 2;
        for (const diagram::Gap& gap :
             sync.scene.layout().gaps) // where the road is broken, at its foot
            if (gap.fault == i && gap.x) {
                x = *gap.x - width / 2;
                y = home.bottom() + 6;
            }
        badges.push_back({x, y - height / 2 - (height + 2) * row.above, width, height});
        faultItem(sync, i, badges.back());
    }
    for (std::size_t i = 0; i < all.size(); ++i)
        if (all[i].isWay()) faultOfWay(sync, i, badges);
}

} // namespace maqueta::views
