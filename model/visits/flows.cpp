#include "visits/flows.h"

#include <algorithm>
#include <tuple>

namespace maqueta::cluster {
namespace {

constexpr std::int64_t thinning = 4;
constexpr std::int64_t widestStride = 256;
constexpr std::int64_t keptOfStride = 46;
constexpr sim::Duration keptWhole = sim::minutes(1); // For the gauge.

// Returns n when this is one of every n seconds that stay equally long.
std::int64_t strideOf(const FlowSecond& second) {
    std::int64_t stride = 1;
    while (stride < widestStride && second.ended.ns / 1'000'000'000 % (stride * thinning) == 0)
        stride *= thinning;
    return stride;
}

} // namespace

void FlowSecond::add(const FlowStep<std::string_view>& step, std::int64_t visits) {
    const auto numberOf = [&](std::string_view name) {
        auto found = std::find(names.begin(), names.end(), name);
        if (found == names.end()) found = names.emplace(found, name);
        return static_cast<std::uint16_t>(found - names.begin());
    };
    const FlowStep<std::uint16_t> numbered{numberOf(step.from), numberOf(step.service),
                                           numberOf(step.to),   step.end,
                                           step.cause,          numberOf(step.machine)};
    auto flow = std::ranges::find(flows, numbered, &Flow::step);
    if (flow == flows.end()) flow = flows.insert(flow, Flow{numbered});
    flow->visits += visits;
}

FlowStep<std::string_view> FlowSecond::stepOf(const Flow& flow) const {
    const FlowStep<std::uint16_t>& step = flow.step;
    return {names[step.from], names[step.service], names[step.to],
            step.end,         step.cause,          names[step.machine]};
}

std::optional<sim::Duration> medianOf(std::vector<sim::Duration> times) {
    if (times.empty()) return {};
    const auto middle = times.begin() + std::ssize(times) / 2;
    std::ranges::nth_element(times, middle);
    return *middle;
}

std::int64_t FlowSecond::lost() const {
    std::int64_t sum = 0;
    for (const Flow& flow : flows) sum += flow.step.end == FlowEnd::Served ? 0 : flow.visits;
    return sum;
}

void FlowLog::addLoss(const FlowStep<std::string_view>& step, std::int64_t visits, sim::Time began,
                      sim::Time now) {
    auto loss = std::ranges::find_if(losses, [&](const FlowLoss& each) {
        return !each.isClosed && began - each.last <= FlowLoss::longestPause &&
               std::tie(each.cause, each.machine, each.service) ==
                   std::tie(step.cause, step.machine, step.service);
    });
    if (loss == losses.end())
        loss = losses.insert(loss, {std::string(step.service), std::string(step.machine),
                                    step.cause, 0, now, began, answered});

    loss->visits += visits;
    loss->last = std::max(loss->last, began);
    loss->answeredAfter = answered;
    loss->isOfCall = loss->isOfCall || !step.from.empty();
    if (losses.size() <= mostLosses) return;

    const FlowLoss &oldest = losses[0], &next = losses[1];
    losses[1] = {{},
                 {},
                 LossCause::Other,
                 oldest.visits + next.visits,
                 oldest.first,
                 std::max(oldest.last, next.last),
                 oldest.answeredBefore,
                 std::max(oldest.answeredAfter, next.answeredAfter),
                 false,
                 true};
    losses.erase(losses.begin());
}

void FlowLog::closeLosses() {
    for (FlowLoss& loss : losses) loss.isClosed = true;
}

void FlowLog::add(FlowSecond second) {
    // Seconds with the same steps have them in the same order, however their visits came.
    std::ranges::sort(second.flows, {}, [&](const FlowSecond::Flow& flow) {
        const FlowStep<std::string_view> step = second.stepOf(flow);
        return std::tuple(step.to, step.from, step.service, step.end, step.cause, step.machine);
    });
    std::erase_if(seconds, [&](const auto& old) {
        return second.ended - old->ended >
               std::max(keptWhole, sim::seconds(keptOfStride * strideOf(*old)));
    });
    seconds.push_back(std::make_shared<const FlowSecond>(std::move(second)));
}

const FlowSecond* FlowLog::before(sim::Time moment, sim::Duration staying) const {
    std::int64_t stride = 1;
    while (stride < widestStride && sim::seconds((keptOfStride - 1) * stride) < staying)
        stride *= thinning;
    for (auto each = seconds.rbegin(); each != seconds.rend(); ++each) {
        const FlowSecond& second = **each;
        if (second.ended >= moment || strideOf(second) < stride) continue;
        return moment - second.ended <= sim::seconds(stride) ? &second : nullptr;
    }
    return nullptr;
}

} // namespace maqueta::cluster
