// The left side of the grid: the band of the desired state, with a record for each row.
#include "diagram/workloads/grid_draft.h"

#include "application/object_id.h"
#include "diagram/text/short_names.h"
#include "diagram/workloads/record_words.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

// In small words.
constexpr double bandInset = 0.7, partIndent = 2.2, leastRecordLine = 1.3, betweenWords = 0.45;
constexpr double roomyThreeLines = 5;

void addHandle(GridDraft& draft, TextRow& line, const GridRow& row) {
    const Box box = line.take(draft.em(1.3));
    const bool opensOwner = row.owner && canOpen(*row.owner),
               isRecord = row.kind == GridRow::Kind::Owner;
    if (!draft.options.controls || (isRecord && !opensOwner)) return;

    const bool isOpen = row.isOpen && row.kind != GridRow::Kind::Rest;
    const api::ObjectId object = opensOwner ? row.owner->id : api::ObjectId{};
    draft.sketch.add(DrawnShape{isOpen ? DrawnShape::Form::Open : DrawnShape::Form::Closed,
                                squareAround(box.centre(), draft.em(0.55)), draft.lookOf(row)});

    // The sign moves when its record changes height, so all of the record's edge takes the click.
    const Box edge = draft.cell(row, grown(box, draft.em(0.2)));
    draft.grid.handles.push_back({opensOwner ? object.text() : allGridRows, object,
                                  isRecord ? edge : draft.cell(row, draft.band), isOpen});
}

// One record. Its name, kind, count and state come first. Other words are whole, or left out.
class GridRecord {
public:
    GridRecord(GridDraft& draft, const GridRow& row, const Box& box)
        : draft_(draft)
        , sketch_(draft.sketch)
        , row_(row)
        , words_(recordWordsOf(draft, row))
        , box_(box)
        , inside_(inset(box, draft.em(0.45), 0)) {
        inside_.w -= draft.em(0.35); // The corner is folded.
    }

    void add() {
        // A pod is selected in its cell.
        const api::ObjectId& id = row_.object;
        const bool isPod = id.kind == "Pod";
        shape_ = sketch_.add(
            DrawnShape{DrawnShape::Form::Record, box_, look(),
                       isPod && !draft_.picture.pod(id.ns, id.name)
                           ? api::ObjectId{}
                           : application::drawnId(id.kind, id.ns, id.name),
                       isPod ? "" : words_.spoken(row_.autoscaler ? words_.name : id.name)});

        const std::vector<Line> lines = linesThatFit();
        const std::size_t count = lines.size() + 1;
        const Box block = blockFor(count);
        const double pitch = block.h / static_cast<double>(count);
        large_ = sizeOfName(pitch, lines.empty());

        addHead(lineOf(block, 0, count), lines.empty());
        for (std::size_t i = 0; i < lines.size(); ++i) {
            TextRow line(sketch_, shape_, lineOf(block, i + 1, count));
            if (i == 0) addFacts(line, !words_.repeatsState(lines));
            addLine(lines[i], line);
        }
    }

private:
    using Line = RecordWords::Line;

    Box centredBlockFor(std::size_t lines) const {
        const double height =
            std::min(draft_.em(2.2) * static_cast<double>(lines), box_.h - draft_.em(0.15));
        return inset(inside_, 0, (box_.h - height) / 2);
    }

    // An owner's first line has − and +. It stays in place as far as the other lines leave room.
    Box blockFor(std::size_t lines) const {
        const Box centred = centredBlockFor(lines);
        if (!isOwner() || lines == 1) return centred;

        const std::size_t usual = box_.h < draft_.em(roomyThreeLines) ? 2 : 3;
        const double head = lineOf(centredBlockFor(usual), 0, usual).centre().y;
        const double bottom = box_.bottom() - draft_.em(0.075), count = static_cast<double>(lines);
        const double pitch =
            std::clamp((bottom - head) / (count - 0.5),
                       std::min(draft_.em(leastRecordLine), centred.h / count), centred.h / count);
        const double top = std::max(box_.y, std::min(head - pitch / 2, bottom - pitch * count));
        return {centred.x, top, centred.w, pitch * count};
    }

