// The columns of the grid. With more workers they narrow, and then they are zones.
#include "diagram/workloads/grid_draft.h"

#include "api/names.h"
#include "base/strings.h"
#include "diagram/fleet/census.h"
#include "diagram/fleet/group_members.h"
#include "diagram/layout/free_place.h"
#include "diagram/layout/named_parts.h"
#include "diagram/machine/folding.h"
#include "diagram/text/label_width.h"
#include "picture/machine_marks.h"
#include "picture/pod_table.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace maqueta::diagram {
namespace {

// In small words.
constexpr double columnGap = 0.45, addColumn = 2.4, nameLine = 2.1;
constexpr double leastRecords = 17, usualRecords = 26.7, leastNoNode = 4.6, usualNoNode = 6.5,
                 narrowestColumn = 5.2, usualColumn = 9.2, widestColumn = 22;
constexpr double columnMargins = 0.9, gridMargins = 1.8;
constexpr std::size_t mostZoneColumns = 5, mostPickedWorkers = 3;

struct ColumnWidths {
    double records, noNode, worker; // In scene units.
    bool hasAddButton;
};

// The button "Add a worker" becomes a link before a required fact gives way.
ColumnWidths columnWidthsOf(const GridDraft& draft, double width) {
    const GridColumns& columns = draft.columns;
    const auto workers = static_cast<double>(std::max<std::size_t>(1, columns.count() - 1));
    const double all = width / draft.em(1) - (workers + 1) * columnGap;
    const double mostRecords = all - leastNoNode - workers * columns.leastColumn;
    const bool takesOneLine = draft.isLow && draft.needs.inOneLine <= mostRecords;
    const double needed = takesOneLine ? draft.needs.inOneLine : draft.needs.inTwoLines;

    const bool hasAddButton =
        draft.options.room.addWorker && needed + addColumn + columnGap <= mostRecords;
    const double button = hasAddButton ? addColumn + columnGap : 0, free = all - button;
    const double least = leastRecords + leastNoNode + workers * columns.leastColumn;
    const double usual =
        usualRecords + usualNoNode +
        workers * std::max(usualColumn, std::min(columns.style.longestName, 12.0) + 1);

    const double roomy = std::clamp((free - least) / (usual - least), -0.4, 1.5);
    const double besideNames =
        free - usualNoNode - workers * (columns.style.longestName + columnMargins);
    const double wanted =
        std::min(std::lerp(leastRecords, usualRecords, roomy), std::max(usualRecords, besideNames));
    const double records = std::max(wanted, std::min(needed, mostRecords - button));
    const double spare = std::max(0.0, mostRecords - button - records);
    const double noNode =
        std::min(std::lerp(leastNoNode, usualNoNode, roomy), leastNoNode + spare / (workers + 1));
    return {draft.em(records), draft.em(noNode),
            draft.em(std::min(widestColumn, (free - records - noNode) / workers)), hasAddButton};
}

void addTile(WorkloadsLayout& grid, std::uint32_t machine, std::size_t zone) {
    WorkerCard& tile = grid.tiles.emplace_back();
    tile.machine = machine;
    tile.form = MachineForm::Tile;
    grid.zones.zoneOf.push_back(std::uint32_t(zone));
    grid.zones.poolOf.push_back(0);
}

// This runs for each new picture. Most nodes have the usual label, which spares reading the others.
FleetAxis zoneAxisOf(const cluster::Picture& picture, const std::vector<std::uint32_t>& workers,
                     const FleetLabels& labels) {
    const std::string_view key =
        labels.columns.empty() ? api::names::labelZone : std::string_view(labels.columns);
    std::set<std::string> otherNames; // The members point into it.
    std::vector<GroupMember> members;
    members.reserve(workers.size());

    for (const std::uint32_t worker : workers) {
        const cluster::MachinePicture& node = picture.machines[worker];
        std::string_view zone = node.labels.valueOf(key);
        if (zone.empty()) zone = *otherNames.insert(columnLabelOf(node, labels).second).first;
        members.push_back({zone, {}, isSilent(node)});
    }
    return axisOf(members, false);
}

void addZones(const FleetAxis& zones, const std::vector<std::uint32_t>& workers,
              WorkloadsLayout& grid) {
    for (const FleetGroup& group : zones.groups) grid.zones.zones.emplace_back().group = group;

    grid.tiles.reserve(workers.size());
    for (std::size_t i = 0; i < workers.size(); ++i) addTile(grid, workers[i], zones.groupOf[i]);
}

// These keep a column of their own beside the zones.
std::vector<std::uint32_t> pickedWorkers(const cluster::Picture& picture,
                                         const LayoutOptions& options,
                                         std::vector<std::uint32_t> workers, std::size_t most,
                                         bool withTroubled) {
    std::set<std::uint32_t> picked;
    for (const std::uint32_t machine : namedMachinesOf(picture, options))
        if (isMeantForPods(picture.machines[machine])) picked.insert(machine);

    const auto importance = [&](std::uint32_t i) {
        const cluster::MachinePicture& node = picture.machines[i];
        const bool isTold = base::isAmong(node.spec.name, options.grid.machines);
        return isTold ? Importance::Told : importanceOf(node, options.toldMachines);
    };
    std::erase_if(workers, [&](std::uint32_t i) {
        return picked.contains(i) ||
               importance(i) < (withTroubled ? Importance::Marked : Importance::Told);
    });
    foldMachines(workers, {double(most) - double(picked.size()), 0,
                           [&](std::uint32_t i) { return int(importance(i)); }});
    picked.insert(workers.begin(), workers.end());
    return {picked.begin(), picked.end()};
}

// How many columns of workers and zones fit beside the others, at the smallest text. At least two.
std::size_t roomForColumns(const LayoutOptions& options, GridColumns columns) {
    columns.workers.resize(mostWorkerColumns);
    if (options.room.empty()) return columns.workers.size();

    const double width = options.room.w / options.room.lettering.smallest;
    while (columns.workers.size() > 2 && columns.leastWidth(narrowestRecords) > width)
        columns.workers.pop_back();
    return columns.workers.size();
}

// Leaves only a few workers a column of their own. Where `room` is short, they give way first,
// down to one, and then zones merge.
void groupWorkers(const cluster::Picture& picture, const LayoutOptions& options, std::size_t room,
                  GridColumns& columns, WorkloadsLayout& grid) {
    const auto zonesOf = [&](const std::vector<std::uint32_t>& workers) {
        return zoneAxisOf(picture, workers, options.fleet)
            .atMost(std::min(mostZoneColumns, room - 1));
    };
    const bool areMany = columns.workers.size() > mostWorkerColumns;
    const FleetAxis all = zonesOf(columns.workers);
    const std::size_t most = std::min(mostPickedWorkers, room - all.groups.size());
    std::vector<std::uint32_t> grouped = std::exchange(
        columns.workers, pickedWorkers(picture, options, columns.workers, most, !areMany));

    // A large zone keeps all its tiles, so that a pick moves none.
    if (areMany) return addZones(all, grouped, grid);

    std::erase_if(grouped, [&](std::uint32_t i) { return columns.isOwn(i); });
    addZones(zonesOf(grouped), grouped, grid);
}

// Both sides of a comparison have the same lines for taints.
ColumnStyle styleOfColumns(const cluster::Picture& picture, const LayoutOptions& options,
                           const std::vector<std::uint32_t>& workers) {
    ColumnStyle style;
    for (const std::uint32_t worker : workers) {
        const cluster::MachinePicture& own = picture.machines[worker];
        style.makeRoomFor(factsOf(own, {picture, options.local, false}));
        if (const auto* other =
                options.compared ? options.compared->machine(own.spec.name) : nullptr)
            style.makeRoomFor(factsOf(*other, {*options.compared, options.local, false}));
    }
    return style;
}

// A large screen has a column for each of many workers, if a class can still read their names.
bool hasRoomForAll(const cluster::Picture& picture, const LayoutOptions& options,
                   GridColumns columns) {
    if (options.room.empty() || columns.workers.size() > mostCards) return false;

    columns.style = styleOfColumns(picture, options, columns.workers);
    const double words = std::max(options.room.readableWords(), options.room.lettering.smallest);
    return columns.widthWithWholeNames(usualRecords) * words <= options.room.w;
}

double leastColumnOf(const LayoutOptions& options) {
    double least = narrowestColumn;
    for (const cluster::MachineMark& mark : cluster::allMachineMarks())
        least =
            std::max(least, labelWidth(localText({mark.says}, options.local), 1, Typeface::Bold) +
                                columnMargins);
    return least;
}

WorkerCard columnAt(const GridDraft& draft, const Box& box) {
    WorkerCard card;
    card.box = box;
    card.words = draft.em(1);
    layOutColumn(card, draft.columns.style);
    return card;
}

WorkerCard workerColumnAt(const GridDraft& draft, std::uint32_t machine, const Box& box,
                          double foot) {
    WorkerCard card = columnAt(draft, box);
    card.machine = machine;
    card.entry = {box.right() - draft.em(0.8), box.y};
    if (!draft.picture.machines[machine].exists) card.power = {};
    if (foot >= draft.em(2))
        card.load = {box.x + draft.em(0.4), box.bottom() - draft.em(2.1), box.w - draft.em(0.8),
                     draft.em(1.8)};
    return card;
}

// Tiles that would be too small to click give way to one bar, and all have its box.
void placeTiles(GridDraft& draft, double foot) {
    Fleet& zones = draft.grid.zones;
    if (zones.zones.empty()) return;

    std::size_t most = 1;
    for (const FleetZone& zone : zones.zones) most = std::max(most, zone.group.nodes);
    FleetPool& pool = zones.pools.emplace_back();
    zones.margin = draft.em(0.6);
    pool.body = foot - draft.em(0.6);
    pool.top = zones.zones.front().box.bottom() - foot + draft.em(0.15);

    const double width = zones.bodyOf(0, 0).w;
    double pitch = draft.em(1.8);
    while (pitch > 1 &&
           std::floor(width / pitch) * std::floor(pool.body / pitch) < static_cast<double>(most))
        pitch *= 0.97;
    pool.across = std::max<std::size_t>(1, std::size_t(width / pitch));
    pool.tileW = pool.tileH = 0.86 * pitch;
    pool.bars = pitch < draft.em(0.6);

    std::vector<std::size_t> placed(zones.zones.size());
    for (std::size_t i = 0; i < draft.grid.tiles.size(); ++i) {
        const Box body = zones.bodyOf(zones.zoneOf[i], 0);
        const std::size_t nth = placed[zones.zoneOf[i]]++, line = nth / pool.across;
        draft.grid.tiles[i].box =
            pool.bars ? body
                      : Box{body.x + pitch * static_cast<double>(nth % pool.across),
                            body.y + pitch * static_cast<double>(line), pool.tileW, pool.tileH};
    }
}

void addNoNodeColumn(GridDraft& draft, Box box, double foot) {
    const double below = foot >= draft.em(2) ? draft.em(2.6) : 0;
    box.h -= below;
    draft.grid.tray.box = box;
    draft.grid.loadName = {box.x, box.bottom(), box.w, below};

    const std::string name = draft.sketch.say({MAQUETA_TEXT("Grid", "No node")});
    const Box title{box.x, box.y + draft.em(0.1), box.w, draft.em(nameLine)};
    draft.sketch.add(DrawnShape{.form = DrawnShape::Form::Column,
                                .box = box,
                                .object = {"Tray"},
                                .spoken = name,
                                .texts = {{name, title, softText, true}}});
}

} // namespace

