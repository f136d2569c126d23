#include "diagram/layout/workers/pod_cells.h"

#include <algorithm>

namespace maqueta::diagram {

ReservedCells reserveCells(const cluster::Picture& picture, std::size_t workers,
                           const HueOf& hueOf) {
    if (!hueOf || workers == 0) return {};

    ReservedCells cells;
    for (const cluster::WorkloadPicture& workload : picture.workloads) {
        if (cluster::runsOnEachNode(workload.kind)) continue;
        const auto share = std::max<std::size_t>(1, std::size_t(workload.wanted) / workers);
        if (cells.size() + share > leastPodCells) return {};
        cells.insert(cells.end(), share, &workload);
    }

    std::ranges::stable_sort(cells, {}, [&](const cluster::WorkloadPicture* workload) {
        return workloadOrder(hueOf, workload->ns, workload->name);
    });
    return cells;
}

std::vector<NamedPod> podsInCells(const cluster::Picture& picture,
                                  const std::vector<NamedPod>& pods,
                                  const ReservedCells& reserved) {
    if (reserved.empty()) return pods;

    std::vector<NamedPod> rest = pods;
    std::ranges::stable_sort(
        rest, {}, [&](const NamedPod& each) { return picture.pods[each.slot.pod].created; });

    std::vector<NamedPod> cells;
    for (const cluster::WorkloadPicture* workload : reserved) {
        const auto oldest = std::ranges::find_if(rest, [&](const NamedPod& each) {
            const cluster::PodPicture& pod = picture.pods[each.slot.pod];
            return pod.ns == workload->ns && pod.workload == workload->name;
        });
        cells.push_back(oldest == rest.end() ? NamedPod{.slot = {}, .isGap = true} : *oldest);
        if (oldest != rest.end()) rest.erase(oldest);
    }

    // A card fills its gaps before it grows.
    for (const NamedPod& pod : rest) {
        const auto gap = std::ranges::find_if(cells, &NamedPod::isGap);
        if (cells.size() >= leastPodCells && gap != cells.end())
            *gap = pod;
        else
            cells.push_back(pod);
    }

    while (!cells.empty() && cells.back().isGap) cells.pop_back();
    return cells;
}

} // namespace maqueta::diagram
