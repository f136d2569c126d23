#include "diagram/machine/pod_cells.h"

namespace maqueta::diagram {

std::vector<NamedPod> podsInCells(const cluster::Picture& picture,
                                  const std::vector<NamedPod>& pods, const CellLog& log) {
    const NamedPod gap{.slot = {}, .isGap = true};
    std::vector<NamedPod> all, cells, displaced;
    for (const NamedPod& each : pods) {
        const cluster::PodPicture& pod = picture.pods[each.slot.pod];
        const auto cell = log.cellOf(pod, picture.machineAt(pod.machine)->spec.name, picture.now);
        if (!cell) {
            all.push_back(each);
            continue;
        }

        if (cells.size() <= cell->onCard) cells.resize(cell->onCard + 1, gap);
        if (cells[cell->onCard].isGap)
            cells[cell->onCard] = each;
        else
            displaced.push_back(each);
    }

    all.insert(all.end(), cells.begin(), cells.end());
    all.insert(all.end(), displaced.begin(), displaced.end());
    return all;
}

} // namespace maqueta::diagram
