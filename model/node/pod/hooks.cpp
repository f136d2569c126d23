#include "node/pod/hooks.h"

#include "api/selectors/selector_json.h"

#include <algorithm>
#include <charconv>

namespace maqueta::node {
namespace {

using api::member;
using base::Json;

// The number after the word "sleep", in one argument or in two.
double sleepIn(const Json& command) {
    std::string line;
    for (const Json& word : command)
        if (word.is_string()) line.append(" ").append(word.get_ref<const std::string&>());
    constexpr std::string_view word = " sleep ";
    const std::size_t at = line.find(word);
    if (at == std::string::npos) return 0;
    const char* begin = line.data() + at + word.size();
    double seconds = 0;
    const auto [end, error] = std::from_chars(begin, line.data() + line.size(), seconds);
    if (error != std::errc()) return 0;
    if (end != line.data() + line.size() && *end == 'm') seconds *= 60;
    return seconds;
}

sim::Duration hookTime(const api::Container& container, const char* name) {
    if (!container.rest) return {};
    const Json* hook = member(member(&container.rest->value, "lifecycle"), name);
    double seconds = static_cast<double>(api::numberMember(member(hook, "sleep"), "seconds", 0));
    const Json* command = member(member(hook, "exec"), "command");
    if (command && command->is_array()) seconds = sleepIn(*command);
    constexpr double mostSeconds = 86'400;
    return {static_cast<std::int64_t>(std::clamp(seconds, 0.0, mostSeconds) * 1e9)};
}

} // namespace

sim::Duration preStopTime(const api::Container& container) {
    return hookTime(container, "preStop");
}

sim::Duration postStartTime(const api::Container& container) {
    return hookTime(container, "postStart");
}

} // namespace maqueta::node
