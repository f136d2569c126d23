// One row for each member of etcd: its machine, its role, and the end of its log.
#include "base/strings.h"
#include "diagram/machine/machine_facts.h"
#include "diagram/store/store_draft.h"
#include "picture/machine_state.h"
#include "story/words.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using Form = DrawnShape::Form;
using Look = DrawnShape::Look;
using cluster::EntryState;
using story::number;

using cluster::LogCell;
using cluster::LogColumn;

constexpr double logCellGap = 0.35, copyLaneWidth = 1.6;

struct PlacedColumn {
    const LogColumn* column = nullptr;
    double x = 0, width = 0;
    bool isTold = false;
};

struct CellWords {
    std::string title, detail;
};

bool showsTerms(const LogColumn& column, const LogCell& cell) {
    return std::ranges::any_of(column.cells, [&](const LogCell& other) {
        return other.state == EntryState::Conflicting ||
               (other.exists() && other.term != cell.term);
    });
}

CellWords wordsOfCell(const ShapeSketch& sketch, const LogColumn& column, const LogCell& cell) {
    const std::string title = sketch.say(cell.title), detail = sketch.say(cell.detail);
    if (!cell.exists() || !showsTerms(column, cell)) return {title, detail};

    const std::string term = sketch.say({cell.state == EntryState::Conflicting
                                             ? MAQUETA_TEXT("Store", "term {term}: lost")
                                             : MAQUETA_TEXT("Store", "term {term}"),
                                         {number("term", cell.term)}});
    if (column.isFolded || (cell.object.empty() && !cell.key.empty()))
        return {term, sketch.say({MAQUETA_TEXT("Store", "{n} {n|entry|entries}"),
                                  {number("n", column.last - column.first + 1)}})};
    return {term, cell.object.empty() ? title : detail};
}

std::string headingOf(const ShapeSketch& sketch, const LogColumn& column) {
    if (column.first == column.last)
        return sketch.say({MAQUETA_TEXT("Store", "entry {n}"), {number("n", column.last)}});
    return std::to_string(column.first) + "–" + std::to_string(column.last);
}

double widthOfColumn(const ShapeSketch& sketch, const LogColumn& column, bool isTold) {
    constexpr double widest = 34;
    double width = sketch.widthOf(headingOf(sketch, column), boldText);
    for (const LogCell& cell : column.cells) {
        const CellWords words = wordsOfCell(sketch, column, cell);
        const double sign = cell.workload.empty() ? 0 : 1.3;
        width = std::max({width, sketch.widthOf(words.title, usualText) + 1.4,
                          sketch.widthOf(words.detail, {isTold ? 1.25 : 1, true}) + sign + 0.9});
    }
    return std::min(width, widest) + logCellGap;
}

// Old columns give way before texts are cut.
std::vector<PlacedColumn> placeLogColumns(const StoreDraft& draft, double x, double room) {
    std::vector<PlacedColumn> placed;
    double all = 0;
    for (const LogColumn& column : draft.store.columns) {
        const bool isTold = draft.store.endsAtToldEntry && &column == &draft.store.columns.back();
        placed.push_back({&column, 0, widthOfColumn(draft.sketch, column, isTold), isTold});
        all += placed.back().width;
    }

    room -= draft.store.endsAtToldEntry ? copyLaneWidth : 0;
    while (placed.size() > 1 && all > room) {
        // A column that tells nothing goes before one that shows where the logs part.
        auto gone = std::find_if(placed.begin(), placed.end() - 1, [](const PlacedColumn& each) {
            return !base::findBy(each.column->cells, &LogCell::state, EntryState::Conflicting);
        });
        if (gone == placed.end() - 1) gone = placed.begin();

        all -= gone->width;
        placed.erase(gone);
    }

    for (PlacedColumn& each : placed) {
        each.x = x + (each.isTold ? copyLaneWidth : 0);
        each.width = each.width * std::min(1.5, room / all) - logCellGap;
        x = each.x + each.width + logCellGap;
    }
    return placed;
}

Look lookOfCell(const LogCell& cell, bool isTold) {
    if (cell.state == EntryState::Conflicting) return Look::Failed;
    if (cell.state == EntryState::Unconfirmed) return Look::Warning;
    return isTold ? Look::Strong : Look::Plain;
}

