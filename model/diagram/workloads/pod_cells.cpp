// The pods of a row, in the columns of their nodes. A cell that is full becomes a count.
#include "diagram/workloads/grid_draft.h"

#include "diagram/workloads/record_words.h"
#include "picture/pod_table.h"
#include "picture/words/brief_choice.h"

#include <algorithm>
#include <cmath>

namespace maqueta::diagram {
namespace {

// In small words.
constexpr double leastPodRadius = 0.62, largestPodRadius = 3.2, podWordLine = 1.4;
// In radii.
constexpr double podPitchX = 2.05, podPitchY = 2.25;

class GridCell {
public:
    GridCell(GridDraft& draft, const cluster::PodTable& table, const GridRow& row,
             std::size_t column)
        : draft_(draft)
        , table_(table)
        , row_(row)
        , column_(column)
        , box_(inset(draft.cell(row, draft.columns.boxes[column]), draft.em(0.25), 0)) {}

    // It takes the foot of the cell, or all of an empty one.
    void addVerdict(const cluster::NodeChoice& verdict, bool hasPods) {
        using enum cluster::NodeChoice::Rank;
        const double height = hasPods ? std::min(draft_.em(2.6), box_.h - draft_.em(1.5)) : box_.h;
        if (height < draft_.em(1.2)) return;

        box_.h -= height;
        const Box room = inset({box_.x, box_.bottom(), box_.w, height}, 0,
                               std::max(0.0, height / 2 - draft_.em(1.9)));
        // Without a box, it would read as the label of the pods above it.
        const DrawnShape shape{
            verdict.rank == Best || hasPods ? DrawnShape::Form::Box : DrawnShape::Form::Words, room,
            verdict.rank == Best ? DrawnShape::Look::Actor : DrawnShape::Look::Plain};
        const DrawnText::Style style = verdict.rank == RuledOut ? warningText : usualText;
        for (const base::Sentence& way : waysToSay(verdict))
            if (const std::string text = draft_.sketch.say(way);
                draft_.sketch.holdsParagraph(room, text, style))
                return draft_.sketch.addParagraph(shape, text, style);
    }

    void addPods(std::vector<std::uint32_t> pods) {
        const bool hasWords = row_.kind == GridRow::Kind::ReplicaSet && box_.h >= draft_.em(4);
        if (hasWords) box_.h -= draft_.em(podWordLine);

        if (!holdsHexagons(pods.size())) return addCounts(pods);

        if (row_.kind != GridRow::Kind::Folded)
            std::ranges::stable_sort(pods, {},
                                     [&](std::uint32_t pod) { return table_.rows()[pod].created; });

        const Places held = loggedPlacesOf(pods);
        const bool holdsGaps =
            !held.empty() && held.size() <= leastPodCells && holdsHexagons(held.size());
        addHexagons(holdsGaps ? held : Places(pods.begin(), pods.end()));
        if (hasWords) addStateWord(pods);
    }

private:
    using Places = std::vector<std::optional<std::uint32_t>>; // A pod, or a gap where one has gone.

    // It is empty unless the log has a place for each pod, and they share a node and an owner.
    Places loggedPlacesOf(const std::vector<std::uint32_t>& pods) const {
        const bool isOfOneNode = column_ > 0 && column_ <= draft_.layout.workers.size();
        const bool hasAllSiblings = row_.kind == GridRow::Kind::Owner || row_.set;
        const auto& log = draft_.options.order.cells;
        if (!log || !isOfOneNode || !hasAllSiblings) return {};

        std::vector<std::string> order;
        std::map<std::string, Places> ofSiblings;
        for (const std::uint32_t index : pods) {
            const cluster::PodPicture& pod = draft_.picture.pods[index];
            const std::string& node = draft_.picture.machineAt(pod.machine)->spec.name;
            const std::optional<LoggedCell> cell = log->cellOf(pod, node, draft_.picture.now);
            if (!cell) return {};

            Places& places = ofSiblings[cell->siblings];
            if (places.empty()) order.push_back(cell->siblings);
            places.resize(std::max(places.size(), cell->siblingCells));
            if (std::exchange(places[cell->amongSiblings], index)) return {};
        }

        Places all;
        for (const std::string& siblings : order)
            std::ranges::copy(ofSiblings[siblings], std::back_inserter(all));
        return all;
    }

