// The items of the Architecture view. A lesson may build it up, part by part.
#include "base/strings.h"
#include "views/canvas/application/board_painter.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/view_items.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <cmath>

namespace maqueta::views {
namespace {

const diagram::Board& architectureIn(const Item& item) {
    return *item.layout().as<diagram::ArchitectureLayout>()->board;
}

// Element::thing is "Machine/worker-1", "Process/worker-1/kubelet", "Pod/default/web" or "Network".
Part partOfThing(const std::string& thing) {
    const std::vector<std::string_view> words = base::split(thing, '/');
    if (words.size() == 1) return thing.empty() ? Part() : Part{.kind = Part::Kind::Network};

    const std::string name(words[1]);
    if (words.size() == 2) return machinePart(name);
    if (words[0] == "Pod") return objectPart("Pod", name, std::string(words[2]));

    Part process{.kind = Part::Kind::Process, .machine = toQString(name)};
    for (std::size_t kind = 0; kind < cluster::processKindCount; ++kind)
        if (text(cluster::ProcessKind(kind)) == words[2])
            process.process = cluster::ProcessKind(kind);
    return process;
}

// An element without a part of its own comes and goes with the one that was drawn before it. So a
// kubelet brings kube-proxy, the runtime and its pods.
std::vector<Part> ownersOf(const diagram::Board& board) {
    std::vector<Part> owners;
    for (const diagram::Element& element : board.elements) {
        const Part own = partOfThing(element.thing);
        const bool follows = !owners.empty() && (!own || own.kind == Part::Kind::Pod);
        owners.push_back(follows ? owners.back() : own);
    }
    return owners;
}

bool isBuilt(const Frame& frame, const Part& part) {
    const bool lacksMachine = frame.unbuilt.contains(machinePart(part.machine));
    return !lacksMachine && !frame.unbuilt.contains(part.everywhere());
}

// The figure has its own sizes of text, which the look must not enlarge.
Drawing figureAt(const Drawing& d, diagram::Point origin) {
    return d.within(toQt(origin), 1, ItemUnits{.followsView = true}.lookOf(d.look()));
}

void drawArchitectureElement(Drawing& d, const Item& item) {
    const diagram::Element& element = architectureIn(item).elements[item.index];
    Drawing inner = figureAt(d, element.box.corner());
    paintElement(inner, architectureIn(item), element, false);

    if (!item.part || !item.frame().focus.contains(item.part)) return;
    const bool isPod = item.part.kind == Part::Kind::Pod;
    d.box(item.box.adjusted(-2, -2, 2, 2), isPod ? item.box.height() : 9, {}, d(Tone::Ink), 2);
}

bool isInFocusOf(const Frame& frame, const Part& part) {
    return frame.focus.contains(part) || frame.focus.contains(machinePart(part.machine));
}

// While the film plays, a request travels along each arrow that a lesson speaks of.
void drawArchitectureArrow(Drawing& d, const Item& item, bool isSpokenOf) {
    constexpr double travelMs = 1500;
    const diagram::Connector& arrow = architectureIn(item).connectors[item.index];
    Drawing inner = figureAt(d, arrow.road.points.front());
    paintConnector(inner, architectureIn(item), arrow, isSpokenOf);

    const Frame& frame = item.frame();
    if (isSpokenOf && !frame.settled && !frame.reducedMotion)
        d.dot(toQt(arrow.road.at(std::fmod(frame.movieMs / travelMs, 1))), 4.5, d(Tone::Leader),
              d(Tone::Panel));
}

void addArchitectureArrow(SceneItems& items, const diagram::Connector& arrow, std::size_t index,
                          const std::vector<Part>& owners) {
    const Part &from = owners[arrow.from], &to = owners[arrow.to];
    const auto draw = [from, to](Drawing& d, const Item& item) {
        const Frame& frame = item.frame();
        const bool isSpokenOf = !frame.asks && frame.focus.contains(from) && isInFocusOf(frame, to);
        drawArchitectureArrow(d, item, isSpokenOf);
    };
    const auto isShown = [from, to](const Item& item) {
        return isBuilt(item.frame(), from) && isBuilt(item.frame(), to);
    };

    items.add({.key = QStringLiteral("arrow %1").arg(index),
               .box = toQt(items.scene.layout().bounds),
               .level = level::token,
               .index = index,
               .draw = draw,
               .isShown = isShown,
               .change = Change::Cuts});
}

} // namespace

void addView(SceneItems& items, const diagram::ArchitectureLayout& architecture) {
    const diagram::Board& board = *architecture.board;
    const std::vector<Part> owners = ownersOf(board);
    for (std::size_t i = 0; i < board.elements.size(); ++i) {
        const diagram::Element& element = board.elements[i];
        const Part& owner = owners[i];
        items.add({.key = toQString("element " + element.thing + element.name) + owner.machine,
                   .part = partOfThing(element.thing),
                   .box = toQt(element.box),
                   .level = level::card + double(i) / double(board.elements.size()),
                   .index = i,
                   .draw = drawArchitectureElement,
                   .spoken = [name = toQString(element.name)](const Item&) { return name; },
                   .inFocus = always,
                   .isShown = [owner](const Item& item) { return isBuilt(item.frame(), owner); },
                   .corner = 8});
    }
    for (std::size_t i = 0; i < board.connectors.size(); ++i)
        addArchitectureArrow(items, board.connectors[i], i, owners);
}

} // namespace maqueta::views