double GridColumns::leastWidth(double records) const {
    const auto others = static_cast<double>(count() - 1);
    return gridMargins + records + leastNoNode + columnGap + others * (leastColumn + columnGap);
}

double GridColumns::widthWithWholeNames(double records) const {
    const double more = std::max(0.0, style.longestName + columnMargins - leastColumn);
    return leastWidth(records) + more * static_cast<double>(count() - 1);
}

double GridColumns::roomyWidth() const {
    constexpr double beforeWorkers = 42, besideName = 4;
    return beforeWorkers +
           static_cast<double>(count() - 1) * std::max(usualColumn, style.longestName + besideName);
}

GridColumns chooseColumns(const cluster::Picture& picture, const LayoutOptions& options,
                          WorkloadsLayout& grid) {
    const auto table = cluster::podTableOf(picture);
    GridColumns columns;
    std::vector<std::uint32_t> others;
    for (std::uint32_t i = 0; i < picture.machines.size(); ++i) {
        if (isMeantForPods(picture.machines[i]))
            columns.workers.push_back(i);
        else if (!table->on(i).empty())
            others.push_back(i);
    }

    columns.leastColumn = leastColumnOf(options);
    columns.zones = others.empty() ? 0 : 1;
    const std::size_t room = roomForColumns(options, columns);
    if (columns.workers.size() > std::max(room, mostPickedWorkers + 1) &&
        !hasRoomForAll(picture, options, columns)) {
        grid.zones.labels = options.fleet;
        groupWorkers(picture, options, room, columns, grid);
    }
    if (!others.empty()) {
        const std::size_t zone = grid.zones.zones.size();
        grid.controlPlane = zone;
        grid.zones.zones.emplace_back().group.nodes = others.size();
        for (const std::uint32_t machine : others) addTile(grid, machine, zone);
    }

    columns.zones = grid.zones.zones.size();
    columns.ofMachine.resize(picture.machines.size());
    for (std::size_t i = 0; i < grid.tiles.size(); ++i)
        columns.ofMachine[grid.tiles[i].machine] =
            1 + columns.workers.size() + grid.zones.zoneOf[i];
    for (std::size_t i = 0; i < columns.workers.size(); ++i)
        columns.ofMachine[columns.workers[i]] = 1 + i;
    columns.style = styleOfColumns(picture, options, columns.workers);
    return columns;
}

