#include "diagram/layout/named_parts.h"

#include "base/strings.h"

namespace maqueta::diagram {
namespace {

std::vector<std::uint32_t> namedPodsOf(const cluster::Picture& picture,
                                       const LayoutOptions& options) {
    std::vector<std::uint32_t> named;
    for (std::uint32_t i = 0; i < picture.pods.size(); ++i)
        if (base::isAmong(picture.pods[i].ns + '/' + picture.pods[i].name, options.only))
            named.push_back(i);
    return named;
}

std::map<std::uint32_t, PodSlot> slotsByPod(const Layout& layout) {
    std::map<std::uint32_t, PodSlot> byPod;
    const auto add = [&](const std::vector<PodSlot>& all) {
        for (const PodSlot& slot : all) byPod[slot.pod] = slot;
    };
    if (const Tray* tray = layout.tray()) add(tray->waiting);
    if (const WorkloadsLayout* grid = layout.grid()) add(grid->podsInZones);
    if (!layout.fleet)
        for (const WorkerCard& card : layout.workers) add(card.pods);
    return byPod;
}

// Without its machine around it, a pod needs a name of its own.
bool isEnough(const PodSlot& slot, const cluster::Picture& picture, const LayoutOptions& options) {
    const cluster::MachinePicture* machine = picture.machineAt(picture.pods[slot.pod].machine);
    const bool isOnShownCard = machine && base::isAmong(machine->spec.name, options.only);
    return isOnShownCard || (slot.name == PodName::Below && slot.standsFor == 1);
}

PodSlot slotApart(std::uint32_t pod, std::size_t nth, Point corner) {
    constexpr std::size_t across = 8;
    constexpr double width = 110, height = 80, radius = 16, nameHeight = 30;
    const std::size_t row = nth / across;
    const Point at = corner + Point{static_cast<double>(nth % across) * width,
                                    static_cast<double>(row) * height};

    return {.pod = pod,
            .at = at + Point{width / 2, radius},
            .radius = radius,
            .name = PodName::Below,
            .nameBox = {at.x, at.y + 2 * radius + 6, width, nameHeight}};
}

} // namespace

std::vector<std::uint32_t> namedMachinesOf(const cluster::Picture& picture,
                                           const LayoutOptions& options) {
    if (options.only.empty()) return {};

    std::set<std::int32_t> named;
    for (const std::string& name : options.only) named.insert(picture.machineIndex(name));
    for (const std::uint32_t pod : namedPodsOf(picture, options))
        named.insert(picture.pods[pod].machine);
    return {named.lower_bound(0), named.end()};
}

void placeNamedPods(const cluster::Picture& picture, const LayoutOptions& options, Layout& layout) {
    if (options.only.empty()) return;

    Box others;
    for (const std::string& name : options.only)
        if (const std::int32_t machine = picture.machineIndex(name); machine >= 0)
            others = united(others, layout.boxOf(std::uint32_t(machine)));
    const std::map<std::uint32_t, PodSlot> placed = slotsByPod(layout);
    std::vector<std::uint32_t> missing;
    for (const std::uint32_t pod : namedPodsOf(picture, options)) {
        const auto slot = placed.find(pod);
        if (slot != placed.end() && isEnough(slot->second, picture, options))
            others = united(others, united(squareAround(slot->second.at, slot->second.radius),
                                           slot->second.nameBox));
        else
            missing.push_back(pod);
    }

    constexpr double apart = 20;
    for (const std::uint32_t pod : missing) {
        layout.podsApart.push_back(
            slotApart(pod, layout.podsApart.size(), {others.x, others.bottom() + apart}));
        layout.bounds = united(layout.bounds, layout.podsApart.back().nameBox);
    }
}

bool isReplaced(const PodSlot& slot, const Layout& layout) {
    const PodSlot* apart = base::findBy(layout.podsApart, &PodSlot::pod, slot.pod);
    return apart && apart != &slot;
}

} // namespace maqueta::diagram
