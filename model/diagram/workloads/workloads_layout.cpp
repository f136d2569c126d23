#include "diagram/workloads/workloads_layout.h"

#include "diagram/fleet/what_if_marks.h"
#include "diagram/layout/frame_builder.h"
#include "diagram/layout/gaps.h"
#include "diagram/machine/folding.h"
#include "diagram/workloads/grid_draft.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

// In small words.
constexpr double gridMargin = 0.9, usualGridWidth = 76, usualGridHeight = 39, gridLegend = 3.6;
constexpr double narrowRecords = 21, networkHeight = 3;
constexpr double leastGridHeight = 16; // The heads, a namespace, one record and the folded row.

// Text is as large as whole names allow, down to what a class can read. Below that it shrinks only
// for the required facts.
Fit gridFitOf(const LayoutOptions& options, const GridColumns& columns, const RecordNeeds& needs,
              double height) {
    const Room& room = options.room;
    if (room.empty()) return {.words = unfoldedWords};

    const double whole =
        std::max(0.75 * usualGridWidth, columns.widthWithWholeNames(needs.inTwoLines));
    const double wanted = std::max(
        room.readableWords(), std::min({room.h / height, room.w / whole, room.largestWords()}));
    const double least =
        columns.leastWidth(std::clamp(needs.inTwoLines, narrowestRecords, narrowRecords));
    const double fitting = std::min({wanted, room.w / least, room.h / leastGridHeight});
    return fitOfText(room.lettering, std::max(room.lettering.smallest, fitting));
}

bool hasFaultOfNetwork(const cluster::Picture& picture) {
    return std::ranges::any_of(picture.faults,
                               [](const auto& fault) { return !fault.others.empty(); });
}

// It has a place even while it is not drawn, so that a cut can be dropped there.
void placeGridNetwork(GridDraft& draft) {
    Layout& layout = draft.layout;
    const bool isDrawn = draft.grid.showsNetwork;
    layout.network = {draft.band.x, draft.em(isDrawn ? 1 : 0.1),
                      draft.columns.boxes.back().right() - draft.band.x,
                      draft.em(isDrawn ? 1.9 : 1.5)};

    for (WorkerCard& card : layout.workers)
        if (draft.picture.machines[card.machine].exists)
            card.cable = {{card.entry, {card.entry.x, layout.network.bottom()}}};
    layout.gaps = gapsOf(draft.picture, layout);
}

void giveOwnersTwoLines(std::vector<RowGroup>& groups) {
    for (RowGroup& group : groups)
        for (std::vector<GridRow>* rows : {&group.rows, &group.byPerson})
            if (!rows->empty() && rows->front().kind == GridRow::Kind::Owner)
                rows->front().least = std::max(rows->front().least, twoLineRow);
}

// It keeps room for one open record, so that an update moves no column. `height` is in ems.
bool isTooLowForTwoLines(const GridOwners& owners, double height) {
    constexpr double headAndFoot = 8, openRecord = 4;
    return height < badgeRow + headAndFoot + openRecord + twoLineRow * double(owners.owners.size());
}

std::vector<RowGroup> groupsOfGrid(const GridDraft& draft, const GridOwners& owners,
                                   const LayoutOptions& options, double width) {
    std::vector<RowGroup> groups = rowGroupsOf(draft.picture, owners, options);
    if (const auto& other = options.compared)
        alignRows(groups, rowGroupsOf(*other, gridOwnersOf(*other, options), options));
    if (!holdsRecordsInOneLine(draft, width)) giveOwnersTwoLines(groups);
    return groups;
}

// A row that an earlier story has left open closes before the view scrolls.
std::vector<RowGroup> groupsInHeight(const GridDraft& draft, const GridOwners& owners, double width,
                                     double height) {
    const GridFocus& focus = draft.options.grid;
    std::vector<RowGroup> groups = groupsOfGrid(draft, owners, draft.options, width);
    const bool isLeftOpen = focus.open.size() == 1 && !draft.options.compared && !focus.updates &&
                            !namesObject(focus.kept, focus.open.front());
    if (!isLeftOpen || height == 0 || leastHeightOf(groups) <= height) return groups;

    LayoutOptions closed = draft.options;
    closed.grid.open.clear();
    return groupsOfGrid(draft, owners, closed, width);
}

