// The volume of a claim stands in the column of its node. Where several columns can reach it, a
// line joins it to each of them.
#include "diagram/workloads/grid_draft.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

std::set<std::size_t> columnsThatReach(const GridDraft& draft, const cluster::ClaimPicture& claim) {
    std::set<std::size_t> columns;
    const auto offer = [&](std::size_t machine) {
        const std::size_t column = draft.columns.ofMachine[machine];
        if (column > 0 && !columns.contains(column) &&
            claim.isReachableFrom(draft.picture.machines[machine]))
            columns.insert(column);
    };

    // A local disk names its node, which spares a look at thousands.
    const bool hasOneRule = claim.affinity.size() == 1 && claim.affinity.front().size() == 1 &&
                            claim.affinity.front().front().values.size() == 1;
    const std::int32_t named =
        hasOneRule ? draft.picture.machineIndex(claim.affinity.front().front().values.front()) : -1;
    if (named >= 0) offer(std::size_t(named));
    if (!columns.empty()) return columns;

    for (std::size_t machine = 0; machine < draft.picture.machines.size(); ++machine)
        offer(machine);
    return columns;
}

// The first pod of the row that uses the claim, if it is drawn.
const PodSlot* userIn(const GridDraft& draft, const GridRow& row,
                      const cluster::ClaimPicture& claim) {
    for (const std::uint32_t pod : row.pods) {
        const auto slot = draft.slots.find(pod);
        if (slot != draft.slots.end() &&
            std::ranges::count(draft.picture.pods[pod].claims, claim.name) > 0)
            return &slot->second;
    }
    return nullptr;
}

void addReach(GridDraft& draft, const GridRow& row, const std::set<std::size_t>& columns) {
    Road road;
    for (const std::size_t column : columns) {
        road.to(draft.cell(row, draft.columns.boxes[column]).centre());
        draft.sketch.add(DrawnShape{DrawnShape::Form::Dot,
                                    squareAround(road.points.back(), draft.em(0.35)),
                                    draft.lookOf(row)});
    }
    draft.sketch.add(DrawnLine{.kind = DrawnLine::Kind::Owns, .road = road, .head = false});
}

void addNeedOfDisk(GridDraft& draft, const PodSlot& pod, const Box& disk) {
    const Point corner{pod.at.x, disk.centre().y};
    draft.sketch.add(DrawnLine{DrawnLine::Kind::Link,
                               {{pod.at + Point{0, pod.radius}, corner, {disk.x, corner.y}}}});

    const std::string text = draft.sketch.say({MAQUETA_TEXT("Grid", "needs its volume")});
    const double width = draft.sketch.widthOf(text, boldText) + draft.em(1),
                 free = disk.x - corner.x - draft.em(1.2);
    const Box pill{corner.x + (free - width) / 2, corner.y - draft.em(0.8), width, draft.em(1.6)};
    if (width < free)
        draft.sketch.addLabel({.form = DrawnShape::Form::Pill,
                               .box = pill,
                               .look = DrawnShape::Look::Strong,
                               .aboveLines = true},
                              text, boldText);
}

// `user` may be null. A volume that no node reaches stands in "No node".
void addDisk(GridDraft& draft, const GridRow& row, const PodSlot* user) {
    const std::set<std::size_t> columns = columnsThatReach(draft, *row.claim);
    const std::size_t ofUser = user ? draft.columns.of(draft.picture.pods[user->pod].machine) : 0;
    std::size_t column = columns.empty() ? 0 : *columns.begin();
    if (columns.contains(ofUser)) column = ofUser;
    if (columns.size() > 1) addReach(draft, row, columns);

    const Box cell = draft.cell(row, draft.columns.boxes[column]);
    const double width = std::min(cell.w, std::max(draft.em(3.4),
                                                   draft.sketch.widthOf(row.claim->size, boldText) +
                                                       draft.em(0.6))),
                 height = std::min(cell.h, draft.em(3.2));
    const Box disk = inset(cell, (cell.w - width) / 2, (cell.h - height) / 2),
              front{disk.x, disk.y + 0.2 * disk.h, disk.w, 0.8 * disk.h};
    draft.sketch.add(DrawnShape{.form = DrawnShape::Form::Disk,
                                .box = disk,
                                .look = draft.lookOf(row),
                                .object = row.object,
                                .texts = {{row.claim->size, front, boldText, true}},
                                .hue = hueOfRow(row),
                                .aboveLines = true});
    if (!user || !row.isOpen || column == 0) return;

    if (ofUser == 0 && !row.claim->affinity.empty()) addNeedOfDisk(draft, *user, disk);
    if (ofUser == column)
        draft.sketch.add(
            DrawnLine{.kind = DrawnLine::Kind::Link,
                      .road = {{user->at + Point{0, user->radius}, {disk.centre().x, disk.y}}},
                      .head = false});
}

} // namespace

void addDisks(GridDraft& draft, std::span<const GridRow> rows) {
    const GridRow* pods = nullptr; // The row that the claims below it belong to.
    for (const GridRow& row : rows) {
        if (row.kind == GridRow::Kind::Owner || row.kind == GridRow::Kind::Ordinal) pods = &row;
        if (!row.claim || row.claim->volume.empty()) continue;
        addDisk(draft, row,
                pods && pods->owner == row.owner ? userIn(draft, *pods, *row.claim) : nullptr);
    }
}

} // namespace maqueta::diagram
