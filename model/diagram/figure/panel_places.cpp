#include "diagram/figure/panel_places.h"

#include "base/strings.h"
#include "diagram/figure/machine_cards.h"
#include "diagram/machine/folding.h"
#include "picture/machine_state.h"
#include "picture/pod_table.h"
#include "story/workload_pods.h"

#include <algorithm>
#include <numeric>
#include <set>

namespace maqueta::diagram {
namespace {

// The workloads whose records change come first. A story about machines alone has none.
std::vector<story::WorkloadId> recordsOf(const story::Storyboard& board) {
    std::vector<story::WorkloadId> all;
    for (const story::Panel& panel : board.panels)
        for (const cluster::WorkloadPicture& w : panel.picture->workloads)
            if (!base::isAmong(story::idOf(w), all)) all.push_back(story::idOf(w));
    const auto changes = [&](const story::WorkloadId& name) {
        std::set<std::int32_t> wanted;
        for (const story::Panel& panel : board.panels) {
            const cluster::WorkloadPicture* record = story::podsOf(*panel.picture, name).workload;
            wanted.insert(record ? record->wanted : -1);
        }
        return wanted.size() > 1 || story::isSame(name, board.story->workload);
    };
    if (std::stable_partition(all.begin(), all.end(), changes) == all.begin() &&
        !hasSnapshot(*board.story))
        return {};
    return all;
}

// Rows fill the room from `left` on, beside the cards, and then one line below the cards.
std::vector<Box> machineRowSlots(double left, double width) {
    constexpr double rowWidth = 172;
    constexpr std::size_t rowsBeside = 4;
    constexpr std::size_t columnsBelow = 4;
    std::vector<Box> boxes;

    const auto columns =
        std::size_t(std::max(0.0, (width - left + panelGap) / (rowWidth + panelGap)));
    const auto beside =
        FigureGrid::across({left, 0, width - left, panelRow}, columns, {panelGap, 4});
    for (std::size_t column = 0; column < columns; ++column)
        for (std::size_t row = 0; row < rowsBeside; ++row)
            boxes.push_back(beside[row * columns + column]);

    const auto below =
        FigureGrid::across({0, panelCard + 5, width, panelRow}, columnsBelow, {panelGap, 0});
    for (std::size_t i = 0; i < columnsBelow; ++i) boxes.push_back(below[i]);
    return boxes;
}

// Machines of etcd, and machines that change during the story, get a row before the others.
bool getsRowFirst(const story::Storyboard& board, const std::string& name) {
    return std::ranges::any_of(board.panels, [&](const story::Panel& panel) {
        const cluster::MachinePicture* machine = panel.picture->machine(name);
        if (machine && machine->spec.role == cluster::Role::Etcd) return true;
        return machineLookOf(*panel.picture, name) !=
               machineLookOf(*board.panels.front().picture, name);
    });
}

} // namespace

std::string machineLookOf(const cluster::Picture& now, const std::string& name) {
    const cluster::MachinePicture* machine = now.machine(name);
    if (!machine) return {};
    std::set<std::string> pods; // A pod that loses its record changes its place in the picture.
    const auto table = cluster::podTableOf(now);
    for (const std::uint32_t pod : table->on(std::size_t(machine - now.machines.data())))
        pods.insert(now.pods[pod].name + (now.pods[pod].running ? '+' : '-'));
    return ' ' + shortWordsFor(cluster::stateOf(*machine)).text() + base::joined(pods, "");
}

bool hasSnapshot(const story::Story& told) {
    return told.effect && (told.goal == story::Goal::Snapshot || told.goal == story::Goal::Restore);
}

PanelPlaces placesOf(const story::Storyboard& board, double width) {
    constexpr double narrowestCard = 138;
    constexpr double widestCard = 178;
    std::vector<std::string> planes;
    std::vector<std::string> others;
    for (const story::Panel& panel : board.panels)
        for (const cluster::MachinePicture& m : panel.picture->machines) {
            if (!m.spec.isNode() && m.spec.role != cluster::Role::Etcd) continue;
            if (base::isAmong(m.spec.name, planes) || base::isAmong(m.spec.name, others)) continue;
            (m.spec.role == cluster::Role::ControlPlane ? planes : others).push_back(m.spec.name);
        }

    PanelPlaces out;
    auto cards = FigureGrid::across({0, 0, width, panelCard}, planes.size(), {panelGap, 0});
    cards.first.w = std::clamp(cards.first.w, narrowestCard, widestCard);
    for (const std::string& name : planes) out.cards.emplace_back(name, cards[out.cards.size()]);

    const std::vector<Box> free =
        machineRowSlots((cards.first.w + panelGap) * double(planes.size()), width);
    std::vector<std::uint32_t> kept(others.size());
    std::iota(kept.begin(), kept.end(), 0U);
    const auto importance = [&](std::uint32_t i) { return int(getsRowFirst(board, others[i])); };
    out.machinesWithoutRow = foldMachines(kept, {double(free.size()), 1, importance}).size();
    out.more = free.back();
    for (const std::uint32_t i : kept) out.rows.emplace_back(others[i], free[out.rows.size()]);

    if (!out.rows.empty()) out.height = std::max(panelCard, out.rows.back().second.bottom());
    out.records = recordsOf(board);
    return out;
}

} // namespace maqueta::diagram
