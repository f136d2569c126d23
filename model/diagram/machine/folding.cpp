#include "diagram/machine/folding.h"

#include "base/strings.h"
#include "picture/machine_marks.h"
#include "picture/machine_state.h"
#include "picture/pod_table.h"

#include <algorithm>

namespace maqueta::diagram {

bool takesWorkloads(const cluster::Picture& picture, std::uint32_t machine) {
    return isMeantForPods(picture.machines[machine]) || hasUsersPod(picture, machine);
}

bool hasUsersPod(const cluster::Picture& picture, std::uint32_t machine) {
    const auto table = cluster::podTableOf(picture);
    return std::ranges::any_of(table->on(machine), [&](std::uint32_t pod) {
        return picture.pods[pod].ns != "kube-system";
    });
}

Importance importanceOf(const cluster::MachinePicture& machine, std::span<const std::string> told) {
    if (base::isAmong(machine.spec.name, told)) return Importance::Told;
    if (machine.exists && hasFailed(machine)) return Importance::Failed;
    return marksOf(machine).empty() ? Importance::Plain : Importance::Marked;
}

std::vector<std::uint32_t> foldMachines(std::vector<std::uint32_t>& machines, const Folding& how) {
    const auto fitting = [&](double room) {
        auto end = machines.begin();
        for (; end != machines.end() && (room -= how.widthOf(*end)) > -0.01; ++end) {
        }
        return end;
    };
    if (fitting(how.room) == machines.end()) return {};

    std::vector<std::pair<int, std::uint32_t>> ranked;
    ranked.reserve(machines.size());
    for (const std::uint32_t machine : machines)
        ranked.emplace_back(-how.importance(machine), machine);
    std::ranges::sort(ranked);
    std::ranges::transform(ranked, machines.begin(), [](const auto& each) { return each.second; });

    const auto end = fitting(how.room - how.forCount);
    std::vector<std::uint32_t> folded(end, machines.end());
    machines.erase(end, machines.end());
    std::ranges::sort(machines);
    return folded;
}

} // namespace maqueta::diagram
