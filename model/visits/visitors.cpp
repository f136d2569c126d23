#include "cluster/load/visitors.h"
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

VisitCounts& VisitorGroup::countsAt(sim::Time now) {
    const std::int64_t second = now.ns / 1'000'000'000;
    for (std::int64_t s = std::max(recentSecond + 1, second - std::int64_t{window} + 1);
         s <= second; ++s)
        recent[static_cast<std::size_t>(s) % window] = {};
    recentSecond = std::max(recentSecond, second);
    return recent[static_cast<std::size_t>(second) % window];
}

VisitCounts VisitorGroup::lately(sim::Time now) const {
    const std::int64_t second = now.ns / 1'000'000'000;
    VisitCounts sum;
    // Those of seconds that nobody has counted in yet are older than the window.
    for (std::int64_t s = std::max(second - std::int64_t{window} + 1, std::int64_t{0});
         s <= std::min(second, recentSecond); ++s) {
        const VisitCounts& each = recent[static_cast<std::size_t>(s) % window];
        sum.sent += each.sent;
        sum.answered += each.answered;
        sum.timedOut += each.timedOut;
        sum.refused += each.refused;
    }
    return sum;
}

std::optional<VisitAim> readAim(std::string_view to) {
    const std::size_t slash = to.find('/');
    if (slash == std::string_view::npos || slash + 1 == to.size()) return std::nullopt;
    const std::string_view kind = to.substr(0, slash), rest = to.substr(slash + 1);
    if (kind == "name") return VisitAim{VisitAim::Kind::Name, std::string(rest), {}};
    const std::size_t next = rest.find('/');
    const std::string first(rest.substr(0, next));
    const std::string second(next == std::string_view::npos ? "" : rest.substr(next + 1));
    if (first.empty()) return std::nullopt;
    if (kind == "ingress") return VisitAim{VisitAim::Kind::Ingress, first, "/" + second};
    if (kind != "service" || second.empty() || second.find('/') != std::string::npos)
        return std::nullopt;
    return VisitAim{VisitAim::Kind::Service, first, second};
}

base::Status checkAim(std::string_view to) {
    if (readAim(to)) return {};
    return base::refusal({MAQUETA_TEXT("Refusals", "visitors cannot go to \"{where}\": write "
                                                   "service/NAMESPACE/NAME, ingress/HOST/PATH or "
                                                   "name/NAME"),
                          {{"where", std::string(to)}}});
}

std::string nameOfAim(std::string_view to) {
    const auto destination = readAim(to);
    if (!destination) return std::string(to);
    return destination->kind == VisitAim::Kind::Service ? destination->second : destination->first;
}

std::vector<std::string_view> splitCalls(std::string_view rest) {
    std::vector<std::string_view> calls;
    while (!rest.empty()) {
        const std::size_t comma = std::min(rest.find(','), rest.size());
        std::string_view one = rest.substr(0, comma);
        while (one.starts_with(' ')) one.remove_prefix(1);
        while (one.ends_with(' ')) one.remove_suffix(1);
        if (!one.empty()) calls.push_back(one);
        rest.remove_prefix(std::min(comma + 1, rest.size()));
    }
    return calls;
}

CallAim readCall(std::string_view to) {
    CallAim destination;
    for (const auto& [scheme, port] :
         {std::pair<std::string_view, std::int32_t>{"http://", 80}, {"https://", 443}})
        if (to.starts_with(scheme)) {
            to.remove_prefix(scheme.size());
            destination.port = port;
        }
    to = to.substr(0, to.find('/'));
    const std::size_t colon = to.rfind(':');
    destination.host = to.substr(0, colon);
    if (colon == std::string_view::npos) return destination;
    destination.port = 0;
    for (const char c : to.substr(colon + 1))
        if (c >= '0' && c <= '9' && destination.port < 100'000)
            destination.port = destination.port * 10 + (c - '0');
    return destination;
}

ServingPod::ServingPod(const api::Pod& pod, network::MachineId on)
    : object(&pod)
    , target(pod.meta.ns + "/" + pod.meta.name)
    , machine(on)
    , address(network::readIp(pod.status.podIp))
    , usualResolver(traffic::hasUsualResolver(pod)) {
    for (const api::Container& c : pod.spec->containers) cpuLimit += c.limits.milliCpu();
    if (const base::Text* note = pod.meta.annotations.find(callsNote))
        for (const std::string_view call : splitCalls(*note)) calls.push_back(readCall(call));
}

} // namespace maqueta::cluster
