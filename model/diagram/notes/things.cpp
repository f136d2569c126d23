#include "diagram/notes/things.h"

#include "base/strings.h"
#include "diagram/application/board.h"
#include "diagram/layout/free_place.h"
#include "diagram/layout/layout.h"
#include "diagram/notes/stand_ins.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

constexpr double titleOfSurround = 30; // A frame has its name in a strip of this height.

void keepRoadInSight(const Road& road, Things& things) {
    for (std::size_t i = 1; i < road.points.size(); ++i)
        things.others.push_back(boxBetween(road.points[i - 1], road.points[i]));
}

// Pods are no things of a board: paper does not name them, so a note holds on to their card.
Things thingsOnBoard(const Board& board) {
    using Form = Element::Form;
    Things things{.room = board.bounds, .graph = board.graph};
    std::vector<Thing> lines; // Added last, so an object's own box is found first.
    for (const Element& element : board.elements) {
        const Box& box = element.box;
        const std::string name = element.id.empty() ? element.thing : element.id.text();
        const bool nameless = name.empty() || element.form == Form::Dangling ||
                              element.form == Form::Button || element.form == Form::Gate ||
                              element.form == Form::Pod;
        if (element.form == Form::Frame)
            things.others.push_back({box.x, box.y, box.w, titleOfSurround * board.larger});
        const bool surrounds = element.form == Form::Frame || element.form == Form::Fence;
        if (!nameless && !box.empty())
            (element.form == Form::Line ? lines : things.all).push_back({name, box, surrounds});
        if (element.form != Form::Frame && (nameless || surrounds)) things.others.push_back(box);
    }
    things.all.insert(things.all.end(), lines.begin(), lines.end());
    for (const Connector& connector : board.connectors) keepRoadInSight(connector.road, things);
    return things;
}

class ThingCollector {
public:
    ThingCollector(const cluster::Picture& picture, const Layout& layout)
        : picture_(picture), layout_(layout) {}

    Things run() {
        if (const auto* shown = layout_.as<ApplicationLayout>(); shown && shown->board)
            things_ = thingsOnBoard(*shown->board);
        else
            things_.room =
                layout_.boundsWithoutNotes.empty() ? layout_.bounds : layout_.boundsWithoutNotes;
        machines();
        add("Network", layout_.network);
        if (const Tray* tray = layout_.tray()) {
            add("Tray", tray->box);
            pods(tray->waiting);
        }
        if (const auto* plane = layout_.as<ControlPlaneLayout>()) {
            add("Shelf", plane->shelf);
            things_.others.insert(things_.others.end(),
                                  {plane->etcdState, plane->records.box, plane->snapshotCard});
        }
        traffic();
        if (const WorkloadsLayout* shown = layout_.grid()) grid(*shown);
        things_.others.push_back(layout_.addWorker);
        // A legend that has given way to the notes must not push them further.
        if (layout_.boundsWithoutNotes.empty()) things_.others.push_back(layout_.legend);
        return std::move(things_);
    }

private:
    void add(std::string name, const Box& box) {
        if (!box.empty()) things_.all.push_back({std::move(name), box});
    }
    void process(std::uint32_t machine, cluster::ProcessKind kind, const Box& box) {
        add("Process/" + picture_.machines[machine].spec.name + "/" + std::string(text(kind)), box);
    }
    void pods(const std::vector<PodSlot>& places) {
        for (const PodSlot& slot : places) {
            const cluster::PodPicture& pod = picture_.pods[slot.pod];
            add(application::ObjectId{"Pod", pod.ns, pod.name}.text(),
                squareAround(slot.at, slot.radius));
        }
    }
    // A note on a worker without a card holds on to their count.
    void traffic() {
        for (const DrawnShape& shape : layout_.shapes.shapes) {
            if (shape.object.name.empty() || shape.spoken.empty())
                things_.others.push_back(shape.box);
            else
                add(shape.object.text(), shape.box);
        }
        if (const auto* shown = layout_.as<TrafficLayout>())
            for (const std::uint32_t machine : shown->folded)
                add("Machine/" + picture_.machines[machine].spec.name, shown->foldedBox);
    }

    void grid(const WorkloadsLayout& shown) {
        pods(shown.podsInZones);
        for (const WorkerCard& tile : shown.tiles)
            add("Machine/" + picture_.machines[tile.machine].spec.name, tile.box);
        for (const api::ObjectId& id : shown.folded) add(id.text(), shown.foldedBox);
    }

