// Subject is what users call a view. A lesson names one, and the diagram has a layout for each.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

namespace maqueta::cluster {

// The last three have no tab. Store is the control plane with etcd opened, and Worker one node.
enum class Subject : std::uint8_t {
    ControlPlane,
    Workloads,
    Traffic,
    Application,
    Store,
    Worker,
    Architecture
};

// The names in lessons and on the command line, in the order of the enum.
inline constexpr std::array<std::string_view, 7> subjectNames{
    "control-plane", "workloads", "traffic", "application", "store", "worker", "architecture"};

constexpr std::optional<Subject> subjectNamed(std::string_view name) {
    for (std::size_t i = 0; i < subjectNames.size(); ++i)
        if (subjectNames[i] == name) return static_cast<Subject>(i);
    return std::nullopt;
}

} // namespace maqueta::cluster
