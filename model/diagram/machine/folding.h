// Chooses the machines that a view draws when it has no room for all.
#pragma once

#include "picture/picture.h"

#include <functional>
#include <span>

namespace maqueta::diagram {

inline bool isMeantForPods(const cluster::MachinePicture& machine) {
    return !machine.exists || machine.spec.servesPods();
}
bool hasUsersPod(const cluster::Picture& picture, std::uint32_t machine);
// Whether a view gives the machine room for pods: it is meant for them, or a user's pod is there.
bool takesWorkloads(const cluster::Picture& picture, std::uint32_t machine);

enum class Importance : std::uint8_t { Plain, Marked, Failed, Told };
// `told` has the names of the machines that the story is about.
Importance importanceOf(const cluster::MachinePicture& machine, std::span<const std::string> told);

struct Folding {
    double room = 0;
    double forCount = 0; // The part of the room that the count of the folded machines takes.
    std::function<int(std::uint32_t)> importance;
    std::function<double(std::uint32_t)> widthOf = [](std::uint32_t) { return 1.0; };
};
// Leaves the most important machines that fit, in the picture's order. Returns the others.
std::vector<std::uint32_t> foldMachines(std::vector<std::uint32_t>& machines, const Folding& how);

} // namespace maqueta::diagram