    void machines() {
        using cluster::ProcessKind;
        for (std::uint32_t i = 0; i < picture_.machines.size(); ++i)
            add("Machine/" + picture_.machines[i].spec.name, layout_.boxOf(i));
        for (const ControlPlaneCard& card : layout_.controlPlanes())
            for (std::size_t i = 0; i < chipCount; ++i)
                process(card.machine, processOfChip[i], card.chips[i]);
        for (const WorkerCard& card : layout_.workers) {
            if (card.isTile()) continue;

            process(card.machine, ProcessKind::Kubelet,
                    card.kubelet.empty() ? card.head : card.kubelet);
            pods(card.pods);
        }
    }

    const cluster::Picture& picture_;
    const Layout& layout_;
    Things things_;
};

} // namespace

Things thingsOf(const cluster::Picture& picture, const Layout& layout,
                const std::vector<Note>& notes) {
    Things things = ThingCollector(picture, layout).run();
    addStandIns(things, picture, (things.graph ? things.graph : layout.graph).get(), notes);
    return things;
}

const Thing* Things::find(std::string_view name) const {
    if (const auto standIn = standIns.find(name); standIn != standIns.end()) name = standIn->second;
    return base::findBy(all, &Thing::name, name);
}

const Thing* Things::at(Point point) const {
    constexpr double reach = 4;
    const Thing* smallest = nullptr;
    for (const Thing& thing : all) {
        const Box& box = thing.box;
        if (!grown(box, reach).contains(point)) continue;
        const bool onGround = thing.surrounds && grown(box, -reach).contains(point) &&
                              point.y > box.y + titleOfSurround;
        // Paper may show an object several times, and a name means the first.
        if (onGround || (smallest && box.w * box.h >= smallest->box.w * smallest->box.h)) continue;
        if (find(thing.name) == &thing) smallest = &thing;
    }
    return smallest;
}

const Thing* Things::nearest(Point point, double reach) const {
    const Thing* best = at(point);
    if (best) return best;
    for (const Thing& thing : all) {
        const double far = distance(point, nearestIn(thing.box, point));
        if (thing.surrounds || far >= reach) continue;
        best = &thing;
        reach = far;
    }
    return best;
}

std::vector<std::string> Things::inside(const Box& box) const {
    std::vector<const Thing*> held;
    for (const Thing& thing : all)
        if (!thing.surrounds && liesWhollyIn(thing.box, box)) held.push_back(&thing);
    std::vector<std::string> names;
    for (const Thing* thing : held) {
        const bool carried = std::ranges::any_of(held, [&](const Thing* below) {
            return below->box == thing->box ? below < thing : liesWhollyIn(thing->box, below->box);
        });
        if (!carried && find(thing->name) == thing) names.push_back(thing->name);
    }
    return names;
}

Box Things::boxOf(const std::vector<std::string>& names) const {
    Box box;
    for (const std::string& name : names)
        if (const Thing* thing = find(name)) box = united(box, thing->box);
    return box;
}

Anchor Things::anchorAt(Point point, std::string_view thing) const {
    const Thing* held = find(thing);
    if (!held) return {.offset = point, .last = point};
    const Box& box = held->box;
    const Point on = nearestIn(box, point);
    return {
        std::string(thing), point - on, point, {(on.x - box.x) / box.w, (on.y - box.y) / box.h}};
}

Point Things::pointOf(const Anchor& anchor) const {
    if (anchor.thing.empty()) return anchor.offset;
    const Thing* held = find(anchor.thing);
    if (!held) return anchor.last;
    const Box& box = held->box;
    return Point{box.x + anchor.share.x * box.w, box.y + anchor.share.y * box.h} + anchor.offset;
}

Box Things::freePlace(const Box& wanted) const {
    constexpr double clearance = 4, reach = 320;
    constexpr std::size_t tries = 60;
    std::vector<Box> taken;
    for (const Thing& thing : all)
        if (!thing.surrounds) taken.push_back(grown(thing.box, clearance));
    for (const Box& other : others)
        if (!other.empty()) taken.push_back(grown(other, clearance));

    // The page may grow at its bottom, where there is always room.
    Box within{room.x + clearance, std::max(room.y, wanted.y - reach), room.w - 2 * clearance, 0};
    double bottom = std::max(room.bottom(), wanted.y);
    for (const Box& box : taken) bottom = std::max(bottom, box.bottom() + clearance);
    within.h = bottom + wanted.h - within.y;

    const Box best = bestPlaceNear(wanted, within, taken, tries);
    return areaCoveredBy(best, taken) == 0 ? best : Box{best.x, bottom, best.w, best.h};
}

} // namespace maqueta::diagram