    bool isTroubled() const { return words_.look != DrawnShape::Look::Plain; }

    DrawnShape::Look look() const {
        const DrawnShape::Look usual = draft_.lookOf(row_);
        const bool acts = row_.autoscaler &&
                          draft_.options.grid.actor == GridFocus::Actor::Autoscaler &&
                          usual != DrawnShape::Look::Pale;
        if (acts) return DrawnShape::Look::Actor;
        return isTroubled() ? words_.look : usual;
    }

    bool isOwner() const { return row_.kind == GridRow::Kind::Owner; }
    double widthOf(const std::string& text, const DrawnText::Style& style) const {
        return text.empty() ? 0 : sketch_.widthOf(text, style) + draft_.em(betweenWords);
    }
    double widthOf(const Line& line) const {
        return widthOf(line.lead, boldText) + widthOf(line.text, usualText);
    }

    // An owner's kind stands below its name, so that all rows have it in one place.
    bool hasKindBelow() const {
        return isOwner() ||
               widthOf(words_.name, {1.25, true}) + widthOf(words_.kind, softText) > inside_.w;
    }

    // What the kind and the state leave of the second line.
    double roomBesideFacts(std::span<const Line> lines) const {
        return inside_.w - (hasKindBelow() ? widthOf(words_.kind, softText) : 0) -
               (words_.repeatsState(lines) ? 0 : widthOf(words_.state, boldText));
    }

    // The first line is the one beside the kind and the state. It may be empty.
    std::vector<Line> belowFacts(std::vector<Line> lines, std::size_t room) const {
        const bool needsOwnLine = lines.empty() || widthOf(lines.front()) > roomBesideFacts(lines);
        if (needsOwnLine && (lines.empty() || room > 1)) lines.insert(lines.begin(), Line{});
        return lines;
    }

    // Kubernetes' word, and the plain words if all of them find room.
    std::vector<Line> linesOfTrouble(std::size_t room) const {
        const Line& trouble = words_.lines.front();
        std::vector<Line> lines = belowFacts({trouble}, room);
        if (widthOf(trouble) > (lines.size() > 1 ? inside_.w : roomBesideFacts(lines))) {
            lines = belowFacts({{trouble.lead}}, room);
            const std::vector<std::string> reason =
                sketch_.wrap(trouble.text, usualText, inside_.w, SIZE_MAX);
            if (lines.size() + reason.size() <= room)
                for (const std::string& text : reason) lines.push_back({.text = text});
        }

        lines.insert(lines.end(), words_.lines.begin() + 1, words_.lines.end());
        return lines;
    }

    // A sum that is too wide breaks before its result.
    std::vector<Line> withBrokenSum(std::vector<Line> lines) const {
        if (lines.empty() || widthOf(lines.back()) <= inside_.w) return lines;

        const std::string sum = lines.back().lead;
        if (const std::size_t result = sum.find(" = "); result != sum.npos) {
            lines.back().lead = sum.substr(0, result);
            lines.push_back({sum.substr(result + 1)});
        }
        return lines;
    }

    std::vector<Line> linesThatFit() const {
        const std::size_t room =
            std::max<std::size_t>(1,
                                  std::size_t((box_.h / draft_.em(1) - 0.15) / leastRecordLine)) -
            1;
        std::vector<Line> lines =
            isTroubled() ? linesOfTrouble(room) : belowFacts(withBrokenSum(words_.lines), room);
        if (lines.size() > room && words_.inOneLine)
            lines = belowFacts(withBrokenSum({*words_.inOneLine}), room);

        // An image is not worth a third line that would crowd the other two.
        const bool isCrowded =
            isOwner() && !isTroubled() && !row_.isOpen && box_.h < draft_.em(roomyThreeLines);
        lines.resize(std::min({lines.size(), room, isCrowded ? std::size_t{1} : room}));
        return lines;
    }

