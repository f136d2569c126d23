#include "diagram/layout/gaps.h"

#include <algorithm>
#include <optional>

namespace maqueta::diagram {
namespace {

// The machines of a side that have a cable, and how far those spread.
struct Reach {
    double low = 1e9;
    double high = -1e9;
    std::vector<std::uint32_t> machines;
};

Reach reachOf(const Layout& layout, const std::vector<std::uint32_t>& side) {
    Reach out;
    for (const std::uint32_t m : side)
        if (const Road cable = layout.cableOf(m); !cable.points.empty()) {
            out.low = std::min(out.low, cable.points.back().x);
            out.high = std::max(out.high, cable.points.back().x);
            out.machines.push_back(m);
        }
    return out;
}

} // namespace

std::vector<Gap> gapsOf(const cluster::Picture& picture, const Layout& layout) {
    std::vector<Gap> out;
    for (std::uint32_t i = 0; i < picture.faults.size(); ++i) {
        const cluster::FaultPicture& fault = picture.faults[i];
        if (!fault.isCut()) continue;
        const Reach a = reachOf(layout, fault.machines);
        const Reach b = reachOf(layout, fault.others);
        Gap found{.fault = i, .x = {}, .leftIsA = a.high < b.low, .cables = {}};
        if (!a.machines.empty() && !b.machines.empty() && (found.leftIsA || b.high < a.low))
            found.x = ((found.leftIsA ? a.high : b.high) + (found.leftIsA ? b.low : a.low)) / 2;
        else
            found.cables = a.machines.size() <= b.machines.size() ? a.machines : b.machines;
        out.push_back(std::move(found));
    }
    return out;
}

} // namespace maqueta::diagram
