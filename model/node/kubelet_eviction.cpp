// Node-pressure eviction for memory and disk (pkg/kubelet/eviction/eviction_manager.go,
// helpers.go): when less than the hard threshold is available, one pod ends at each look until
// there is room again.
#include "node/kubelet.h"

#include "api/names.h"
#include "node/pod/status.h"
#include "node/pod/usual_use.h"
#include "node/tokens.h"

#include <algorithm>
#include <tuple>

namespace maqueta::node {
namespace {

constexpr std::int32_t systemCriticalPriority = 2'000'000'000;

std::string quantityText(std::int64_t bytes) {
    return base::Quantity::fromBytes(bytes).text();
}

std::string lowOn(const std::string& resource, std::int64_t threshold, std::int64_t available) {
    return "The node was low on resource: " + resource +
           ". Threshold quantity: " + quantityText(threshold) +
           ", available: " + quantityText(available / 1024 * 1024) + ". ";
}

std::int64_t memoryOf(const PodRecord& record, sim::Time now) {
    std::int64_t sum = 0;
    for (const ContainerRecord& c : record.containers)
        if (c.current.running(now)) sum += c.memoryBytes;
    return sum;
}

} // namespace

std::int64_t Kubelet::availableMemory(const Work& s) const {
    const std::int64_t available =
        config_->memoryBytes - options_->systemMemoryBytes - s.runtime.usedMemoryBytes(s.now);
    // The real machine has borne its pods, so a use that the model made up evicts none of them.
    const std::int64_t reserve = options_->memoryReserveBytes;
    return available < reserve && config_->like && hasOnlyUsualUse(s) ? reserve : available;
}

bool Kubelet::hasOnlyUsualUse(const Work& s) const {
    for (const PodEntry& entry : *pods_) {
        const PodRecord* record = s.runtime.find(entry.uid);
        if (!record || !entry.state->pod) continue;
        const api::PodSpec& spec = *entry.state->object().spec;
        for (std::size_t i = 0; i < containerCount(spec); ++i) {
            const api::Container& c = containerAt(spec, i);
            const ContainerRecord* r = record->find(c.name);
            if (r && r->current.running(s.now) &&
                r->memoryBytes > recordWithUsualUse(c, *options_).memoryBytes)
                return false;
        }
    }
    return true;
}

// The use of memory or disk has changed: plans the eviction manager's next look when there is
// something for it to see.
void Kubelet::checkPressure(Work& s) {
    if (availableMemory(s) >= options_->memoryReserveBytes && !s.runtime.lowDiskBytes()) return;
    const sim::Time at = tickFrom(s.now, options_->evictionMonitorPeriod);
    if (at >= evictionAt_) return;
    evictionAt_ = at;
    s.out.setTimer(at, tokenOf(Token::Eviction));
}

bool Kubelet::Pressure::update(bool isLow, sim::Time now, sim::Duration transition) {
    if (isLow) lowAt = now;
    const bool held = std::exchange(holds, isLow || (holds && now < lowAt + transition));
    return holds != held;
}

void Kubelet::onEvictionTimer(Work& s) {
    const std::int64_t memory = availableMemory(s);
    const std::optional<std::int64_t> disk = s.runtime.lowDiskBytes();
    const bool lacksMemory = memory < options_->memoryReserveBytes;
    if (memory_.update(lacksMemory, s.now, options_->pressureTransition)) {
        s.out.record(MemoryPressureChanged{config_->name, memory_.holds});
        planStatusLook(s);
    }
    if (disk_.update(disk.has_value(), s.now, options_->pressureTransition)) planStatusLook(s);

    evictionAt_ = sim::Time::never();
    const bool isLow = lacksMemory || disk;
    if (const std::uint32_t victim = isLow ? chooseVictim(lacksMemory, s) : 0)
        evict(victim,
              lacksMemory ? lackOfMemory(*find(victim), memory, s)
                          : lowOn("ephemeral-storage",
                                  diskThreshold(config_->storageBytes, *options_), *disk),
              s);

    sim::Time next = isLow ? s.now + options_->evictionMonitorPeriod : sim::Time::never();
    for (const Pressure& pressure : {memory_, disk_})
        if (pressure.holds) next = std::min(next, pressure.lowAt + options_->pressureTransition);
    if (next == sim::Time::never()) return;

    evictionAt_ = next;
    s.out.setTimer(next, tokenOf(Token::Eviction));
}

// The pod to evict: those that use more than they requested go first, then those of lower priority,
// then those that exceed their requests by more; 0 = none.
std::uint32_t Kubelet::chooseVictim(bool forMemory, const Work& s) const {
    using Rank = std::tuple<bool, std::int32_t, std::int64_t, std::uint32_t>; // least goes first
    Rank best;
    std::uint32_t victim = 0;
    for (const PodEntry& entry : *pods_) {
        const PodState& p = *entry.state;
        if (p.stage != PodStage::Syncing || !p.pod || mustEnd(p)) continue;
        const PodRecord* record = s.runtime.find(entry.uid);
        if (!record || !record->anyRunning(s.now)) continue;
        const std::int32_t priority = p.object().spec->priority.value_or(0);
        if (priority >= systemCriticalPriority || isFromFile(p.object())) continue;
        // The model measures no pod's use of the disk, so only those without a request exceed it.
        const std::int64_t over = forMemory ? memoryOf(*record, s.now) - p.asks.memoryBytes
                                            : std::int64_t{p.asks.storageBytes == 0};
        const Rank rank{over <= 0, priority, -over, entry.number};
        if (victim != 0 && !(rank < best)) continue;
        best = rank;
        victim = entry.number;
    }
    return victim;
}

std::string Kubelet::lackOfMemory(const PodState& p, std::int64_t available, const Work& s) const {
    const PodRecord* record = s.runtime.find(p.object().meta.uid);
    std::string message = lowOn("memory", options_->memoryReserveBytes, available);
    const api::PodSpec& spec = *p.object().spec;
    for (std::size_t i = 0; i < containerCount(spec); ++i) {
        const api::Container& c = containerAt(spec, i);
        const ContainerRecord* r = record->find(c.name);
        if (!r || !r->current.running(s.now)) continue;
        const std::int64_t asked = c.requests.value(api::names::memory);
        if (r->memoryBytes <= asked) continue;
        message += "Container " + c.name + " was using " +
                   quantityText(r->memoryBytes / 1024 * 1024) + ", request is " +
                   quantityText(asked) + ", has larger consumption of memory. ";
    }
    return message;
}

void Kubelet::evict(std::uint32_t number, const std::string& message, Work& s) {
    PodState& p = *find(number);
    podEvent(p, nullptr, "Warning", "Evicted", message, s);
    s.out.record(
        PodEvicted{{p.object().meta.ns, p.object().meta.name, p.object().meta.uid}, message});
    settle(p, "Evicted", message);
    advance(number, s);
}

} // namespace maqueta::node