    // All owners have names of one size, which the longest decides.
    double sizeOfName(double pitch, bool isOneLine) const {
        const bool isRoomy = box_.h > draft_.em(2.6) && box_.w > draft_.em(20);
        const double ofHeight = std::clamp(pitch / draft_.em(1.5), 1.0, isRoomy ? 1.42 : 1.17);
        if (!isOwner()) return ofHeight;

        const double needed = isOneLine ? draft_.needs.inOneLine : draft_.needs.inTwoLines;
        const double spare = draft_.band.w / draft_.em(1) - needed;
        return std::clamp(1 + spare / draft_.needs.growing, 1.0, ofHeight);
    }

    Box addButton(TextRow& line, DrawnShape::Form form) {
        const Box box = line.takeRight(draft_.em(1.7));
        if (!draft_.options.controls) return box;

        sketch_.add(DrawnShape{form,
                               squareAround(box.centre(), std::min(draft_.em(0.7), 0.45 * box.h)),
                               draft_.lookOf(row_)});
        return box;
    }

    void addCount(TextRow& line) {
        const bool hasButtons = draft_.options.room.buttons && !words_.count.empty() &&
                                api::info(row_.object.kind).workload.scales();
        RecordCard card{row_.object, row_.object.kind};
        if (hasButtons) card.more = addButton(line, DrawnShape::Form::Plus);
        line.putRight(words_.count, {large_, true});
        if (!hasButtons) return;

        card.fewer = addButton(line, DrawnShape::Form::Minus);
        draft_.grid.scalable.push_back(std::move(card));
    }

    void addName(TextRow& line, double spared) {
        const DrawnText::Style least{1, true};
        const double room = line.room() - spared;
        const auto fits = [&](const std::string& name) {
            return sketch_.widthOf(name, least) <= room;
        };
        const std::string name = distinctPartOf(words_.name, draft_.needs.names, fits);

        const double largest = isOwner() ? large_ : std::min(large_, 1.25);
        line.put(name, {std::clamp(room / sketch_.widthOf(name, least), 1.0, largest), true});
    }

    // As kubectl abbreviates it. It is empty for other records.
    std::string briefKind() const {
        if (row_.claim) return row_.claim->name.empty() ? "PV" : "PVC";
        return row_.budget ? "PDB" : "";
    }

    void addKind(TextRow& line) {
        if (!line.putWhole(words_.kind, softText)) line.putWhole(briefKind(), softText);
    }

    void addHead(const Box& box, bool isOnlyLine) {
        TextRow line(sketch_, shape_, box);
        if (isOwner()) {
            addHandle(draft_, line, row_);
            sketch_.addHexagon(DrawnShape::Form::Pod, line.take(draft_.em(1.5 * large_)).centre(),
                               draft_.em(0.58 * large_), draft_.lookOf(row_), hueOfRow(row_));
        }
        addCount(line);

        if (isOnlyLine) {
            const bool namesTrouble = isTroubled() && !isOwner() && !row_.quota;
            line.putRight(namesTrouble ? words_.lines.front().lead : words_.state, stateStyle(1),
                          std::min(sketch_.widthOf(words_.name, boldText), draft_.em(8)));
        }

        addName(line, isOnlyLine ? widthOf(isOwner() ? words_.kind : briefKind(), softText) : 0);
        if (!isOnlyLine && hasKindBelow()) return;

        addKind(line);
        if (isOwner() && isTroubled()) line.putWhole(words_.lines.front().lead, alarmStyle());
    }

    void addFacts(TextRow& line, bool withState) {
        if (withState) line.putRight(words_.state, stateStyle(1));
        if (hasKindBelow()) addKind(line);
    }

    DrawnText::Style alarmStyle() const {
        return words_.look == DrawnShape::Look::Failed ? failedText : warningText;
    }