bool holdsRecordsInOneLine(const GridDraft& draft, double width) {
    return columnWidthsOf(draft, width).records >= draft.em(draft.needs.inOneLine) - 0.01;
}

// A badge may be wider than its column. It then stands above those of its neighbours.
double badgeHeightOf(const GridDraft& draft, double width) {
    constexpr double usualBadge = 9, longBadge = 14;
    const double pitch = columnWidthsOf(draft, width).worker / draft.em(1) + columnGap;
    std::vector<Box> badges;
    double rows = 1;
    for (const cluster::FaultPicture& fault : draft.picture.faults) {
        if (!fault.others.empty() || fault.machines.empty() ||
            !draft.columns.isOwn(fault.machines.front()))
            continue;

        const double wide = fault.kind || fault.process.valid() ? longBadge : usualBadge;
        const double middle = pitch * double(draft.columns.ofMachine[fault.machines.front()]);
        Box badge{middle - wide / 2, 0, wide, 0.9};
        while (areaCoveredBy(badge, badges) > 0) badge.y += 1;
        badges.push_back(badge);
        rows = std::max(rows, badge.y + 1);
    }
    constexpr double lowestBadge = 26; // Scene units, with the gap above it.
    return draft.em(badgeRow) + (rows - 1) * std::max(lowestBadge, draft.em(2));
}

