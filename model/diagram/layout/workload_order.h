// The order of workloads and pods in every view. It follows from the run: workloads stand in the
// order in which they came, and pods in the cells that they took.
#pragma once

#include "diagram/motion/cast.h"
#include "diagram/motion/cell_log.h"

#include <limits>
#include <memory>
#include <string_view>
#include <tuple>

namespace maqueta::diagram {

// Each may be null.
struct RunOrder {
    std::shared_ptr<const Cast> cast = {};
    std::shared_ptr<const CellLog> cells = {};
};

using WorkloadOrder = std::tuple<int, std::string_view, std::string_view>;

// Returns a sort key, which points into `ns` and `workload`. Workloads that the cast lacks, such
// as those of an import, come last, by namespace and name.
inline WorkloadOrder workloadOrder(const RunOrder& order, std::string_view ns,
                                   std::string_view workload) {
    const std::optional<int> place = order.cast ? order.cast->placeOf(ns, workload) : std::nullopt;
    return {place.value_or(std::numeric_limits<int>::max()), ns, workload};
}

} // namespace maqueta::diagram
