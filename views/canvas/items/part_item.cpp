#include "views/canvas/items/part_item.h"

#include "views/canvas/canvas_scene.h"

#include <algorithm>

namespace maqueta::views {
PartItem::PartItem(const CanvasScene& scene, Part part, Level level)
    : scene_(scene), part_(std::move(part)) {
    setZValue(static_cast<double>(level));
    setAcceptedMouseButtons(Qt::NoButton); // the view decides what a press means
}

void PartItem::place(const diagram::Box& box) {
    const QRectF now = toQt(box);
    if (now == box_) return;
    prepareGeometryChange();
    box_ = now;
}

void PartItem::stack(Level level, std::size_t order, std::size_t cards) {
    constexpr auto lowest = static_cast<double>(Level::Card);
    constexpr double room = static_cast<double>(Level::Token) - lowest;
    const double part = (static_cast<double>(level) - lowest) / room;
    setZValue(lowest + room * (static_cast<double>(order) + part) / static_cast<double>(cards));
}

QRectF PartItem::boundingRect() const {
    return box_.adjusted(-8, -8, 8, 8);
}

bool PartItem::selected() const {
    return part_ && scene_.marks().selected.contains(part_);
}

bool PartItem::hovered() const {
    return part_ && scene_.marks().hovered == part_;
}

bool PartItem::inFocus() const {
    const QVector<Part>& focus = scene_.frame().focus;
    const auto isMeant = [&](const Part& f) {
        // A machine with all that is on it; a process on whichever machine, when none is named.
        if (f.kind == Part::Kind::Machine) return f.machine == part_.machine;
        if (f.kind == Part::Kind::Process && f.machine.isEmpty())
            return part_.kind == f.kind && part_.process == f.process;
        return f == part_;
    };
    if (part_.kind == Part::Kind::Fault && !scene_.spotlight().lit.isEmpty()) return true;
    const QVector<Part>& selected = scene_.marks().selected;
    return focus.isEmpty() || std::ranges::any_of(focus, isMeant) ||
           std::ranges::any_of(selected, isMeant);
}

bool PartItem::acts() const {
    return part_ && scene_.spotlight().actor == part_;
}

bool PartItem::shown() const {
    return scene_.shows(part_);
}

QColor PartItem::border(const Look& look, Tone rest) const {
    return hovered() ? look(Tone::InkFaint) : look(rest);
}

void PartItem::paint(QPainter* painter, const QStyleOptionGraphicsItem*, QWidget*) {
    if (!shown()) return;
    const double dimmed = scene_.spotlight().lit.isEmpty() ? dimmedStrength() : paleStrength;
    Drawing d(*painter, scene_.look(), inFocus() ? 1 : dimmed);
    d.tellWords(&scene_.placer().words());
    painter->save();
    draw(d);
    drawMarks(d);
    painter->restore();
}

QPainterPath PartItem::outline(const QRectF& box, double round) const {
    QPainterPath path;
    path.addRoundedRect(box, round, round);
    return path;
}

void PartItem::drawMarks(Drawing& d) const {
    if (!part_) return;
    const Marks& marks = scene_.marks();
    const double r = corner(), k = larger();
    const Look& look = d.look();
    if (selected()) d.stroke(outline(box_, r), look(Tone::Ink), look.stroke(2.4) * k);
    if (marks.hasKeys && marks.focused == part_)
        d.stroke(outline(box_.adjusted(-4 * k, -4 * k, 4 * k, 4 * k), r + 4 * k), look(Tone::Ink),
                 1.6 * k, {4 * k, 3 * k});
    if (isNothing(marks.dragged)) return;
    const DropVerdict verdict = scene_.verdictFor(part_);
    if (verdict.accepted && !verdict.ground) {
        const bool here = marks.dropTarget == part_;
        const QPainterPath shape = outline(box_, r);
        // A machine that the scheduler would rule out takes the drop, but does not invite it.
        if (const auto* choice = marks.context.choice.of(part_.machine.toStdString());
            choice && choice->rank == cluster::NodeChoice::Rank::RuledOut) {
            if (here) d.stroke(shape, look(Tone::InkFaint), 2, {4, 3});
            return;
        }
        d.fill(shape, look(Tone::Leader, here ? 0.16 : 0.05));
        d.stroke(shape, look(Tone::Leader), (here ? 3 : 1.6) * k);
    }
}

} // namespace maqueta::views
