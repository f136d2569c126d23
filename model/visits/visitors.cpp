#include "visits/visitors.h"
#include "traffic/names.h"

#include <algorithm>
#include <bit>

namespace maqueta::cluster {
namespace {

constexpr int stepBits = 3;

std::size_t stepOf(std::int64_t microseconds) {
    const auto n = static_cast<std::uint64_t>(std::max<std::int64_t>(microseconds, 1));
    const int top = static_cast<int>(std::bit_width(n)) - 1;
    const std::uint64_t rest = top >= stepBits ? n >> (top - stepBits) : n << (stepBits - top);
    return static_cast<std::size_t>(top) * 8 + (rest & 7);
}

std::int64_t valueOf(std::size_t step) {
    return ((std::int64_t{8} + static_cast<std::int64_t>(step % 8)) << (step / 8)) / 8;
}

} // namespace

void Latencies::add(sim::Duration took, std::int64_t times) {
    counts_[std::min(stepOf(took.ns / 1000), steps - 1)] += times;
    all_ += times;
}

std::optional<sim::Duration> Latencies::percentile(int percent) const {
    if (all_ == 0) return std::nullopt;
    std::int64_t left = (all_ * percent + 99) / 100;
    for (std::size_t step = 0; step < steps; ++step)
        if ((left -= counts_[step]) <= 0) return sim::microseconds(valueOf(step));
    return std::nullopt;
}

ServingPod::ServingPod(const api::Pod& pod, network::MachineId on)
    : object(&pod)
    , target(pod.meta.ns + "/" + pod.meta.name)
    , machine(on)
    , address(network::readIp(pod.status.podIp))
    , usualResolver(traffic::hasUsualResolver(pod)) {
    for (const api::Container& c : pod.spec->containers) cpuLimit += c.limits.milliCpu();
    if (const std::int64_t own = api::podLevelResources(*pod.spec).limits.milliCpu(); own > 0)
        cpuLimit = cpuLimit > 0 ? std::min<std::int64_t>(cpuLimit, own) : own;
    if (const base::Text* note = pod.meta.annotations.find(callsNote))
        for (const std::string_view call : splitCalls(*note)) calls.push_back(readCall(call));
}

bool TrafficState::getsVisitors(network::MachineId node, sim::Time now) const {
    constexpr sim::Duration droppedAfter = sim::seconds(6);
    const auto found = stale.find(node.value);
    if (found == stale.end()) return true;

    const sim::Time since = found->second.silentSince;
    return since == sim::Time::never() ? found->second.hasRules : now < since + droppedAfter;
}

} // namespace maqueta::cluster
