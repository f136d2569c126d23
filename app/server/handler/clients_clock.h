// This says how far the clients' clocks are ahead of the cluster's.
//
// Both clocks count whole seconds and tick at different moments, so their difference goes up and
// down by one. That must not move the dates of an object: `kubectl diff` would show the change.
#pragma once

#include "sim/time.h"

#include <cstdint>
#include <cstdlib>

namespace maqueta::app {

class ClientsClock {
public:
    sim::Duration aheadOf(sim::Time now, std::int64_t clientsNow) const {
        const std::int64_t seconds = clientsNow - sim::unixSeconds(now);
        if (std::abs(seconds - told_) > 1) told_ = seconds;
        return sim::seconds(told_);
    }

private:
    mutable std::int64_t told_ = 0;
};

} // namespace maqueta::app
