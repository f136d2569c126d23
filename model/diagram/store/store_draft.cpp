#include "diagram/store/store_draft.h"
#include "base/strings.h"
#include "diagram/machine/machine_forms.h"

#include <algorithm>

namespace maqueta::diagram {

TextRow StoreDraft::wordsIn(const Box& line) {
    return {sketch, sketch.add(DrawnShape{.box = line}), line};
}

WorkerCard& StoreDraft::cardOf(std::uint32_t machine) {
    if (WorkerCard* known = base::findBy(layout.workers, &WorkerCard::machine, machine))
        return *known;

    layout.workers.emplace_back().machine = machine;
    layout.workers.back().words = 1;
    return layout.workers.back();
}

bool StoreDraft::hasBadge(std::uint32_t machine) const {
    return std::ranges::any_of(picture.faults, [&](const cluster::FaultPicture& fault) {
        return fault.others.empty() && fault.machines.front() == machine &&
               !std::holds_alternative<cluster::PowerOn>(fault.heal);
    });
}

double StoreDraft::switchWidth() const {
    return isInWindow() ? (switchRoom - 2) / layout.fit.words : 0;
}

WorkerCard& StoreDraft::addMachine(std::uint32_t machine, const Box& box, const Box& head) {
    WorkerCard& card = cardOf(machine);
    card.box = box;
    layOutName(card, head, picture.machines[machine].exists ? switchWidth() : 0);
    if (hasBadge(machine)) card.badges = {head.x, head.bottom(), box.w - 1, head.h};
    return card;
}

std::size_t StoreDraft::addMember(std::size_t member, const Box& box) {
    const std::string& machine = machineOf(member).spec.name;
    return sketch.add(
        DrawnShape{.box = box, .object = {"etcd", {}, machine}, .spoken = "etcd, " + machine});
}

void StoreDraft::addLink(std::vector<Point> points, DrawnShape::Look look) {
    sketch.add(DrawnLine{.kind = DrawnLine::Kind::Link, .road = {std::move(points)}, .look = look});
}

void StoreDraft::addThinLine(std::vector<Point> points, DrawnShape::Look look) {
    sketch.add(DrawnLine{
        .kind = DrawnLine::Kind::Thin, .road = {std::move(points)}, .head = false, .look = look});
}

Box StoreDraft::addButton(TextRow& line, const base::Sentence& name) {
    const std::string text = sketch.say(name);
    const double width = sketch.widthOf(text, usualText) + 0.9;
    if (width > line.room()) return {};

    const Box box = inset(line.takeRight(width), 0, 0.15);
    line.takeRight(0.5);
    sketch.addLabel({DrawnShape::Form::Box, box}, text, usualText);
    return box;
}

DrawnText::Ink inkFor(DrawnShape::Look look) {
    switch (look) {
    case DrawnShape::Look::Good: return DrawnText::Ink::Good;
    case DrawnShape::Look::Warning: return DrawnText::Ink::Warning;
    case DrawnShape::Look::Failed: return DrawnText::Ink::Failed;
    default: return DrawnText::Ink::Plain;
    }
}

} // namespace maqueta::diagram