    DrawnText::Style stateStyle(double size) const {
        const bool lacksPods = row_.kind == GridRow::Kind::Owner && !words_.count.empty() &&
                               row_.owner->ready < row_.owner->wanted;
        return lacksPods ? DrawnText::Style{size, true, DrawnText::Ink::Warning}
                         : DrawnText::Style{size};
    }

    void addLine(const Line& says, TextRow& line) {
        const double size = isTroubled() ? 1
                                         : std::clamp(line.room() / std::max(1.0, widthOf(says)),
                                                      1.0, std::min(large_, 1.17));
        const bool namesTrouble = isTroubled() && says.lead == words_.lines.front().lead;
        if (!says.lead.empty() &&
            !line.putWhole(says.lead, namesTrouble ? alarmStyle() : DrawnText::Style{size, true}))
            return;

        const bool isAside = says.lead.empty() && !isTroubled();
        const DrawnText::Style style{size, false,
                                     isAside ? DrawnText::Ink::Soft : DrawnText::Ink::Plain};
        const double spared = sketch_.widthOf(says.text, style);
        if (!line.putRight(says.note, softText, spared))
            line.putRight(says.briefNote, softText, spared);
        line.putWhole(says.text, style);
    }

    GridDraft& draft_;
    ShapeSketch& sketch_;
    const GridRow& row_;
    const RecordWords words_;
    const Box box_;
    Box inside_;
    std::size_t shape_ = 0;
    double large_ = 1; // The size of the name, relative to small text.
};

void addSharedPrefix(GridDraft& draft, const Box& box) {
    ShapeSketch& sketch = draft.sketch;
    const std::string& prefix = draft.needs.prefix;
    const std::string lead = sketch.say({MAQUETA_TEXT("Grid", "All begin with")});
    TextRow line(sketch, sketch.add(DrawnShape{DrawnShape::Form::Words, box}), box);

    const bool hasLead =
        sketch.widthOf(lead + "  ", softText) + sketch.widthOf(prefix, boldText) <= box.w;
    if (hasLead) line.put(lead, softText);
    line.put(hasLead ? prefix : prefix + "…", boldText);
}

void addDesiredStateBand(GridDraft& draft) {
    ShapeSketch& sketch = draft.sketch;
    const Box inside = inset(draft.band, draft.em(0.9), draft.em(0.1));
    TextRow title(sketch, sketch.add(DrawnShape{DrawnShape::Form::Band, draft.band}),
                  {inside.x, inside.y, inside.w, draft.em(1.9)});
    title.put(sketch.say({MAQUETA_TEXT("Grid", "Desired state")}), {1.25, true});
    title.putWhole(sketch.say({MAQUETA_TEXT("Grid", "etcd's records")}), softText);

    Box below{inside.x, inside.y + draft.em(1.85), inside.w, draft.em(1.4)};
    if (draft.needs.allHavePrefix) addSharedPrefix(draft, below.movedBy({0, below.h}));

    const GridFocus& focus = draft.options.grid;
    draft.grid.remark = below;
    if (focus.actorName.empty()) return;

    // The Scheduler takes its pods from "No node".
    below.w = sketch.widthOf(focus.actorName, boldText) + draft.em(1);
    below.x = (focus.actor == GridFocus::Actor::Scheduler ? draft.grid.tray.box : inside).right() -
              below.w;
    draft.grid.remark.w = std::min(inside.w, below.x - inside.x);
    sketch.addLabel({DrawnShape::Form::Box, below, DrawnShape::Look::Actor}, focus.actorName,
                    boldText);
}

