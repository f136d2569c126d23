#include "machines/options.h"

#include "machines/timeouts.h"

namespace maqueta::cluster {

Configuration::Configuration() = default;
Configuration::Configuration(const Configuration&) = default;
Configuration::Configuration(Configuration&&) noexcept = default;
Configuration& Configuration::operator=(const Configuration&) = default;
Configuration& Configuration::operator=(Configuration&&) noexcept = default;
Configuration::~Configuration() = default;

Timeouts timeoutsOf(const Configuration& c) {
    return {.nodeGrace = c.controllers.nodeLifecycle.monitorGracePeriod,
            .schedulerLease = c.scheduler.leaseDuration,
            .controllerManagerLease = c.controllers.leaseDuration};
}

} // namespace maqueta::cluster
