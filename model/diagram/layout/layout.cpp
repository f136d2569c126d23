#include "diagram/layout/layout.h"

#include "diagram/board/board.h"
#include "diagram/layout/card_words.h"
#include "diagram/layout/frame_builder.h"
#include "diagram/layout/word_width.h"
#include "diagram/notes/placed_note.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using cluster::Picture;

Layout layoutFor(const Picture& picture, const LayoutOptions& options, double words,
                 const application::Graph* graph = nullptr) {
    FrameBuilder frame(picture, options, words);
    frame.graph = graph;
    switch (options.subject) {
    case cluster::Subject::ControlPlane: layOutControlPlane(frame); break;
    case cluster::Subject::Workloads: layOutWorkloads(frame); break;
    case cluster::Subject::Traffic: layOutTraffic(frame); break;
    case cluster::Subject::Application: break; // It has no frame of highway and workers.
    }
    return std::move(frame.layout);
}

// Words keep their size on a projector, so in a larger picture they need larger boxes, which make
// the picture larger again. This is the size at which that ends.
double largestWords(const Picture& picture, LayoutOptions options) {
    constexpr double screenWidth = 1366, screenHeight = 570, smallestText = 16;
    options.positions.clear(); // cards keep their size while somebody moves them
    options.onPaper = false;
    options.wider = 1;
    double words = picture.machines.size() < options.compactFrom ? smallWords * projectorWords
                                                                 : largestCardWords;
    while (words < largestCardWords) {
        const Box all = layoutFor(picture, options, words).bounds;
        const double drawn = smallestText * std::max(all.w / screenWidth, all.h / screenHeight);
        if (drawn <= words) break;
        words = std::min(std::ceil(2 * drawn) / 2, largestCardWords);
    }
    return words;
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
    const double words = options.pageWidth > 0 ? pageWords : largestWords(picture, options);
    Layout layout = layoutFor(picture, options, words, graph.get());
    makeRoomForNotes(picture, options, layout);
    return layout;
}

Tray* Layout::tray() {
    return trayOf(*this);
}

const Tray* Layout::tray() const {
    return trayOf(*this);
}

const SignBand* Layout::signs() const {
    if (const auto* shown = as<TrafficLayout>()) return &shown->band;
    return paperSigns ? &*paperSigns : nullptr;
}

std::span<const ControlPlaneCard> Layout::controlPlanes() const {
    if (const auto* plane = as<ControlPlaneLayout>()) return plane->cards;
    return {};
}

const ControlPlaneCard* Layout::controlPlane(std::uint32_t machine) const {
    for (const ControlPlaneCard& card : controlPlanes())
        if (card.machine == machine) return &card;
    return nullptr;
}

const WorkerCard* Layout::worker(std::uint32_t machine) const {
    // Workers stand in the order of the picture's machines.
    const auto at =
        std::lower_bound(workers.begin(), workers.end(), machine,
                         [](const WorkerCard& c, std::uint32_t m) { return c.machine < m; });
    return at == workers.end() || at->machine != machine ? nullptr : &*at;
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
