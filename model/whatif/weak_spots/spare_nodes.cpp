#include "whatif/weak_spots/spare_nodes.h"

namespace maqueta::whatif {
namespace {

// Returns how many of the waiting pods find room with these nodes.
std::size_t supply(std::vector<Demand>& demands, const Tally& copies, const Survey& survey) {
    std::size_t placed = 0;
    for (Demand& demand : demands) {
        for (const auto& [model, count] : copies)
            if (const Site& site = survey.sites.at(model);
                demand.lostZone.empty() || site.zone != demand.lostZone)
                for (std::size_t i = 0; i < count; ++i)
                    demand.placer.addCopyOf(*site.node, survey.view);
        for (auto& pods : demand.waiting)
            for (; !pods.empty() && demand.placer.place(*pods.back()); pods.pop_back()) ++placed;
    }
    return placed;
}

} // namespace

Tally spareNodesFor(const Survey& survey, const std::vector<const Demand*>& demands) {
    std::vector<Demand> all;
    Tally copies;
    for (const Demand* demand : demands) {
        all.push_back(*demand);
        for (const api::Node* model : demand->models) copies[model->meta.name.str()] = 0;
    }
    const auto gainOf = [&](std::vector<Demand> open, const Tally& nodes) {
        return supply(open, nodes, survey);
    };
    // Takes the node that holds the most pods; among equals, the one taken least often.
    std::size_t placed = 0;
    for (std::vector<Demand> open = all; !copies.empty();) {
        const auto best = std::ranges::max_element(copies, {}, [&](const auto& model) {
            return std::pair(gainOf(open, {{model.first, 1}}), SIZE_MAX - model.second);
        });
        const std::size_t gain = supply(open, {{best->first, 1}}, survey);
        if (gain == 0) break;
        placed += gain;
        ++best->second;
    }
    // Later nodes may have made an earlier one needless.
    for (auto& [model, count] : copies)
        for (Tally fewer = copies; count > 0; --count) {
            --fewer[model];
            if (gainOf(all, fewer) < placed) break;
        }
    std::erase_if(copies, [](const auto& model) { return model.second == 0; });
    return copies;
}

} // namespace maqueta::whatif
