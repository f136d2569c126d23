#include "diagram/workloads/column_name.h"

#include "diagram/machine/machine_name.h"

#include <algorithm>

namespace maqueta::diagram {

ColumnName columnNameOf(std::string_view machine) {
    constexpr std::size_t longestInOneLine = 12;
    const std::string_view host = hostOf(machine);
    if (host.size() <= longestInOneLine) return {{}, host};

    const auto longerLine = [&](std::size_t cut) { return std::max(cut, host.size() - cut); };
    std::size_t best = 0;
    for (std::size_t cut = 1; cut < host.size(); ++cut)
        if (host[cut - 1] == '-' && longerLine(cut) < longerLine(best)) best = cut;
    return {host.substr(0, best), host.substr(best)};
}

} // namespace maqueta::diagram