void addHeading(GridDraft& draft, const GridRow& row, const Box& box) {
    TextRow line(draft.sketch, draft.sketch.add(DrawnShape{DrawnShape::Form::Words, box}),
                 inset(box, draft.em(0.45), 0));
    if (row.kind != GridRow::Kind::Namespace) addHandle(draft, line, row);
    if (row.kind == GridRow::Kind::Folded) {
        draft.grid.foldedBox = box;
        draft.sketch.leaveOut(row.count);
    }
    const DrawnText::Style usual{1, row.kind == GridRow::Kind::Namespace, DrawnText::Ink::Soft};
    const DrawnText::Style style = row.unwell > 0 ? warningText : usual;
    const std::string whole = recordWordsOf(draft, row).name;
    if (row.kind != GridRow::Kind::Folded || row.count == 0) return line.put(whole, style);

    if (!line.putWhole(whole, style))
        line.put(draft.sketch.say(
                     {MAQUETA_TEXT("Traffic", "{n} more"), {{"n", std::to_string(row.count)}}}),
                 style);
}

Box indented(Box box, double by) {
    return {box.x + by, box.y, box.w - by, box.h};
}

// Its arrow points at the number that it writes.
Box addAutoscalerRecord(GridDraft& draft, const GridRow& row, Box box, const Box& workload) {
    box.y += draft.em(0.6);
    box.h -= draft.em(0.6);
    GridRecord(draft, row, box).add();

    const double x = box.right() - draft.em(draft.options.room.buttons ? 3.6 : 1.8);
    draft.sketch.add(
        DrawnLine{DrawnLine::Kind::Link, {{{x, box.y}, {x, workload.bottom() - draft.em(0.15)}}}});
    return box;
}

// A pod, a claim or a budget hangs from the record above it.
Box addPartRecord(GridDraft& draft, const GridRow& row, const Box& cell, const Box& parent) {
    const Box box =
        indented(cell, parent.x - cell.x + draft.em(partIndent) * (parent.x > cell.x ? 0.6 : 0.8));
    GridRecord(draft, row, box).add();

    const double x = (parent.x + box.x) / 2, y = box.centre().y;
    draft.sketch.add(DrawnLine{.kind = DrawnLine::Kind::Owns,
                               .road = {{{x, parent.bottom()}, {x, y}, {box.x, y}}},
                               .head = false});
    return box;
}

// The handle of an open record reaches down beside its parts, as far as it did while it was closed.
void extendHandles(GridDraft& draft, std::span<const GridRow> rows) {
    for (const GridRow& row : rows) {
        if (!row.isOpen || !row.owner) continue;

        const auto handle =
            std::ranges::find(draft.grid.handles, row.owner->id, &GridHandle::object);
        if (handle != draft.grid.handles.end())
            handle->box.h = row.top + draft.em(row.height) - handle->box.y;
    }
}

} // namespace

void addRecords(GridDraft& draft, std::span<const GridRow> rows) {
    using enum GridRow::Kind;
    addDesiredStateBand(draft);

    Box owner, ordinal; // The last records of these kinds.
    std::string pod;
    for (auto row = rows.begin(); row != rows.end(); ++row) {
        const Box box = draft.cell(*row, inset(draft.band, draft.em(bandInset), 0));
        if (row->kind == Namespace || row->kind == Folded || row->kind == Rest) {
            addHeading(draft, *row, indented(box, row->kind == Rest ? draft.em(partIndent) : 0));
        } else if (row->kind == ReplicaSet) {
            const auto end = std::find_if(
                row, rows.end(), [](const GridRow& each) { return each.kind != ReplicaSet; });
            addReplicaSets(draft, owner, {row, end});
            row = end - 1;
            owner = draft.cell(*row, owner);
        } else if (row->kind == Autoscaler && !row->isOpen) {
            owner = addAutoscalerRecord(draft, *row, box, owner);
        } else if (row->kind == Owner || !row->owner) {
            GridRecord(draft, *row, box).add();
            owner = box;
            pod.clear();
        } else if (row->kind == Ordinal) {
            ordinal = addPartRecord(draft, *row, box, owner);
            pod = row->object.name;
        } else {
            addPartRecord(draft, *row, box,
                          row->object.name.ends_with('-' + pod) ? ordinal : owner);
        }
    }
    extendHandles(draft, rows);
}

} // namespace maqueta::diagram
