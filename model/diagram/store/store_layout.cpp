#include "diagram/store/store_layout.h"

#include "base/check.h"
#include "diagram/store/store_draft.h"
#include "diagram/text/picture_names.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

// In small words.
constexpr double storeMargin = 0.9, storeGap = 0.7, storeFoot = 1.9;
constexpr double usualStoreWidth = 77, leastStoreWidth = 58, usualStoreHeight = 40;
constexpr double leastKeyBand = 7, oneKeyRow = 2, usualKeyBand = 13.4, logsHeading = 2.3,
                 leastLogRow = 3, usualLogRow = 6.4;
constexpr double leastLogs = 7, sizesHeight = 7.4, stripHeight = 4, unfoldedStrip = 9.2;
constexpr double fixedStoreHeight = 2 * storeGap + logsHeading + stripHeight + storeFoot;

struct StoreRoom {
    Fit fit;
    double width = 0, height = 0; // in small words
};

// Only the room and the number of members decide, so text keeps its size whatever happens.
StoreRoom storeRoomOf(const LayoutOptions& options, std::size_t members) {
    const double least =
        fixedStoreHeight + leastKeyBand + leastLogRow * std::max(3.0, double(members));
    const double full = std::max(usualStoreHeight, least + sizesHeight + storeGap);

    const Room& room = options.room;
    if (room.empty()) return {{.words = unfoldedWords}, usualStoreWidth, full};

    const double readable =
        std::min({room.readableWords(), room.w / leastStoreWidth, room.h / least});
    const double roomy = std::min({room.w / usualStoreWidth, room.h / full, room.largestWords()});
    const Fit fit = fitOfText(room.lettering, std::max({roomy, readable, room.lettering.smallest}));
    const double pixels = fit.words * fit.scale;
    return {fit, std::max(room.w / pixels, 44.0),
            std::clamp(room.h / pixels, least - stripHeight - storeGap - oneKeyRow,
                       room.buttons ? room.h : 1.3 * full)};
}

Box takeBottom(Box& free, double height, double gap = storeGap) {
    free.h -= height + gap;
    return {free.x, free.bottom() + gap, free.w, height};
}

void layOutLogs(StoreDraft& draft, Box free) {
    const auto members = double(draft.store.members.size());
    const double lowestLogs = std::max(leastLogs, members * leastLogRow);
    double spare = free.h - leastKeyBand - logsHeading - lowestLogs + 0.01;

    // In a low room the workers give way first.
    constexpr double leastSizes = 0.6 * sizesHeight + storeGap;
    const bool compares = comparesSizes(draft) && spare >= leastSizes;
    if (spare - (compares ? leastSizes : 0) >= stripHeight + storeGap) {
        addMachineStrip(draft, takeBottom(free, stripHeight));
        spare -= stripHeight + storeGap;
    }
    if (compares) addClusterSizes(draft, takeBottom(free, std::min(sizesHeight, spare - storeGap)));

    const double logs = std::clamp(free.h - usualKeyBand - logsHeading, lowestLogs,
                                   std::max(1.7, members) * usualLogRow);
    Box rows = takeBottom(free, logs, logsHeading);
    const double side = std::clamp(0.17 * rows.w, 10.0, 11.6);
    const Box beside{rows.right() - side, rows.y, side, rows.h};
    rows.w -= side + std::min(2.9, 0.04 * rows.w);

    addKeyBand(draft, free, side);
    addLogRows(draft, rows);
    addMajority(draft, beside);
}

void layOutRestore(StoreDraft& draft, Box free) {
    if (free.h > 21)
        addMachineStrip(draft, takeBottom(free, free.h > 27 ? unfoldedStrip : stripHeight));
    const Box members = takeBottom(free, stripHeight, logsHeading);
    addRestore(draft, free, members);
}

// The gaps give each machine the colour of its side.
void addCuts(StoreDraft& draft) {
    constexpr double badgeWidth = 16;
    for (std::uint32_t i = 0; i < draft.picture.faults.size(); ++i)
        if (draft.picture.faults[i].isCut()) draft.layout.gaps.emplace_back().fault = i;

    draft.out.cuts = draft.foot.movedBy({0, 0.36 * draft.foot.h});
    draft.foot.w = std::max(0.0, draft.foot.w - badgeWidth * double(draft.layout.gaps.size()));
}

// A lesson has no story. It goes on to other things within this time.
bool isRestoreTold(const cluster::Picture& picture, const StoreFocus& focus) {
    constexpr sim::Duration aftermath = sim::minutes(1);
    const auto& restore = picture.store->restore;
    if (!restore) return false;

    const bool isRecent = picture.now - restore->replacedAt.value_or(picture.now) < aftermath;
    return picture.restoring ||
           (focus.story ? focus.story->goal == story::Goal::Restore : isRecent);
}

void enlargeBy(double factor, Box& box) {
    box = {box.x * factor, box.y * factor, box.w * factor, box.h * factor};
}

void enlargeBy(double factor, ShapeList& list) {
    for (DrawnShape& shape : list.shapes) {
        enlargeBy(factor, shape.box);
        for (DrawnText& text : shape.texts) enlargeBy(factor, text.box);
    }
    for (DrawnLine& line : list.lines)
        for (Point& point : line.road.points) point = point * factor;
}

void toSceneUnits(Layout& layout, StoreLayout& store) {
    const double factor = layout.fit.words;
    enlargeBy(factor, layout.shapes);
    for (Box* box : {&layout.bounds, &store.band, &store.body, &store.cuts, &store.filter,
                     &store.camera, &store.restore})
        enlargeBy(factor, *box);
    for (StoreHandle& handle : store.handles) enlargeBy(factor, handle.box);
    for (RecordCard& card : store.scalable)
        for (Box* box : {&card.fewer, &card.more}) enlargeBy(factor, *box);

    for (WorkerCard& card : layout.workers) {
        for (Box* box :
             {&card.box, &card.head, &card.power, &card.badges, &card.podArea, &card.more})
            enlargeBy(factor, *box);
        for (FactLine& line : card.lines) enlargeBy(factor, line.box);
        card.words = factor;
        for (PodSlot& slot : card.pods) slot = {slot.pod, slot.at * factor, slot.radius * factor};
    }
}

} // namespace

Layout storeLayoutOf(const cluster::Picture& picture, const LayoutOptions& options) {
    MAQUETA_CHECK(picture.store);
    const StoreRoom room = storeRoomOf(options, picture.store->members.size());
    Layout layout;
    layout.fit = room.fit;
    layout.fit.legend = false;
    layout.bounds = {0, 0, room.width, room.height};

    StoreDraft draft{picture,
                     *picture.store,
                     options,
                     layout,
                     layout.subject.emplace<StoreLayout>(),
                     {layout.shapes, 1, options.local}};
    Box free = inset(layout.bounds, storeMargin, storeGap / 2).movedBy({0, storeGap / 2});
    draft.foot = takeBottom(free, storeFoot, 0);
    draft.foot.w -= draft.isInWindow() ? 20 : 0; // for the buttons in the corner
    draft.out.body = free;
    addCuts(draft);

    draft.workloadNames = workloadNamesOf(picture);
    draft.tellsOfRestore = isRestoreTold(picture, options.store);
    draft.out.showsRestore = draft.tellsOfRestore && !draft.store.query.prefersLogs;
    if (draft.out.showsRestore)
        layOutRestore(draft, free);
    else
        layOutLogs(draft, free);

    std::ranges::sort(layout.workers, {}, &WorkerCard::machine);
    toSceneUnits(layout, draft.out);
    return layout;
}

} // namespace maqueta::diagram
