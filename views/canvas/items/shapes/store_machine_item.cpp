#include "views/canvas/items/shapes/store_machine_item.h"

#include "base/strings.h"
#include "views/canvas/canvas_scene.h"
#include "views/style/drawing.h"
#include "views/style/texts.h"

namespace maqueta::views {

QString StoreMachineItem::spoken() const {
    QStringList facts{MachineItem::spoken()};
    for (const diagram::DrawnShape& shape : canvas().layout().shapes.shapes) {
        const std::string text = base::joined(shape.texts, " ", &diagram::DrawnText::text);
        if (!text.empty() && text != machine().spec.name && box().contains(toQt(shape.box)))
            facts << toQString(text);
    }
    return facts.join(", ");
}

void StoreMachineItem::draw(Drawing& d) {
    drawGround(d);

    const Frame& frame = canvas().frame();
    const bool isMeantAsMember =
        frame.teaches && machine().spec.role == frame.picture->etcdRole &&
        frame.focus.contains({.kind = Part::Kind::Process, .process = cluster::ProcessKind::Etcd});
    if (isMeantAsMember || base::findBy(frame.focus, &Part::machine, part().machine))
        d.box(box(), corner(), {}, d(Tone::Ink), d.look().stroke(2));

    const diagram::Box& power = canvas().layout().worker(index())->power;
    if (!power.empty()) drawSwitch(d, toQt(power.centre()));
}

} // namespace maqueta::views
