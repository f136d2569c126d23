#include "api/kinds/deployment.h"

#include <algorithm>

namespace maqueta::api {

std::int32_t IntOrPercent::scaled(std::int32_t total, bool roundUp) const {
    if (!percent) return number;
    const std::int64_t hundredths = static_cast<std::int64_t>(number) * total;
    const std::int64_t up = roundUp && hundredths > 0 ? 99 : 0;
    return static_cast<std::int32_t>(std::min<std::int64_t>((hundredths + up) / 100, INT32_MAX));
}

Deployment::Slack Deployment::slack() const {
    if (strategy == Strategy::Recreate) return {0, replicas};
    // Replicas and surge are added up.
    const std::int32_t above =
        std::min(maxSurge.scaled(replicas, true), INT32_MAX - std::max(replicas, 0));
    const std::int32_t missing = maxUnavailable.scaled(replicas, false);
    return {above, std::min(above == 0 && missing == 0 ? 1 : missing, replicas)};
}

std::string IntOrPercent::text() const {
    return std::to_string(number) + (percent ? "%" : "");
}

} // namespace maqueta::api
