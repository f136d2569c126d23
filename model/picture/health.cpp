#include "picture/health.h"

#include "base/strings.h"

#include <algorithm>

namespace maqueta::cluster {

bool Health::linked(network::MachineId one, network::MachineId other) const {
    const std::pair<std::uint32_t, std::uint32_t> link = std::minmax(one.value, other.value);
    return !std::ranges::binary_search(brokenLinks, link);
}

bool Health::storeWorks() const {
    using enum Writes;
    return base::isAmong(writes,
                         std::array{NoBalancer, BalancerCutOff, NoLeader, OnlyLocal, Confirmed});
}

} // namespace maqueta::cluster
