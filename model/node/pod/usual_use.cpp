#include "node/pod/usual_use.h"

#include "api/names.h"

#include <algorithm>

namespace maqueta::node {

ContainerRecord recordWithUsualUse(const api::Container& container, const KubeletOptions& options) {
    const auto share = [](std::int64_t whole, int percent, std::int64_t least) {
        return whole > 0 ? std::max<std::int64_t>(whole / 100 * percent, 1) : least;
    };
    ContainerRecord record;
    record.name = container.name;
    record.image = container.image;
    record.memoryLimitBytes = container.limits.value(api::names::memory);
    record.cpuMilli = static_cast<std::int32_t>(
        share(container.requests.milliCpu() * 100, options.cpuUsePercent, 0) / 100);
    record.cpuMilli = std::max(record.cpuMilli, options.bareCpuMilli);
    record.memoryBytes = share(container.requests.value(api::names::memory),
                               options.memoryUsePercent, options.bareMemoryBytes);
    if (record.memoryLimitBytes > 0)
        record.memoryBytes = std::min(record.memoryBytes, record.memoryLimitBytes);
    return record;
}

} // namespace maqueta::node
