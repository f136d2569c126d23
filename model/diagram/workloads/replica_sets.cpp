// An open Deployment: its controller, which is no record, and the ReplicaSets that it scales.
#include "diagram/workloads/grid_draft.h"

#include "story/words.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

// Its size before, if the controller has just changed it.
std::optional<std::int64_t> sizeBefore(const GridDraft& draft, const GridRow& row) {
    const auto& all = draft.options.grid.sizesBefore;
    const auto found = all.find(row.object.ns + '/' + row.object.name);
    if (!row.set || found == all.end() || found->second == row.set->wanted) return {};
    return found->second;
}

std::string ageOfSet(const GridDraft& draft, const GridRow& row, bool hasRival) {
    if (!hasRival) return {};
    if (row.set != &row.owner->workload->replicaSets.front())
        return draft.sketch.say({MAQUETA_TEXT("Grid", "old")});
    return draft.sketch.say(
        {row.set->formerly > 0 ? MAQUETA_TEXT("Grid", "was rev {n}") : MAQUETA_TEXT("Grid", "new"),
         {story::number("n", row.set->formerly)}});
}

void addSetRecord(GridDraft& draft, const GridRow& row, const Box& box, bool hasRival) {
    ShapeSketch& sketch = draft.sketch;
    const auto before = sizeBefore(draft, row);
    const std::string version = "rev " + std::to_string(row.set->revision),
                      name = "ReplicaSet " + version, image = shortImage(row.set->image),
                      count = "×" + std::to_string(row.set->wanted);
    const std::size_t shape = sketch.add(DrawnShape{
        DrawnShape::Form::Record, box, before ? DrawnShape::Look::Strong : draft.lookOf(row),
        row.object, "ReplicaSet: " + version + ", " + image + ", " + count});

    const Box inside = inset(box, draft.em(0.55), draft.em(0.1));
    const auto lines = std::clamp<std::size_t>(std::size_t(inside.h / draft.em(1.35)), 1, 3);
    const double large = std::min(1.75, 0.9 * lineOf(inside, 0, lines).h / draft.em(1));
    TextRow first(sketch, shape, lineOf(inside, 0, lines)),
        last(sketch, shape, lineOf(inside, lines - 1, lines));
    if (lines == 1) first.putRight(count, {1.17, true});
    // In one line, the image's tag says more than the kind.
    const std::string tag =
        lines == 1 ? image.substr(std::min(image.rfind(':'), image.size())) : "";
    const bool hasRoomForKind = first.fits(tag.empty() ? name : name + "  " + tag, boldText);
    first.put(hasRoomForKind ? name : version, hasRoomForKind ? usualText : boldText);
    if (lines == 1) first.putWhole(imageThatFits(image, first, boldText), boldText);
    first.putWhole(ageOfSet(draft, row, hasRival), softText);
    if (lines == 1) return;

    if (before) last.put("×" + std::to_string(*before) + " →", {1.17, false, DrawnText::Ink::Soft});
    last.put(count, {large, true});
    if (lines == 2) last.putWhole(imageThatFits(image, last, boldText), boldText);
    if (TextRow middle(sketch, shape, lineOf(inside, 1, lines)); lines == 3)
        middle.put(imageThatFits(image, middle, boldText), {1.17, true});
}

// It leaves the controller at the top or the bottom where it can, which gives the change room.
void addWriteArrow(GridDraft& draft, const Box& controller, const Box& set, std::int64_t change) {
    const Point end{set.x, set.centre().y};
    const double clearance = draft.em(0.95), x = controller.centre().x;
    const bool isAbove =
        end.y<controller.y - clearance, isBelow = end.y> controller.bottom() + clearance;
    const DrawnLine::Kind kind = change == 0 ? DrawnLine::Kind::Owns : DrawnLine::Kind::Link;
    if (!isAbove && !isBelow) {
        const double y =
            std::clamp(end.y, controller.y + draft.em(0.5), controller.bottom() - draft.em(0.5));
        return draft.sketch.add(DrawnLine{kind, {{{controller.right(), y}, {end.x, y}}}});
    }

    draft.sketch.add(
        DrawnLine{kind, {{{x, isAbove ? controller.y : controller.bottom()}, {x, end.y}, end}}});
    if (change == 0) return;

    const std::string text = (change > 0 ? "+" : "−") + std::to_string(std::abs(change));
    const double width = draft.sketch.widthOf(text, {1.25, true}) + draft.em(0.6);
    const Box pill{end.x - draft.em(1.2) - width, end.y - draft.em(0.9), width, draft.em(1.8)};
    draft.sketch.addLabel({.form = DrawnShape::Form::Pill,
                           .box = pill,
                           .look = DrawnShape::Look::Strong,
                           .aboveLines = true},
                          text, {1.25, true});
}

} // namespace

void addReplicaSets(GridDraft& draft, const Box& deployment, std::span<const GridRow> sets) {
    const Box all =
        united(draft.cell(sets.front(), draft.band), draft.cell(sets.back(), draft.band));
    const Box notch{all.x, all.y, std::clamp(0.43 * all.w, draft.em(8.6), draft.em(13)), all.h};
    draft.sketch.add(DrawnShape{DrawnShape::Form::Notch, notch});

    const double height = std::min(notch.h - draft.em(0.4), draft.em(3.4));
    const Box controller{notch.x, notch.centre().y - height / 2, notch.w - draft.em(0.7), height};
    const DrawnShape::Look usual = draft.lookOf(sets.front());
    const bool writes = std::ranges::any_of(
        sets, [&](const GridRow& row) { return sizeBefore(draft, row).has_value(); });
    const bool isNamed = draft.options.grid.actor == GridFocus::Actor::DeploymentController &&
                         usual != DrawnShape::Look::Pale;
    const bool acts = isNamed || (writes && draft.options.grid.teaches);
    const DrawnText::Style style{notch.w > draft.em(11) ? 1.17 : 1, true};
    std::string name = draft.sketch.say({MAQUETA_TEXT("Grid", "Deployment controller")});
    if (!draft.sketch.holdsParagraph(controller, name, style))
        name = draft.sketch.say({MAQUETA_TEXT("Grid", "Controller")});
    draft.sketch.addParagraph(
        {DrawnShape::Form::Box, controller, acts ? DrawnShape::Look::Actor : usual}, name, style);

    const double readsAt = deployment.x + draft.em(1.2);
    draft.sketch.add(DrawnLine{DrawnLine::Kind::Owns,
                               {{{readsAt, deployment.bottom()}, {readsAt, controller.y}}}});

    const double left = notch.right() + draft.em(0.6);
    for (const GridRow& row : sets) {
        if (!row.set) continue;
        const Box box = draft.cell(row, {left, 0, deployment.right() - left, 0});
        addSetRecord(draft, row, box, sets.size() > 1 && sets.front().set);
        addWriteArrow(draft, controller, box,
                      row.set->wanted - sizeBefore(draft, row).value_or(row.set->wanted));
    }
}

} // namespace maqueta::diagram