double headHeightOf(const GridDraft& draft, double width) {
    constexpr double headWithPrefix = 4.8;
    const Box column{0, 0, columnWidthsOf(draft, width).worker, draft.em(10)};
    return std::max(columnAt(draft, column).head.h,
                    draft.needs.allHavePrefix ? draft.em(headWithPrefix) : 0);
}

double footHeightOf(const GridDraft& draft, double height) {
    const bool isLow = height > 0 && height < draft.em(22);
    if (draft.grid.tiles.empty()) return draft.em(isLow ? 0.1 : 2.7);

    const bool hasManyTiles = draft.grid.tiles.size() > 6 * draft.columns.zones;
    return draft.em(hasManyTiles && !isLow ? 6.6 : 2.7);
}

void placeColumns(GridDraft& draft, const Box& room, double foot) {
    const ColumnWidths widths = columnWidthsOf(draft, room.w);
    draft.band = {room.x, room.y, widths.records, room.h};
    Box box = draft.band;
    const auto next = [&](double width) {
        return box = {box.right() + draft.em(columnGap), room.y, width, room.h};
    };

    std::vector<Box>& boxes = draft.columns.boxes;
    addNoNodeColumn(draft, boxes.emplace_back(next(widths.noNode)), foot);
    for (const std::uint32_t machine : draft.columns.workers)
        draft.layout.workers.push_back(
            workerColumnAt(draft, machine, boxes.emplace_back(next(widths.worker)), foot));

    for (std::size_t i = 0; i < draft.columns.zones; ++i) {
        FleetZone& zone = draft.grid.zones.zones[i];
        zone.box = boxes.emplace_back(next(widths.worker));
        const WorkerCard like = columnAt(draft, zone.box);
        const double above = draft.columns.style.namesBreak ? draft.em(1.2) : 0;
        zone.title = like.lines[0].box.movedBy({0, above / 2});
        zone.power = i == draft.grid.controlPlane ? Box{} : like.power;
        zone.counts = like.lines[1].box;
    }
    placeTiles(draft, foot);
    // The button "Group by" stands there.
    if (draft.columns.zones > (draft.grid.controlPlane ? 1U : 0U))
        draft.grid.zones.corner = {draft.band.x + draft.em(1), room.bottom() - draft.em(2.6),
                                   draft.band.w / 2, draft.em(2.5)};

    if (widths.hasAddButton) draft.layout.addWorker = next(draft.em(addColumn));
}

} // namespace maqueta::diagram
