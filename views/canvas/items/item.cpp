#include "views/canvas/items/item.h"

#include "views/canvas/canvas_scene.h"

namespace maqueta::views {
namespace {

void drawMarksOn(Drawing& d, const Item& item) {
    if (!item.part) return;
    const Marks& marks = item.scene().marks();
    const double r = item.corner, k = item.larger;
    const Look& look = d.look();
    const auto outline = [&](const QRectF& box, double round) {
        return item.outline ? item.outline(item, box, round) : roundedOutline(box, round);
    };
    if (item.isSelected()) d.stroke(outline(item.box, r), look(Tone::Ink), look.stroke(2.4) * k);
    if (marks.hasKeys && marks.focused == item.part)
        d.stroke(outline(item.box.adjusted(-4 * k, -4 * k, 4 * k, 4 * k), r + 4 * k),
                 look(Tone::Ink), 1.6 * k, {4 * k, 3 * k});
    if (isNothing(marks.dragged)) return;
    const DropVerdict verdict = item.scene().verdictFor(item.part);
    if (verdict.accepted && !verdict.ground) {
        const bool here = marks.dropTarget == item.part;
        const QPainterPath shape = outline(item.box, r);
        // A machine that the scheduler would rule out takes the drop, but does not invite it.
        if (const auto* choice = marks.context.choice.of(item.part.machine.toStdString());
            choice && choice->rank == cluster::NodeChoice::Rank::RuledOut) {
            if (here) d.stroke(shape, look(Tone::InkFaint), 2, {4, 3});
            return;
        }
        d.fill(shape, look(Tone::Leader, here ? 0.16 : 0.05));
        d.stroke(shape, look(Tone::Leader), (here ? 3 : 1.6) * k);
    }
}

} // namespace

Look ItemUnits::lookOf(Look ofScene) const {
    ofScene.scale *= scale;
    if (!followsView) return ofScene;

    ofScene.scale = ofScene.letters = 1;
    ofScene.presenting = false;
    return ofScene;
}

const Frame& Item::frame() const {
    return scene().frame();
}

const cluster::Picture& Item::picture() const {
    return scene().picture();
}

const diagram::Layout& Item::layout() const {
    return scene().layout();
}

const diagram::Pose& Item::pose() const {
    return scene().pose();
}

bool Item::isSelected() const {
    return part && scene().marks().selected.contains(part);
}

bool Item::isHovered() const {
    return part && scene().marks().hovered == part;
}

bool Item::isLookedAt() const {
    const QVector<Part>& focus = scene().frame().focus;
    const auto isMeant = [&](const Part& f) {
        // A machine with all that is on it; a process on whichever machine, when none is named.
        if (f.kind == Part::Kind::Machine) return f.machine == part.machine;
        if (f.kind == Part::Kind::Process && f.machine.isEmpty())
            return part.kind == f.kind && part.process == f.process;
        return f == part;
    };
    if (part.kind == Part::Kind::Fault && !scene().spotlight().lit.isEmpty()) return true;
    const QVector<Part>& selected = scene().marks().selected;
    return focus.isEmpty() || std::ranges::any_of(focus, isMeant) ||
           std::ranges::any_of(selected, isMeant);
}

bool Item::acts() const {
    return part && scene().spotlight().actor == part;
}

double Item::strength() const {
    if (inFocus ? inFocus(*this) : !part || isLookedAt()) return 1;
    return scene().spotlight().lit.isEmpty() ? dimmed : paleStrength;
}

QPainterPath roundedOutline(const QRectF& box, double corner) {
    QPainterPath path;
    path.addRoundedRect(box, corner, corner);
    return path;
}

QString keyOf(const Part& part) {
    const QChar apart = '/';
    return QChar('a' + int(part.kind)) + part.object.kind + apart + part.object.ns + apart +
           part.object.name + apart + part.to.kind + apart + part.to.ns + apart + part.to.name +
           part.visitors;
}

DrawnPart drawnPartOf(const Item& item) {
    const Look& look = item.scene().look();
    DrawnPart drawn{item.key, item.part, item.target(), {}, item.change, item.level < level::dots};
    Drawing whole(drawn.primitives, look, item.strength());
    whole.tellWords(&item.scene().placer().taken());

    const Drawing fresh =
        whole.within(item.units.origin, item.units.scale, item.units.lookOf(look));
    Drawing own = fresh, marks = fresh;
    item.draw(own, item);
    drawMarksOn(marks, item);
    return drawn;
}

} // namespace maqueta::views