// Places the rows and the columns in `room`, which may have no height. Returns the y below them.
double placeGrid(GridDraft& draft, const GridOwners& owners, Box room) {
    const double head = headHeightOf(draft, room.w), foot = footHeightOf(draft, room.h);
    const double free = room.h > 0 ? std::max(1.0, (room.h - head - foot) / draft.em(1)) : 0;
    std::vector<RowGroup> groups = groupsInHeight(draft, owners, room.w, free);
    std::vector<GridRow> rows =
        fittedRows(std::move(groups), free, draft.options, draft.grid.folded, draft.layout.list);

    double y = room.y + head;
    for (GridRow& row : rows) {
        row.top = y;
        y += draft.em(row.height);
    }
    std::erase_if(rows, [](const GridRow& row) { return row.kind == GridRow::Kind::Blank; });
    room.h = std::max(room.h, y + foot - room.y);

    draft.layout.list.box = {room.x, room.y + head, room.w, y - room.y - head};
    placeColumns(draft, room, foot);
    addRecords(draft, rows);
    addCells(draft, rows);
    addDisks(draft, rows);
    return room.bottom();
}

} // namespace

bool showsFleetAlone(const cluster::Picture& picture, const LayoutOptions& options) {
    constexpr std::size_t mostWorkloads = 60;
    const auto workers = std::size_t(std::ranges::count_if(picture.machines, isMeantForPods));
    if (workers == 0 || !options.only.empty()) return false;
    if (options.whatIf) return options.whatIf->alwaysTiles || workers > mostWorkerColumns;
    return workers > mostCards && picture.workloads.size() > mostWorkloads;
}

void layOutFleetAlone(FrameBuilder& frame) {
    frame.sizeWorkers({.tiles = true});
    frame.layout.subject.emplace<WorkloadsLayout>();
    frame.placeNetwork(frame.across(6, 0));
    frame.placeWorkers();
    frame.finish();
}

Layout gridLayoutOf(const cluster::Picture& picture, const LayoutOptions& options) {
    Layout layout;
    WorkloadsLayout& grid = layout.subject.emplace<WorkloadsLayout>();
    grid.showsNetwork =
        hasFaultOfNetwork(picture) || (options.compared && hasFaultOfNetwork(*options.compared));
    GridColumns columns = chooseColumns(picture, options, grid);
    const GridOwners owners = gridOwnersOf(picture, options);
    RecordNeeds needs = recordNeedsOf(owners, options);

    const double legend = options.drawsLegend() ? gridLegend : 0,
                 buttons = options.room.buttons ? 1.3 : 0.4;

    layout.fit = gridFitOf(options, columns, needs, usualGridHeight + legend);
    layout.fit.legend = false;
    const double words = layout.fit.words, pixels = words * layout.fit.scale;
    const double width =
        options.room.empty()
            ? std::max({usualGridWidth, columns.roomyWidth(),
                        columns.widthWithWholeNames(needs.inTwoLines)})
            : std::max(columns.leastWidth(narrowestRecords), options.room.w / pixels);

    GridDraft draft{picture,
                    options,
                    layout,
                    grid,
                    {layout.shapes, words, options.local},
                    std::move(columns),
                    std::move(needs)};
    Box room{gridMargin * words, 0, (width - 2 * gridMargin) * words, 0};
    const double network = grid.showsNetwork ? networkHeight : 0;
    const double height = options.room.h / pixels - buttons - legend - network;

    // A low grid has narrower columns, and so may need more rows of badges.
    draft.isLow = !options.room.empty() && isTooLowForTwoLines(owners, height);
    const double badges = badgeHeightOf(draft, room.w);
    room.y = badges + draft.em(network);
    if (!options.room.empty()) room.h = std::max(1.0, draft.em(height) - badges);
    double y = placeGrid(draft, owners, room);
    placeGridNetwork(draft);

    y += buttons * words;
    layout.legend = {room.x, y, room.w, legend * words};
    layout.bounds = {0, 0, width * words, layout.legend.bottom()};
    return layout;
}

} // namespace maqueta::diagram
