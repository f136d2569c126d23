// The open store has only shapes with texts. What a shape lies in tells what it belongs to.
#include "base/strings.h"
#include "diagram/export/outline_draft.h"

namespace maqueta::diagram {
namespace {

ShapeState stateOfLook(DrawnShape::Look look) {
    switch (look) {
    case DrawnShape::Look::Actor: return ShapeState::Leads;
    case DrawnShape::Look::Warning: return ShapeState::Waiting;
    case DrawnShape::Look::Failed: return ShapeState::Trouble;
    default: return ShapeState::Good;
    }
}

std::optional<std::size_t> containerOf(const Outline& outline, const Box& box) {
    for (std::size_t i = 0; i < outline.shapes.size(); ++i) {
        const Shape& shape = outline.shapes[i];
        if ((shape.kind == ShapeKind::Machine || shape.kind == ShapeKind::Tray) &&
            liesWhollyIn(box, shape.box))
            return i;
    }
    return {};
}

// The innermost box that a line touches there.
std::optional<std::size_t> shapeAtEnd(const Outline& outline, Point end) {
    for (std::size_t i = outline.shapes.size(); i-- > 0;)
        if (outline.shapes[i].kind != ShapeKind::Note &&
            grown(outline.shapes[i].box, 4).contains(end))
            return i;
    return {};
}

// The second frame of a machine that has both a log and pods.
void outlinePodBox(OutlineDraft& draft, const DrawnShape& drawn) {
    const std::string name = base::joined(drawn.texts, " ", &DrawnText::text);
    draft.add(
        Shape{.id = "pods/" + name, .kind = ShapeKind::Machine, .name = name, .box = drawn.box});
}

void outlineStoreMachine(OutlineDraft& draft, const cluster::Picture& picture,
                         const WorkerCard& card) {
    const cluster::MachinePicture& machine = picture.machines[card.machine];
    const std::size_t parent =
        draft.add(Shape{.id = "machine/" + machine.spec.name,
                        .kind = ShapeKind::Machine,
                        .state = machine.on ? ShapeState::Good : ShapeState::Off,
                        .name = machine.spec.name,
                        .detail = stateTextOf(factsOf(machine, {picture})),
                        .box = card.box});

    for (const PodSlot& slot : card.pods) {
        const cluster::PodPicture& pod = picture.pods[slot.pod];
        const Box box = squareAround(slot.at, slot.radius);
        draft.add(Shape{.id = "pod/" + pod.ns + '/' + pod.name,
                        .kind = ShapeKind::Pod,
                        .state = pod.running ? ShapeState::Good : ShapeState::Waiting,
                        .name = pod.name,
                        .box = box,
                        .parent = containerOf(draft.outline, box).value_or(parent),
                        .workload = pod.workload});
    }
}

void outlineStoreShape(OutlineDraft& draft, const DrawnShape& drawn) {
    const std::optional<std::size_t> parent = containerOf(draft.outline, drawn.box);
    const bool isBand = drawn.form == DrawnShape::Form::Band && !parent;
    const std::string text = base::joined(drawn.texts, " ", &DrawnText::text);
    const bool repeatsName = parent && hostOf(draft.outline.shapes[*parent].name) == text;
    if (!isBand && (text.empty() || repeatsName)) return;

    Shape shape{.id = "store/" + text,
                .kind = isBand ? ShapeKind::Tray : ShapeKind::Process,
                .state = stateOfLook(drawn.look),
                .name = text,
                .box = drawn.box,
                .parent = parent};
    if (drawn.form == DrawnShape::Form::Words) shape.kind = ShapeKind::Note;
    if (!parent && shape.kind == ShapeKind::Note) shape.shown = Shown::WherePlaced;
    if (isBand && text.empty()) shape.name = "Snapshot";
    if (drawn.texts.size() > 1 && drawn.texts[0].box.y != drawn.texts[1].box.y) {
        shape.name = drawn.texts.front().text;
        shape.detail = text.substr(shape.name.size() + 1);
    }
    draft.add(std::move(shape));
}

} // namespace

void outlineStore(OutlineDraft& draft, const cluster::Picture& picture, const Layout& layout) {
    for (const DrawnShape& drawn : layout.shapes.shapes)
        if (drawn.form == DrawnShape::Form::PodBox) outlinePodBox(draft, drawn);
    for (const WorkerCard& card : layout.workers) outlineStoreMachine(draft, picture, card);
    for (const DrawnShape& drawn : layout.shapes.shapes)
        if (drawn.form != DrawnShape::Form::PodBox) outlineStoreShape(draft, drawn);

    for (const DrawnLine& line : layout.shapes.lines) {
        const auto from = shapeAtEnd(draft.outline, line.road.points.front()),
                   to = shapeAtEnd(draft.outline, line.road.points.back());
        if (from && to && from != to)
            draft.add(Line{.id = "store/line",
                           .from = *from,
                           .to = *to,
                           .road = line.road,
                           .kind = line.head ? LineKind::Asks : LineKind::Road});
    }
}

} // namespace maqueta::diagram