    bool holdsHexagons(std::size_t count) const {
        return radiusFor(count, bestLinesFor(count)) >= draft_.em(leastPodRadius);
    }

    double fullRadius() const {
        const double ofHeight = std::min(0.45 * box_.h, 0.31 * box_.h + draft_.em(0.3));
        return std::min(ofHeight, draft_.em(largestPodRadius));
    }

    double radiusFor(std::size_t pods, std::size_t lines) const {
        const std::size_t across = (pods + lines - 1) / lines;
        return std::min({fullRadius(), box_.w / (podPitchX * static_cast<double>(across)),
                         box_.h / (podPitchY * static_cast<double>(lines))});
    }

    // More than three lines are quicker read as a number.
    std::size_t bestLinesFor(std::size_t pods) const {
        constexpr std::array<std::size_t, 3> choices{1, 2, 3};
        return std::ranges::max(choices, {},
                                [&](std::size_t lines) { return radiusFor(pods, lines); });
    }

    void addSlot(const PodSlot& slot) {
        draft_.slots.emplace(slot.pod, slot);
        if (column_ == 0)
            draft_.grid.tray.waiting.push_back(slot);
        else if (column_ <= draft_.layout.workers.size())
            draft_.layout.workers[column_ - 1].pods.push_back(slot);
        else
            draft_.grid.podsInZones.push_back(slot);
    }

    void addHexagons(const Places& pods) {
        const std::size_t lines = bestLinesFor(pods.size());
        const double radius = radiusFor(pods.size(), lines);
        const std::size_t across = (pods.size() + lines - 1) / lines;
        const auto offset = [](std::size_t nth, std::size_t of) {
            return static_cast<double>(nth) - static_cast<double>(of - 1) / 2;
        };

        for (std::size_t i = 0; i < pods.size(); ++i)
            if (pods[i])
                addSlot({*pods[i],
                         box_.centre() + Point{offset(i % across, across) * podPitchX,
                                               offset(i / across, lines) * podPitchY} *
                                             radius,
                         radius});
    }

    // One word for pods that are alike, and else how many of them are Ready.
    void addStateWord(const std::vector<std::uint32_t>& pods) {
        std::set<std::string> words;
        int ready = 0;
        for (const std::uint32_t pod : pods) {
            words.insert(draft_.sketch.say(stateWordOf(draft_.picture, draft_.picture.pods[pod])));
            ready += table_.rows()[pod].look == cluster::PodLook::Ready;
        }

        const DrawnText::Style style = ready > 0 ? boldText : softText;
        const auto fits = [&](const std::string& word) {
            return draft_.sketch.widthOf(word, style) <= box_.w + draft_.em(0.5);
        };
        const std::string text = words.size() == 1 && fits(*words.begin())
                                     ? *words.begin()
                                     : draft_.sketch.say({MAQUETA_TEXT("Grid", "{n} Ready"),
                                                          {{"n", std::to_string(ready)}}});
        if (!fits(text)) return;

        draft_.sketch.addLabel({DrawnShape::Form::Words,
                                {box_.x - draft_.em(0.25), box_.bottom() - draft_.em(0.1),
                                 box_.w + draft_.em(0.5), draft_.em(podWordLine)},
                                draft_.lookOf(row_)},
                               text, style);
    }

    double leastWidthOfCount(std::size_t count) const {
        return draft_.em(2 * leastPodRadius) +
               draft_.sketch.widthOf(std::to_string(count), boldText);
    }

    // One pod stands for all, unless they are of several workloads or only the number has room.
    void addCount(std::span<const std::uint32_t> pods, const Box& room, DrawnText::Ink ink) {
        const double spare = room.w / leastWidthOfCount(pods.size());
        const DrawnText::Style style{
            std::clamp(std::min(0.8 * spare, room.h / draft_.em(1.5)), 1.0, 1.67), true, ink};
        const std::string text = std::to_string(pods.size());
        const double width = std::min(room.w, draft_.sketch.widthOf(text, style));
        const bool hasHexagon = row_.kind != GridRow::Kind::Folded && spare >= 1;
        const double radius =
            hasHexagon
                ? std::min({fullRadius(), 0.45 * room.h, (room.w - width) / 2, draft_.em(1.7)})
                : 0;

        const double left = room.centre().x - radius - width / 2;
        if (hasHexagon)
            addSlot({.pod = pods.front(),
                     .at = {left + radius, room.centre().y},
                     .radius = radius,
                     .standsFor = pods.size()});
        draft_.sketch.addLabel({DrawnShape::Form::Words,
                                {left + 2 * radius, room.y, width, room.h},
                                draft_.lookOf(row_)},
                               text, style);
    }

