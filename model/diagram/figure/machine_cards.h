// The machines and pods of the cluster's figures.
#pragma once

#include "diagram/figure/sketch.h"
#include "picture/picture.h"

namespace maqueta::diagram {

// Draws its frame and name, and an unusual state on its upper edge.
void sketchMachine(Sketch& sketch, const cluster::Picture& now, std::uint32_t machine,
                   const Box& box, double roomForName);
// What the fullest of these machines needs to name its pods. Infinite if a name is wider.
double heightOfNamedPods(const cluster::Picture& now, const std::vector<std::uint32_t>& machines,
                         double width);
// Without names, the pods that have no room are counted.
void sketchPods(Sketch& sketch, const cluster::Picture& now, std::uint32_t machine, const Box& room,
                bool named);

// Leaves in `workers` those that get one of `places` cards. Where there are more, those in trouble
// stay, and the last place is for sketchOtherWorkers(). Returns how many have gone.
std::size_t keepWorkers(const cluster::Picture& now, std::vector<std::uint32_t>& workers,
                        std::size_t places);
void sketchOtherWorkers(Sketch& sketch, std::size_t count, const Box& box);

} // namespace maqueta::diagram