void addLogCell(StoreDraft& draft, const PlacedColumn& placed, const LogCell& cell,
                const Box& box) {
    ShapeSketch& sketch = draft.sketch;
    const CellWords words = wordsOfCell(sketch, *placed.column, cell);
    const Look look = lookOfCell(cell, placed.isTold);
    const std::size_t shape = sketch.add(DrawnShape{.form = Form::Record,
                                                    .box = box,
                                                    .look = look,
                                                    .dashed = cell.state != EntryState::Committed});

    const Box inner = inset(box, 0.4, std::max(0.0, box.h / 2 - 1.45));
    TextRow(sketch, shape, words.detail.empty() ? inner : lineOf(inner, 0, 2))
        .put(words.title, {.ink = look == Look::Failed ? inkFor(look) : DrawnText::Ink::Soft});

    TextRow line(sketch, shape, lineOf(inner, 1, 2));
    if (!cell.workload.empty() && line.room() > sketch.widthOf(words.detail, boldText) + 1.2)
        sketch.addHexagon(Form::Container, line.take(1.2).centre() - Point{0.12, 0}, 0.48,
                          Look::Plain, {cell.object.ns, cell.workload});

    const bool keepsOnlyName = !cell.object.empty() &&
                               sketch.widthOf(words.detail, usualText) > 1.1 * line.room() &&
                               cell.workload.empty();
    line.put(keepsOnlyName ? cell.object.name : words.detail,
             placed.column->isFolded
                 ? softText
                 : DrawnText::Style{placed.isTold ? std::min(1.25, inner.h / 2.1) : 1, true});
}

// A dashed box where a log has no entries.
void addLogGap(StoreDraft& draft, const Box& box, const base::Sentence& says,
               const base::Sentence& why = {}) {
    ShapeSketch& sketch = draft.sketch;
    const DrawnShape shape{.form = Form::Box, .box = box, .dashed = true};
    const std::string text = sketch.say(says);
    const DrawnText::Style large{1.25, true, DrawnText::Ink::Warning};
    if (why.empty() || sketch.widthOf(text, large) > box.w - 1.6)
        return sketch.addParagraph(shape, text, why.empty() ? softText : warningText);

    TextRow line(sketch, sketch.add(shape), inset(box, 0.8, 0));
    line.put(text, large);
    line.putWhole(sketch.say(why), softText);
}

void addMissingEntries(StoreDraft& draft, std::size_t member, const Box& box) {
    std::uint64_t committed = 0, own = draft.store.members[member].lastIndex;
    for (const LogColumn& column : draft.store.columns) {
        if (base::findBy(column.cells, &LogCell::state, EntryState::Committed))
            committed = column.last;
        if (column.cells[member].state == EntryState::Conflicting)
            own = std::min(own, column.first - 1);
    }

    const cluster::ProcessPicture& process = draft.processOf(member);
    const bool isInTouch =
        process.works() && process.heard && !isOutOfReach(draft.machineOf(member));
    if (committed <= own)
        return addLogGap(draft, box,
                         {isInTouch ? MAQUETA_TEXT("Store", "no copy yet")
                                    : MAQUETA_TEXT("Store", "no copy arrived")});

    const bool waitsForRepair = process.running || !draft.machineOf(member).on;
    const char* outlook = waitsForRepair
                              ? MAQUETA_TEXT("Store", "It catches up when it is back.")
                              : MAQUETA_TEXT("Store", "It gets none while it does not run.");
    addLogGap(
        draft, box,
        {MAQUETA_TEXT("Store", "{n} {n|entry|entries} behind"), {number("n", committed - own)}},
        {isInTouch ? MAQUETA_TEXT("Store", "The leader sends them.") : outlook});
}

// Returns false when the member's log belongs in the columns.
bool addForeignLog(StoreDraft& draft, const cluster::MemberPicture& member, const Box& box) {
    using enum cluster::MemberPicture::Data;
    const base::Sentence disk{MAQUETA_TEXT("Store", "Its disk has entry {n}, revision {revision}."),
                              {number("n", member.lastIndex), number("revision", member.revision)}};
    if (member.data == AwaitsRestore)
        addLogGap(draft, box, {MAQUETA_TEXT("Store", "waits for the snapshot")}, disk);
    else if (member.data == OfOtherCluster && !draft.picture.processes[member.process].running)
        addLogGap(draft, box, {MAQUETA_TEXT("Store", "no member of this cluster")});
    else if (member.data == OfOtherCluster)
        addLogGap(draft, box, {MAQUETA_TEXT("Store", "a separate cluster")}, disk);
    else if (member.data == None)
        addLogGap(draft, box, {MAQUETA_TEXT("Store", "no data on its disk")});
    else if (draft.store.columns.empty())
        addLogGap(draft, box, {MAQUETA_TEXT("Store", "a new log, without entries yet")});
    else
        return false;
    return true;
}

void addLog(StoreDraft& draft, std::size_t member, const std::vector<PlacedColumn>& columns,
            const Box& area) {
    if (addForeignLog(draft, draft.store.members[member], area)) return;

    const auto boxOf = [&](const PlacedColumn& placed) {
        return Box{placed.x, area.y, placed.width, area.h};
    };
    Box held, missing, compacted;
    for (const PlacedColumn& placed : columns) {
        const EntryState state = placed.column->cells[member].state;
        Box& part = state == EntryState::Missing ? missing : held;
        part = united(part, boxOf(placed));
        if (state == EntryState::Compacted) compacted = held;
    }

    if (!held.empty() && area.h > 3) draft.sketch.add(DrawnShape{Form::Band, grown(held, 0.26)});
    if (!compacted.empty()) addLogGap(draft, compacted, {MAQUETA_TEXT("Store", "compacted")});
    if (!missing.empty()) addMissingEntries(draft, member, inset(missing, 0.1, 0));

    for (const PlacedColumn& placed : columns)
        if (const LogCell& cell = placed.column->cells[member]; cell.exists())
            addLogCell(draft, placed, cell, boxOf(placed));
    if (missing.empty()) draft.logRows[member].lastCell = boxOf(columns.back());
}