    // Those that run and are Ready, and the others.
    void addCounts(std::vector<std::uint32_t>& pods) {
        using enum DrawnText::Ink;
        const auto isWell = [&](std::uint32_t pod) {
            return (table_.rows()[pod].well && table_.rows()[pod].running) ||
                   table_.rows()[pod].look == cluster::PodLook::Succeeded;
        };
        const auto end = std::partition(pods.begin(), pods.end(), isWell);
        const std::span<const std::uint32_t> well(pods.begin(), end), others(end, pods.end());
        if (others.empty() || well.empty())
            return addCount(pods, box_, others.empty() ? Plain : Warning);

        if (box_.h >= draft_.em(2.8)) {
            addCount(well, lineOf(box_, 0, 2), Plain);
            return addCount(others, lineOf(box_, 1, 2), Warning);
        }
        const double first = box_.w * leastWidthOfCount(well.size()) /
                             (leastWidthOfCount(well.size()) + leastWidthOfCount(others.size()));
        addCount(well, {box_.x, box_.y, first, box_.h}, Plain);
        addCount(others, {box_.x + first, box_.y, box_.w - first, box_.h}, Warning);
    }

    GridDraft& draft_;
    const cluster::PodTable& table_;
    const GridRow& row_;
    std::size_t column_;
    Box box_; // What is left for pods.
};

void addStripe(GridDraft& draft, const GridRow& row) {
    using enum GridRow::Kind;
    const Box box = draft.cell(
        row, {draft.band.right(), 0, draft.columns.boxes.back().right() - draft.band.right(), 0});
    if (row.quota) {
        const Box cell = draft.cell(row, draft.grid.tray.box);
        draft.sketch.add(DrawnShape{.form = DrawnShape::Form::Bar,
                                    .box = inset(cell, draft.em(0.4), cell.h / 2 - draft.em(0.35)),
                                    .share = row.quota->share});
    }

    const bool holdsThings = (row.kind == Owner && !row.isOpen) || row.set || row.claim ||
                             row.kind == Ordinal || !row.pods.empty();
    if (holdsThings)
        draft.sketch.add(DrawnShape{.form = DrawnShape::Form::Stripe,
                                    .box = box,
                                    .look = draft.lookOf(row),
                                    .hue = hueOfRow(row)});
}

// What the Scheduler says of each column's worker, if this is the row of its pod.
std::vector<const cluster::NodeChoice*> verdictsIn(const GridDraft& draft, const GridRow& row) {
    std::vector<const cluster::NodeChoice*> verdicts(draft.columns.count());
    const cluster::SchedulerChoice* choice = draft.options.grid.choice.get();
    if (!choice || !row.hasVerdicts) return verdicts;

    for (const std::uint32_t worker : draft.columns.workers)
        verdicts[draft.columns.ofMachine[worker]] =
            choice->of(draft.picture.machines[worker].spec.name);
    return verdicts;
}

} // namespace

void addCells(GridDraft& draft, std::span<const GridRow> rows) {
    const auto table = cluster::podTableOf(draft.picture);
    for (const GridRow& row : rows) {
        addStripe(draft, row);
        std::vector<std::vector<std::uint32_t>> pods(draft.columns.count());
        for (const std::uint32_t pod : row.pods)
            pods[draft.columns.of(table->rows()[pod].machine)].push_back(pod);

        const std::vector<const cluster::NodeChoice*> verdicts = verdictsIn(draft, row);
        for (std::size_t column = 0; column < pods.size(); ++column) {
            GridCell cell(draft, *table, row, column);
            if (verdicts[column]) cell.addVerdict(*verdicts[column], !pods[column].empty());
            if (!pods[column].empty()) cell.addPods(std::move(pods[column]));
        }
    }
}

} // namespace maqueta::diagram
