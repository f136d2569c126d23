// Workloads stand in one order in every view: that of their colours, which they got as they came.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <tuple>

namespace maqueta::diagram {

using HueOf = std::function<int(const std::string& ns, const std::string& workload)>;
using WorkloadOrder = std::tuple<int, std::string_view, std::string_view>;

// A key to sort by, which refers to both names. Without colours the names decide.
inline WorkloadOrder workloadOrder(const HueOf& hueOf, const std::string& ns,
                                   const std::string& workload) {
    return {hueOf ? hueOf(ns, workload) : 0, workload, ns};
}

} // namespace maqueta::diagram