// Empty for a leader that is well.
std::pair<base::Sentence, DrawnText::Style> roleOfMember(const cluster::ProcessPicture& process,
                                                         const cluster::MachinePicture& machine) {
    if (!machine.on) return {{MAQUETA_TEXT("Store", "no power")}, failedText};
    if (!process.works())
        return {{process.running ? MAQUETA_TEXT("Store", "etcd is paused")
                                 : MAQUETA_TEXT("Store", "etcd does not run")},
                failedText};
    if (process.believes && (!process.leads || isOutOfReach(machine)))
        return {{MAQUETA_TEXT("Store", "believes it leads")}, warningText};
    if (process.leads) return {};

    if (isOutOfReach(machine)) return {shortWordsFor(stateOf(machine)), failedText};
    if (process.state.ends_with("Candidate"))
        return {{MAQUETA_TEXT("Store", "asks for votes")}, warningText};
    if (!process.healthy) return {{MAQUETA_TEXT("Store", "knows no leader")}, warningText};
    if (process.membership == cluster::Membership::Learner)
        return {{MAQUETA_TEXT("Store", "learner: no vote yet")}, warningText};
    return {{MAQUETA_TEXT("Store", "follower, keeps a copy")}, softText};
}

// A long name takes room from the logs.
double widthOfHeads(const StoreDraft& draft, const Box& rows) {
    constexpr double usual = 13.2, besideName = 5.2;
    double name = 0;
    for (std::size_t member = 0; member < draft.store.members.size(); ++member)
        name = std::max(name, machineNameWidth(hostOf(draft.machineOf(member).spec.name), 1));
    return std::max(usual, std::min(name + besideName, 0.3 * rows.w));
}

void addMemberHead(StoreDraft& draft, std::size_t member, const Box& row, double memberHeadWidth) {
    const Box head =
        inset({row.x, row.y, memberHeadWidth, row.h}, 0.6, std::max(0.1, row.h / 2 - 2));
    const bool hasBadge =
        !draft.addMachine(draft.processOf(member).machine, row, lineOf(head, 0, 2)).badges.empty();
    const auto [role, style] = roleOfMember(draft.processOf(member), draft.machineOf(member));

    // A fault's badge leaves room only for the crown.
    Box line = inset(lineOf(head, 1, 2), 0, 0.06);
    if (hasBadge) line = {line.right() - 2.6, line.y, 2.6, line.h};
    const std::size_t shape = draft.addMember(member, line);
    if (!role.empty()) return TextRow(draft.sketch, shape, line).put(draft.sketch.say(role), style);

    draft.sketch[shape].form = Form::Box;
    draft.sketch[shape].look = Look::Actor;
    TextRow chip(draft.sketch, shape, inset(line, 0.5, 0));
    draft.sketch.add(DrawnShape{Form::Crown, chip.takeRight(1.6)});
    chip.put(draft.sketch.say({MAQUETA_TEXT("Store", "etcd leader")}), {1.17, true});
}

} // namespace

void addLogRows(StoreDraft& draft, const Box& rows) {
    const double memberHeadWidth = widthOfHeads(draft, rows);
    const double left = rows.x + memberHeadWidth + 0.3, room = rows.right() - 0.5 - left;
    const std::vector<PlacedColumn> columns = placeLogColumns(draft, left, room);
    const Box heading{rows.x + 0.6, rows.y - 1.8, memberHeadWidth - 0.6, 1.6};
    draft.wordsIn(heading).put(draft.sketch.say({MAQUETA_TEXT("Store", "Each member's log")}),
                               {1.25, true});
    for (const PlacedColumn& placed : columns)
        draft.sketch.addLabel({Form::Words, {placed.x, heading.y, placed.width, heading.h}},
                              headingOf(draft.sketch, *placed.column),
                              placed.isTold ? boldText : softText);

    const auto count = double(std::max<std::size_t>(1, draft.store.members.size()));
    const double gap = rows.h / count > 5.2 ? 1.4 : 0.3;
    Box row{rows.x, rows.y, rows.w, std::min(5.3, (rows.h + gap) / count - gap)};
    for (std::size_t member = 0; member < draft.store.members.size(); ++member) {
        draft.logRows.push_back({row});
        addMemberHead(draft, member, row, memberHeadWidth);
        addLog(
            draft, member, columns,
            inset({left, row.y, room - logCellGap, row.h}, 0, std::max(0.2, (row.h - 2.6) / 3.5)));
        row.y += row.h + gap;
    }
}

} // namespace maqueta::diagram
