#include "controllers/autoscaling/scale_rules.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace maqueta::controllers {
namespace {

using Reason = ScaleLimits::Reason;

constexpr Reason readyForNew{"ReadyForNewScale", "recommended size matches current size"};
constexpr Reason heldDown{"ScaleDownStabilized",
                          "recent recommendations were higher than current one, applying the "
                          "highest recent recommendation"};
constexpr Reason heldUp{"ScaleUpStabilized",
                        "recent recommendations were lower than current one, applying the lowest "
                        "recent recommendation"};
constexpr Reason withinRange{"DesiredWithinRange",
                             "the desired count is within the acceptable range"};
constexpr Reason tooFast{"ScaleUpLimit", "the desired replica count is increasing faster than the "
                                         "maximum scale rate"};
constexpr Reason tooManyReplicas{"TooManyReplicas", "the desired replica count is more than the "
                                                    "maximum replica count"};
constexpr Reason tooFastDown{"ScaleDownLimit", "the desired replica count is decreasing faster "
                                               "than the maximum scale rate"};
constexpr Reason tooFew{"TooFewReplicas",
                        "the desired replica count is less than the minimum replica count"};

// The older rules: at most twice as many, or four.
constexpr std::int64_t growthFactor = 2;
constexpr std::int64_t growthAtLeast = 4;

// Writes over the last entry that is too old, so that the list stays short.
template <class T, class F>
void keep(std::vector<T>& list, T entry, F&& isOld) {
    const auto old = std::find_if(list.rbegin(), list.rend(), isOld);
    if (old != list.rend())
        *old = entry;
    else
        list.push_back(entry);
}

// `changes` holds only additions or only removals, each as a positive number.
std::int64_t changedSince(const std::vector<ScaleMemory::Change>& changes, sim::Time since) {
    std::int64_t sum = 0;
    for (const ScaleMemory::Change& change : changes)
        if (change.at > since) sum += change.by;
    return sum;
}

// How many replicas the policies of one direction allow now.
std::int64_t allowed(const api::HpaScalingRules& rules, bool up, const ScaleRequest& request,
                     const ScaleMemory& memory) {
    if (rules.selectPolicy == "Disabled") return request.current;
    // The largest change is the largest count on the way up, and the smallest on the way down.
    const bool largest = up != (rules.selectPolicy == "Min");
    std::int64_t result = largest ? std::numeric_limits<std::int32_t>::min()
                                  : std::numeric_limits<std::int32_t>::max();
    for (const auto& [type, value, periodSeconds] : rules.policies) {
        const sim::Time since = request.now - sim::seconds(periodSeconds);
        const std::int64_t start = request.current - changedSince(memory.added, since) +
                                   changedSince(memory.removed, since);
        std::int64_t count = up ? start + value : start - value;
        if (type == "Percent") {
            const double share = static_cast<double>(value) / 100;
            const auto from = static_cast<double>(start);
            count =
                static_cast<std::int64_t>(up ? std::ceil(from * (1 + share)) : from * (1 - share));
        }
        result = largest ? std::max(result, count) : std::min(result, count);
    }
    return up ? std::max(result, request.current) : std::min(result, request.current);
}

ScaleLimits limitByBehavior(const api::HpaSpec::Behavior& behavior, const ScaleRequest& request,
                            const HorizontalOptions& options, ScaleMemory& memory) {
    const api::HpaScalingRules &up = behavior.scaleUp, &down = behavior.scaleDown;
    const std::int64_t downWindow =
        down.stabilizationWindowSeconds.value_or(options.downscaleStabilization.wholeSeconds());
    const sim::Time upSince = request.now - sim::seconds(up.stabilizationWindowSeconds.value_or(0));
    const sim::Time downSince = request.now - sim::seconds(downWindow);
    std::int64_t lowest = request.wanted, highest = request.wanted;
    for (const ScaleMemory::Recommendation& r : memory.recommendations) {
        if (r.at > upSince) lowest = std::min(lowest, r.replicas);
        if (r.at > downSince) highest = std::max(highest, r.replicas);
    }
    const std::int64_t steady = std::min(std::max(request.current, lowest), highest);
    keep(memory.recommendations, {request.wanted, request.now},
         [&](const ScaleMemory::Recommendation& r) { return r.at < upSince && r.at < downSince; });

    ScaleLimits limits{steady, readyForNew, false, withinRange};
    if (steady != request.wanted)
        limits.able = request.wanted >= request.current ? heldUp : heldDown;
    if (steady > request.current) {
        const std::int64_t most = allowed(up, true, request, memory);
        if (steady > std::min(most, request.most))
            limits = {std::min(most, request.most), limits.able, true,
                      request.most > most ? tooFast : tooManyReplicas};
    } else if (steady < request.current) {
        const std::int64_t least = allowed(down, false, request, memory);
        if (steady < std::max(least, request.least))
            limits = {std::max(least, request.least), limits.able, true,
                      request.least < least ? tooFastDown : tooFew};
    }
    return limits;
}

ScaleLimits limitByOldRules(const ScaleRequest& request, const HorizontalOptions& options,
                            ScaleMemory& memory) {
    const sim::Time since = request.now - options.downscaleStabilization;
    std::int64_t steady = request.wanted;
    for (const ScaleMemory::Recommendation& r : memory.recommendations)
        if (r.at >= since) steady = std::max(steady, r.replicas);
    keep(memory.recommendations, {request.wanted, request.now},
         [&](const ScaleMemory::Recommendation& r) { return r.at < since; });

    ScaleLimits limits{steady, steady == request.wanted ? readyForNew : heldDown, false,
                       withinRange};
    const std::int64_t growth = std::max(growthFactor * request.current, growthAtLeast);
    const std::int64_t most = std::min(growth, request.most);
    if (steady < request.least)
        limits = {request.least, limits.able, true, tooFew};
    else if (steady > most)
        limits = {most, limits.able, true, request.most > growth ? tooFast : tooManyReplicas};
    return limits;
}

} // namespace

ScaleLimits limitScale(const api::HpaSpec& spec, const ScaleRequest& request,
                       const HorizontalOptions& options, ScaleMemory& memory) {
    return spec.behavior ? limitByBehavior(*spec.behavior, request, options, memory)
                         : limitByOldRules(request, options, memory);
}

std::optional<sim::Time> beginOfScaleDownWait(const ScaleMemory& memory, std::int64_t current) {
    std::optional<sim::Time> high, low;
    for (const ScaleMemory::Recommendation& each : memory.recommendations) {
        std::optional<sim::Time>& latest = each.replicas >= current ? high : low;
        latest = std::max(latest.value_or(each.at), each.at);
    }
    return low && high && *low >= *high ? high : std::nullopt;
}

void rememberScale(const api::HpaSpec& spec, std::int64_t before, std::int64_t after, sim::Time now,
                   ScaleMemory& memory) {
    if (!spec.behavior) return;
    const bool up = after > before;
    sim::Duration longest;
    for (const auto& policy : (up ? spec.behavior->scaleUp : spec.behavior->scaleDown).policies)
        longest = std::max(longest, sim::seconds(policy.periodSeconds));
    keep(up ? memory.added : memory.removed, {std::abs(after - before), now},
         [&](const ScaleMemory::Change& change) { return change.at < now - longest; });
}

} // namespace maqueta::controllers
