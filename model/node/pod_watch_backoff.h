// A kubelet whose watch of pods has failed waits up to a minute before it asks again. Meanwhile it
// runs the pods that it last heard of. A saved state keeps that, or reopening would end the wait.
#pragma once

#include "sim/time.h"
#include "store/disk.h"

#include <optional>

namespace maqueta::node {

struct PodWatchBackoff {
    sim::Time until;                     // On the machine's clock.
    std::optional<store::Snapshot> pods; // Nothing before the kubelet's first list.
};

} // namespace maqueta::node
