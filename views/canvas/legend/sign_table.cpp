#include "views/canvas/legend/sign_table.h"

namespace maqueta::views {

std::vector<SignGroup> allSigns() {
    std::vector<SignGroup> all;
    for (const auto part : {WorkloadSigns::groups, TrafficSigns::groups, MachineSigns::groups})
        for (SignGroup& group : part()) all.push_back(std::move(group));
    return all;
}

} // namespace maqueta::views
