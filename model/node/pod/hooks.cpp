#include "node/pod/hooks.h"

#include "api/kinds/pod_rest.h"

#include <algorithm>
#include <charconv>
#include <cmath>

namespace maqueta::node {
namespace {

// The number after the word "sleep", in one argument or in two.
double sleepIn(const std::vector<api::Text>& command) {
    std::string line;
    for (const api::Text& word : command) line.append(" ").append(word);
    constexpr std::string_view word = " sleep ";
    const std::size_t at = line.find(word);
    if (at == std::string::npos) return 0;
    const char* begin = line.data() + at + word.size();
    double seconds = 0;
    const auto [end, error] = std::from_chars(begin, line.data() + line.size(), seconds);
    if (error != std::errc() || std::isnan(seconds)) return 0;
    if (end != line.data() + line.size() && *end == 'm') seconds *= 60;
    return seconds;
}

sim::Duration hookTime(const api::LifecycleHandler& hook) {
    const double seconds =
        hook.command.empty() ? static_cast<double>(hook.sleepSeconds) : sleepIn(hook.command);
    constexpr double mostSeconds = 86'400;
    return {static_cast<std::int64_t>(std::clamp(seconds, 0.0, mostSeconds) * 1e9)};
}

} // namespace

sim::Duration preStopTime(const api::Container& container) {
    return hookTime(api::readRest(container).preStop);
}

sim::Duration postStartTime(const api::Container& container) {
    return hookTime(api::readRest(container).postStart);
}

} // namespace maqueta::node
