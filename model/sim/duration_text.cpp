#include "sim/duration_text.h"

#include <charconv>

namespace maqueta::sim {

base::Result<Duration> parseDuration(std::string_view text) {
    const base::Error wrong{.message = "\"" + std::string(text) +
                                       "\" is not a length of time: write 90s, 10m or 1h30m"};
    double total = 0;
    std::string_view rest = text;
    if (rest.empty()) return wrong;
    while (!rest.empty()) {
        double number = 0;
        const auto [end, fault] = std::from_chars(rest.data(), rest.data() + rest.size(), number,
                                                  std::chars_format::fixed);
        if (fault != std::errc() || !(number >= 0)) return wrong;
        rest.remove_prefix(static_cast<std::size_t>(end - rest.data()));
        struct Unit {
            std::string_view name;
            double seconds;
        };
        bool known = false;
        for (const Unit unit : {Unit{"ms", 1e-3}, Unit{"h", 3600}, Unit{"m", 60}, Unit{"s", 1}}) {
            if (!rest.starts_with(unit.name)) continue;
            total += number * unit.seconds;
            rest.remove_prefix(unit.name.size());
            known = true;
            break;
        }
        if (!known) return wrong;
    }
    constexpr double most = 10.0 * 365 * 86400;
    if (total > most)
        return base::Error{.message = "\"" + std::string(text) + "\" is longer than ten years"};
    return nanoseconds(static_cast<std::int64_t>(total * 1e9));
}

Duration readDuration(base::Fields& f, const char* name) {
    const std::string text = f.text(name);
    if (f.error()) return {};
    auto length = parseDuration(text);
    if (!length) {
        f.fail(base::verbatim(std::string(name) + ": " + length.error().message));
        return {};
    }
    return *length;
}

std::string durationText(Duration length) {
    const std::int64_t ms = length.ns / 1'000'000;
    std::string text;
    const auto add = [&](std::int64_t n, const char* unit) {
        if (n > 0) text += std::to_string(n) + unit;
    };
    add(ms / 3'600'000, "h");
    add(ms / 60'000 % 60, "m");
    add(ms / 1000 % 60, "s");
    add(ms % 1000, "ms");
    return text.empty() ? "0s" : text;
}

} // namespace maqueta::sim
