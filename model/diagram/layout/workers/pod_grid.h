// How pods fill the space of a worker card. Few pods stand in one row, large, with their workload's
// name below. More pods, or long names, get a row for each workload with its name at the end. In a
// row that is too long one pod stands for all that are Ready. Where that has no room, either, pods
// stand without names, as large as they fit.
#pragma once

#include "diagram/layout/layout.h"

namespace maqueta::diagram {

// The name below a pod: its workload's, or its own where that is not just any pod of it.
const std::string& labelOf(const cluster::PodPicture& pod);

// The same with what a slot stands for: "web × 7".
std::string labelOf(const cluster::PodPicture& pod, const PodSlot& slot);

// What the fullest card needs so that each workload on it has a named row. Every card has room for
// the values that this begins with.
struct RowDemand {
    std::size_t lines = 3;  // two short names share one
    double widestName = 90; // in small words as they are made

    double width(double words) const;
    double height(double words) const;
    friend bool operator==(const RowDemand&, const RowDemand&) = default;
};
// On a page every workload has a line of its own, however many there are.
RowDemand rowDemandOf(const cluster::Picture& picture, bool onPage = false);

// Whether cards have a floor, where the pods of DaemonSets stand: the same on every card.
bool haveFloor(const cluster::Picture& picture);
// Places them side by side, each with its name, and returns how many found no room.
std::size_t placeOnFloor(const cluster::Picture& picture, const Box& floor,
                         const std::vector<std::uint32_t>& pods, std::vector<PodSlot>& out);

// Places pods (indices into Picture::pods) in `area`, appends to `out`, and returns how many found
// no room. The first pods get the first places.
std::size_t placePods(const cluster::Picture& picture, const Box& area,
                      const std::vector<std::uint32_t>& pods, std::vector<PodSlot>& out);
// The same for a small card, where no pod has a name.
std::size_t placeCells(const Box& area, const std::vector<std::uint32_t>& pods,
                       std::vector<PodSlot>& out);

} // namespace maqueta::diagram
