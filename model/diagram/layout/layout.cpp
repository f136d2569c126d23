#include "diagram/layout/layout.h"

#include "base/strings.h"
#include "diagram/application/board.h"
#include "diagram/layout/frame_builder.h"
#include "diagram/layout/named_parts.h"
#include "diagram/notes/placed_note.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using cluster::Picture;

void layOut(FrameBuilder& frame) {
    switch (frame.options.subject) {
    case cluster::Subject::Store: // These two stay closed until a picture has them.
    case cluster::Subject::Worker:
    case cluster::Subject::ControlPlane: layOutControlPlane(frame); break;
    case cluster::Subject::Workloads: layOutFleetAlone(frame); break;
    case cluster::Subject::Traffic:
    case cluster::Subject::Architecture:
    case cluster::Subject::Application: break; // These need no builder.
    }
}

// Empty for a view that is made by a FrameBuilder.
std::optional<Layout> layoutOfShapes(const Picture& picture, const LayoutOptions& options,
                                     const application::Graph* graph) {
    using enum cluster::Subject;
    if (options.subject == Traffic) return trafficLayoutOf(picture, options, graph);
    if (options.subject == Store && picture.store) return storeLayoutOf(picture, options);
    if (options.subject == Worker && picture.worker) return workerLayoutOf(picture, options);
    if (options.subject == Architecture) return architectureLayoutOf(picture, options);
    if (options.subject == Workloads && !showsFleetAlone(picture, options))
        return gridLayoutOf(picture, options);
    return {};
}

template <class AnyLayout>
auto* trayOf(AnyLayout& layout) {
    if (auto* plane = std::get_if<ControlPlaneLayout>(&layout.subject)) return &plane->tray;
    auto* workloads = std::get_if<WorkloadsLayout>(&layout.subject);
    return workloads ? &workloads->tray : nullptr;
}

} // namespace

Layout layoutOf(const Picture& picture, const LayoutOptions& options,
                const std::shared_ptr<const application::Graph>& graph) {
    if (options.subject == cluster::Subject::Application)
        return layoutAround(boardOf(&picture, options, graph), picture, options);
    if (std::optional<Layout> layout = layoutOfShapes(picture, options, graph.get())) {
        layout->graph = graph;
        placeNamedPods(picture, options, *layout);
        makeRoomForNotes(picture, options, *layout);
        return *std::move(layout);
    }

    Counted counted;
    const auto measure = [&](const LayoutOptions& with, const Fit& tried) {
        FrameBuilder frame(picture, with, tried, counted);
        frame.graph = graph.get();
        frame.measuring = true;
        layOut(frame);
        return frame;
    };
    const Fit usual{.words = unfoldedWords};
    const Fit fit = options.room.empty() ? usual : fitFor(options.room, [&](const Fit& tried) {
        return measure(options, tried).fitting();
    });
    FrameBuilder frame(picture, options, fit, counted);
    if (options.subject == cluster::Subject::ControlPlane) {
        const Stretch::Rows rows = measure({}, usual).measured;
        frame.layout.stretch = {{rows.width, rows.top}, measure(options, fit).measured};
    }
    frame.graph = graph.get();
    layOut(frame);
    Layout layout = std::move(frame.layout);
    layout.graph = graph;
    placeNamedPods(picture, options, layout);
    makeRoomForNotes(picture, options, layout);
    return layout;
}

Tray* Layout::tray() {
    return trayOf(*this);
}

const Tray* Layout::tray() const {
    return trayOf(*this);
}

std::span<const ControlPlaneCard> Layout::controlPlanes() const {
    if (const auto* plane = as<ControlPlaneLayout>()) return plane->cards;
    return {};
}

const ControlPlaneCard* Layout::controlPlane(std::uint32_t machine) const {
    const auto cards = controlPlanes();
    return base::findBy(cards, &ControlPlaneCard::machine, machine);
}

const WorkerCard* Layout::worker(std::uint32_t machine) const {
    // Workers stand in the order of the picture's machines.
    const auto at =
        std::lower_bound(workers.begin(), workers.end(), machine,
                         [](const WorkerCard& c, std::uint32_t m) { return c.machine < m; });
    return at == workers.end() || at->machine != machine ? nullptr : &*at;
}

Road Layout::cableOf(std::uint32_t machine) const {
    if (const ControlPlaneCard* card = controlPlane(machine)) return card->cable;
    if (const WorkerCard* card = worker(machine)) return card->cable;
    return {};
}

Box Layout::boxOf(std::uint32_t machine) const {
    if (const auto* c = controlPlane(machine)) return c->box;
    if (const auto* w = worker(machine)) return w->box;
    const auto* plane = as<ControlPlaneLayout>();
    const auto index = static_cast<std::int32_t>(machine);
    if (plane && plane->clientMachine == index) return plane->client;
    return plane && plane->loadBalancerMachine == index ? plane->loadBalancer : Box{};
}

} // namespace maqueta::diagram
