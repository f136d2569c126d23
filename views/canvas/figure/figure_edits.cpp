#include "views/canvas/figure/figure_edits.h"

#include "application/figure/corrections.h"
#include "base/strings.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/wiring/board_geometry.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::views {
namespace {

using application::SideFile;

void renameSideGroup(const std::string& from, const std::string& to, SideFile& side) {
    for (auto& [box, group] : side.groups)
        if (group == from) group = to;
}

} // namespace

void releaseBox(const diagram::Unit& box, application::SavedLayout& layout) {
    layout.frames.erase(box.group);
    std::erase_if(layout.lines, [name = box.id.text()](const auto& line) {
        return line.first.first == name || line.first.second == name;
    });
}

void FigureEdits::setShown(SideFile side) {
    side_ = std::move(side);
    isShown_ = true;
}

void FigureEdits::expect(SideFile side) {
    side_ = std::move(side);
    isShown_ = false;
}

void FigureEdits::correct(const std::function<void(SideFile&)>& change) {
    SideFile side = side_;
    if (const auto& saved = scene().board()->saved; saved && isShown_) {
        side.layout = *saved;
        side.layout.isMoved = side_.layout.isMoved;
        // A hidden box keeps its place for its return.
        side.layout.boxes.insert(side_.layout.boxes.begin(), side_.layout.boxes.end());
    }

    change(side);
    Q_EMIT corrected(side);
}

void FigureEdits::carryOut(const application::Wire& wire) {
    correct(wire.correction);
}

std::string FigureEdits::labelOf(const application::ObjectId& box) const {
    const diagram::Element* element = wireEndOf(*scene().board(), box);
    return element ? element->name : box.name;
}

bool FigureEdits::startsWires(const application::ObjectId&) const {
    return true;
}

std::vector<application::ObjectId>
FigureEdits::withSelected(const application::ObjectId& end,
                          const application::ObjectId& otherEnd) const {
    const QVector<Part> selected = view().selection();
    if (!selected.contains(partOf(end)) || selected.contains(partOf(otherEnd))) return {end};

    std::vector<application::ObjectId> ends;
    for (const diagram::Unit& box : scene().board()->units)
        if (!box.id.empty() && selected.contains(partOf(box.id))) ends.push_back(box.id);
    return ends;
}

application::Wire FigureEdits::wire(const application::ObjectId& from,
                                    const application::ObjectId& to, application::Use) const {
    const auto callers = withSelected(from, to), targets = withSelected(to, from);
    const auto label = std::bind_front(&FigureEdits::labelOf, this);
    return {.says = base::verbatim(base::joined(callers, ", ", label) + " → " +
                                   base::joined(targets, ", ", label)),
            .correction = [=](SideFile& side) {
                for (const application::ObjectId& caller : callers)
                    for (const application::ObjectId& target : targets)
                        application::drawCall(caller, target, side);
            }};
}

application::Wire FigureEdits::unwire(const Part& edge) const {
    const application::ObjectId from = idOf(edge.object), to = idOf(edge.to);
    if (from.empty() || to.empty())
        return {.says = base::verbatim(
                    tr("This line stands for the calls of a whole group.").toStdString())};

    return {.says = wire(from, to, {}).says, .correction = [=](SideFile& side) {
                side.setCall({.from = from.text(), .to = to.text(), .hide = true});
            }};
}

std::optional<QString> FigureEdits::nameOf(const Part& part) const {
    if (!scene().board()) return {};
    const application::ObjectId id = idOf(part.object);
    if (part.kind == Part::Kind::Edge) {
        if (!unwire(part)) return {};
        QString label;
        for (const SideFile::Call& call : side_.calls)
            if (application::isCalled(id, call.from) &&
                application::isCalled(idOf(part.to), call.to))
                label = toQString(call.label);
        return label;
    }

    const bool isGroup =
        id.kind == "Group" && std::ranges::any_of(side_.groups, [&](const auto& member) {
            return member.second == id.name;
        });
    if (!isGroup && !wireEndOf(*scene().board(), id)) return {};
    return toQString(labelOf(id));
}

application::Wire FigureEdits::rename(const Part& part, const QString& name) const {
    const application::ObjectId id = idOf(part.object);
    const std::string label = name.toStdString();
    if (part.kind == Part::Kind::Edge)
        return {.correction = [label, from = id.text(), to = idOf(part.to).text()](SideFile& side) {
            side.setCall({from, to, label});
        }};
    if (id.kind == "Group")
        return {.correction =
                    std::bind_front(renameSideGroup, id.name, label.empty() ? id.name : label)};

    return {.correction = [=](SideFile& side) {
        side.labels[id.text()] = label;
        if (label.empty()) side.labels.erase(id.text());
    }};
}

void FigureEdits::moveUnits(const CardMoves& moves) {
    const diagram::Board& board = *scene().board();
    if (!board.saved) {
        Q_EMIT view().refused(tr(
            "This diagram has too many parts to move them. Hide some, or choose a larger page."));
        return;
    }

    correct([&](SideFile& side) {
        side.layout.isMoved = true;
        for (const auto& [key, at] : moves) {
            const auto unit =
                std::ranges::find(board.units, key.toStdString(), &diagram::Unit::key);
            if (unit == board.units.end() || !side.layout.boxes.contains(unit->id.text())) continue;

            // A second key may be pressed before the board shows the first.
            application::SavedLayout::Numbers& place = side.layout.boxes[unit->id.text()];
            place[0] += std::round(2 * (at.x() - unit->box.x)) / 2;
            place[1] += std::round(2 * (at.y() - unit->box.y)) / 2;
            releaseBox(*unit, side.layout);
        }
    });
}

} // namespace maqueta::views
